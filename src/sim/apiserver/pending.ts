// Pending operations: plain data that describes how to resume when etcd, or another part of the server, responds.
import type { JsonObject, ResourceQuota } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import type { Target } from '../net/endpoints.ts';
import type { Call } from './call.ts';
import type { DeleteOptions } from '../rest/query-options.ts';
import type { ListPlan } from './storage/list-plan.ts';
import type { Scope } from './watch-cache.ts';

/** A create waiting for etcd. `attempt` counts the tries at generating a unique name. */
export interface CreatePending {
  readonly step: 'create';
  readonly call: Call;
  readonly key: string;
  readonly object: ApiObject;
  readonly attempt: number;
}
/** An update waiting for etcd, conditional on `existing` still being current. */
export interface UpdatePending {
  readonly step: 'update';
  readonly call: Call;
  readonly key: string;
  readonly existing: ApiObject | undefined;
  readonly object: ApiObject;
}
/** An Event write waiting for its TTL lease. */
export interface LeasePending {
  readonly step: 'lease';
  readonly call: Call;
  readonly write: CreatePending | UpdatePending;
}
/** An update rereading the object from etcd, because the cached copy may be stale. */
export interface RefreshPending {
  readonly step: 'refresh';
  readonly call: Call;
  readonly key: string;
}
/** A call waiting for its retry timer. */
export interface RetryPending {
  readonly step: 'retry';
  readonly call: Call;
}
export interface GetPending {
  readonly step: 'get';
  readonly call: Call;
  readonly key: string;
}
/** A consistent list or watch waits for etcd's revision, or for the objects themselves. */
export interface ListPending {
  readonly step: 'list';
  readonly call: Call;
  readonly plan: ListPlan;
}
export interface WatchPending {
  readonly step: 'watch';
  readonly call: Call;
  readonly scope: Scope;
}
export interface DeleteReadPending {
  readonly step: 'delete-read';
  readonly call: Call;
  readonly key: string;
  readonly options: DeleteOptions;
}
/** A write that sets deletionTimestamp, after which the object may be removed immediately. */
export interface DeleteMarkPending {
  readonly step: 'delete-mark';
  readonly call: Call;
  readonly key: string;
  readonly options: DeleteOptions;
  readonly object: ApiObject;
  readonly goOn: boolean;
}
/** A removal waiting for etcd. `answer` is the response to send if an update removed the last finalizer; it is undefined for a DELETE. */
export interface DeletePending {
  readonly step: 'delete';
  readonly call: Call;
  readonly key: string;
  readonly options: DeleteOptions;
  readonly existing: ApiObject;
  readonly answer: ApiObject | undefined;
}
/** deletecollection: waits for `list`, then for the deletion of the item at index `next`. */
export interface CollectionPending {
  readonly step: 'collection';
  readonly call: Call;
  readonly list: JsonObject | undefined;
  readonly next: number;
  readonly options: DeleteOptions;
}
/** A write waiting for its quota usage to be stored. */
export interface QuotaPending {
  readonly step: 'quota';
  readonly call: Call;
  readonly write: CreatePending | UpdatePending;
  readonly left: readonly ResourceQuota[];
  readonly tries: number;
}
/** An eviction reads the pod, updates the disruption budget, sets the pod's condition and deletes it. `phase` is the pending step. */
export interface EvictionPending {
  readonly step: 'eviction';
  readonly call: Call;
  readonly phase: 'read' | 'budget' | 'condition' | 'delete';
  readonly tries: number;
  readonly options: DeleteOptions;
}
/** A health check waiting for an etcd read. */
export interface HealthPending {
  readonly step: 'health';
  readonly call: Call;
}
/** A request proxied to a pod. */
export interface ProxiedPending {
  readonly step: 'proxied';
  readonly call: Call;
  readonly target: Target;
}
/** A request forwarded to an aggregated backend. */
export interface AggregatedPending {
  readonly step: 'aggregated';
  readonly call: Call;
}
export interface BootstrapPending {
  readonly step: 'bootstrap';
}
/** A write by the CRD controllers. */
export interface DefinitionPending {
  readonly step: 'definition';
  readonly name: string;
}
/** A housekeeping write. The response is ignored, because the next watch event shows the result. */
export interface HousekeepingPending {
  readonly step: 'upkeep';
}
/** A list that fills a cache. */
export interface FillPending {
  readonly step: 'fill';
  readonly prefix: string;
}
/** The compactor's txn on its own key, then etcd's compaction. */
export interface CompactPending {
  readonly step: 'compact';
  readonly phase: 'mark' | 'compact';
}

export type CallPending =
  | AggregatedPending
  | ProxiedPending
  | CreatePending
  | UpdatePending
  | LeasePending
  | RefreshPending
  | RetryPending
  | GetPending
  | HealthPending
  | ListPending
  | WatchPending
  | DeleteReadPending
  | DeleteMarkPending
  | DeletePending
  | CollectionPending
  | QuotaPending
  | EvictionPending;
export type Pending = CallPending | BootstrapPending | DefinitionPending | HousekeepingPending | FillPending | CompactPending;
