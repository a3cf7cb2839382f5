// The rules for PodDisruptionBudgets.
import type { PodDisruptionBudget } from '../generated/types.ts';
import { conditions } from './conditions.ts';
import type { Rules } from './engine.ts';
import { orderedSelector } from './labels.ts';
import { fields, must, oneOf } from './rules.ts';
import type { Create, Update } from './updates.ts';
import { validateCreate, validateUpdate } from './updates.ts';
import { atMostAll, count, podAmount, selectorAsStored } from './workloads.ts';

const budget: Rules<PodDisruptionBudget> = {
  spec: [
    must(
      ({ minAvailable, maxUnavailable }) => minAvailable === undefined || maxUnavailable === undefined,
      'minAvailable and maxUnavailable cannot be both set',
      (spec) => ({
        MinAvailable: spec.minAvailable,
        Selector: orderedSelector(spec.selector),
        MaxUnavailable: spec.maxUnavailable,
        UnhealthyPodEvictionPolicy: spec.unhealthyPodEvictionPolicy ?? null,
      }),
    ),
    fields(['minAvailable', 'maxUnavailable'], podAmount, atMostAll),
    { selector: selectorAsStored, unhealthyPodEvictionPolicy: oneOf(['AlwaysAllow', 'IfHealthyBudget']) },
  ],
};

const status: Rules<PodDisruptionBudget> = {
  status: [{ conditions }, fields(['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'], count)],
};

export const validatePodDisruptionBudget = (...args: Create<PodDisruptionBudget>): void => validateCreate(budget, ...args);
export const validatePodDisruptionBudgetUpdate = (...args: Update<PodDisruptionBudget>): void => validateUpdate(budget, ...args);
export const validatePodDisruptionBudgetStatusWrite = (...args: Update<PodDisruptionBudget>): void => validateUpdate(status, ...args);
