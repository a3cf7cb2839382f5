// Evaluates a Job's podFailurePolicy and successPolicy (models pod_failure_policy.go and success_policy.go).
import type { ContainerStatus, Job, Pod, PodFailurePolicyOnExitCodesRequirement, PodFailurePolicyRule } from '../../api/generated/types.ts';
import { countIndexes, overlap, parseIndexes } from './indexes.ts';
import type { Intervals } from './indexes.ts';

export interface FailurePolicyResult {
  readonly action?: PodFailurePolicyRule['action'];
  /** Whether the failure counts against backoffLimit. */
  readonly counts: boolean;
  /** The failure message, if the rule fails the whole Job. */
  readonly failJob?: string;
}

const COUNTS: FailurePolicyResult = { counts: true };

/** Applies the first matching podFailurePolicy rule. If none matches, the failure counts against backoffLimit. */
export function matchFailurePolicy(job: Job, pod: Pod): FailurePolicyResult {
  const rules = job.spec?.podFailurePolicy?.rules ?? [];
  for (const [at, rule] of rules.entries()) {
    const found = match(rule, pod);
    if (found === undefined) continue;
    const { action } = rule;
    if (action === 'Ignore') return { action, counts: false };
    return action === 'FailJob'
      ? { action, counts: true, failJob: `${found} matching FailJob rule at index ${at}` }
      : { action, counts: true };
  }
  return COUNTS;
}

/** Describes how the pod matches the rule, or returns undefined if it does not. */
function match({ onExitCodes, onPodConditions }: PodFailurePolicyRule, pod: Pod): string | undefined {
  const {
    metadata: { namespace, name },
    status,
  } = pod;
  if (onExitCodes) {
    const container = matchExitCodes(status?.containerStatuses, onExitCodes) ?? matchExitCodes(status?.initContainerStatuses, onExitCodes);
    return (
      container && `Container ${container.name} for pod ${namespace}/${name} failed with exit code ${container.state?.terminated?.exitCode}`
    );
  }
  const condition = status?.conditions?.find(({ type, status: value }) =>
    onPodConditions?.some((pattern) => pattern.type === type && pattern.status === value),
  );
  return condition && `Pod ${namespace}/${name} has condition ${condition.type}`;
}

function matchExitCodes(
  statuses: readonly ContainerStatus[] | undefined,
  { containerName, operator, values }: PodFailurePolicyOnExitCodesRequirement,
): ContainerStatus | undefined {
  return statuses?.find(({ name, state }) => {
    const exitCode = state?.terminated?.exitCode ?? 0;
    return exitCode !== 0 && (containerName === undefined || containerName === name) && values.includes(exitCode) === (operator === 'In');
  });
}

/** Whether replacements wait until a terminating pod has reached the Failed phase. */
export function replacesFailedOnly(job: Job): boolean {
  return job.spec?.podReplacementPolicy === 'Failed';
}

/** Whether the pod has failed. A terminating pod that has not succeeded counts too, unless podReplacementPolicy is Failed. */
export function isFailed(pod: Pod, job: Job): boolean {
  const phase = pod.status?.phase;
  return phase === 'Failed' || (!replacesFailedOnly(job) && pod.metadata.deletionTimestamp !== undefined && phase !== 'Succeeded');
}

/** Returns the message for the successPolicy rule that these indexes satisfy, or undefined if none does. */
export function matchedSuccessRule(job: Job, succeeded: Intervals): string | undefined {
  if (succeeded.length === 0) return undefined;
  const at = (job.spec?.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined) return succeededCount !== undefined && countIndexes(succeeded) >= succeededCount;
    const wanted = parseIndexes(succeededIndexes, job.spec?.completions ?? 0);
    const reached = overlap(wanted, succeeded);
    return wanted.length > 0 && (reached === countIndexes(wanted) || (succeededCount !== undefined && reached >= succeededCount));
  });
  return at < 0 ? undefined : `Matched rules at index ${at}`;
}
