// What is saved and shared of a session. Links outlive releases: fields may be added here, but only optional ones.
import type { UserInput, WorldConfig } from './inputs.ts';

/** After `position` deliveries, at `atUs`. */
export interface SessionMoment {
  readonly position: number;
  readonly atUs: number;
  /** Of what had happened until then; a replay that comes to another one has gone another way. */
  readonly fingerprint?: number;
}

/** An input and the moment it was given. */
export interface SessionInput extends SessionMoment {
  readonly input: UserInput;
  /** It made no sense in a replay that went another way, and did nothing. */
  readonly skipped?: true;
}

/** All that has to be saved or shared: replaying it gives the same world. */
export interface SavedSession {
  /** Of this format, not of the simulator. */
  readonly version: 1;
  readonly config: WorldConfig;
  readonly inputs: readonly SessionInput[];
  /** Where the playhead was, and what its clock said. */
  readonly position: number;
  readonly nowUs: number;
  /** The playhead when the worker was asked; a closing page can note a later one, but has no fingerprint for it. */
  readonly savedAt?: SessionMoment;
  /** What clients outside have been told lies after the playhead and is still to be shown. */
  readonly ahead?: true;
}

/** A replay did not do what the session had done when it was saved. */
export interface Divergence {
  /** How many inputs could not be given any more. */
  readonly skipped: number;
}
