// Measures scheduling decisions per second at 5,000 nodes, using the workloads of upstream scheduler_perf: nodes with 4 CPUs, 32 Gi and 110
// pods, and pods of 100m and 500 Mi. No tables are recorded. Pods are assumed, but no binding is sent.
import '#worker/all-modules.ts';
import { Prng } from '#lib/base/prng.ts';
import type { Node, Pod, PodSpec } from '#sim/api/generated/types.ts';
import { SchedulerCache } from '#sim/scheduler/cache.ts';
import type { Handle } from '#sim/scheduler/framework/plugin.ts';
import { ObjectListers } from '#sim/scheduler/listers.ts';
import { Nominator } from '#sim/scheduler/nominator.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import { defaultFramework } from '#sim/scheduler/profile.ts';
import { schedulePod } from '#sim/scheduler/schedule-pod.ts';
import { randomTieBreaker } from '#lib/base/tie-breaker.ts';

export interface Shape {
  readonly name: string;
  readonly initPods: number;
  readonly pods: number;
  zoneOf(node: number): string;
  initPod(index: number): Pod;
  pod(index: number): Pod;
}

const NODES = 5000;
const HOSTNAME = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const NAMESPACES = ['sched-0', 'sched-1'];

function node(index: number, zone: string): Node {
  const name = `node-${index}`;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, [ZONE]: zone } },
    status: { allocatable: { cpu: '4', memory: '32Gi', pods: '110' } },
  };
}

function pod(namespace: string, name: string, labels: Record<string, string>, spec: Partial<PodSpec> = {}, cpu = '100m'): Pod {
  const containers = [{ name: 'pause', image: 'registry.k8s.io/pause:3.10', resources: { requests: { cpu, memory: '500Mi' } } }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace, name, uid: `${namespace}/${name}`, labels },
    spec: { containers, ...spec },
  };
}

function term(labels: Record<string, string>, topologyKey: string) {
  return { labelSelector: { matchLabels: labels }, topologyKey, namespaces: NAMESPACES };
}

const plainPod = (namespace: string) => (index: number) => pod(namespace, `plain-${index}`, {});
const oneZone = () => 'zone1';
const labelledPod = (namespace: string, labels: Record<string, string>, spec: () => Partial<PodSpec>) => (index: number) =>
  pod(namespace, `pod-${index}`, labels, spec());

function affine(name: string, initPods: number, pods: number, labels: Record<string, string>, spec: () => Partial<PodSpec>): Shape {
  return {
    name,
    initPods,
    pods,
    zoneOf: oneZone,
    initPod: labelledPod('sched-0', labels, spec),
    pod: labelledPod('sched-1', labels, spec),
  };
}

export const SHAPES: readonly Shape[] = [
  { name: 'SchedulingBasic', initPods: 1000, pods: 10_000, zoneOf: oneZone, initPod: plainPod('sched-0'), pod: plainPod('sched-1') },
  affine('SchedulingNodeAffinity', 5000, 10_000, {}, () => ({
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['zone1', 'zone2'] }] }],
        },
      },
    },
  })),
  affine('SchedulingPodAntiAffinity', 1000, 2000, { color: 'green', name: 'test' }, () => ({
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term({ color: 'green' }, HOSTNAME)] } },
  })),
  affine('SchedulingPodAffinity', 5000, 5000, { color: 'blue' }, () => ({
    affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term({ color: 'blue' }, ZONE)] } },
  })),
  {
    name: 'TopologySpreading',
    initPods: 5000,
    pods: 5000,
    zoneOf: (index) => `moon-${(index % 3) + 1}`,
    initPod: plainPod('sched-0'),
    pod: labelledPod('sched-1', { color: 'blue' }, () => ({
      topologySpreadConstraints: [
        { maxSkew: 5, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: { color: 'blue' } } },
      ],
    })),
  },
  affine('SchedulingPreferredPodAffinity', 5000, 5000, { foo: '' }, () => ({
    affinity: {
      podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term({ foo: '' }, HOSTNAME) }] },
    },
  })),
  affine('SchedulingPreferredPodAntiAffinity', 5000, 5000, { foo: '' }, () => ({
    affinity: {
      podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term({ foo: '' }, HOSTNAME) }] },
    },
  })),
  {
    name: 'Preemption',
    initPods: 20_000,
    pods: 5000,
    zoneOf: oneZone,
    initPod: (index) => pod('sched-0', `low-${index}`, {}, {}, '900m'),
    pod: (index) => pod('sched-1', `high-${index}`, {}, { priority: 10 }, '3'),
  },
];

interface World {
  readonly handle: Handle & { readonly nominated: Nominator };
  start: number;
}

/** Runs scheduling cycles until the pod has a node, evicting preemption victims immediately. */
function scheduleUntilBound(world: World, waiting: Pod, random: Prng, framework: ReturnType<typeof defaultFramework>): void {
  const { cache, nominated } = world.handle;
  let current = waiting;
  for (;;) {
    const info = podInfoOf(current);
    const attempt = schedulePod({
      framework,
      handle: world.handle,
      pod: info,
      tieBreaker: randomTieBreaker(random),
      startNodeIndex: world.start,
      percentageOfNodesToScore: 0,
      detail: false,
    });
    world.start = attempt.nextStartNodeIndex;
    if (attempt.node !== undefined) {
      nominated.delete(info.key);
      cache.assumePod(current, attempt.node);
      return;
    }
    const victims = attempt.preemption?.nominated;
    if (victims === undefined) throw new Error(`${info.key}: ${attempt.message ?? attempt.outcome}`);
    for (const victim of victims.pods) cache.removePod(victim.key);
    current = { ...current, status: { ...current.status, nominatedNodeName: victims.node } };
    nominated.add(podInfoOf(current), victims.node);
  }
}

/** Returns the pods scheduled per second. */
export function measure(shape: Shape): number {
  const cache = new SchedulerCache();
  const listers = new ObjectListers();
  for (const name of NAMESPACES) listers.set('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  for (let i = 0; i < NODES; i++) cache.setNode(node(i, shape.zoneOf(i)));
  const world: World = { handle: { cache, listers, nominated: new Nominator(), unixUs: 1_700_000_000_000_000 }, start: 0 };
  const random = Prng.stream(1, shape.name);
  const framework = defaultFramework();
  for (let i = 0; i < shape.initPods; i++) scheduleUntilBound(world, shape.initPod(i), random, framework);
  const pods = Array.from({ length: shape.pods }, (_, i) => shape.pod(i));
  const startMs = performance.now();
  for (const waiting of pods) scheduleUntilBound(world, waiting, random, framework);
  return Math.round(shape.pods / ((performance.now() - startMs) / 1000));
}
