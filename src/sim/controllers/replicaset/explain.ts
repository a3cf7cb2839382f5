import type { PlanExplanation } from '../controller.ts';
import type { PodSet, PodSetKind } from './kind.ts';
import type { Counts } from './status.ts';

export type Action = PlanExplanation['actions'][number];

/** Describes a sync's observed state, desired state and actions for the UI. */
export function explain(kind: PodSetKind, key: string, set: PodSet, counts: Counts, actions: readonly Action[]): PlanExplanation {
  const { replicas, ready, available, terminating } = counts;
  return {
    about: 'plan',
    controller: kind.controller,
    key,
    observed: { replicas, ready, available, terminating },
    desired: { replicas: set.spec?.replicas ?? 1 },
    actions,
  };
}
