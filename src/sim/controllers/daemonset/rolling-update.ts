// Decides which pods a rolling update replaces next. Each node is in one update stage, and the limits cap how many may advance.
import type { DaemonSet, Node, Pod } from '../../api/generated/types.ts';
import { isAvailable } from '../pods.ts';
import { daemonOf } from './daemon.ts';

export interface PodChanges {
  /** The pods to delete. */
  readonly pods: readonly Pod[];
  /** The nodes on which to create a pod. */
  readonly nodes: readonly string[];
}

export interface RollingInput {
  readonly set: DaemonSet;
  readonly hash: string;
  readonly nodes: readonly Node[];
  /** Pods by their current or target node. */
  readonly byNode: ReadonlyMap<string, readonly Pod[]>;
  readonly unixUs: number;
}

/**
 * A node's update stage. With only an old pod, it is `outdated` if that pod is available and `broken` if not. With only a new pod, it is
 * `updated` if that pod is available and `starting` if not. With both, it is `surging` until the new pod is available, and then `replaced`.
 * A `crowded` node has two pods of the same version.
 */
type Stage = 'empty' | 'outdated' | 'broken' | 'updated' | 'starting' | 'surging' | 'replaced' | 'crowded';

interface NodeStage {
  readonly name: string;
  readonly stage: Stage;
  readonly old: readonly Pod[];
  readonly isServing: boolean;
}

function stageOf({ set, hash, unixUs }: RollingInput, name: string, pods: readonly Pod[]): NodeStage {
  const alive = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  const updated = alive.filter((pod) => daemonOf(set).isCurrent(pod, hash));
  const old = alive.filter((pod) => !updated.includes(pod));
  const hasAvailable = (version: readonly Pod[]): boolean =>
    version.some((pod) => isAvailable(pod, set.spec?.minReadySeconds ?? 0, unixUs));
  const at = (stage: Stage): NodeStage => ({
    name,
    stage,
    old,
    isServing: stage !== 'crowded' && hasAvailable(old.length > 0 ? old : updated),
  });
  if (updated.length > 1 || old.length > 1) return at('crowded');
  if (alive.length === 0) return at('empty');
  if (alive.length === 2) return at(hasAvailable(updated) ? 'replaced' : 'surging');
  if (old.length === 1) return at(hasAvailable(old) ? 'outdated' : 'broken');
  return at(hasAvailable(updated) ? 'updated' : 'starting');
}

const first = <T>(count: number, items: readonly T[]): readonly T[] => items.slice(0, Math.max(0, count));

export function planRollingUpdate(input: RollingInput): PodChanges {
  const eligibleNodes = new Set(
    input.nodes.filter((node) => daemonOf(input.set).eligibility(node).mayStart).map((node) => node.metadata.name ?? ''),
  );
  const nodes = [...new Set([...input.byNode.keys(), ...eligibleNodes])].map((name) => stageOf(input, name, input.byNode.get(name) ?? []));
  const inStage = (...stages: readonly Stage[]): readonly NodeStage[] => nodes.filter(({ stage }) => stages.includes(stage));
  const { surge: maxSurge, unavailable: maxUnavailable } = daemonOf(input.set).limits(eligibleNodes.size);
  if (maxSurge === 0) {
    const unavailableNodes = nodes.length - inStage('outdated', 'updated').length;
    return {
      pods: [...inStage('broken'), ...first(maxUnavailable - unavailableNodes, inStage('outdated'))].flatMap(({ old }) => old),
      nodes: [],
    };
  }
  // With surge, a node that should no longer run the pod gets no new pod. Its old pod is deleted if it is unavailable, or if enough other
  // pods are available.
  const isEligible = ({ name }: NodeStage): boolean => eligibleNodes.has(name);
  const finished = inStage('replaced', 'broken').filter((node) => node.stage === 'replaced' || !isEligible(node));
  const spare = first(
    nodes.filter(({ isServing }) => isServing).length - eligibleNodes.size,
    inStage('outdated').filter((node) => !isEligible(node)),
  );
  const next = first(maxSurge - inStage('surging', 'crowded').length, inStage('outdated').filter(isEligible));
  return {
    pods: [...finished, ...spare].flatMap(({ old }) => old),
    nodes: [...inStage('broken').filter(isEligible), ...next].map(({ name }) => name),
  };
}
