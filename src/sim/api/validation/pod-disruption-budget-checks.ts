// Validation for kinds/pod-disruption-budget.ts.
import type { PodDisruptionBudget, PodDisruptionBudgetSpec } from '../generated/types.ts';
import { validateConditions } from './conditions.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { collect, nonNegative, orderedSelector, validateLabelSelector } from './metadata.ts';
import { validateAtMost100Percent, validateIntOrPercent } from './workloads.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const policies = ['AlwaysAllow', 'IfHealthyBudget'];
const counts = ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'] as const;

function validateSpec(spec: PodDisruptionBudgetSpec, allowInvalidValues: boolean, errors: Errors): void {
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    const shown = {
      MinAvailable: minAvailable,
      Selector: orderedSelector(selector),
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    errors.invalid(specPath, shown, 'minAvailable and maxUnavailable cannot be both set');
  }
  for (const name of ['minAvailable', 'maxUnavailable'] as const) {
    if (spec[name] === undefined) continue;
    validateIntOrPercent(spec[name], specPath.child(name), errors);
    validateAtMost100Percent(spec[name], specPath.child(name), errors);
  }
  validateLabelSelector(selector, specPath.child('selector'), errors, { allowInvalidValues });
  if (policy !== undefined && !policies.includes(policy))
    errors.notSupported(specPath.child('unhealthyPodEvictionPolicy'), policy, policies);
}

export function validatePodDisruptionBudgetCreate({ spec }: PodDisruptionBudget, errors: Errors): void {
  validateSpec(spec ?? {}, false, errors);
}

export function validatePodDisruptionBudgetUpdate({ spec }: PodDisruptionBudget, old: PodDisruptionBudget, errors: Errors): void {
  const hadBadValues = collect((found) => validateLabelSelector(old.spec?.selector, specPath, found)).length > 0;
  validateSpec(spec ?? {}, hadBadValues, errors);
}

export function validatePodDisruptionBudgetStatusWrite({ status }: PodDisruptionBudget, _old: PodDisruptionBudget, errors: Errors): void {
  validateConditions(status?.conditions ?? [], statusPath.child('conditions'), errors);
  for (const name of counts) nonNegative(status?.[name], statusPath.child(name), errors);
}
