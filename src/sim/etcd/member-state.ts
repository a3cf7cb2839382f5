import type { ActorId, MessageId, TimerId } from '../kernel/actor.ts';
import type { Command, EtcdRange, EtcdTxn, EtcdWatch, StoreSnapshot } from '../wire/etcd.ts';
import { cloneRaft } from './raft/state.ts';
import type { Raft } from './raft/state.ts';

/** A client request waiting for its write to be committed and applied. */
export interface PendingWrite {
  readonly requestId: number;
  readonly client: ActorId;
  readonly cause: MessageId;
  readonly sinceUs: number;
}
export interface Read {
  readonly request: EtcdRange | EtcdTxn;
  readonly client: ActorId;
  readonly cause: MessageId;
}
/** Linearizable reads that share one ReadIndex request. */
export interface ReadBatch {
  readonly id: number;
  readonly sinceUs: number;
  readonly retryUs: number;
  readonly reads: readonly Read[];
  /** The read index; -1 until the leader has responded. */
  readonly index: number;
}

/** The state of one member of an etcd cluster: its Raft node and its pending requests. */
export interface Member {
  readonly raft: Raft<Command, StoreSnapshot>;
  readonly log: LogLimits;
  /** The last id given to a write or read batch. Not reset on restart. */
  lastId: number;
  /** Pending writes, in arrival order. */
  asked: Map<number, PendingWrite>;
  reading: ReadBatch | undefined;
  nextReads: readonly Read[];
  /** Watches that start at a revision that this member has not reached yet. */
  early: readonly { readonly watch: EtcdWatch; readonly client: ActorId }[];
  /** Disconnected peers. Messages to them are dropped, as rafthttp does. */
  gone: ReadonlySet<ActorId>;
  /** The last known leader, and when this member learned of it. */
  lead: ActorId;
  electedUs: number;
  /** Number of election attempts since there was last a leader. */
  attempts: number;
  timer: { readonly id: TimerId; readonly atUs: number } | undefined;
  /** The timer of the fsync in progress. */
  sync: TimerId;
}

/** Log compaction: when it runs (--snapshot-count), and how many entries it keeps for slow followers (--snapshot-catchup-entries). */
export interface LogLimits {
  readonly snapshotCount: number;
  readonly catchUpEntries: number;
}

export function cloneMember(member: Member): Member {
  return { ...member, raft: cloneRaft(member.raft), asked: new Map(member.asked) };
}
