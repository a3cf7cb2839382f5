// Labels and states of pods and nodes.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { NodeSummary, PodPhase, PodSummary } from '#protocol/index.ts';
import type { Model } from '../model.ts';
import { lettersIn, shortPodName } from './names.ts';

/** The number of Latin letters that a caption has room for on a phone. */
const CAPTION_LETTERS = 110;

/** Shortens the pod names in a caption if it is too long with whole names. */
export function fittedCaption(text: string): string {
  return lettersIn(text) <= CAPTION_LETTERS ? text : shortPodName(text);
}

/** Names the label of a pod that does not behave exactly as a real one would. */
export function fidelityLabel({ standIn, partlySimulated, isAssumed }: Partial<PodSummary>): 'standIn' | 'partlySimulated' | undefined {
  if (standIn) return 'standIn';
  return partlySimulated || isAssumed ? 'partlySimulated' : undefined;
}

/** Returns kubectl's READY column, such as `1/2`, for a pod that has several containers. */
export function readyContainers({ ready, containers = 0 }: Partial<PodSummary>): string | undefined {
  return containers > 1 ? `${ready}/${containers}` : undefined;
}

/** Whether a pod of this cluster has lost power with its node, whatever the API server reports. */
export function isPodDown(
  { key = '', uid, node = '', phase }: Partial<PodSummary>,
  { pods, nodes }: Pick<Model, 'pods' | 'nodes'>,
): boolean {
  return nodes.get(node)?.up === false && phase !== 'Succeeded' && pods.get(key)?.uid === uid;
}

/**
 * The way in which a pod is drawn in every view. Only `ready` is solid. `down`: its node has no power. `ghost`: it has been removed.
 */
export type PodLook = 'ready' | 'pending' | 'notReady' | 'failed' | 'finished' | 'terminating' | 'down' | 'ghost';

const LOOKS: Readonly<Record<PodPhase, PodLook>> = {
  Pending: 'pending',
  Creating: 'notReady',
  Running: 'ready',
  NotReady: 'notReady',
  Succeeded: 'finished',
  Failed: 'failed',
  Terminating: 'terminating',
  Unknown: 'down',
};

export const podLook = (phase: PodPhase, isDown: boolean): PodLook => (isDown ? 'down' : LOOKS[phase]);

const NO_PODS: readonly PodSummary[] = [];

/** Filters out pods in system namespaces unless `showSystem` is set. Returns the same array if none are removed. */
export function visiblePods(pods: readonly PodSummary[] | undefined, showSystem: boolean): readonly PodSummary[] {
  if (!pods) return NO_PODS;
  const isSystem = ({ namespace }: PodSummary): boolean => isSystemNamespace(namespace);
  return showSystem || !pods.some(isSystem) ? pods : pods.filter((pod) => !isSystem(pod));
}

/** The taints that a node under pressure gets. */
const PRESSURES = {
  'node.kubernetes.io/memory-pressure:NoSchedule': 'memoryPressure',
  'node.kubernetes.io/disk-pressure:NoSchedule': 'diskPressure',
} as const;
const STATE_TAINT = /^node\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable):NoSchedule$/;
export type NodeState = 'ready' | 'notReady' | 'unknown' | 'off' | 'cordoned' | (typeof PRESSURES)[keyof typeof PRESSURES];

export function nodeState(summary: NodeSummary | undefined): NodeState {
  if (!summary?.up) return 'off';
  if (summary.ready === 'Unknown') return 'unknown';
  if (summary.ready === 'False') return 'notReady';
  const pressure = Object.entries(PRESSURES).find(([taint]) => summary.taints.includes(taint));
  return pressure?.[1] ?? (summary.unschedulable ? 'cordoned' : 'ready');
}

/** `bare` is a machine that has not joined the cluster. */
export type MachineState = NodeState | 'bare';

type Lamp = 'green' | 'amber' | 'red' | 'dark';

const LAMPS: Readonly<Record<MachineState, Lamp>> = {
  ready: 'green',
  cordoned: 'amber',
  memoryPressure: 'amber',
  diskPressure: 'amber',
  notReady: 'red',
  unknown: 'red',
  off: 'dark',
  bare: 'dark',
};

/** Returns the colour of a machine's lamp in every view. */
export const lampOf = (state: MachineState): Lamp => LAMPS[state];

/** Returns a node's taints, except those that only repeat its state. Those of pressure, and the one that evicts a lost node's pods, stay. */
export function drawnTaints(summary: Pick<NodeSummary, 'taints'> | undefined): readonly string[] {
  return summary?.taints.filter((taint) => !STATE_TAINT.test(taint)) ?? [];
}

/** Shortens a taint's domain: `node.kubernetes.io/unreachable:NoExecute` becomes `…/unreachable:NoExecute`. */
export const shortTaint = (taint: string): string => taint.replace(/^[^/]+\//, '…/');

/** Whether kubectl lists a node as NotReady although its drawn state says something else. */
export function isAlsoNotReady(summary: NodeSummary | undefined): boolean {
  return summary !== undefined && summary.ready !== 'True' && nodeState(summary) !== 'notReady';
}

/** Returns the nodes that hold visible pods and are off, not ready, cordoned or under pressure. */
export function troubledNodes({ nodes, podsByNode }: Pick<Model, 'nodes' | 'podsByNode'>, showSystem: boolean): readonly NodeSummary[] {
  const holdsPods = ({ name }: NodeSummary): boolean => visiblePods(podsByNode.get(name), showSystem).length > 0;
  return [...nodes.values()].filter((node) => nodeState(node) !== 'ready' && holdsPods(node));
}
