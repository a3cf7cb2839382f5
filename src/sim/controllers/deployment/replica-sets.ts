// Helpers that classify, sort and sum the ReplicaSets of a Deployment (models deployment/util).
import { compare } from '../../../base/order.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../api/generated/types.ts';
import { canonicalJson } from '../../api/hash.ts';

export const TEMPLATE_HASH = 'pod-template-hash';
export const REVISION = 'deployment.kubernetes.io/revision';

export const specReplicas = ({ spec }: ReplicaSet): number => spec?.replicas ?? 1;

/** Oldest first, then by name. */
export function byCreation(a: ReplicaSet, b: ReplicaSet): number {
  return (
    compare(a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? '') || compare(a.metadata.name ?? '', b.metadata.name ?? '')
  );
}

/** Largest first, then oldest. */
export function bySizeOlder(a: ReplicaSet, b: ReplicaSet): number {
  return specReplicas(b) - specReplicas(a) || byCreation(a, b);
}

/** Largest first, then newest. */
export function bySizeNewer(a: ReplicaSet, b: ReplicaSet): number {
  return specReplicas(b) - specReplicas(a) || byCreation(b, a);
}

/** Lowest revision first; by age if the revisions are equal or invalid. */
export function byRevision(a: ReplicaSet, b: ReplicaSet): number {
  const left = revisionOf(a);
  const right = revisionOf(b);
  return left === undefined || right === undefined || left === right ? byCreation(a, b) : left - right;
}

/** Parses the revision annotation: 0 if absent, undefined if not a number. */
export function revisionOf(replicaSet: ReplicaSet): number | undefined {
  const value = replicaSet.metadata.annotations?.[REVISION];
  return value === undefined ? 0 : parseInteger(value);
}

export function parseInteger(value: string): number | undefined {
  return /^[+-]?\d+$/.test(value) ? Number(value) : undefined;
}

export function maxRevision(replicaSets: readonly ReplicaSet[]): number {
  let max = 0;
  for (const replicaSet of replicaSets) max = Math.max(max, revisionOf(replicaSet) ?? 0);
  return max;
}

/** Returns the second-highest revision, the default target of `rollout undo`, or 0 if there is none. */
export function lastRevision(replicaSets: readonly ReplicaSet[]): number {
  let max = 0;
  let second = 0;
  for (const replicaSet of replicaSets) {
    const revision = revisionOf(replicaSet);
    if (revision === undefined) continue;
    if (revision >= max) {
      second = max;
      max = revision;
    } else if (revision > second) second = revision;
  }
  return second;
}

const canonical = new WeakMap<PodTemplateSpec, string>();

/** Fields for which empty equals absent. This is not true of `emptyDir` or `securityContext`, which are pointers in Go. */
const NO_POINTERS = new Set(['annotations', 'labels', 'limits', 'metadata', 'nodeSelector', 'overhead', 'requests', 'resources']);

/** Serializes a template for comparison, omitting the hash label and empty values (Semantic.DeepEqual). */
function canonicalTemplate(template: PodTemplateSpec): string {
  let text = canonical.get(template);
  if (text === undefined) {
    const labels = { ...template.metadata?.labels };
    delete labels[TEMPLATE_HASH];
    text = canonicalJson(withoutEmpty({ ...template, metadata: { ...template.metadata, labels } }));
    canonical.set(template, text);
  }
  return text;
}

function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, member]) => [key, withoutEmpty(member)] as const)
      .filter(([key, member]) => !isZeroValue(key, member)),
  );
}

function isZeroValue(key: string, value: unknown): boolean {
  if (value === null || value === undefined || (Array.isArray(value) && value.length === 0)) return true;
  return typeof value === 'object' && NO_POINTERS.has(key) && Object.keys(value).length === 0;
}

export function sameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && canonicalTemplate(a) === canonicalTemplate(b));
}

/** Splits the ReplicaSets into the oldest one that matches the Deployment's template, and all others. */
export function splitByTemplate(
  deployment: Deployment,
  owned: readonly ReplicaSet[],
): { readonly current: ReplicaSet | undefined; readonly old: readonly ReplicaSet[] } {
  const sorted = owned.length > 1 ? owned.toSorted(byCreation) : owned;
  const current = sorted.find((replicaSet) => sameTemplate(replicaSet.spec?.template, deployment.spec?.template));
  return { current, old: sorted.filter((replicaSet) => replicaSet !== current) };
}

export function active(replicaSets: readonly ReplicaSet[]): ReplicaSet[] {
  return replicaSets.filter((replicaSet) => specReplicas(replicaSet) > 0);
}

export function sumSpec(replicaSets: readonly ReplicaSet[]): number {
  let sum = 0;
  for (const replicaSet of replicaSets) sum += specReplicas(replicaSet);
  return sum;
}

type Counter = 'replicas' | 'readyReplicas' | 'availableReplicas';

export function sumStatus(replicaSets: readonly ReplicaSet[], counter: Counter): number {
  let sum = 0;
  for (const { status } of replicaSets) sum += status?.[counter] ?? 0;
  return sum;
}

/** Sums terminatingReplicas. Returns undefined if a synced ReplicaSet does not report it; one never synced counts as 0. */
export function sumTerminating(replicaSets: readonly ReplicaSet[]): number | undefined {
  let sum = 0;
  for (const { status } of replicaSets) {
    if (status?.terminatingReplicas !== undefined) sum += status.terminatingReplicas;
    else if ((status?.observedGeneration ?? 0) !== 0) return undefined;
  }
  return sum;
}
