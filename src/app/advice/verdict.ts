// Joins refusals and findings into root causes.
import type { Model } from '#app/scenes/model.ts';
import { formatCommand } from '#app/state/command-line.ts';
import { isObject } from '#lib/base/is-object.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { FailedRun, Refusal, RefusedObject } from './refusal.ts';

const WORKLOADS: ReadonlySet<string> = new Set(['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job']);

/** The symptoms and causes that name a missing object, with the kinds that it may have. */
const MISSING_KINDS: Partial<Record<NonNullable<Finding['symptom' | 'cause']>['code'], readonly string[]>> = {
  missingService: ['Service'],
  noHeadless: ['Service'],
  callUnknown: ['Service'],
  callNoService: ['Service'],
  callMissingService: ['Service'],
  processUpstream: ['Service'],
  ingressSecret: ['Secret'],
  noClaim: ['PersistentVolumeClaim'],
  noClass: ['StorageClass'],
  claimNoClass: ['StorageClass'],
  noAccount: ['ServiceAccount'],
  missingRole: ['Role', 'ClusterRole'],
  noScaleTarget: ['Deployment', 'StatefulSet'],
};

/** Searches at every depth, because a refused object may have its labels in the wrong place. */
function hasLabel(value: unknown, label: string): boolean {
  return (
    isObject(value) &&
    Object.entries(value).some(([key, inner]) => (isObject(inner) ? hasLabel(inner, label) : `${key}=${String(inner)}` === label))
  );
}

/** Whether a symptom or a cause reports the absence of an object. */
function isAbsenceOf({ kind, name, value }: RefusedObject, report: Finding['symptom' | 'cause']): boolean {
  if (report?.code === 'selectsNothing')
    return WORKLOADS.has(kind) && report.params.selector.split(/, ?/).every((label) => hasLabel(value, label));
  if (report?.code === 'missingObject' || report?.code === 'missingKey') return kind === report.params.kind && name === report.params.name;

  // A host is `db.shop`, and the target of an autoscaler is `Deployment/web`.
  const names = Object.values(report?.params ?? {}).flatMap((each) => [each, ...String(each).split(/[./ ]/)]);
  return report !== undefined && MISSING_KINDS[report.code]?.includes(kind) === true && names.includes(name);
}

/** Returns the refused object whose absence a finding reports. */
export function refusedObjectOf(
  refusals: readonly Pick<Refusal, 'refused'>[],
  { subject, symptom, cause }: Finding,
): RefusedObject | undefined {
  return refusals
    .flatMap(({ refused }) => refused)
    .filter(({ namespace }) => namespace === undefined || namespace === subject.namespace)
    .find((object) => isAbsenceOf(object, symptom) || isAbsenceOf(object, cause));
}

/** Lists the failed commands that still matter: the last one, and those with a refused file that has not been given again. */
export function openFailures({ inputs, outputs }: Pick<Model, 'inputs' | 'outputs'>): readonly FailedRun[] {
  return outputs.flatMap(({ inputIndex, exitCode, stderr, problems }) => {
    const command = inputs[inputIndex]?.input;
    if (!exitCode || command?.type !== 'kubectl') return [];

    const laterFiles = inputs.slice(inputIndex + 1).flatMap(({ input }) => (input.type === 'kubectl' ? input.files : []));
    const isOpen = problems.some(({ file }) => !laterFiles.some(({ name }) => name === file));
    return isOpen || inputIndex === inputs.length - 1 ? { typed: formatCommand(command), stderr, problems, files: command.files } : [];
  });
}
