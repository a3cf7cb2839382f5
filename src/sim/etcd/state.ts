import type { Context } from '../kernel/actor.ts';
import type { ActorId, MessageId } from '../kernel/actor.ts';
import type { Member } from './member-state.ts';
import type { EtcdLeaseRevoke, EtcdTxn } from '../wire/etcd.ts';
import type { EtcdStore } from './store.ts';
import type { WatchTable } from './watches.ts';

export interface PendingProposal {
  readonly proposal: EtcdTxn | EtcdLeaseRevoke;
  readonly client: ActorId;
  readonly cause: MessageId;
}

/** The state of an `etcd` actor, standalone or clustered. */
export interface EtcdState {
  store: EtcdStore;
  readonly watches: WatchTable;
  up: boolean;
  /** Writes waiting for the next fsync, which they share (group commit). */
  queue: PendingProposal[];
  /** Writes covered by the fsync in progress. */
  syncing: PendingProposal[];
  leaseTimerUs: number;
  /** Raft and cluster state; undefined for a standalone member. */
  readonly member: Member | undefined;
}

const SYNC_MIN_US = 1_000;
const SYNC_SPREAD_US = 1_000;

/** Returns the duration of one fsync of the log. */
export function syncUs(ctx: Context): number {
  // A disk has one speed, so that an extra write does not change the timing of later ones.
  const random = ctx.stable.streamFor(ctx.self, 'disk');
  return SYNC_MIN_US + random.below(SYNC_SPREAD_US);
}
