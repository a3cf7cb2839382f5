// Labels and states of pods and nodes in the Flow view.
import { isSystemNamespace } from '../../base/workload.ts';
import type { NodeSummary, ObjectSummary, PodSummary } from '../../protocol/index.ts';

/** Splits a name for display and drops the template hash: `web-7867c9d5f-9dw7x` gives `web-` and `9dw7x`. The stem may be cut. */
export function shortName({ name, workload, owner }: Pick<PodSummary, 'name' | 'workload' | 'owner'>): { stem: string; suffix: string } {
  const dash = name.lastIndexOf('-');
  if (owner === '' || dash < 0) return { stem: name, suffix: '' };
  const application = `${workload.slice(workload.indexOf('/') + 1)}-`;
  return { stem: name.startsWith(application) ? application : name.slice(0, dash + 1), suffix: name.slice(dash + 1) };
}

const NO_PODS: readonly PodSummary[] = [];

/** Filters out pods in system namespaces unless `showSystem` is set. Returns the same array if none are removed. */
export function visiblePods(pods: readonly PodSummary[] | undefined, showSystem: boolean): readonly PodSummary[] {
  if (!pods) return NO_PODS;
  const isSystem = ({ namespace }: PodSummary): boolean => isSystemNamespace(namespace);
  return showSystem || !pods.some(isSystem) ? pods : pods.filter((pod) => !isSystem(pod));
}

type Objects = ReadonlyMap<string, ObjectSummary>;
const superseded = new WeakMap<Objects, ReadonlySet<string>>();

/** Returns `namespace/name` of every ReplicaSet and ControllerRevision whose owner has a newer one. */
export function olderRevisions(objects: Objects): ReadonlySet<string> {
  const known = superseded.get(objects);
  if (known) return known;
  const revisions = [...objects.values()].filter(({ revision, owner }) => revision !== undefined && owner !== '');
  const ownerOf = ({ namespace, owner }: ObjectSummary): string => `${namespace}/${owner}`;
  const newest = new Map<string, number>();
  for (const each of revisions) newest.set(ownerOf(each), Math.max(newest.get(ownerOf(each)) ?? 0, each.revision ?? 0));
  const older = new Set(
    revisions.filter((each) => each.revision !== newest.get(ownerOf(each))).map((each) => `${each.namespace}/${each.name}`),
  );
  superseded.set(objects, older);
  return older;
}

export const isOlderPod = (pod: PodSummary, objects: Objects): boolean =>
  olderRevisions(objects).has(`${pod.namespace}/${pod.revisionName}`);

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
