// Describes Ingresses and HTTPRoutes, and folds the objects of the proxies that serve them into them.
import type { ClusterRouter } from '#protocol/cluster.ts';
import type { MapRouter } from '#protocol/index.ts';
import { flagsOf, isServed } from '#sim/addons/ingress-nginx/configuration.ts';
import { GATEWAY_API } from '#sim/addons/nginx-gateway/objects.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Ingress, IngressClass, Pod, Service } from '#sim/api/generated/types.ts';
import { type ApiObject, controllerOf, keyOf } from '#sim/api/meta.ts';
import { isTerminal } from '#sim/controllers/pods.ts';
import { INGRESS_NGINX } from '#sim/wire/actors.ts';
import { containerRunning, isInstalledWith } from '../apps/ingress-controller.ts';
import { routersOf } from '../network/routers.ts';
import { selectsPodsOf } from './services.ts';
import type { Sources } from './sources.ts';
import { progressOf } from './workloads.ts';

const ROUTERS_MAX = 30;
const RULES_MAX = 30;
const INGRESS_CONTROLLER = 'ingress-nginx';
const GATEWAY_CONTROLLER = 'nginx-gateway';

/** The workload of an ingress controller, or the one that was provisioned for a Gateway. */
export interface Proxy {
  readonly workload: ApiObject;
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
  /** The keys of the routers that it serves. */
  readonly routers: readonly string[];
}

export interface Routing {
  readonly routers: readonly ClusterRouter[];
  readonly proxies: readonly Proxy[];
  /** The workloads and Services that the routers stand for. */
  readonly folded: ReadonlySet<ApiObject>;
  readonly hiddenPods: readonly string[];
}

/** Returns `namespace/name` for a key such as `ingresses.networking.k8s.io/default/shop`. */
const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

function routersServedBy({ cluster }: Sources, workload: ApiObject, routers: readonly MapRouter[]): readonly MapRouter[] {
  const owner = controllerOf(workload);
  if (owner?.kind === 'Gateway') {
    const gateway = `gateways.${GATEWAY_API}/${workload.metadata.namespace}/${owner.name}`;
    return routers.filter(({ key, parents }) => key === gateway || parents.includes(gateway));
  }

  const container = containerRunning(cluster, workload, INGRESS_NGINX);
  if (!container) return [];

  const flags = flagsOf([...(container.command ?? []), ...(container.args ?? [])]);
  const classOf = (name: string): IngressClass | undefined => cluster.get(`/registry/ingressclasses/${name}`) as IngressClass | undefined;
  return routers.filter(
    ({ kind, key }) => kind === 'Ingress' && isServed(cluster.get(`/registry/ingress/${nameIn(key)}`) as Ingress, classOf, flags),
  );
}

function findProxies(sources: Sources, routers: readonly MapRouter[]): readonly Proxy[] {
  return sources.workloads.flatMap((workload) => {
    const served = routersServedBy(sources, workload, routers);
    if (served.length === 0) return [];

    return {
      workload,
      pods: sources.cluster.podsOf(workload).filter((pod) => !isTerminal(pod)),
      services: sources.services.filter((service) => selectsPodsOf(service, workload)),
      routers: served.map(({ key }) => key),
    };
  });
}

/** Lists a proxy's workload and Services with those that were installed for it. A Job that has not completed stays apart. */
function partsOf({ cluster, workloads, services }: Sources, proxy: Proxy): readonly ApiObject[] {
  const isOfGateway = controllerOf(proxy.workload)?.kind === 'Gateway';
  if (isOfGateway) {
    const controllers = workloads.filter((each) => containerRunning(cluster, each, GATEWAY_CONTROLLER) && hasReadyPod(each));
    const theirServices = services.filter((service) => controllers.some((each) => selectsPodsOf(service, each)));
    return [proxy.workload, ...proxy.services, ...controllers, ...theirServices];
  }

  const jobs = workloads.filter((each) => isCompleteJob(each) && isInstalledWith(proxy.workload, each));
  return [proxy.workload, ...proxy.services, ...jobs];
}

/** Lists the proxies' Services, also one that has been applied a moment before its controller. */
function proxyServices({ services, workloads }: Sources, proxies: readonly Proxy[]): readonly Service[] {
  const awaitsController = (service: Service): boolean =>
    service.spec?.selector?.['app.kubernetes.io/name'] === INGRESS_CONTROLLER && !workloads.some((each) => selectsPodsOf(service, each));
  return [...proxies.flatMap((proxy) => proxy.services), ...services.filter(awaitsController)];
}

function hasReadyPod(workload: ApiObject): boolean {
  const progress = progressOf(workload);
  return 'ready' in progress && progress.ready > 0;
}

function isCompleteJob(workload: ApiObject): boolean {
  const progress = progressOf(workload);
  return progress.type === 'job' && progress.state === 'complete';
}

function describeRouter({ services, network }: Sources, router: MapRouter, proxy: Proxy | undefined): ClusterRouter {
  const { key, kind, name, rules } = router;
  const balancersOf = ({ status }: Service): readonly string[] => (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []);
  // A controller publishes its address in an Ingress up to a minute after it has begun to serve it.
  const address = router.address || (proxy?.services.flatMap(balancersOf)[0] ?? '');
  const isNodeAddress = (): boolean => network.nodes.some(({ status }) => status?.addresses?.some((each) => each.address === address));
  const hasBalancer = address !== '' && services.some((each) => balancersOf(each).includes(address)) && !isNodeAddress();
  const nodePorts = (proxy?.services ?? []).flatMap(({ spec }) => spec?.ports ?? []).flatMap(({ nodePort }) => nodePort ?? []);

  return {
    key,
    kind,
    namespace: key.split('/')[1] ?? '',
    name,
    gateway: router.parents[0],
    address,
    hasBalancer,
    ...(!hasBalancer && nodePorts.length > 0 && { nodePorts }),
    controllerPods: proxy?.pods.map(keyOf) ?? [],
    rules: rules.flatMap(({ match, backends }) => backends.map(({ service, share }) => ({ match, service, share }))).slice(0, RULES_MAX),
  };
}

export function readRouting(sources: Sources): Routing {
  const { cluster, network, isShown } = sources;
  const byAge = cluster.listByAge('ingress', `${GATEWAY_API}/httproutes`, `${GATEWAY_API}/gateways`).filter(isShown).slice(0, ROUTERS_MAX);
  if (byAge.length === 0) return { routers: [], proxies: [], folded: new Set(), hiddenPods: [] };

  const all = routersOf(network, new Set());
  const routers = byAge.flatMap((object) => all.find(({ kind, key }) => kind === object.kind && nameIn(key) === keyOf(object)) ?? []);
  const proxies = findProxies(sources, routers);
  const proxyOf = ({ key }: MapRouter): Proxy | undefined => proxies.find((proxy) => proxy.routers.includes(key));
  const folded = proxies.filter(({ pods }) => pods.some(isPodReady)).flatMap((proxy) => partsOf(sources, proxy));

  return {
    routers: routers.map((router) => ({
      ...describeRouter(sources, router, proxyOf(router)),
      ...(router.kind === 'Gateway' && { routeCount: all.filter(({ parents }) => parents.includes(router.key)).length }),
    })),
    proxies,
    folded: new Set([...folded, ...proxyServices(sources, proxies)]),
    hiddenPods: folded.filter(({ kind }) => kind === 'Job').flatMap((job) => cluster.podsOf(job).filter(isTerminal).map(keyOf)),
  };
}
