// Chooses the things that get the room in a decision's picture. The choice is the same at every step.
import type { FoundAttempt } from '#protocol/index.ts';
import { type ColumnScale, otherColumns, requestedResources } from './blocks.ts';
import type { Resource } from './requests.ts';
import { rejectingPlugins } from './scene.ts';
import { decidingScores } from './scores.ts';

interface Emphasis {
  /** The number of scores that differ between nodes. */
  readonly parts: number;
  /** The resources that get a column. */
  readonly resources: readonly Resource[];
  readonly others: readonly ColumnScale[];
  /** Pods are blocks as tall as their requests. Otherwise they are tiles, because nothing is requested or because rules count them. */
  readonly hasColumns: boolean;
  /** Particular pods decide, by an affinity, a spread constraint or a host port. */
  readonly countsPods: boolean;
  readonly hasRegions: boolean;
  /** The pod's manifest has rules or volumes of its own. */
  readonly hasOwnRules: boolean;
}

const RULES_ABOUT_PODS: ReadonlySet<string> = new Set(['spreads', 'near', 'away', 'ratherNear', 'ratherAway']);

export function emphasisOf(found: FoundAttempt): Emphasis {
  const { attempt, asks, nodes, pod, requests } = found;
  const filters = rejectingPlugins(attempt);
  const scores = decidingScores(attempt);
  const [resources, others] = [requestedResources(nodes, requests), otherColumns(found)];

  const hasRuleAboutPods = asks.some(({ kind }) => RULES_ABOUT_PODS.has(kind));
  const isRepelled = [...filters, ...scores].some((plugin) => plugin === 'InterPodAffinity' || plugin === 'NodePorts');
  const hasOwnRules = asks.length > 0 || (pod.spec?.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim);

  return {
    parts: scores.length,
    resources,
    others,
    hasColumns: filters.includes('NodeResourcesFit') || (resources.length + others.length > 0 && !hasRuleAboutPods),
    countsPods: hasRuleAboutPods || isRepelled,
    hasOwnRules,
    hasRegions: (hasOwnRules || scores.includes('PodTopologySpread')) && nodes.some(({ region }) => region),
  };
}
