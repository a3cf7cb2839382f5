// Evaluates a Job's podFailurePolicy and successPolicy.
import type { Job, Pod, PodFailurePolicyRule } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { parseIndexes, sizeOf, union } from './indexes.ts';
import type { IndexSet } from './indexes.ts';

/** Returns the action of the first rule of podFailurePolicy that matches the pod, and a sentence about the match. */
export function matchingFailureRule({ spec }: Job, pod: Pod): { readonly action: string; readonly message: string } | undefined {
  return spec?.podFailurePolicy?.rules.flatMap((rule, at) =>
    describeMatches(rule, pod).map((text) => ({ action: rule.action, message: `${text} matching ${rule.action} rule at index ${at}` })),
  )[0];
}

function describeMatches({ onExitCodes, onPodConditions = [] }: PodFailurePolicyRule, pod: Pod): readonly string[] {
  const { containerStatuses = [], initContainerStatuses = [], conditions = [] } = pod.status ?? {};
  if (!onExitCodes)
    return conditions
      .filter(({ type, status }) => onPodConditions.some((pattern) => pattern.type === type && pattern.status === status))
      .map(({ type }) => `Pod ${keyOf(pod)} has condition ${type}`);
  const { containerName, operator, values } = onExitCodes;
  return [...containerStatuses, ...initContainerStatuses].flatMap(({ name, state }) => {
    const code = state?.terminated?.exitCode;
    if (!code || (containerName ?? name) !== name) return [];
    const isMatch = operator === 'In' ? values.includes(code) : !values.includes(code);
    return isMatch ? [`Container ${name} for pod ${keyOf(pod)} failed with exit code ${code}`] : [];
  });
}

/** Whether the pod's failure counts towards the backoff limits. */
export function countsAsFailure(job: Job, pod: Pod): boolean {
  return matchingFailureRule(job, pod)?.action !== 'Ignore';
}

/** Returns the position of the first rule of successPolicy that is met, or −1. */
export function metSuccessRule({ spec }: Job, succeeded: IndexSet): number {
  const total = sizeOf(succeeded);
  return (total > 0 ? (spec?.successPolicy?.rules ?? []) : []).findIndex(({ succeededIndexes, succeededCount = Infinity }) => {
    if (succeededIndexes === undefined) return total >= succeededCount;
    const listed = parseIndexes(succeededIndexes, spec?.completions ?? 0);
    const common = total + sizeOf(listed) - sizeOf(union(succeeded, listed));
    return listed.length > 0 && common >= Math.min(sizeOf(listed), succeededCount);
  });
}
