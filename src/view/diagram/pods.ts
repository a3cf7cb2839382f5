// Labels and states of pods and nodes.
import { isSystemNamespace } from '../../base/workload.ts';
import type { NodeSummary, PodSummary } from '../../protocol/index.ts';

/** A ReplicaSet's template hash or a CronJob's scheduled minute, before a pod's random suffix. */
const HASH = /-(?:[4-9bcdf]{6,10}|\d{8})(?=-[b-df-hj-np-tv-xz24-9]{5}(?![\w-]))/g;

const SUFFIX = /-[b-df-hj-np-tv-xz24-9]{5}$/;

/** Drops the hash from a pod's name, or from the pod names in a text: `web-7867c9d5f-9dw7x` becomes `web-9dw7x`. */
export const shortPodName = (name: string): string => name.replace(HASH, '');

/** Fits a pod's short name into `letters`. It loses its random suffix first, and only then the end of its application's name. */
export function fittedPodName(name: string, letters: number): string {
  const short = shortPodName(name);
  if (short.length <= letters) return short;
  const application = short.replace(SUFFIX, '');
  return application.length <= letters ? application : `${application.slice(0, Math.max(1, letters - 1))}…`;
}

/** Names the label of a pod that does not behave exactly as a real one would. */
export function fidelityLabel({ standIn, partlySimulated }: Partial<PodSummary>): 'standIn' | 'partlySimulated' | undefined {
  if (standIn) return 'standIn';
  return partlySimulated ? 'partlySimulated' : undefined;
}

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
export type NodeState = 'ready' | 'notReady' | 'unknown' | 'off' | 'cordoned' | (typeof PRESSURES)[keyof typeof PRESSURES];

export function nodeState(summary: NodeSummary | undefined): NodeState {
  if (!summary?.up) return 'off';
  if (summary.ready === 'Unknown') return 'unknown';
  if (summary.ready === 'False') return 'notReady';
  const pressure = Object.entries(PRESSURES).find(([taint]) => summary.taints.includes(taint));
  return pressure?.[1] ?? (summary.unschedulable ? 'cordoned' : 'ready');
}
