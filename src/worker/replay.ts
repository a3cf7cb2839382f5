// Finds the moments of a saved session again, and notices when this simulator does not do what the one that saved it did.
import { fnv1a } from '../base/prng.ts';
import { etcdIn } from '../sim/etcd/members.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import type { Session } from '../sim/session.ts';
import type { SessionMoment } from '../protocol/index.ts';

/** A clock that a damaged session has set years ahead must end the replay, not occupy the worker for hours. */
const EVENTS_GROWTH_MAX = 10;
const EVENTS_MIN = 200_000;

/**
 * What has happened so far, in 32 bits: the last message delivered, the writes to etcd, and who has drawn how many random
 * numbers, which latencies, names and ties all do. No actor's state goes into it, so a change of layout or wording leaves it alone.
 */
export function fingerprintOf(kernel: Kernel): number {
  return fnv1a([kernel.trace.idAt(kernel.delivered), etcdIn(kernel)?.store.revision ?? 0, kernel.randomDigest()].join());
}

export class Replay {
  diverged = false;
  private readonly session: Session;

  constructor(session: Session) {
    this.session = session;
  }

  /** By position as long as all is as it was. Afterwards positions count other messages, and only the clock still means the same. */
  goTo({ position, atUs, fingerprint }: SessionMoment): void {
    const { session } = this;
    this.diverged ||= !session.reach(position, atUs) || (fingerprint !== undefined && fingerprint !== fingerprintOf(session.kernel));
    if (!this.diverged) return;
    if (atUs < session.kernel.nowUs) session.seekTime(atUs);
    else session.runUntil(atUs, EVENTS_MIN + position * EVENTS_GROWTH_MAX);
  }
}
