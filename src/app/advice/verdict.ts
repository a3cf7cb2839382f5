// Joins refusals and findings into root causes.
import { isObject } from '#lib/base/is-object.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { Refusal, RefusedObject } from './refusal.ts';

export type RootCause =
  | { readonly kind: 'refusal'; readonly refusal: Refusal; readonly consequences: readonly Finding[] }
  | { readonly kind: 'finding'; readonly finding: Finding };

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

function followsFrom({ refused }: Refusal, { subject, symptom, cause }: Finding): boolean {
  const nearby = refused.filter(({ namespace }) => namespace === undefined || namespace === subject.namespace);
  return nearby.some((object) => isAbsenceOf(object, symptom) || isAbsenceOf(object, cause));
}

/** Refusals come first. A finding joins the refusal that it follows from, as a Service without pods joins its refused Deployment. */
export function rootCauses(refusals: readonly Refusal[], findings: readonly Finding[]): readonly RootCause[] {
  const following = (refusal: Refusal | undefined): readonly Finding[] =>
    findings.filter((finding) => refusals.find((each) => followsFrom(each, finding)) === refusal);

  return [
    ...refusals.map((refusal): RootCause => ({ kind: 'refusal', refusal, consequences: following(refusal) })),
    ...following(undefined).map((finding): RootCause => ({ kind: 'finding', finding })),
  ];
}
