// A session as it is saved and shared (docs/formats.md). Links outlive releases, so only optional fields may be added.
import type { UserInput, WorldConfig } from './inputs.ts';

/** Hashes of the user's pods and Services. */
export interface WorkloadDigest {
  /** Covers names, nodes and cluster IPs. */
  readonly placement: number;
  /** Also covers each pod's phase, readiness and termination. */
  readonly status: number;
}

/** The moment after `position` deliveries, at `atUs`. */
export interface SessionMoment {
  readonly position: number;
  readonly atUs: number;
  /** A hash of the history so far. A replay that arrives at another one has sent other messages. */
  readonly fingerprint?: number;
  /** Format 2: identifies the moment when the fingerprint no longer matches. */
  readonly digest?: WorkloadDigest;
}

/** An input and the moment it was given. */
export interface SessionInput extends SessionMoment {
  readonly input: UserInput;
  /** The input did not apply in a replay that diverged, and did nothing. */
  readonly skipped?: true;
  /** For `requestSend` and `requestEnd`: the index of the request among the inputs. */
  readonly requestIndex?: number;
  /** For each current resource version in the input: the etcd key of its object. */
  readonly versionKeys?: Readonly<Record<string, string>>;
}

/** Everything that is saved or shared. Replaying it gives the same cluster. */
export interface SavedSession {
  /** The session format, which is also in `config.format` from 2 on. */
  readonly version: 1 | 2;
  readonly config: WorldConfig;
  readonly inputs: readonly SessionInput[];
  /** The indexes of the commands that failed. The first release did not record them. */
  readonly failed?: readonly number[];
  /** The playhead's position and clock. */
  readonly position: number;
  readonly nowUs: number;
  /** The playhead when the worker saved. A closing page can note a later one, but has no fingerprint for it. */
  readonly savedAt?: SessionMoment;
  /** External clients already have responses that lie after the playhead and are still to be shown. */
  readonly ahead?: true;
}

/** A replay differed from the session as it was saved. */
export interface Divergence {
  /** The number of inputs that no longer applied. */
  readonly skipped: number;
  /** The number of commands that failed only in the replay; absent if none did. */
  readonly missed?: number;
}
