// The configuration that an Ingress or Gateway controller sends to its nginx.
import type { HeaderChanges } from './http.ts';

export type ProxyConfiguration = NginxConfiguration | GatewayConfiguration;

/** Reloads nginx with a new configuration, without dropping connections. */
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
  /** `exact` and `prefix` match by characters, as nginx does, not by path segments. `pattern` is case-insensitive. */
  readonly kind: 'exact' | 'prefix' | 'pattern';
  /** `namespace-service-port`; '' for the default backend. */
  readonly upstream: string;
  /** The rewrite target, with `$1` for capture groups of `path`. '' leaves the path unchanged. */
  readonly rewrite: string;
  /** Redirects HTTP requests to HTTPS. */
  readonly needsTls: boolean;
}
export interface NginxServer {
  /** `_` is the default server, for hosts that match no other. */
  readonly host: string;
  /** Among patterns the first match wins; among prefixes, the longest. */
  readonly locations: readonly Location[];
}
export interface NginxConfiguration {
  readonly kind: 'ingress';
  readonly servers: readonly NginxServer[];
  /** `address:port` of ready pods, by upstream. */
  readonly upstreams: Readonly<Record<string, readonly string[]>>;
}

export interface WeightedUpstream {
  /** The upstream name, `namespace_service_port`, or '' if the backend cannot be resolved. */
  readonly upstream: string;
  readonly weight: number;
}
/** A request match and its actions. The first matching rule wins. */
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
  /** '' is the default server, for hosts that match no other. */
  readonly host: string;
  readonly rules: readonly Rule[];
}
export interface GatewayConfiguration {
  readonly kind: 'gateway';
  /** The listener ports, and whether each uses TLS. */
  readonly ports: readonly { readonly port: number; readonly secure: boolean }[];
  readonly servers: readonly VirtualServer[];
  /** `address:port` of ready pods. */
  readonly upstreams: Readonly<Record<string, readonly string[]>>;
}
