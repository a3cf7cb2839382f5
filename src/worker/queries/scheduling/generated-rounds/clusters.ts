// Draws the practice clusters of generated rounds. All nodes have 4 CPU and 8Gi, and all requests are whole numbers.
// Links name a round by its number, so a change to the draws changes the rounds that teachers have given out.
import type { Prng } from '#lib/base/prng.ts';
import type { GameTopic } from '#protocol/index.ts';
import type { Node, Pod, PodSpec, Taint } from '#sim/api/generated/types.ts';
import { HOSTNAME, node, replicas, sameNodeAs } from './objects.ts';

export interface PracticeCluster {
  readonly nodes: readonly Node[];
  readonly residents: readonly Pod[];
  readonly pod: Pod;
}

/** The part of a cluster that one placement rule needs. */
interface Rule {
  readonly spec?: Partial<PodSpec>;
  readonly drawLabels?: () => Readonly<Record<string, string>>;
  readonly drawTaints?: () => readonly Taint[];
  /** An application that has a pod on some of the nodes. */
  readonly neighbour?: string;
}

type DrawRule = (random: Prng) => Rule;
type Size = readonly [cpu: number, gibibytes: number];

const NODE_NAMES = ['node-1', 'node-2', 'node-3'];
const APPS = ['api', 'auth', 'cart', 'chat', 'logs', 'mail', 'news', 'shop', 'wiki'];
const APP = 'web';
const NEIGHBOUR = 'db';
const DISKS = ['ssd', 'hdd'];
const TEAMS = ['ml', 'ops'];

const pick = <T>(random: Prng, items: readonly T[]): T => items[random.below(items.length)] as T;

function shuffled<T>(random: Prng, items: readonly T[]): T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(random.below(left.length), 1));
}

function podOf(app: string, [cpu, gibibytes]: Size, spec: Partial<PodSpec>, name = app): Pod {
  const [pod] = replicas(app, 1, [`${cpu}`, `${gibibytes}Gi`], spec) as readonly [Pod];
  return { ...pod, metadata: { ...pod.metadata, name, uid: name } };
}

/** Has the proportions of a node, so that CPU and memory agree on which node is emptier. */
const evenSize = (cpu: number): Size => [cpu, 2 * cpu];
const teamTaint = (value: string): Taint => ({ key: 'team', value, effect: 'NoSchedule' });

const noRule: DrawRule = () => ({});

const taints: DrawRule = (random) => ({
  spec: { tolerations: random.below(3) > 0 ? [teamTaint(pick(random, TEAMS))] : [] },
  drawTaints: () => (random.below(2) === 0 ? [teamTaint(pick(random, TEAMS))] : []),
});

const nodeSelector: DrawRule = (random) => ({
  spec: { nodeSelector: { disk: pick(random, DISKS) } },
  drawLabels: () => ({ disk: pick(random, DISKS) }),
});

const requiredNeighbour: DrawRule = (random) => ({
  spec: { affinity: { [pick(random, ['podAffinity', 'podAntiAffinity'])]: sameNodeAs(NEIGHBOUR) } },
  neighbour: NEIGHBOUR,
});

const spread: DrawRule = () => ({
  spec: {
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey: HOSTNAME, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: { app: APP } } },
    ],
  },
  neighbour: APP,
});

const preferredLabel: DrawRule = (random) => {
  const preference = { matchExpressions: [{ key: 'disk', operator: 'In' as const, values: [pick(random, DISKS)] }] };
  return {
    spec: { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } } },
    drawLabels: () => ({ disk: pick(random, DISKS) }),
  };
};

const preferredNeighbour: DrawRule = (random) => {
  const podAffinityTerm = { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app: NEIGHBOUR } } };
  const terms = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
  return { spec: { affinity: { [pick(random, ['podAffinity', 'podAntiAffinity'])]: terms } }, neighbour: NEIGHBOUR };
};

const softTaint: DrawRule = (random) => ({
  drawTaints: () => (random.below(2) === 0 ? [{ key: 'spot', effect: 'PreferNoSchedule' }] : []),
});

/** Builds a cluster from a rule and perhaps taints. Each node has one pod of another application, and perhaps the rule's neighbour. */
function clusterWith(random: Prng, rule: Rule, drawSize: (maxCpu: number) => Size): PracticeCluster {
  const second = pick(random, [noRule, taints])(random);
  const nodes = NODE_NAMES.map((name) =>
    node(
      name,
      rule.drawLabels?.(),
      [rule, second].flatMap((each) => each.drawTaints?.() ?? []),
    ),
  );

  const apps = shuffled(random, APPS);
  const residents = NODE_NAMES.flatMap((nodeName, index) => {
    const neighbour = random.below(2) === 0 ? rule.neighbour : undefined;
    const other = podOf(apps[index] ?? '', drawSize(neighbour ? 2 : 3), { nodeName });
    return neighbour ? [other, podOf(neighbour, evenSize(1), { nodeName }, `${neighbour}-${index + 1}`)] : [other];
  });
  return { nodes, residents, pod: podOf(APP, drawSize(2), { ...rule.spec, ...second.spec }) };
}

function filterCluster(random: Prng): PracticeCluster {
  const rule = pick(random, [noRule, nodeSelector, requiredNeighbour, spread])(random);
  return clusterWith(random, rule, (maxCpu) => [1 + random.below(maxCpu), 2 + random.below(2 * maxCpu - 1)]);
}

/** Has at most one preference, which a node meets or does not. It is then worth more than any free room, so nothing needs to be added up. */
function scoreCluster(random: Prng): PracticeCluster {
  const rule = pick(random, [noRule, preferredLabel, preferredNeighbour, softTaint])(random);
  return clusterWith(random, rule, (maxCpu) => evenSize(1 + random.below(maxCpu)));
}

/** All priorities differ, so the pods' start times, which are not drawn, never break a tie. */
function preemptionCluster(random: Prng): PracticeCluster {
  const apps = shuffled(random, APPS);
  const priorities = shuffled(random, [10, 20, 30, 40, 50, 60, 70, 80, 90]);

  const residents = NODE_NAMES.flatMap((nodeName) => {
    const first = 1 + random.below(3);
    const second = first < 3 && random.below(3) === 0 ? 3 - first : 4 - first;
    return [first, second].map((cpu) => podOf(apps.pop() ?? '', evenSize(cpu), { nodeName, priority: priorities.pop() }));
  });
  const pod = podOf(APP, evenSize(2 + random.below(2)), { priority: priorities.pop() });
  return { nodes: NODE_NAMES.map((name) => node(name)), residents, pod };
}

export const DRAW_CLUSTER: Readonly<Record<GameTopic, (random: Prng) => PracticeCluster>> = {
  filter: filterCluster,
  score: scoreCluster,
  preempt: preemptionCluster,
};
