// Notes the workloads whose pods are not placed as their placement rules intend.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { CauseCode } from '#protocol/root-causes.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { type Replicated, censusOf, isActive } from '../../reading/census.ts';
import { topOwnerOf } from '../../reading/owners.ts';
import { isPreinstalled } from '../../reading/user-objects.ts';
import type { Examination } from '../examination.ts';
import { findingOf, templateOf } from '../finding.ts';
import { placementRules } from '../lazy-modules.ts';

const KINDS_WITH_REPLICAS: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']);

const OF_SPREAD: ReadonlySet<CauseCode | undefined> = new Set([
  'spreadExceeded',
  'spreadAfterRollout',
  'spreadAfterSharedRollout',
  'spreadAfterRemoval',
] as const);
const OF_RULE: ReadonlySet<CauseCode | undefined> = new Set([
  'placementTopology',
  'placementSelector',
  'placementNamespace',
  'placementPreference',
  'preferencePrefix',
  'placementConditions',
  'termsAdmitEveryNode',
  'termsAdmitExcludedNode',
  'affinityNegated',
  'affinityGathers',
  'antiAffinityNegated',
  'antiAffinityUnlabelled',
  'spreadOmitsOwnPods',
  'spreadOneDomain',
] as const);

export const isSpreadNote = ({ cause }: Finding): boolean => OF_SPREAD.has(cause?.code);
export const isPlacementNote = (finding: Finding): boolean =>
  finding.verdict === 'note' && (isSpreadNote(finding) || OF_RULE.has(finding.cause?.code));

export function placementNotes(examination: Examination, examined: ApiObject): readonly Finding[] {
  const { cluster } = examination;
  const workload = topOwnerOf(cluster, examined);
  const { affinity, topologySpreadConstraints } = templateOf(workload).spec ?? {};
  if ((!affinity && !topologySpreadConstraints) || isPreinstalled(workload)) return [];

  const census = KINDS_WITH_REPLICAS.has(workload.kind) ? censusOf(cluster, workload as Replicated) : undefined;
  const pods = census?.pods ?? cluster.podsOf(workload).filter(isActive);
  const isChanging = census !== undefined && (pods.length !== census.wanted || census.outdated > 0);
  const [pod] = pods;
  if (!pod || isChanging) return [];

  const { ineffectiveRuleNotes, selfDefeatingRuleNotes, spreadNotes } = placementRules.get();
  const isPlaced = pods.every(({ spec }) => spec?.nodeName);
  const notes = [
    ...selfDefeatingRuleNotes(cluster, workload, pods),
    ...(isPlaced && census ? spreadNotes(examination, workload, pod, pods.length) : []),
    ...(isPlaced ? ineffectiveRuleNotes(examination, workload, pod) : []),
  ];
  return notes.map((details) => {
    const code = details.cause?.code;
    const triedWorkload = OF_SPREAD.has(code) || code === 'placementTopology' ? workloadOf(pod) : undefined;
    return findingOf(workload, { verdict: 'note', triedWorkload, ...details });
  });
}
