// Finds the things in the picture that a connection's addresses and rules stand for.
import type { ClusterRouter, DockerContainer, RequestStop } from '#protocol/cluster.ts';
import { covers } from '#sim/addons/nginx-gateway/hostnames.ts';
import type { Service } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import { LOOPBACK } from '#sim/net/names.ts';
import type { Decision } from '#sim/net/proxy-program.ts';
import { internalIpOf } from '#sim/node/args.ts';
import { declaredPorts, listeningPorts, runningContainers } from '../../reading/ports.ts';
import { machinesIn } from './machines.ts';
import type { Proxy, Routing } from './routers.ts';
import type { Sources } from './sources.ts';

export const serviceKeyOf = (service: Service): string => `services/${keyOf(service)}`;

/** Whether a proxy's name for an upstream, such as `default-web-80` or `default_web_80`, stands for a Service. */
function isUpstreamOf(upstream: string, serviceKey: string): boolean {
  const [, namespace, name] = serviceKey.split('/');
  return upstream.startsWith(`${namespace}-${name}-`) || upstream.startsWith(`${namespace}_${name}_`);
}

interface FollowedRule {
  readonly router: string | undefined;
  /** The Gateway to which the router is attached. */
  readonly gateway: string | undefined;
  readonly match: string;
  readonly service: string;
}

export class Places {
  readonly sources: Sources;
  private readonly routing: Routing;
  private readonly containers: readonly DockerContainer[];
  private machinesByAddress: ReadonlyMap<string, string> | undefined;

  constructor(sources: Sources, routing: Routing, containers: readonly DockerContainer[]) {
    this.sources = sources;
    this.routing = routing;
    this.containers = containers;
  }

  /** Returns the machine that has an address, as seen from `node`. */
  machineAt(address: string, node: string): string | undefined {
    if (LOOPBACK.test(address)) return node;

    this.machinesByAddress ??= new Map(Array.from(machinesIn(this.sources.kernel), ([name, { index }]) => [internalIpOf(index), name]));
    return this.machinesByAddress.get(address);
  }

  isOff(machine: string): boolean {
    return machinesIn(this.sources.kernel).get(machine)?.up === false;
  }

  serviceAt(address: string): Service | undefined {
    return this.sources.services.find(
      ({ spec, status }) =>
        spec?.clusterIP === address ||
        spec?.externalIPs?.includes(address) ||
        status?.loadBalancer?.ingress?.some(({ ip }) => ip === address),
    );
  }

  /** Returns the container of Docker that has an address on a node. */
  containerAt(node: string, address: string | undefined): RequestStop | undefined {
    const found = this.containers.find((each) => each.node === node && each.ip === address);
    return found && { type: 'container', node, name: found.name };
  }

  /** Returns the container of Docker that publishes a port of a machine, or else the pod that listens on it. */
  serverAt(node: string, port: number): RequestStop | undefined {
    const container = this.containers.find((each) => each.node === node && each.publishedPorts.includes(port));
    if (container) return { type: 'container', node, name: container.name };

    const { kernel, pods } = this.sources;
    const pod = pods.find((each) => {
      if (each.spec?.nodeName !== node || !each.spec.hostNetwork) return false;
      return (listeningPorts(runningContainers(kernel, each)) ?? declaredPorts(each).map(({ containerPort }) => containerPort)).includes(
        port,
      );
    });
    return pod && { type: 'pod', key: keyOf(pod) };
  }

  /** Returns the key of the router that stands for a Service, if that is the folded Service of a proxy. */
  routerFor(service: Service, host: string): string | undefined {
    const isSame = (each: Service): boolean => keyOf(each) === keyOf(service);
    const proxy = this.routing.proxies.find(({ services }) => services.some((each) => isSame(each) && this.routing.folded.has(each)));
    return proxy && this.routerOfHost(this.routersOf(proxy), host)?.key;
  }

  /** Returns the router whose rule a proxy's pod has followed, and the Service of that rule. Without a rule, the host decides. */
  ruleBehind(pod: string, { rule, upstream }: Decision, host: string): Partial<FollowedRule> {
    const proxy = this.routing.proxies.find(({ pods }) => pods.some((each) => keyOf(each) === pod));
    const routers = proxy ? this.routersOf(proxy) : this.routing.routers;
    const rules = routers.flatMap(({ key, gateway, rules: own }) =>
      own.map(({ match, service }) => ({ router: key, gateway, match, service })),
    );

    // The upstream `default-web-api-80` could belong to `web` or to `web-api`.
    const leading = rules.filter(({ service }) => isUpstreamOf(upstream, service)).sort((a, b) => b.service.length - a.service.length);
    const followed = leading.find(({ match }) => match === `${rule?.host || '*'}${rule?.path}`) ?? leading[0];
    const ofHost = this.routerOfHost(routers, host);
    return followed ?? { router: ofHost?.key, gateway: ofHost?.gateway };
  }

  private routersOf(proxy: Proxy): readonly ClusterRouter[] {
    return this.routing.routers.filter(({ key }) => proxy.routers.includes(key));
  }

  /** Returns the first router with a rule for a host, or else the first one. */
  private routerOfHost(routers: readonly ClusterRouter[], host: string): ClusterRouter | undefined {
    return routers.find((router) => namesHost(router, host)) ?? routers[0];
  }
}

function namesHost({ rules }: ClusterRouter, host: string): boolean {
  return rules.some(({ match }) => {
    const [named = '*'] = match.split('/');
    return named !== '*' && covers(named, host);
  });
}
