// Validation for kinds/priority-class.ts.
import type { PriorityClass } from '../generated/types.ts';
import { validateChoice } from './pod-spec.ts';
import { Path } from './field.ts';
import { immutable } from './metadata.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const systemPrefix = 'system-';
const highestUserPriority = 1_000_000_000;
/** The built-in priority classes and their values. */
const systemClasses: Readonly<Record<string, number | undefined>> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
};
const policies = ['PreemptLowerPriority', 'Never'];

function systemProblem(pc: PriorityClass): string | undefined {
  const name = pc.metadata.name ?? '';
  const value = systemClasses[name];
  if (value === undefined) return `${name} is not a known system priority class`;
  if (pc.value !== value) return `value of ${name} PriorityClass must be ${value}`;
  return pc.globalDefault === true ? `globalDefault of ${name} PriorityClass must be false` : undefined;
}

export function validatePriorityClassCreate(pc: PriorityClass, errors: Errors): void {
  if (pc.metadata.name?.startsWith(systemPrefix)) {
    const problem = systemProblem(pc);
    if (problem !== undefined)
      errors.forbidden(
        'metadata.name',
        `priority class names with '${systemPrefix}' prefix are reserved for system use only. error: ${problem}`,
      );
  } else if ((pc.value ?? 0) > highestUserPriority) {
    errors.forbidden('value', `maximum allowed value of a user defined priority is ${highestUserPriority}`);
  }
  if (pc.preemptionPolicy !== undefined) validateChoice(pc.preemptionPolicy, policies, new Path('preemptionPolicy'), errors);
}

export function validatePriorityClassUpdate(next: PriorityClass, old: PriorityClass, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  if (next.value !== old.value) errors.forbidden('value', 'may not be changed in an update.');
  immutable(next.preemptionPolicy, old.preemptionPolicy, new Path('preemptionPolicy'), errors);
}
