// Puts the diagnosis of an object into an outcome. It selects and renders findings, and decides nothing.
import type { Effect, Finding, ObjectName } from '#protocol/diagnosis.ts';
import type { Symptom } from '#protocol/symptoms.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { isBlocking, objectName } from '../../diagnosis/finding.ts';
import { isWorkloadKind, topOwnerOf } from '../../reading/owners.ts';
import { stuckOn } from '../outcome.ts';
import type { Outcome } from '../outcome.ts';
import type { Ending } from './ending.ts';
import { symptomOutcome } from './symptom-captions.ts';

/** Chooses where a finding is stated: in the given object if it shows there, else in the workload that it stops, else in its subject. */
function viewOf(
  { subject, symptom, effects }: Finding,
  key: string,
): { readonly object: ObjectName; readonly symptom: Symptom | undefined } {
  const isInWorkload = ({ object }: Effect): boolean => key !== subject.key && isWorkloadKind(object.kind);
  return effects.find(({ object }) => object.key === key) ?? effects.find(isInWorkload) ?? { object: subject, symptom };
}

/** Whether the finding is about a call of a workload, while nothing keeps any pod from being ready. */
function isOnlyCallBroken({ diagnosis }: Ending, { subject, cause }: Finding): boolean {
  const hasLastingPods = isWorkloadKind(subject.kind) && subject.kind !== 'Job' && subject.kind !== 'CronJob';
  const isAboutCall = cause?.code.startsWith('call') === true;
  return hasLastingPods && isAboutCall && diagnosis.all().every((each) => !each.symptom || !isBlocking(each));
}

/** `alike` are the findings of the same object, whose pods are counted if they show the same symptom. */
export function findingOutcome(
  ending: Ending,
  finding: Finding,
  key = finding.subject.key,
  alike: readonly Finding[] = [finding],
): Outcome {
  const { cluster, facts } = ending;
  const { object, symptom } = viewOf(finding, key);
  const { kind, namespace, name } = object;
  const isWorkload = isWorkloadKind(kind);

  const pods = new Set(alike.flatMap((each) => (viewOf(each, key).symptom?.code === symptom?.code ? each.pods : [])));
  const pod = isWorkload ? (cluster.get(`/registry/${finding.pods[0]}`) as Pod | undefined) : undefined;
  const outcome = symptom
    ? symptomOutcome(symptom, { finding, object, pod, facts })
    : stuckOn(finding, 'problem_open', isOnlyCallBroken(ending, finding) ? { variant: 'ready' } : {});

  const { params, workloads } = outcome.caption;
  const isNotSimulated = finding.verdict === 'notSimulated';
  const caption = {
    ...outcome.caption,
    params: { kind, namespace, name, ...(isWorkload && { count: pods.size }), ...(kind === 'Pod' && { variant: 'pod' }), ...params },
    workloads: isWorkload ? [`${namespace}/${name}`] : workloads,
    ...(finding.cause && { cause: finding.cause }),
    ...(isNotSimulated && { isNotSimulated }),
    ...(finding.verdict === 'problem' && finding.isLackOfCluster && { isLackOfCluster: true }),
  };
  return isNotSimulated ? { caption, finding, isProblem: true } : { ...outcome, caption };
}

/** States the first finding that keeps an object from working. Undefined if it works. */
export function failureOutcome(ending: Ending, object: ApiObject): Outcome | undefined {
  const findings = ending.diagnosis.of(object).filter(isBlocking);
  return findings[0] && findingOutcome(ending, findings[0], objectName(topOwnerOf(ending.cluster, object)).key, findings);
}
