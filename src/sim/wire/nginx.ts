// The configuration that an Ingress or Gateway controller sends to its nginx.
import type { NginxConfiguration } from '../addons/ingress-nginx/configuration.ts';
import type { GatewayConfiguration } from '../addons/nginx-gateway/configuration.ts';

export type ProxyConfiguration = NginxConfiguration | GatewayConfiguration;

/** nginx takes up another configuration without losing a connection. */
export interface ConfigureNginx {
  readonly type: 'configure-nginx';
  readonly containerId: string;
  readonly configuration: ProxyConfiguration;
}
