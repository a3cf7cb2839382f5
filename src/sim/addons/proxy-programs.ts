// The proxies that the container runtime can run for an add-on's controller.
import type { ProxyProgram } from '../net/proxy-program.ts';
import type { GatewayConfiguration, NginxConfiguration } from '../wire/nginx.ts';
import { deferredAddons } from './lazy-modules.ts';

const ingressProxy: ProxyProgram<NginxConfiguration> = {
  kind: 'ingress',
  decide: deferredAddons.forward('routeByIngress'),
  logLine: deferredAddons.forward('ingressLogLine'),
};
const gatewayProxy: ProxyProgram<GatewayConfiguration> = {
  kind: 'gateway',
  decide: deferredAddons.forward('routeByGateway'),
  logLine: deferredAddons.forward('gatewayLogLine'),
};

export const PROXY_PROGRAMS: readonly ProxyProgram[] = [ingressProxy, gatewayProxy];
