// Messages between the API server and its clients. All verbs share one request shape, which keeps the hot path monomorphic.
import type { JsonObject } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import type { RawHttpRequest } from './http.ts';
import type { Status } from '../api/status.ts';
import type { ActorId, Body } from '../kernel/actor.ts';
import type { LogOptions, StreamSent, TerminalOptions } from './streams.ts';

export type RequestVerb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';
export type PatchType = 'json' | 'merge' | 'strategic' | 'apply';

/** The identity that a client presents, as in its certificate or token. */
export interface Credentials {
  readonly user: string;
  readonly groups: readonly string[];
  readonly uid?: string;
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  /** A bearer token to authenticate. If set, `user` and `groups` are ignored; "" means anonymous. */
  readonly token?: string;
  /** The Impersonate-User, -Group, -Uid and -Extra- headers. The request is rejected if they name no user. */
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
  /** The client's timeout for the whole request, as a duration string: `32s`. */
  readonly timeout?: string;
  readonly allowWatchBookmarks?: boolean;
  readonly sendInitialEvents?: boolean;
  readonly dryRun?: boolean;
  readonly fieldManager?: string;
  readonly fieldValidation?: 'Strict' | 'Warn' | 'Ignore';
  readonly force?: boolean;
  /** Requests aggregated discovery in this version of apidiscovery.k8s.io. */
  readonly discovery?: 'v2';
  /** Makes a health endpoint list its individual checks. */
  readonly verbose?: boolean;
  /** For pods/log, pods/exec and pods/attach: the container ('' if unspecified). The next three fields are their other options. */
  readonly container?: string;
  readonly log?: LogOptions;
  readonly command?: readonly string[];
  readonly streams?: TerminalOptions;
  /** For pods/proxy and services/proxy: the HTTP request to forward to the pod. */
  readonly proxied?: RawHttpRequest;
  /** An error found while parsing the HTTP request. It is returned only after authorization passes and the path is found. */
  readonly refusal?: Status;
  /** For pods/log: the error for invalid options. */
  readonly logError?: Status;
}

export interface ApiRequest {
  readonly type: 'api-request';
  /** Unique per sender. Watch events carry the ID of their watch request. */
  readonly requestId: number;
  readonly verb: RequestVerb;
  readonly group: string;
  readonly version: string;
  /** The plural name, such as `pods`. Empty for non-resource paths such as `/healthz`, where `name` holds the path. */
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
  /** Response headers set by the handler chain, keyed by lower-case name. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export type WatchEventType = 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';

/** One event of a watch stream. The object is shared with the watch cache; for ERROR it is a Status. */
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
/** HTTP/2 health check of an idle connection. */
export interface ApiPing {
  readonly type: 'api-ping';
}
export interface ApiPong {
  readonly type: 'api-pong';
}
/** The client has opened a new connection. The server drops all state of the old one. */
export interface ApiConnect {
  readonly type: 'api-connect';
}

/** The connection is closed, because the server process has exited or the load balancer has marked the server down. */
export interface ApiClosed {
  readonly type: 'api-closed';
  /** The server that is gone, if it is one of several. */
  readonly server?: ActorId;
}

export type ToApiServer = ApiRequest | StreamSent | WatchStop | ApiPing | ApiConnect;
export type FromApiServer = ApiResponse | WatchEvent | WatchEnd | ApiPong | ApiClosed;

/** A request proxied to an aggregated API server. */
export interface AggregatedRequest extends Body {
  readonly type: 'aggregated-request';
  readonly id: number;
  readonly request: ApiRequest;
}
/** The aggregated API server's response. */
export interface AggregatedResponse extends Body {
  readonly type: 'aggregated-response';
  readonly id: number;
  readonly code: number;
  readonly body: JsonObject;
}

/** Kills the API server process (SIGKILL). Only the cluster actor may send it. */
export interface ApiExit {
  readonly type: 'api-exit';
  /** The machine has lost power, so no client is told. */
  readonly isPowerLoss?: boolean;
}
/** A client process has exited and its connection is closed. */
export interface ApiClientGone {
  readonly type: 'api-client-gone';
  readonly client: ActorId;
}
