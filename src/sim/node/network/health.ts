// kube-proxy's health check node port, which tells load balancers whether a node has endpoints of a Service with traffic policy Local
// (models pkg/proxy/healthcheck).
import type { RawHttpRequest } from '../../wire/http.ts';
import { writeHttp } from '../../net/http-text.ts';
import { countReadyOnNode } from '../../net/endpoints.ts';
import type { NetworkSource } from './routes.ts';

/** Returns this node's response, or undefined if the port is not a health check node port. */
export function healthText(port: number, asked: RawHttpRequest | undefined, source: NetworkSource, unixUs: number): string | undefined {
  const service = asked && (source.proxy?.table ?? source).nodePorts().find(({ spec }) => spec?.healthCheckNodePort === port);
  if (!service) return undefined;
  const { namespace = '', name = '' } = service.metadata;
  const localEndpoints = countReadyOnNode((source.proxy?.table ?? source).slices(namespace, name), source.node);
  const body = `${JSON.stringify({ service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }, undefined, '\t')}\n`;
  return writeHttp({ status: localEndpoints > 0 ? 200 : 503, type: 'application/json', body }, asked, '', unixUs);
}
