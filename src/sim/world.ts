import { loadBalancer } from './addons/load-balancer.ts';
import { clusterActor } from './cluster.ts';
import { etcdActor } from './etcd/actor.ts';
import { etcdIn } from './etcd/members.ts';
import { apiServerActor } from './apiserver/actor.ts';
import { builtInPrefix } from './apiserver/scheme.ts';
import { controllerManager } from './controllers/controller-manager.ts';
import { schedulerActor } from './scheduler/actor.ts';
import { kubelet } from './node/kubelet/kubelet.ts';
import { containerRuntime } from './node/runtime/runtime.ts';
import { cni } from './node/cni.ts';
import { csiNode } from './node/csi-node.ts';
import { storageActors } from './addons/csi-controller/index.ts';
import { cloudControllerManager } from './controllers/cloud/index.ts';
import { coreDns } from './addons/coredns/index.ts';
import { kubeProxy } from './addons/kube-proxy/index.ts';
import { PROXY_PROGRAMS } from './addons/proxy-programs.ts';
import { metricsServer } from './addons/metrics-server/index.ts';
import { visitors } from './addons/visitors/index.ts';
import { allKinds } from './api/kinds/index.ts';
import type { Actor } from './kernel/actor.ts';
import { Kernel } from './kernel/kernel.ts';
import type { LatencyTable } from './kernel/latency.ts';
import { lazyActor } from './kernel/lazy-actor.ts';
import {
  apiBalancer,
  clusterSetup,
  dashboard,
  deviceDriver,
  gateway,
  ingress,
  logging,
  nodeAdmin,
  nfs,
  operator,
  seats,
} from './lazy-modules.ts';
import { withMachines } from './software/machines.ts';
import { withSeat } from './with-seat.ts';
import { SETUP } from './wire/setup.ts';
import { API_LOAD_BALANCER } from '#lib/kubernetes/control-plane.ts';
import { API_SERVER, INGRESS_NGINX, NGINX_GATEWAY } from './wire/actors.ts';

/** Every component that a world can have. To add one, list it here and add a boot step in cluster.ts. */
const ACTORS = [
  clusterActor,
  etcdActor,
  apiServerActor(allKinds),
  withSeat(controllerManager, () => seats.get().receiveAsController),
  withSeat(schedulerActor, () => seats.get().receiveAsScheduler),
  withSeat(kubelet, () => seats.get().receiveAsKubelet),
  withMachines(
    containerRuntime(PROXY_PROGRAMS),
    () => clusterSetup.get().receiveOnBareMachine,
    () => nodeAdmin.get().receiveOnNode,
  ),
  lazyActor(SETUP, () => clusterSetup.get().setupActor),
  lazyActor('kubeadm', () => clusterSetup.get().kubeadmClient),
  cni,
  csiNode,
  ...storageActors,
  cloudControllerManager,
  loadBalancer,
  lazyActor(INGRESS_NGINX, () => ingress.get().ingressController),
  lazyActor(NGINX_GATEWAY, () => gateway.get().gatewayController),
  coreDns,
  kubeProxy,
  lazyActor('dra-example-driver', () => deviceDriver.get().exampleDriver),
  lazyActor('fluentd', () => logging.get().fluentd),
  lazyActor('elasticsearch', () => logging.get().elasticsearch),
  lazyActor('nfs-provisioner', () => nfs.get().nfsProvisioner),
  lazyActor('website-operator', () => operator.get().websiteOperator),
  lazyActor(API_LOAD_BALANCER, () => apiBalancer.get().apiLoadBalancer),
  metricsServer,
  lazyActor('dashboard', () => dashboard.get().dashboardActor),
  visitors,
] as readonly Actor[];

/** The default start of virtual time: Monday, 2026-01-05T09:00:00Z. */
export const EPOCH_US = 1_767_603_600_000_000;

export interface WorldOptions {
  readonly seed: number;
  readonly epochUs?: number;
  readonly latency?: LatencyTable;
  /** Clients that live outside of src/sim: kubectl, the façade, test doubles. */
  readonly extraActors?: readonly Actor[];
  readonly freeze?: boolean;
  readonly traceLimit?: number;
  /** See KernelConfig. */
  readonly stableRandom?: boolean;
  readonly formerNodeNames?: ReadonlyMap<string, string>;
  /** See `ApiClient.watchWarm`. */
  readonly warmCaches?: boolean;
  /** Returns the actor to run in place of each one. */
  readonly replace?: (actor: Actor) => Actor;
}

/**
 * Lists objects as etcd last stored them, even if it is stopped. `what` is an etcd key, a folder that ends in a slash, or the built-in
 * resource of a warm cache.
 */
function storedObjects(world: Pick<Kernel, 'stateOf'>, what: string, warmCaches: boolean): readonly unknown[] | undefined {
  const isKey = what.startsWith('/');
  if (!isKey && !warmCaches) return undefined;
  const start = isKey ? what : builtInPrefix(what);
  const stored = etcdIn(world)?.store.range(start, start.endsWith('/') ? `${start.slice(0, -1)}0` : `${start}\0`, 0, 0);
  return stored?.kvs.map(({ value }) => value);
}

/** Creates an empty world. Its first input must be a `boot` message to the `cluster` actor. */
export function createWorld(options: WorldOptions): Kernel {
  const { seed, epochUs = EPOCH_US, latency, extraActors = [], freeze, traceLimit, stableRandom = false, warmCaches = true } = options;
  const replaced = new Set(extraActors.map((actor) => actor.kind));
  return new Kernel({
    seed,
    epochUs,
    stableRandom,
    proxies: { [API_SERVER]: API_LOAD_BALANCER },
    actors: [...ACTORS.filter((actor) => !replaced.has(actor.kind)), ...extraActors].map((actor) => options.replace?.(actor) ?? actor),
    readStore: (world, what) => storedObjects(world, what, warmCaches),
    ...(latency && { latency }),
    ...(options.formerNodeNames && { formerNodeNames: options.formerNodeNames }),
    ...(freeze !== undefined && { freeze }),
    ...(traceLimit !== undefined && { traceLimit }),
  });
}
