import type { ActorId, MessageId, TimerId } from '../kernel/actor.ts';
import type { Command, EtcdRange, EtcdTxn, EtcdWatch, StoreSnapshot } from '../wire/etcd.ts';
import { cloneRaft } from './raft/state.ts';
import type { Raft } from './raft/state.ts';

/** A client that waits for its write to come back through the log. */
export interface Asked {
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
/** Reads that wait together for the leader to say how far they must have come. */
export interface ReadBatch {
  readonly id: number;
  readonly sinceUs: number;
  readonly retryUs: number;
  readonly reads: readonly Read[];
  /** -1 until the leader has said it. */
  readonly index: number;
}

/** One of several members: its part in Raft, and who waits here. */
export interface Member {
  readonly raft: Raft<Command, StoreSnapshot>;
  readonly log: LogLimits;
  /** Counts writes and batches of reads, and never begins anew. */
  lastId: number;
  /** In the order in which they came. */
  asked: Map<number, Asked>;
  reading: ReadBatch | undefined;
  nextReads: readonly Read[];
  /** Watches that begin at a revision which this member does not have yet. */
  early: readonly { readonly watch: EtcdWatch; readonly client: ActorId }[];
  /** Members whose connections have ended: nothing is sent to them (rafthttp drops it). */
  gone: ReadonlySet<ActorId>;
  /** The leader that it knew of last, and since when. */
  lead: ActorId;
  electedUs: number;
  /** How often it has stood for election since there was one. */
  attempts: number;
  timer: { readonly id: TimerId; readonly atUs: number } | undefined;
  /** The write to disk that is under way. */
  sync: TimerId;
}

/** When entries are forgotten (--snapshot-count), and how many stay for who is a little late (--snapshot-catchup-entries). */
export interface LogLimits {
  readonly snapshotCount: number;
  readonly catchUpEntries: number;
}

export function cloneMember(member: Member): Member {
  return { ...member, raft: cloneRaft(member.raft), asked: new Map(member.asked) };
}
