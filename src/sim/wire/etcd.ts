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
/** Keys in [key, rangeEnd); without rangeEnd the one key. At `revision`, or now when 0. limit 0 is none. */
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
  /** etcd's own words: `etcdserver: mvcc: required revision has been compacted`. */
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
  /** Set when the watch cannot go on: it began below this compacted revision. */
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
/** One of several members ends, and with it all connections to it; or it is there again. */
export interface EtcdConnection {
  readonly type: 'etcd-connection';
  readonly up: boolean;
}

export type FromEtcd = EtcdResponse | EtcdWatchEvent | EtcdConnection;

/** What changes the store. */
export type Proposal = EtcdTxn | EtcdLeaseGrant | EtcdLeaseKeepAlive | EtcdLeaseRevoke | EtcdCompact;

/** What an entry of the log carries: a write, and where somebody waits for it. */
export interface Command {
  readonly member: ActorId;
  readonly id: number;
  readonly request: Proposal;
}
export type MemberMessage = RaftMessage<Command, StoreSnapshot>;

/** A fault given from outside: the process ends (its data stays on disk) until it is started again. */
export interface EtcdCrash {
  readonly type: 'etcd-crash';
}

/**
 * A member was stopped or started, or a link between two was changed: time for heartbeats. Nothing on a real network says so;
 * docs/decisions/0017-raft.md has the reason.
 */
export interface EtcdWake {
  readonly type: 'etcd-wake';
}

export const ERR_COMPACTED = 'etcdserver: mvcc: required revision has been compacted';

/** A key and its value as a snapshot has them; the value's resourceVersion is the revision at which it was written. */
export interface SnapshotEntry {
  readonly key: string;
  readonly value: ApiObject;
}

/** All that a store holds, as the database file that one member sends to another. */
export interface StoreSnapshot {
  readonly revision: number;
  readonly compactRevision: number;
  /** The keys that were not touched since the compaction began to count, and all changes from then on; oldest first. */
  readonly compacted: readonly KeyValue[];
  readonly events: readonly EtcdEvent[];
  readonly leases: LeaseSnapshot;
}

/**
 * A stored object carries the revision of its last change as metadata.resourceVersion. The real API server puts it there
 * whenever it decodes a value; here it happens once, at the commit, so that one object serves everybody from then on.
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
