import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { by, byKey } from '#lib/base/order.ts';
import type { KubeProxyState } from '#sim/addons/kube-proxy/index.ts';
import { KUBE_PROXY_OPTION } from '#sim/wire/proxy.ts';
import type { LoadBalancerState } from '#sim/addons/load-balancer.ts';
import type { MetricsServerState } from '#sim/addons/metrics-server/index.ts';
import { nodeMetrics } from '#sim/addons/metrics-server/usage.ts';
import type { Node } from '#sim/api/generated/types.ts';
import type { Server } from '#sim/apiserver/server.ts';
import type { ApiClient } from '#sim/client/client.ts';
import type { ControllerManagerState } from '#sim/controllers/controller-manager.ts';
import type { EtcdState } from '#sim/etcd/state.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import { partsOfPlane } from '#sim/cluster.ts';
import {
  API_SERVER,
  API_SERVERS,
  CLOUD_CONTROLLER_MANAGER,
  CLUSTER,
  ETCD,
  KUBE_PROXY,
  LOAD_BALANCER,
  METRICS_SERVER,
  kubeProxyId,
  runtimeId,
} from '#sim/wire/actors.ts';
import type { ClusterState } from '#sim/cluster.ts';
import { snapshotOf } from '#sim/etcd/snapshot.ts';
import type { ActorId } from '#sim/kernel/actor.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { CniState } from '#sim/node/cni.ts';
import type { CsiState } from '#sim/node/csi-node.ts';
import { inspectNode } from '#sim/node/inspect.ts';
import type { NodeInspection } from '#sim/node/inspect.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { queueFacts } from '#sim/scheduler/actor.ts';
import type { SchedulerState } from '#sim/scheduler/actor.ts';
import { seatIn } from './seat.ts';
import { listComponents } from './component-list.ts';
import { memberFacts, memberRows } from './members.ts';
import type { ComponentAnswer, ComponentFacts, NodeSummary } from '#protocol/index.ts';
import { setupOf } from './lazy-modules.ts';
import { API_LOAD_BALANCER, MACHINE } from '#lib/kubernetes/control-plane.ts';
import { activeInstance, hasThreeMachines } from '#sim/control-plane.ts';
import type { ApiLoadBalancerState } from '#sim/addons/api-load-balancer.ts';
import { connectionRows, controlPlaneFacts } from './control-plane-facts.ts';

const RECENT_KEYS = 8;
const KEYS_SHOWN = 200;
const CHANGES_READ_MAX = 2_000;
const NO_QUEUE: ComponentFacts['scheduler'] = { active: [], backoff: [], unschedulable: [], gated: [], leading: false };

/** Collects the component facts that the cards on the stage display. */
export function componentFacts(kernel: Kernel): ComponentFacts {
  const facts = commonFacts(kernel);
  return setupOf(kernel)?.withSetupFacts(facts, kernel) ?? facts;
}

function commonFacts(kernel: Kernel): ComponentFacts {
  const manager = kernel.stateOf(activeInstance(kernel, 'kube-controller-manager')) as ControllerManagerState | undefined;
  const scheduler = kernel.stateOf(activeInstance(kernel, 'kube-scheduler')) as SchedulerState | undefined;
  const controlPlane = controlPlaneFacts(kernel);
  const seat = seatIn(kernel)?.facts;
  return {
    ...listComponents(kernel.actorIds()),
    parts: stoppableComponents(kernel).map((id) => ({ id, stopped: isStopped(kernel, id) })),
    ...(controlPlane && { controlPlane }),
    ...(seat && { seat }),
    etcd: { ...etcdFacts(etcdIn(kernel)), members: memberFacts(kernel) },
    scheduler: scheduler ? queueFacts(scheduler) : NO_QUEUE,
    controllers: [...(manager?.runs.values() ?? [])].map(({ controller, queue }) => ({
      name: controller.name,
      waiting: queue.length,
      working: queue.inProgress(),
      failures: queue.inProgress().reduce((sum, key) => sum + queue.failuresOf(key), 0),
    })),
    faults: [...kernel.linkFaults()].map(([key, { cut = false, factor = 1, extraUs = 0 }]) => ({
      a: key.split('|')[0] ?? '',
      b: key.split('|')[1] ?? '',
      cut: cut !== false,
      factor,
      extraUs,
    })),
  };
}

/** Lists the components that a fault can stop and start. */
export function stoppableComponents(kernel: Kernel): readonly ActorId[] {
  const proxies = kernel.actorIds().filter((id) => kindOf(id) === KUBE_PROXY && kernel.isRunning(id));
  // On bare machines the control plane starts and stops with its static pods.
  if (setupOf(kernel)) return proxies.sort();
  return [...partsOfPlane((kernel.stateOf(CLUSTER) as ClusterState | undefined)?.boot), ...proxies.sort()];
}

/** Whether the process has been stopped. False before the cluster has started. */
function isStopped(kernel: Kernel, id: ActorId): boolean {
  if (kindOf(id) === MACHINE) return (kernel.stateOf(CLUSTER) as ClusterState).poweredOff.includes(instanceOf(id));
  if (!kernel.hasActor(id)) return false;
  const state = kernel.stateOf(id);
  if (kindOf(id) === KUBE_PROXY) return (state as KubeProxyState).isSuspended;
  if (kindOf(id) === API_SERVER) return (state as Server).phase === 'stopped';
  return kindOf(id) === ETCD ? !(state as EtcdState).up : state === undefined;
}

const NODE_SERVICES = ['kubelet', 'container-runtime', 'kube-proxy'] as const;
const NONE: NodeSummary['stopped'] = [];

/** Lists the services that have been stopped on a powered-on machine. */
export function stoppedServices(kernel: Kernel, node: string): NodeSummary['stopped'] {
  const state = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
  if (!state?.on) return NONE;
  const proxy = kernel.stateOf(kubeProxyId(node)) as KubeProxyState | undefined;
  const isActive = {
    kubelet: state.services.kubelet.isActive,
    'container-runtime': state.services.containerd.isActive,
    'kube-proxy': proxy ? !proxy.isSuspended : state.args.options[KUBE_PROXY_OPTION] !== 'true',
  };
  return NODE_SERVICES.filter((name) => !isActive[name]);
}

function etcdFacts(state: EtcdState | undefined): Omit<ComponentFacts['etcd'], 'members'> {
  if (!state) return { revision: 0, keys: 0, recent: [] };
  const { revision, keys } = snapshotOf(state, 0);
  const recent = recentChanges(state);
  return { revision, keys, recent: recent.map(({ type, kv }) => ({ key: kv.key, revision: kv.modRevision, type })) };
}

/** Returns the latest writes other than heartbeats, reading further back if heartbeats fill the end of the log. */
function recentChanges({ store }: EtcdState): ReturnType<EtcdState['store']['lastChanges']> {
  for (let read = RECENT_KEYS * 6; ; read *= 4) {
    const changes = store.lastChanges(read);
    const telling = changes.filter(({ kv }) => !/^\/registry\/(leases|events)\//.test(kv.key)).slice(0, RECENT_KEYS);
    if (telling.length === RECENT_KEYS || changes.length < read || read > CHANGES_READ_MAX) return telling;
  }
}

type Fact = ComponentAnswer['facts'][number];
const table = (title: string, rows: readonly (readonly (string | number)[])[]): Fact => ({
  title,
  rows: rows.map((row) => row.map(String)),
});

/** Returns a component's caches, queues and component-specific state. Titles are i18n codes. */
export function componentAnswer(kernel: Kernel, asked: string): ComponentAnswer {
  const actor = asked === API_SERVER && hasThreeMachines(kernel) ? (API_SERVERS[0] ?? asked) : activeInstance(kernel, asked);
  const state = actor === ETCD ? etcdIn(kernel) : kernel.stateOf(actor);
  return {
    type: 'component',
    actor: asked,
    running: state !== undefined,
    informers: state === undefined ? [] : informersOf(state),
    queues: queuesOf(kernel, actor),
    facts: state === undefined ? [] : factsOf(kernel, actor, state),
  };
}

interface WithClient {
  readonly client?: ApiClient<unknown>;
  readonly agent?: WithClient;
}

/** Every component stores its API client as `client`. A network plugin stores it in its `agent`. */
function informersOf(state: unknown): ComponentAnswer['informers'] {
  const { client, agent } = state as WithClient;
  return [...((client ?? agent?.client)?.informers?.values() ?? [])].map(({ spec, phase, objects, resourceVersion }) => ({
    name: spec.name,
    phase,
    objects: objects.size,
    resourceVersion,
    keys: [...objects.keys()].sort().slice(0, KEYS_SHOWN),
  }));
}

function queuesOf(kernel: Kernel, actor: string): ComponentAnswer['queues'] {
  if (!kernel.isRunning(actor)) return [];
  if (kindOf(actor) === 'kube-controller-manager' || actor === CLOUD_CONTROLLER_MANAGER) {
    const { runs } = kernel.stateOf(actor) as ControllerManagerState;
    return [...runs.values()].map(({ queue }) => ({ name: queue.name, waiting: queue.keys(), working: queue.inProgress() }));
  }
  if (kindOf(actor) !== 'kube-scheduler') return [];
  const { active, backoff, unschedulable, gated } = queueFacts(kernel.stateOf(actor) as SchedulerState);
  return [
    ['active', active],
    ['backoff', backoff],
    ['unschedulable', unschedulable],
    ['gated', gated],
  ].map(([name, waiting]) => ({ name: name as string, waiting: waiting as readonly string[], working: [] }));
}

function factsOf(kernel: Kernel, actor: string, state: unknown): readonly Fact[] {
  switch (kindOf(actor)) {
    case ETCD:
      return [...(instanceOf(actor) === '' ? [] : [table('member', memberRows(state as EtcdState))]), ...etcdTables(state as EtcdState)];
    case 'kubelet':
      return kubeletTables(inspectionOf(kernel, instanceOf(actor)));
    case 'container-runtime':
      return runtimeTables(state as RuntimeState, inspectionOf(kernel, instanceOf(actor)));
    case 'csi-node':
      return csiTables(state as CsiState, inspectionOf(kernel, instanceOf(actor)));
    case 'cni':
      return cniTables(state as CniState);
    case API_LOAD_BALANCER:
      return [table('connections', connectionRows(state as ApiLoadBalancerState))];
    case METRICS_SERVER:
      return [usageTable(state as MetricsServerState)];
    case LOAD_BALANCER:
      return [
        table(
          'balancers',
          [...(state as LoadBalancerState).balancers.values()].map(({ address, service, nodes }) => [address, service, nodes.join(', ')]),
        ),
      ];
    case API_SERVER:
      return [
        levelsTable(state as Server),
        watchesTable(state as Server),
        table(
          'links',
          [...kernel.linkFaults()].map(([key, fault]) => [key, fault.cut ? 'cut' : `×${fault.factor ?? 1}`]),
        ),
      ];
    default:
      return [];
  }
}

function levelsTable({ flowControl }: Server): Fact {
  const rows = [...flowControl.levels]
    .sort(byKey)
    .map(([name, { executing, isExempt, limit, waiting, rejected }]) => [
      name,
      `${executing} / ${isExempt ? '∞' : limit}`,
      waiting.size,
      rejected,
    ]);
  return { ...table('priorityLevels', rows), columns: ['level', 'seats', 'waiting', 'rejected'] };
}

/** Lists the API server's watchers and the resources they watch. Per-node components share one row. */
function watchesTable({ caches }: Server): Fact {
  const kinds = new Map<string, { readonly clients: Set<ActorId>; readonly resources: Set<string> }>();
  for (const cache of caches.values())
    cache.forEachWatcher(({ client }) => {
      const kind = kinds.get(kindOf(client)) ?? { clients: new Set(), resources: new Set() };
      kinds.set(kindOf(client), kind);
      kind.clients.add(client);
      kind.resources.add(cache.resource.resource);
    });
  const name = (kind: string, count: number): string => (count === 1 ? kind : `${kind} ×${count}`);
  const rows = [...kinds].map(([kind, { clients, resources }]) => [name(kind, clients.size), ...[...resources].sort()]);
  // The controller manager watches every resource for garbage collection, so its row is the least informative.
  return table(
    'watches',
    rows.sort((a, b) => a.length - b.length),
  );
}

function etcdTables(state: EtcdState): readonly Fact[] {
  const { revision, compactRevision, keys, watches, waiting } = snapshotOf(state, 0);
  return [
    table('store', [
      ['revision', revision],
      ['compactRevision', compactRevision],
      ['keys', keys],
      ['watches', watches],
      ['waiting', waiting],
    ]),
    table(
      'changes',
      state.store.lastChanges(30).map(({ type, kv }) => [kv.modRevision, type, kv.key]),
    ),
  ];
}

/** Resource usage by node, as in `kubectl top`. */
function usageTable(state: MetricsServerState): Fact {
  const nodes = [...(state.client.informers.get('nodes')?.objects.values() ?? [])] as Node[];
  return table(
    'used',
    nodes
      .flatMap((node) => {
        const usage = nodeMetrics(state, node, 0)?.usage;
        return usage ? [[node.metadata.name ?? '', usage.cpu, usage.memory]] : [];
      })
      .sort(by(([name = '']) => name)),
  );
}

/** Returns the full state of a node at the playhead. */
export function inspectionOf(kernel: Kernel, node: string): NodeInspection {
  return inspectNode(node, (id) => kernel.stateOf(id), kernel.config.epochUs + kernel.nowUs);
}

/** Tables of the kubelet's progress with each pod and of the volumes it has mounted. */
function kubeletTables({ pods, pulls, runtimeTrouble, networkTrouble }: NodeInspection): readonly Fact[] {
  return [
    table(
      'trouble',
      [runtimeTrouble, networkTrouble].filter((text) => text !== '').map((text) => [text]),
    ),
    table(
      'workers',
      pods.map(({ key, phase, qosClass }) => [key, phase ?? '', qosClass ?? '']),
    ),
    table(
      'volumes',
      pods.flatMap(({ key, volumes }) =>
        volumes.map(({ name, phase, driver, files }) => [key, name, phase, driver, files.slice(0, KEYS_SHOWN).join(' ')]),
      ),
    ),
    table(
      'pulls',
      pulls.map((image) => [image]),
    ),
  ];
}

const MB = 1_000_000;
const megabytes = (bytes: number): string => `${(bytes / MB).toFixed(1)} MB`;

function runtimeTables(state: RuntimeState, { pods }: NodeInspection): readonly Fact[] {
  const containers = pods.flatMap((pod) => pod.containers.map((container) => ({ pod, container })));
  return [
    table(
      'sandboxes',
      pods.flatMap(({ key, sandboxes }) =>
        sandboxes.map((each) => [key, each.state.replace('SANDBOX_', ''), each.ip, `pause ${each.pausePid}`, each.namespaces.network]),
      ),
    ),
    table(
      'containers',
      containers.map(({ pod, container }) => [
        pod.key,
        container.name,
        container.state.replace('CONTAINER_', ''),
        container.pid > 0 ? `pid ${container.pid}` : `exit ${container.exitCode}`,
        container.image,
      ]),
    ),
    table(
      'cgroups',
      containers.map(({ container }) => [
        container.name,
        megabytes(container.memoryBytes),
        `memory.max ${container.limits['memory.max']}`,
        `cpu.max ${container.limits['cpu.max']}`,
        container.cgroup,
      ]),
    ),
    table(
      'images',
      [...state.images].map(([name, image]) => [name, megabytes(image.sizeBytes)]),
    ),
  ];
}

function csiTables(state: CsiState, { stagedVolumes }: NodeInspection): readonly Fact[] {
  return [
    table(
      'staged',
      stagedVolumes.map(({ volume, users }) => [volume, users]),
    ),
    table(
      'published',
      [...state.published].map(([path, volume]) => [volume, path]),
    ),
  ];
}

function cniTables(state: CniState): readonly Fact[] {
  const rows = [...state.results.values()].map((each) => [each.address, each.hostVeth, each.bridge, each.mac]);
  return [table('addresses', rows), table('range', state.range ? [[state.range.cidr]] : [])];
}
