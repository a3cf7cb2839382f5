// Messages between the API server and its clients. All verbs share one request shape, which keeps the hot path monomorphic.
import type { JsonObject } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import type { HttpAsked } from './http.ts';
import type { Status } from '../api/status.ts';
import type { ActorId, Body } from '../kernel/actor.ts';
import type { LogOptions, StreamSent, TerminalOptions } from './streams.ts';

export type RequestVerb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';
export type PatchType = 'json' | 'merge' | 'strategic' | 'apply';

/** Who a client says it is: the certificate's or token's content. */
export interface Credentials {
  readonly user: string;
  readonly groups: readonly string[];
  readonly uid?: string;
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  /** A bearer token to be authenticated; then `user` and `groups` are ignored. "" asks for anonymous. */
  readonly token?: string;
  /** Impersonate-User, -Group, -Uid and -Extra- headers; a request that names no user is refused. */
  readonly impersonate?: {
    readonly user: string;
    readonly groups: readonly string[];
    readonly uid?: string;
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
}

/** Query parameters and body options, by their names in the API. */
export interface RequestOptions {
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly resourceVersion?: string;
  readonly resourceVersionMatch?: string;
  readonly limit?: number;
  readonly continue?: string;
  readonly timeoutSeconds?: number;
  /** How long the client waits for the whole answer, as it wrote it: `32s`. */
  readonly timeout?: string;
  readonly allowWatchBookmarks?: boolean;
  readonly sendInitialEvents?: boolean;
  readonly dryRun?: boolean;
  readonly fieldManager?: string;
  readonly fieldValidation?: 'Strict' | 'Warn' | 'Ignore';
  readonly force?: boolean;
  /** Discovery as one document, in this version of apidiscovery.k8s.io. */
  readonly discovery?: 'v2';
  /** Health with each of its checks. */
  readonly verbose?: boolean;
  /** Of pods/log, pods/exec and pods/attach: the container ('' if the client names none), and the rest. */
  readonly container?: string;
  readonly log?: LogOptions;
  readonly command?: readonly string[];
  readonly streams?: TerminalOptions;
  /** Of pods/proxy and services/proxy: what the pod is asked. */
  readonly proxied?: HttpAsked;
  /** What is wrong with the request as it came over HTTP: the answer, once it is known that the client may ask and that the path exists. */
  readonly refusal?: Status;
}

export interface ApiRequest {
  readonly type: 'api-request';
  /** Unique per sender; a watch's events carry it. */
  readonly requestId: number;
  readonly verb: RequestVerb;
  readonly group: string;
  readonly version: string;
  /** Plural: `pods`. '' for paths outside the API (`/healthz`, `/apis`), whose path is then the name. */
  readonly resource: string;
  /** `status`, `binding`, …; '' for the object itself. */
  readonly subresource: string;
  /** '' for cluster-scoped resources and for all namespaces. */
  readonly namespace: string;
  /** '' for collections. */
  readonly name: string;
  readonly options: RequestOptions;
  readonly patchType: PatchType | undefined;
  /** The object, the patch (a JSON patch is an array), or DeleteOptions. */
  readonly body: unknown;
  readonly credentials: Credentials;
  readonly userAgent: string;
}

export interface ApiResponse {
  readonly type: 'api-response';
  readonly requestId: number;
  readonly code: number;
  /** The object, the List, or a Status. */
  readonly body: JsonObject | ApiObject;
  readonly warnings: readonly string[];
  /** Those that the handler chain sets, by their names in lower case. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export type WatchEventType = 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';

/** One event of a watch stream. The object is the very one in the watch cache (ERROR: a Status). */
export interface WatchEvent {
  readonly type: 'watch-event';
  readonly requestId: number;
  readonly resource: string;
  readonly event: WatchEventType;
  readonly object: ApiObject;
}

/** The server ended the stream (timeout, or its cache was too old). */
export interface WatchEnd {
  readonly type: 'watch-end';
  readonly requestId: number;
}
/** The client ends the stream. */
export interface WatchStop {
  readonly type: 'watch-stop';
  readonly requestId: number;
}
/** HTTP/2 health check of a connection that was silent. */
export interface ApiPing {
  readonly type: 'api-ping';
}
export interface ApiPong {
  readonly type: 'api-pong';
}
/** A client's new connection: everything that the server held open for the old one is gone. */
export interface ApiConnect {
  readonly type: 'api-connect';
}

/** The server's process has ended, and with it every connection. */
export interface ApiClosed {
  readonly type: 'api-closed';
}

export type ToApiServer = ApiRequest | StreamSent | WatchStop | ApiPing | ApiConnect;
export type FromApiServer = ApiResponse | WatchEvent | WatchEnd | ApiPong | ApiClosed;

/** A request passed on to a backend. */
export interface AggregatedRequest extends Body {
  readonly type: 'aggregated-request';
  readonly id: number;
  readonly request: ApiRequest;
}
/** What the backend says. */
export interface AggregatedResponse extends Body {
  readonly type: 'aggregated-response';
  readonly id: number;
  readonly code: number;
  readonly body: JsonObject;
}

/** The process gets SIGKILL. Only the ground under the cluster may say so. */
export interface ApiExit {
  readonly type: 'api-exit';
}
/** A client's process has ended: the machine has closed its connection. */
export interface ApiClientGone {
  readonly type: 'api-client-gone';
  readonly client: ActorId;
}
