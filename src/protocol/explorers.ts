// Queries for the etcd key browser, the API explorer, a controller's loop, Raft and the API server's load.
import type { ApiObject } from '#sim/api/meta.ts';
import type { StageOutcome } from '#sim/apiserver/explanations.ts';
import type { PlanExplanation } from '#sim/controllers/controller.ts';
import type { HttpResponse } from '#sim/rest/present.ts';
import type { HttpRequest } from '#sim/rest/request.ts';
import type { MemberFacts } from './picture.ts';

/** The API explorer's User-Agent, and its name in captions. */
export const API_EXPLORER = 'api-explorer';

export interface EtcdKeysQuery {
  readonly type: 'etcdKeys';
  /** Lists only the keys that contain this text, including system keys. */
  readonly filter: string;
  readonly showAll: boolean;
  /** The number of entries to list, by directory; 0 closes it. Other directories are open if they are small. */
  readonly limits: Readonly<Record<string, number>>;
  /** A key, or a directory with its trailing slash. */
  readonly selected: string;
  /** The revision whose value is returned; 0 for the latest. */
  readonly revision: number;
}

/** A line of the key tree. A `more` row stands for the entries of the directory `path` that are not listed. */
export interface KeyRow {
  readonly type: 'directory' | 'key' | 'more';
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  /** The keys below a directory, or the entries left out. */
  readonly count: number;
  /** The entries listed for a directory; 0 if it is closed. */
  readonly listed: number;
  readonly revision: number;
}

export interface KeyRevision {
  readonly revision: number;
  readonly change: 'created' | 'updated' | 'deleted';
  /** The fields that an update changed, such as `spec.nodeName`. */
  readonly fields: readonly string[];
}

/** The clients of one kind that watch through the API server. */
export interface WatcherGroup {
  /** An actor id, or the kind if there are several. */
  readonly client: string;
  readonly count: number;
  readonly resources: readonly string[];
  /** The field selector, if all watches of the group have the same one. */
  readonly selector: string;
}

export interface EtcdKeysAnswer {
  readonly type: 'etcdKeys';
  readonly revision: number;
  readonly compactRevision: number;
  readonly keyCount: number;
  readonly rows: readonly KeyRow[];
  /** The selected key's revisions, newest first. */
  readonly revisions: readonly KeyRevision[];
  readonly value: { readonly revision: number; readonly object: ApiObject } | undefined;
  /** The API servers' watches on etcd that cover the selection. */
  readonly etcdWatches: readonly { readonly client: string; readonly prefixes: readonly string[] }[];
  readonly watchers: readonly WatcherGroup[];
}

/** Reads the exchange that an input started, up to the playhead. Without `inputIndex`, sends the request to a copy of the cluster. */
export interface ApiExchangeQuery {
  readonly type: 'apiExchange';
  readonly http: HttpRequest;
  readonly inputIndex?: number;
}

export interface ApiExchangeAnswer {
  readonly type: 'apiExchange';
  /** The id of the input's message, which `requestEnd` needs; 0 until it is delivered. */
  readonly messageId: number;
  readonly stages: readonly StageOutcome[];
  /** Undefined until it arrives. The body of a stream holds its latest events or lines. */
  readonly response: HttpResponse | undefined;
  readonly stream: 'open' | 'closed' | undefined;
  /** The number of list items or stream events left out of the body. */
  readonly omitted: number;
}

export interface ControllerLoopQuery {
  readonly type: 'controllerLoop';
  /** '' selects the workload controller that acted last. */
  readonly controller: string;
}

export interface LoopWrite {
  readonly messageId: number;
  readonly verb: string;
  readonly resource: string;
  /** The response's status code; undefined while the request is in flight. */
  readonly code: number | undefined;
}

/** One reconciliation of one key. */
export interface LoopPass {
  readonly messageId: number;
  readonly atUs: number;
  readonly key: string;
  /** The watch event that queued the key. Undefined for a timer, a retry or the first list. */
  readonly event: { readonly type: string; readonly resource: string; readonly name: string } | undefined;
  readonly plan: PlanExplanation | undefined;
  readonly writes: readonly LoopWrite[];
  /** Whether it wrote more than a status. */
  readonly acted: boolean;
}

export interface ControllerLoopAnswer {
  readonly type: 'controllerLoop';
  readonly controllers: readonly string[];
  readonly controller: string;
  /** False if no running manager has started this controller. */
  readonly running: boolean;
  readonly caches: readonly { readonly resource: string; readonly objects: number }[];
  readonly queue: { readonly length: number; readonly waiting: readonly string[]; readonly working: readonly string[] };
  /** The latest pass and the latest ones that acted, newest first. */
  readonly passes: readonly LoopPass[];
}

export interface RaftMember extends MemberFacts {
  readonly vote: string;
  /** The member's copy of each index in `RaftAnswer.entries`; undefined where it has none. */
  readonly log: readonly ({ readonly term: number; readonly committed: boolean } | undefined)[];
}

export interface RaftAnswer {
  readonly type: 'raft';
  /** Empty if etcd has a single member. */
  readonly members: readonly RaftMember[];
  /** `operation` is '' for the empty entry with which a leader begins its term. */
  readonly entries: readonly { readonly index: number; readonly operation: string; readonly key: string }[];
}

/** A node's renewal of its Lease, any other request, or a watch event that an API server sends. */
export type LoadKind = 'heartbeat' | 'request' | 'change';

/** The components of one node, taken together. */
export interface LoadClient {
  readonly node: string;
  /** The API servers that its requests reached. */
  readonly servers: readonly string[];
  /** The seconds of the window, counted from 1, that have a message of each kind. */
  readonly seconds: Readonly<Record<LoadKind, readonly number[]>>;
}

export interface LoadServer {
  readonly id: string;
  /** The numbers of messages that it exchanged with the nodes, and with all other clients. */
  readonly nodes: Readonly<Record<LoadKind, number>>;
  readonly others: Readonly<Record<LoadKind, number>>;
}

/** A message between an API server and a component of a node. */
export interface NodeMessage {
  readonly kind: LoadKind;
  readonly server: string;
  readonly node: string;
  readonly atUs: number;
}

/** The API servers' messages in a window that ends at the playhead. */
export interface ApiLoadAnswer {
  readonly type: 'apiLoad';
  readonly nowUs: number;
  readonly windowSeconds: number;
  readonly messages: readonly NodeMessage[];
  readonly clients: readonly LoadClient[];
  /** The API servers that are running. */
  readonly servers: readonly LoadServer[];
}

export type ExplorerQuery =
  | EtcdKeysQuery
  | ApiExchangeQuery
  | ControllerLoopQuery
  | { readonly type: 'raft' }
  | { readonly type: 'apiLoad' };
export type ExplorerAnswer = EtcdKeysAnswer | ApiExchangeAnswer | ControllerLoopAnswer | RaftAnswer | ApiLoadAnswer;
