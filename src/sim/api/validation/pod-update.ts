// The rules for changing a stored pod, directly or through its ephemeralcontainers subresource.
import type { Affinity, Container, NodeAffinity, NodeSelectorTerm, Pod, PodSpec, Toleration } from '../generated/types.ts';
import { internalDiff } from '../internal-diff.ts';
import { internalForm } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import { tolerations } from './affinity.ts';
import { trimmedImage } from './containers.ts';
import type { Check, Rules } from './engine.ts';
import { fixedAnnotations, mirrorAnnotation } from './pod-annotations.ts';
import { emptySpec } from './pod-context.ts';
import { anyPod } from './pod.ts';
import {
  absentAs,
  cases,
  changed,
  derived,
  each,
  first,
  forbidden,
  ifAbsent,
  invalid,
  must,
  provided,
  range,
  reportAt,
  required,
  when,
} from './rules.ts';
import type { Update, UpdateRules } from './updates.ts';
import { metadataAsOnCreate, metadataChange, validateUpdate } from './updates.ts';

/** How one field of the spec may change. */
interface Allowance<T> {
  /** The condition on the old spec, without which the field may not change at all. */
  readonly onlyIf?: (old: PodSpec) => unknown;
  /** An error from these rules ends the validation. */
  readonly fatal?: Rules<NonNullable<T>>;
  readonly rules?: Rules<NonNullable<T>>;
  /** Takes the allowed part of the change back, if that is not the whole field. */
  undo?(next: T, old: T): T;
}

const images: Allowance<readonly Container[] | undefined> = {
  fatal: absentAs(
    [],
    when((list, { old }) => list.length !== old?.length, forbidden('pod updates may not add or remove containers')),
  ),
  rules: each({ image: required() }, trimmedImage),
  undo: (next, old) => next?.map((container, i) => ({ ...container, image: old?.[i]?.image })),
};

const timeless = (toleration: Toleration): Toleration => ({ ...toleration, tolerationSeconds: undefined });
const isGated = (spec: PodSpec): unknown => spec.schedulingGates?.length;

const termsOf = (affinity: NodeAffinity | null | undefined): readonly NodeSelectorTerm[] =>
  affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
const printedTerm = (term: NodeSelectorTerm): unknown => internalForm(term, 'core.NodeSelectorTerm');
const termSize = (term: NodeSelectorTerm): number => (term.matchExpressions?.length ?? 0) + (term.matchFields?.length ?? 0);
const startsWith = (list: readonly unknown[] = [], start: readonly unknown[] = []): boolean =>
  jsonEqual(list.slice(0, start.length), start);

/** An empty term matches no node, so adding to it would widen the affinity. */
const narrowedTerm: Check<NodeSelectorTerm> = must(
  (term, { old = {} }) =>
    startsWith(term.matchExpressions, old.matchExpressions) &&
    startsWith(term.matchFields, old.matchFields) &&
    (termSize(old) > 0 || termSize(term) === 0),
  'only additions are allowed (no mutations or deletions)',
  printedTerm,
);

const narrowed: Check<NodeAffinity> = provided(
  ({ old }) => termsOf(old).length > 0,
  changed(
    reportAt(
      ['requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms'],
      first(
        must(
          (affinity, { old }) => termsOf(affinity).length === termsOf(old).length,
          'no additions/deletions to non-empty NodeSelectorTerms list are allowed',
          (affinity) => affinity && termsOf(affinity).map(printedTerm),
        ),
        derived(termsOf, each(narrowedTerm)),
      ),
    ),
  ),
);

function withOldNodeAffinity(next: Affinity | undefined, old: Affinity | undefined): Affinity | undefined {
  if (jsonEqual(next?.nodeAffinity, old?.nodeAffinity)) return next;
  const undone = { ...next, nodeAffinity: old?.nodeAffinity };
  return old === undefined && jsonEqual(undone, {}) ? undefined : undone;
}

const allowances: { readonly [K in keyof PodSpec]?: Allowance<PodSpec[K] | undefined> } = {
  containers: images,
  initContainers: images,
  activeDeadlineSeconds: {
    fatal: first(
      range(0, 2 ** 31 - 1),
      must((seconds, { old = seconds }) => seconds <= old, 'must be less than or equal to previous value'),
    ),
    rules: provided(({ old }) => old !== undefined, ifAbsent(invalid('must not update from a positive integer to nil value'))),
  },
  tolerations: {
    rules: absentAs(
      [],
      first(
        when(
          (list, { old }) => old?.some((kept) => !list.some((each) => jsonEqual(timeless(each), timeless(kept)))),
          forbidden('existing toleration can not be modified except its tolerationSeconds'),
        ),
        tolerations,
      ),
    ),
  },
  schedulingGates: {
    rules: (gates, at) =>
      gates.forEach(({ name }, i) => {
        if (!at.old?.some((gate) => gate.name === name))
          at.errors.forbidden(at.path.index(i).child('name'), `only deletion is allowed, but found new scheduling gate '${name}'`);
      }),
  },
  nodeSelector: {
    onlyIf: isGated,
    rules: changed(
      must(
        (pairs, { old }) => Object.entries(old ?? {}).every(([name, value]) => pairs?.[name] === value),
        'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
      ),
    ),
  },
  affinity: { onlyIf: isGated, rules: absentAs({}, { nodeAffinity: narrowed }), undo: withOldNodeAffinity },
  terminationGracePeriodSeconds: { undo: (next, old) => (next === 1 && (old ?? 0) < 0 ? old : next) },
};

const rows = Object.entries(allowances) as [keyof PodSpec, Allowance<unknown>][];

/** With every allowed change taken back, the spec must be the old one. */
const nothingElse: Check<PodSpec> = (spec, at) => {
  const { old = emptySpec } = at;
  const rest: Record<string, unknown> = { ...spec };
  for (const [field, row] of rows)
    if (!row.onlyIf || row.onlyIf(old)) rest[field] = row.undo ? row.undo(spec[field] ?? undefined, old[field]) : old[field];
  if (jsonEqual(rest, old)) return;
  at.errors.forbidden(
    at.path,
    'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,' +
      '`spec.tolerations` (only additions to existing tolerations),' +
      `\`spec.terminationGracePeriodSeconds\` (allow it to be set to 1 if it was previously negative)\n${internalDiff(old, rest, 'core.PodSpec')}`,
  );
};

const allowedChanges = rows.reduceRight<Check<PodSpec>>(
  (later, [field, { onlyIf = () => true, fatal = [], rules = [] }]) =>
    first({ [field]: fatal }, [provided(({ old = emptySpec }) => onlyIf(old), { [field]: rules }), later]),
  nothingElse,
);

/** Replaces all errors with one about the whole pod. */
export function refuseOutright(detail: string): Check<Pod> {
  return (_, { errors }) => {
    errors.list.length = 0;
    errors.forbidden('', detail);
  };
}

export const isMirror = (pod: Pod | undefined): boolean => pod?.metadata.annotations?.[mirrorAnnotation] !== undefined;

const keptEphemeral: Check<readonly Container[]> = absentAs([], (list, at) => {
  for (const old of at.old ?? []) {
    const next = list.findLast(({ name }) => name === old.name);
    const fault = next ? `changed\n${internalDiff(old, next, 'core.EphemeralContainer')}` : 'removed\n';
    if (!jsonEqual(next, old)) at.errors.forbidden(at.path, `existing ephemeral containers "${old.name}" may not be ${fault}`);
  }
});

/** The pod must be valid as a whole before its change is judged. */
export const stillValid: UpdateRules<Pod> = [metadataChange, metadataAsOnCreate, anyPod];

const plain: UpdateRules<Pod> = [stillValid, { metadata: fixedAnnotations, spec: absentAs(emptySpec, allowedChanges) }];

const ephemeral: UpdateRules<Pod> = cases((_, { old }) => isMirror(old), {
  true: refuseOutright('static pods do not support ephemeral containers'),
  false: [stillValid, { metadata: fixedAnnotations, spec: absentAs(emptySpec, { ephemeralContainers: keptEphemeral }) }],
});

export const validatePodUpdate = (...update: Update<Pod>): void => validateUpdate(plain, ...update);
export const validateEphemeralContainersUpdate = (...update: Update<Pod>): void => validateUpdate(ephemeral, ...update);
