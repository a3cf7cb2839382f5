// Conditions in the status of an object (models apimachinery/pkg/api/meta).
import type { Pod } from './generated/types.ts';

interface Condition {
  readonly type?: string;
  readonly status?: string;
}

/** Models meta.FindStatusCondition. */
export function findCondition<C extends Condition>(conditions: readonly C[] | undefined, type: string): C | undefined {
  if (!conditions) return undefined;
  for (let i = 0; i < conditions.length; i++) if (conditions[i]?.type === type) return conditions[i];
  return undefined;
}

/** Models meta.IsStatusConditionTrue. */
export function isConditionTrue(conditions: readonly Condition[] | undefined, type: string): boolean {
  return findCondition(conditions, type)?.status === 'True';
}

export function isPodReady(pod: Pod | undefined): boolean {
  return isConditionTrue(pod?.status?.conditions, 'Ready');
}
