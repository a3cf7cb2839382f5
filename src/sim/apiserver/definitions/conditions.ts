// The status conditions of a CustomResourceDefinition (models apiextensions-apiserver's naming and establishing controllers).
import { findCondition, isConditionTrue } from '../../api/conditions.ts';
import { isEstablished } from '../../api/custom/internal.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionCondition } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';

export const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';

export type Condition = Pick<CustomResourceDefinitionCondition, 'type' | 'status' | 'reason' | 'message'>;

export function isTerminating({ status }: CustomResourceDefinition): boolean {
  return isConditionTrue(status?.conditions, 'Terminating');
}

/** Sets a condition; lastTransitionTime only changes when the status does. */
export function withCondition(definition: CustomResourceDefinition, condition: Condition, now: string): CustomResourceDefinition {
  const before = definition.status?.conditions ?? [];
  const old = findCondition(before, condition.type);
  const lastTransitionTime = old?.status === condition.status ? old.lastTransitionTime : now;
  const next: CustomResourceDefinitionCondition = { ...condition, ...(lastTransitionTime === undefined ? {} : { lastTransitionTime }) };
  const conditions = old ? before.map((each) => (each === old ? next : each)) : [...before, next];
  return { ...definition, status: { ...definition.status, conditions } };
}

export const INITIAL_NAMES = 'the initial names have been accepted';

/** Sets Established, in a separate write, once the names are accepted. */
export function markEstablished(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  if (isEstablished(definition) || !isConditionTrue(definition.status?.conditions, 'NamesAccepted')) return definition;
  return withCondition(definition, { type: 'Established', status: 'True', reason: 'InitialNamesAccepted', message: INITIAL_NAMES }, now);
}

export function sameStatus(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  return jsonEqual(a.status, b.status);
}
