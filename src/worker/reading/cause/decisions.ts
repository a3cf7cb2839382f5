// The events in which the control plane decides something: where a pod goes, how many there are, and what becomes of a Job or a node.
import type { CauseTarget, ClusterCause } from '#protocol/cluster-cause.ts';
import { findCondition } from '#sim/api/conditions.ts';
import type { Job, Node } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { AutoscalerFact } from '#sim/wire/facts.ts';
import { measurementOf } from '../autoscaler-metrics.ts';
import { type AttemptRecord, type JobWrite, type Moment, type NodeWrite, isActive } from '../lanes/records.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import type { WorkloadRecord } from '../lanes/workload-life.ts';
import { type Candidate, podTarget } from './candidate.ts';
import { clientOf, requestOf } from './creations.ts';

type Description = Omit<Candidate, 'target' | 'position' | 'messageIds'>;

const eventAt = ({ position, messageId }: Moment, target: CauseTarget, description: Description | undefined): Candidate | [] =>
  description ? { ...description, target, position, messageIds: [messageId] } : [];

export function placement(record: AttemptRecord, pod: ScopedPod): Candidate | [] {
  const { node, feasibleNodes, evaluatedNodes, outcome } = record.explanation.attempt;
  const { after } = pod.write;
  const detail = { code: feasibleNodes === 1 ? 'onlyFitting' : 'fitting', params: { count: feasibleNodes, all: evaluatedNodes } } as const;
  const common = { kind: 'schedule', actor: { type: 'scheduler' }, detail: evaluatedNodes > 1 ? detail : undefined } as const;

  if (outcome === 'error') return [];
  if (outcome === 'scheduled')
    return eventAt(record, podTarget(pod), {
      ...common,
      deed: { code: 'place', params: { node: node ?? '' } },
      tone: 'now',
      weight: 'routine',
    });

  const isStillWaiting = isActive(after) && !after?.spec?.nodeName;
  const weight = isStillWaiting ? 'trouble' : 'request';
  return eventAt(record, podTarget(pod), { ...common, detail: undefined, deed: { code: 'findNoNode' }, tone: 'bad', weight });
}

/** While some pods have no reading, the autoscaler corrects its result, which the plain formula then does not give. */
function sumOf(fact: AutoscalerFact): ClusterCause['sum'] {
  const { pods, rule, replicas: result } = fact.calculation;
  if (rule === 'cautious') return undefined;

  const exact = Number(((pods * fact.load) / fact.target).toFixed(1));
  const rounding = exact === result ? 'wholeSum' : 'sum';
  return { code: rule === 'tolerance' ? 'nearSum' : rounding, params: { ...measurementOf(fact), pods, exact, result } };
}

function describeAutoscaling(fact: AutoscalerFact): Description {
  const { load, target, current, replicas, window } = fact;
  const measured = measurementOf(fact);
  const hasScaled = replicas !== current;
  const standing = window ? 'window' : 'measured';

  return {
    kind: hasScaled ? 'autoscale' : 'measure',
    actor: { type: 'autoscaler' },
    deed: { code: hasScaled ? 'scale' : 'keepSize', params: { from: current, count: replicas } },
    detail: { code: hasScaled ? 'measuredBefore' : standing, params: measured },
    amount: { type: 'level', value: load, limit: target },
    sum: sumOf(fact),
    tone: 'now',
    weight: hasScaled ? 'intervention' : 'request',
  };
}

const resultOf = (job: Job | undefined): string | undefined =>
  job?.status?.conditions?.find(({ type, status }) => status === 'True' && (type === 'Complete' || type === 'Failed'))?.type;

function describeJob({ before, after, object }: JobWrite): Description | undefined {
  const isScheduled = controllerOf(object)?.kind === 'CronJob';
  if (!before && isScheduled)
    return { kind: 'job', actor: { type: 'controller', name: 'CronJob' }, deed: { code: 'startJob' }, tone: 'now', weight: 'intervention' };

  const result = resultOf(before) ? undefined : resultOf(after);
  const common = { kind: 'job', actor: { type: 'controller', name: 'Job' } } as const;
  const { succeeded = 0, failed = 0, conditions } = object.status ?? {};

  if (result === 'Failed') {
    const { reason = '' } = findCondition(conditions, 'Failed') ?? {};
    const code = reason === 'BackoffLimitExceeded' && failed > 1 ? 'failed' : 'verbatim';
    return {
      ...common,
      deed: { code: 'failJob' },
      detail: { code, params: { count: failed, text: reason } },
      tone: 'bad',
      weight: 'trouble',
    };
  }
  if (result !== 'Complete' || isScheduled) return undefined;

  const detail = { code: 'succeeded', params: { count: succeeded } } as const;
  return { ...common, deed: { code: 'completeJob' }, detail, tone: 'good', weight: 'intervention' };
}

const SKIPPED_RUN: Description = {
  kind: 'job',
  actor: { type: 'controller', name: 'CronJob' },
  deed: { code: 'skipJob' },
  detail: { code: 'stillRunning' },
  tone: 'warn',
  weight: 'intervention',
};

export function workloadEvent(workload: string, record: WorkloadRecord): Candidate | [] {
  const target = { type: 'workload', workload } as const;
  if (record.type === 'job') return eventAt(record, target, describeJob(record));
  if (record.type !== 'fact') return [];

  const { fact } = record;
  if (fact.type === 'autoscale') return eventAt(record, target, describeAutoscaling(fact));
  return fact.type === 'skip' ? eventAt(record, target, SKIPPED_RUN) : [];
}

const isUnheard = (node: Node | undefined): boolean => findCondition(node?.status?.conditions, 'Ready')?.status === 'Unknown';

export function nodeEvent(write: NodeWrite, kernel: Kernel): Candidate | [] {
  const { before, after, object } = write;
  const target = { type: 'node', name: object.metadata.name ?? '' } as const;
  if (!before || !after) return [];

  if (isUnheard(after) && !isUnheard(before)) {
    const words = { deed: { code: 'markNotReady', params: { node: target.name } }, detail: { code: 'noHeartbeat' } } as const;
    return eventAt(write, target, { kind: 'node', actor: { type: 'controller', name: 'node' }, ...words, tone: 'bad', weight: 'change' });
  }
  if (Boolean(before.spec?.unschedulable) === Boolean(after.spec?.unschedulable)) return [];

  const deed = { code: after.spec?.unschedulable ? 'cordon' : 'uncordon', params: { node: target.name } } as const;
  return eventAt(write, target, {
    kind: 'node',
    actor: clientOf(requestOf(kernel, write.messageId)),
    deed,
    tone: 'now',
    weight: 'request',
  });
}
