// etcd's v3 API (KV, Watch, Lease). Values are objects shared by reference, not bytes.
import type { ApiObject } from '../api/meta.ts';
import { withMeta } from '../api/meta.ts';
import type { ActorId } from '../kernel/actor.ts';
import type { RaftMessage } from './raft.ts';

export interface KeyValue {
  readonly key: string;
  readonly value: ApiObject;
  readonly createRevision: number;
  readonly modRevision: number;
  /** Counts the writes of this key since it was created. */
  readonly version: number;
  readonly lease: number;
}

export interface Compare {
  readonly key: string;
  readonly target: 'mod' | 'create' | 'version';
  readonly result: '=' | '<' | '>' | '!=';
  readonly value: number;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: ApiObject; readonly lease?: number }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'range'; readonly key: string; readonly rangeEnd?: string; readonly revision?: number; readonly limit?: number };

export interface EtcdTxn {
  readonly type: 'etcd-txn';
  readonly requestId: number;
  readonly compares: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}
/** Reads the keys in [key, rangeEnd), or one key without rangeEnd. Revision 0 means latest; limit 0 means unlimited. */
export interface EtcdRange {
  readonly type: 'etcd-range';
  readonly requestId: number;
  readonly key: string;
  readonly rangeEnd: string;
  readonly revision: number;
  readonly limit: number;
}
/** Events of keys that begin with `prefix`, from `startRevision` on (0: from now). */
export interface EtcdWatch {
  readonly type: 'etcd-watch';
  readonly watchId: number;
  readonly prefix: string;
  readonly startRevision: number;
}
export interface EtcdCancelWatch {
  readonly type: 'etcd-cancel-watch';
  readonly watchId: number;
}
export interface EtcdCompact {
  readonly type: 'etcd-compact';
  readonly requestId: number;
  readonly revision: number;
}
export interface EtcdLeaseGrant {
  readonly type: 'etcd-lease-grant';
  readonly requestId: number;
  readonly ttlSeconds: number;
}
export interface EtcdLeaseKeepAlive {
  readonly type: 'etcd-lease-keepalive';
  readonly requestId: number;
  readonly lease: number;
}
export interface EtcdLeaseRevoke {
  readonly type: 'etcd-lease-revoke';
  readonly requestId: number;
  readonly lease: number;
}

export type OperationResult =
  | { readonly op: 'put' }
  | { readonly op: 'delete'; readonly deleted: number; readonly previous: KeyValue | undefined }
  | { readonly op: 'range'; readonly kvs: readonly KeyValue[]; readonly count: number; readonly more: boolean };

export interface EtcdResponse {
  readonly type: 'etcd-response';
  readonly requestId: number;
  /** The store's revision after the request. */
  readonly revision: number;
  readonly succeeded: boolean;
  readonly results: readonly OperationResult[];
  readonly lease: number;
  /** etcd's error message: `etcdserver: mvcc: required revision has been compacted`. */
  readonly error: string | undefined;
}
export interface EtcdEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  readonly previous: KeyValue | undefined;
}
export interface EtcdWatchEvent {
  readonly type: 'etcd-watch-event';
  readonly watchId: number;
  readonly revision: number;
  readonly events: readonly EtcdEvent[];
  /** Non-zero if the watch failed because its start revision is below this compacted revision. */
  readonly compactRevision: number;
}

export type ToEtcd =
  | EtcdTxn
  | EtcdRange
  | EtcdWatch
  | EtcdCancelWatch
  | EtcdCompact
  | EtcdLeaseGrant
  | EtcdLeaseKeepAlive
  | EtcdLeaseRevoke;
/** A cluster member has gone down, closing all connections to it, or has come back up. */
export interface EtcdConnection {
  readonly type: 'etcd-connection';
  readonly up: boolean;
}

export type FromEtcd = EtcdResponse | EtcdWatchEvent | EtcdConnection;

/** A request that modifies the store. */
export type Proposal = EtcdTxn | EtcdLeaseGrant | EtcdLeaseKeepAlive | EtcdLeaseRevoke | EtcdCompact;

/** The payload of a Raft log entry: a write, with the member and id of the request waiting for it. */
export interface Command {
  readonly member: ActorId;
  readonly id: number;
  readonly request: Proposal;
  /** The id of the message that carried the write, so that the trace leads back to it on every member. */
  readonly cause?: number;
}
export type MemberMessage = RaftMessage<Command, StoreSnapshot>;

/** An injected fault: the process exits until it is restarted. Its data stays on disk. */
export interface EtcdCrash {
  readonly type: 'etcd-crash';
}

/**
 * Resumes heartbeats after a member stops or starts or a link between members changes. Real etcd has no such message; see
 * src/sim/etcd/raft/heartbeats.ts.
 */
export interface EtcdWake {
  readonly type: 'etcd-wake';
}

export const ERR_COMPACTED = 'etcdserver: mvcc: required revision has been compacted';

/** A key and value in a snapshot. The value's resourceVersion is the revision at which it was written. */
export interface SnapshotEntry {
  readonly key: string;
  readonly value: ApiObject;
}

/** The full contents of a store, like the database file that one member sends to another. */
export interface StoreSnapshot {
  readonly revision: number;
  readonly compactRevision: number;
  /** The keys' values from before the compaction revision, oldest first. `events` holds all changes from that revision on. */
  readonly compacted: readonly KeyValue[];
  readonly events: readonly EtcdEvent[];
  readonly leases: LeaseSnapshot;
}

/**
 * Sets metadata.resourceVersion to the revision of the object's last change. The real API server does this each time it decodes a value;
 * here it is done once, on commit, so that all readers can share one object.
 */
export function stampRevision(object: ApiObject, revision: number): ApiObject {
  return withMeta(object, { resourceVersion: String(revision) });
}

export const ERR_TIMEOUT = 'etcdserver: request timed out';
export const ERR_LEADER_CHANGED = 'etcdserver: leader changed';

export function isWrite({ success, failure }: EtcdTxn): boolean {
  return success.some(({ op }) => op !== 'range') || failure.some(({ op }) => op !== 'range');
}

export interface Lease {
  readonly id: number;
  readonly ttlSeconds: number;
  readonly expiresUs: number;
}

export interface LeaseSnapshot {
  readonly leases: readonly Lease[];
  readonly lastId: number;
}
