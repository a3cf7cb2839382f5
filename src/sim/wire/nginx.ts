// The configuration that an Ingress or Gateway controller sends to its nginx.
import type { HeaderChanges } from './http.ts';

export type ProxyConfiguration = NginxConfiguration | GatewayConfiguration;

/** nginx takes up another configuration without losing a connection. */
export interface ConfigureNginx {
  readonly type: 'configure-nginx';
  readonly containerId: string;
  readonly configuration: ProxyConfiguration;
}

/** `type` is `Exact` or `RegularExpression`. */
export interface ValueMatch {
  readonly type?: string;
  readonly name: string;
  readonly value: string;
}
export interface PathChange {
  readonly type: 'ReplaceFullPath' | 'ReplacePrefixMatch';
  readonly replaceFullPath?: string;
  readonly replacePrefixMatch?: string;
}
export interface Redirect {
  readonly scheme?: string;
  readonly hostname?: string;
  readonly path?: PathChange;
  readonly port?: number;
  readonly statusCode?: number;
}

export interface Location {
  readonly path: string;
  /** `exact` and `prefix` as nginx has them, which looks at letters and not at the parts of a path; `pattern` ignores case. */
  readonly kind: 'exact' | 'prefix' | 'pattern';
  /** `namespace-service-port`; '' for the default backend, which knows nothing. */
  readonly upstream: string;
  /** What becomes of the path, with `$1` for groups of `path`; '': it stays. */
  readonly rewrite: string;
  /** Who asks without TLS is sent to the same address with it. */
  readonly needsTls: boolean;
}
export interface NginxServer {
  /** `_` answers for hosts that no other has. */
  readonly host: string;
  /** The first that fits counts among patterns, the longest among prefixes. */
  readonly locations: readonly Location[];
}
export interface NginxConfiguration {
  readonly kind: 'ingress';
  readonly servers: readonly NginxServer[];
  /** `address:port` of ready pods, by upstream. */
  readonly upstreams: Readonly<Record<string, readonly string[]>>;
}

export interface WeightedUpstream {
  /** `namespace_service_port`; '' for one that cannot be resolved. */
  readonly upstream: string;
  readonly weight: number;
}
/** What is done with a request that fits; of several the first one counts. */
export interface Rule {
  readonly path: string;
  readonly kind: 'Exact' | 'PathPrefix' | 'RegularExpression';
  readonly method: string;
  readonly headers: readonly ValueMatch[];
  readonly queryParams: readonly ValueMatch[];
  readonly backends: readonly WeightedUpstream[];
  readonly redirect?: Redirect;
  readonly hostname?: string;
  readonly pathChange?: PathChange;
  readonly requestHeaders?: HeaderChanges;
  readonly responseHeaders?: HeaderChanges;
}
export interface VirtualServer {
  readonly port: number;
  /** '' answers for every host that no other has. */
  readonly host: string;
  readonly rules: readonly Rule[];
}
export interface GatewayConfiguration {
  readonly kind: 'gateway';
  /** Where it listens, and whether it speaks TLS there. */
  readonly ports: readonly { readonly port: number; readonly secure: boolean }[];
  readonly servers: readonly VirtualServer[];
  /** `address:port` of ready pods. */
  readonly upstreams: Readonly<Record<string, readonly string[]>>;
}
