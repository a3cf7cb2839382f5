// Keeps the Cluster objects: their Ready condition follows health checks, and their taints follow that condition.
import { zoneOfMember } from '#lib/kubernetes/federation.ts';
import { findCondition, isConditionTrue } from '../../api/conditions.ts';
import type { Taint } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import { withMeta } from '../../api/meta.ts';
import { create, syncStatus, update, withCondition } from './control-loop.ts';
import type { ControlLoop, Write } from './control-loop.ts';
import { matchesAffinity } from './placement.ts';
import type { Cluster, ClusterTaintPolicy, ConditionMatch } from './types.ts';
import { type KubernetesVersion, gitVersionOf } from '#lib/kubernetes/version.ts';
import type { Context } from '../../kernel/actor.ts';

/** The defaults of --cluster-status-update-frequency, and of --cluster-failure-threshold and --cluster-success-threshold. */
export const PROBE_PERIOD_US = 10_000_000;
const THRESHOLD_US = 30_000_000;

const NOT_READY: Taint = { key: 'cluster.karmada.io/not-ready', effect: 'NoSchedule' };
/** Lists the taints that policies have added, so that they can be removed together with their policy. */
const POLICY_TAINTS = 'wheelhouse.dev/policy-taints';

/** The result of the latest health checks, and the time of the first check with that result. */
export interface Health {
  readonly isHealthy: boolean;
  readonly sinceUs: number;
}

export const isReady = (cluster: Cluster | undefined): boolean => isConditionTrue(cluster?.status?.conditions, 'Ready');
export const isEvicting = (cluster: Cluster | undefined): boolean =>
  cluster?.spec.taints?.some(({ effect }) => effect === 'NoExecute') ?? false;
const idOf = ({ key, effect }: Taint): string => `${key}:${effect}`;

function matchesAll(matches: readonly ConditionMatch[] = [], { status }: Cluster): boolean {
  const holds = ({ conditionType, operator, statusValues }: ConditionMatch): boolean => {
    const condition = findCondition(status?.conditions, conditionType);
    return condition !== undefined && statusValues.includes(condition.status) === (operator === 'In');
  };
  return matches.length > 0 && matches.every(holds);
}

function withTaints(cluster: Cluster, policies: readonly ClusterTaintPolicy[]): Cluster {
  const { [POLICY_TAINTS]: listed = '', ...others } = cluster.metadata.annotations ?? {};
  const added = listed.split(',');
  const fromPolicies = policies
    .filter(({ spec }) => matchesAffinity(spec.targetClusters, cluster) && !matchesAll(spec.removeOnConditions, cluster))
    .flatMap(({ spec }) => spec.taints.filter((taint) => matchesAll(spec.addOnConditions, cluster) || added.includes(idOf(taint))));
  const manual = (cluster.spec.taints ?? []).filter((taint) => idOf(taint) !== idOf(NOT_READY) && !added.includes(idOf(taint)));
  const all = [...manual, ...(isReady(cluster) ? [] : [NOT_READY]), ...fromPolicies];
  const taints = [...new Map(all.map((taint) => [idOf(taint), taint])).values()];
  const annotations = fromPolicies.length > 0 ? { ...others, [POLICY_TAINTS]: fromPolicies.map(idOf).join() } : others;
  return { ...withMeta(cluster, { annotations }), spec: { ...cluster.spec, taints } };
}

function newCluster(name: string): Write {
  const zone = zoneOfMember(name);
  return create({
    apiVersion: 'cluster.karmada.io/v1alpha1',
    kind: 'Cluster',
    metadata: { name, labels: { 'topology.kubernetes.io/zone': zone } },
    spec: { apiEndpoint: `https://${name}:6443`, syncMode: 'Push', zones: [zone] },
  });
}

export function syncCluster(
  name: string,
  health: Health | undefined,
  loop: ControlLoop,
  kubernetes: KubernetesVersion,
  { nowUs, unixUs }: Context,
): readonly Write[] {
  const cluster = loop.get<Cluster>('Cluster', name);
  if (!cluster) return [newCluster(name)];
  if (!health) return [];
  const conditions = cluster.status?.conditions;
  if (!conditions || (health.isHealthy !== isReady(cluster) && nowUs - health.sinceUs >= THRESHOLD_US)) {
    const ready = health.isHealthy
      ? { status: 'True', reason: 'ClusterReady', message: 'cluster is healthy and ready to accept workloads' }
      : { status: 'False', reason: 'ClusterNotReachable', message: 'cluster is not reachable' };
    return syncStatus(cluster, {
      kubernetesVersion: gitVersionOf(kubernetes),
      conditions: withCondition(conditions, { type: 'Ready', ...ready }, unixUs),
    });
  }
  const tainted = withTaints(cluster, loop.list<ClusterTaintPolicy>('ClusterTaintPolicy'));
  const isSame =
    jsonEqual(tainted.spec.taints, cluster.spec.taints ?? []) &&
    jsonEqual(tainted.metadata.annotations, cluster.metadata.annotations ?? {});
  return isSame ? [] : [update(tainted)];
}
