// Locates the moments of a saved session during replay, and detects when this simulator diverges from the one that saved it.
//
// A fingerprint does not notice every difference. It misses a change that keeps the messages' ids, etcd's revision and the random streams,
// such as a reworded event. It also misses anything that happens after the last recorded fingerprint.
import { fnv1a } from '#lib/base/prng.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Session } from '#sim/session.ts';
import { digestOf, visibleRevision } from './digest.ts';
import type { SessionMoment, WorkloadDigest } from '#protocol/index.ts';

/** Limits the replayed events, so that a damaged session with a clock years ahead cannot occupy the worker for hours. */
const EVENTS_GROWTH_MAX = 10;
const EVENTS_MIN = 200_000;
/** How far from its recorded time to search for a moment. It covers the kubelet's one-second reporting interval. */
const SEARCH_US = 2_000_000;

/**
 * Hashes the history so far: the last delivered message, the etcd revision, and the position of every random stream. It excludes actor
 * state, so changes to data layout or wording do not affect it.
 */
function fingerprintOf(kernel: Kernel): number {
  return fnv1a([kernel.trace.idAt(kernel.delivered), etcdIn(kernel)?.store.revision ?? 0, kernel.randomDigest()].join());
}

/** Describes the playhead for a later replay. */
export function momentOf({ position, kernel }: Session): SessionMoment {
  const moment = { position, atUs: kernel.nowUs, fingerprint: fingerprintOf(kernel) };
  return kernel.config.stableRandom ? { ...moment, digest: digestOf(kernel) } : moment;
}

export class Replay {
  /** Whether every moment so far had its recorded position and fingerprint. */
  isExact = true;
  /** Whether the replayed cluster may look different from the saved one. */
  diverged = false;
  /** How much later than recorded the last moment was found. */
  private offsetUs = 0;
  private readonly session: Session;

  constructor(session: Session) {
    this.session = session;
  }

  /** Goes to the moment of the next input, which is never before the previous input. */
  goToInput(moment: SessionMoment): void {
    this.goTo(moment, this.lastInputUs);
  }

  goToPlayhead(moment: SessionMoment): void {
    this.goTo(moment, 0);
    // Discard the history that the search simulated beyond the moment, or the page would show it as the session's future.
    if (!this.isExact && this.session.kernel.nowUs > this.lastInputUs) this.session.fork();
  }

  private get lastInputUs(): number {
    return this.session.log.at(-1)?.atUs ?? 0;
  }

  /** Seeks by position while the replay is exact. After a divergence positions no longer match, so it seeks by time. */
  private goTo({ position, atUs, fingerprint, digest }: SessionMoment, earliestUs: number): void {
    const { session } = this;
    const { kernel } = session;
    this.isExact &&= session.reach(position, atUs) && (fingerprint === undefined || fingerprint === fingerprintOf(kernel));
    if (this.isExact) return;
    // In format 1, any difference may have renamed every pod.
    this.diverged ||= !kernel.config.stableRandom;
    const targetUs = Math.max(earliestUs, atUs + this.offsetUs);
    if (targetUs < kernel.nowUs) session.seekTime(targetUs);
    else session.runUntil(targetUs, EVENTS_MIN + position * EVENTS_GROWTH_MAX);
    if (this.diverged || !digest || digestOf(kernel).status === digest.status) return;
    this.diverged = !this.search(digest, Math.max(earliestUs, targetUs - SEARCH_US), targetUs);
    this.offsetUs = kernel.nowUs - atUs;
  }

  /**
   * Seeks to the moment nearest to `targetUs` at which the workloads match the recording. Pods may start in a different order, so it falls
   * back to matching only names and nodes. Returns false if neither matches.
   */
  private search(wanted: WorkloadDigest, fromUs: number, targetUs: number): boolean {
    const { session } = this;
    const { kernel } = session;
    const best: Partial<Record<keyof WorkloadDigest, SessionMoment>> = {};
    session.seekTime(fromUs);
    let seen: { readonly revision: number; readonly digest: WorkloadDigest } | undefined;
    do {
      const revision = visibleRevision(kernel);
      if (!seen || seen.revision !== revision) seen = { revision, digest: digestOf(kernel) };
      // The state lasts until the next event.
      const atUs = Math.max(kernel.nowUs, Math.min(targetUs, session.nextTimeUs - 1));
      for (const part of ['status', 'placement'] as const) {
        const isNearer = Math.abs(atUs - targetUs) <= Math.abs((best[part]?.atUs ?? Infinity) - targetUs);
        if (isNearer && seen.digest[part] === wanted[part]) best[part] = { position: session.position, atUs };
      }
    } while (session.nextTimeUs <= targetUs + SEARCH_US && session.step() !== 0);
    const found = best.status ?? best.placement;
    if (found) {
      session.seek(found.position);
      session.advanceTo(found.position, found.atUs);
    } else session.seekTime(targetUs);
    return found !== undefined;
  }
}
