// Tells a workload that is too large for its quota from one whose rollout only lacks room for an extra pod.
import type { Deployment, Pod, PriorityClass, ResourceQuota } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { milliValue } from '#sim/api/quantity.ts';
import { censusOf, isActive } from '../../reading/census.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { type Details, fieldOf, patchArgs, specField, templateOf } from '../finding.ts';

const POD_COUNTS: ReadonlySet<string> = new Set(['pods', 'count/pods']);
const ONE_AT_A_TIME = { spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } };

/** One of the refused pod's amounts, with the quota's own for that resource. All are in thousandths. */
interface Demand {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly hard: number;
}

/** `requested` is the list in the message, such as `pods=1,requests.cpu=100m`. */
function demandsOf({ spec, status }: ResourceQuota, requested: string): readonly Demand[] {
  return requested.split(',').flatMap((pair) => {
    const [resource = '', amount = '0'] = pair.split('=');
    const hard = spec?.hard?.[resource];
    if (hard === undefined) return [];
    return { resource, requested: milliValue(amount), used: milliValue(status?.used?.[resource] ?? 0), hard: milliValue(hard) };
  });
}

const isExceeded = ({ requested, used, hard }: Demand): boolean => used + requested > hard;

export const exceeds = (quota: ResourceQuota, requested: string): boolean => demandsOf(quota, requested).some(isExceeded);

/** Returns what a pod's containers count against a quota's `pods`, `limits.cpu`, or `requests.cpu` and its short form `cpu`. */
function chargeOf({ spec }: Pod, resource: string): number {
  if (POD_COUNTS.has(resource)) return milliValue(1);

  const list = resource.startsWith('limits.') ? 'limits' : 'requests';
  const name = resource.replace(`${list}.`, '');
  return (spec?.containers ?? []).reduce((sum, { resources }) => sum + milliValue(resources?.[list]?.[name] ?? 0), 0);
}

/** Whether a Deployment has all its pods, and the quota would hold as many new ones in their place. */
function lacksOnlySurge(cluster: ClusterReader, workload: ApiObject, demands: readonly Demand[]): boolean {
  const deployment = workload as Deployment;
  if (workload.kind !== 'Deployment' || deployment.spec?.strategy?.type !== 'RollingUpdate') return false;

  const { wanted, pods, outdated } = censusOf(cluster, deployment);
  const fitsAfterwards = ({ resource, requested, used, hard }: Demand): boolean =>
    used - pods.reduce((sum, pod) => sum + chargeOf(pod, resource), 0) + wanted * requested <= hard;
  return outdated > 0 && pods.length >= wanted && demands.every(fitsAfterwards);
}

/** Whether a workload's pods have a higher priority than some that use up the quota. */
function outranksOthers(cluster: ClusterReader, workload: ApiObject): boolean {
  const name = templateOf(workload).spec?.priorityClassName;
  const { value = 0 } = (cluster.get(`/registry/priorityclasses/${name}`) as PriorityClass | undefined) ?? {};
  const pods = (cluster.list('pods', workload.metadata.namespace) as readonly Pod[]).filter(isActive);
  return name !== undefined && pods.some(({ spec }) => (spec?.priority ?? 0) < value);
}

export function exceededQuota(
  cluster: ClusterReader,
  workload: ApiObject,
  quota: ResourceQuota,
  requested: string,
  message: string,
): Details {
  const demands = demandsOf(quota, requested);
  const symptom = { code: 'quota', params: { quota: quota.metadata.name ?? '' }, message } as const;
  const hard = fieldOf(quota, 'spec.hard');

  if (lacksOnlySurge(cluster, workload, demands))
    return {
      symptom: { ...symptom, variant: 'rollout' },
      fields: [fieldOf(workload, 'spec.strategy'), hard],
      guessedCommand: patchArgs(workload, ONE_AT_A_TIME),
    };

  const hasTooManyPods = demands.some((demand) => POD_COUNTS.has(demand.resource) && isExceeded(demand));
  const shown = hasTooManyPods ? ({ ...symptom, variant: 'podCount' } as const) : symptom;

  if (!outranksOthers(cluster, workload)) return { symptom: shown, fields: [fieldOf(workload, 'spec.replicas'), hard] };
  const cause = { code: 'quotaBeforePriority', params: symptom.params } as const;
  return { symptom: shown, cause, fields: [specField(workload, 'priorityClassName'), hard] };
}
