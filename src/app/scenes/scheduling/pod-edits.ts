// Adds rules to a pod and removes them, and writes the lines of YAML that differ afterwards.
import { Document, isCollection, isSeq, visit } from 'yaml';
import type { PodConstraint } from '#protocol/index.ts';
import type { Pod, PodAffinityTerm, PodSpec } from '#sim/api/generated/types.ts';
import { isFromAdmission } from './apply.ts';

export interface AddedRule {
  readonly type: 'add';
  readonly kind: 'selects' | 'prefers' | 'near' | 'away' | 'spreads' | 'tolerates' | 'priority';
  /** A label as `key=value`, a topology key, a taint in kubectl's notation, or the name of a PriorityClass. */
  readonly text: string;
  /** The priority of the PriorityClass. */
  readonly value?: number | undefined;
}

export interface RemovedRule {
  readonly type: 'remove';
  readonly kind: PodConstraint['kind'] | 'priority';
  /** The index among the rules of that kind that the pod has after the earlier edits. */
  readonly index: number;
}

export type RuleEdit = AddedRule | RemovedRule;

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const HIGHEST_WEIGHT = 100;

type Path = readonly string[];

/** The list in a pod's spec that holds the rules of a kind. */
const LISTS = {
  prefers: ['affinity', 'nodeAffinity', PREFERRED],
  near: ['affinity', 'podAffinity', REQUIRED],
  ratherNear: ['affinity', 'podAffinity', PREFERRED],
  away: ['affinity', 'podAntiAffinity', REQUIRED],
  ratherAway: ['affinity', 'podAntiAffinity', PREFERRED],
  spreads: ['topologySpreadConstraints'],
  tolerates: ['tolerations'],
} as const satisfies Readonly<Record<string, Path>>;

/** Replaces the value at a path. A list or an object that becomes empty is removed. */
function updated(tree: unknown, [key, ...rest]: Path, change: (value: unknown) => unknown): unknown {
  if (key === undefined) return change(tree);

  const { [key]: before, ...others } = (tree ?? {}) as Readonly<Record<string, unknown>>;
  const after = updated(before, rest, change);
  const isEmpty = after === undefined || (typeof after === 'object' && Object.keys(after ?? {}).length === 0);
  return isEmpty ? others : { ...(tree as object), [key]: after };
}

const withValue = (spec: PodSpec, path: Path, value: unknown): PodSpec => updated(spec, path, () => value) as PodSpec;

function withList(spec: PodSpec, path: Path, change: (list: readonly unknown[]) => readonly unknown[]): PodSpec {
  return updated(spec, path, (list = []) => change(list as readonly unknown[])) as PodSpec;
}

/** Returns the labels that all pods of the pod's workload share. */
export function sharedLabels({ metadata }: Pod): Readonly<Record<string, string>> {
  const entries = Object.entries(metadata.labels ?? {});
  return Object.fromEntries(entries.filter(([key]) => !/hash$|pod-name$|-index$|-generation$/.test(key)));
}

function listEntry(pod: Pod, { kind, text }: AddedRule): unknown {
  const [pair = '', effect] = text.split(':');
  const [key = '', value = ''] = pair.split('=');
  switch (kind) {
    case 'prefers':
      return { weight: HIGHEST_WEIGHT, preference: { matchExpressions: [{ key, operator: 'In', values: [value] }] } };
    case 'spreads':
      return { maxSkew: 1, topologyKey: text, whenUnsatisfiable: 'DoNotSchedule', labelSelector: { matchLabels: sharedLabels(pod) } };
    case 'tolerates':
      return { key, ...(value === '' ? { operator: 'Exists' } : { value }), effect };
    default:
      return { topologyKey: HOSTNAME, labelSelector: { matchLabels: { [key]: value } } } satisfies PodAffinityTerm;
  }
}

function withRule(pod: Pod, spec: PodSpec, rule: AddedRule): PodSpec {
  const { kind, text, value = 0 } = rule;
  if (kind === 'priority') return { ...spec, priorityClassName: text, priority: value };

  const [key = '', labelValue = ''] = text.split('=');
  if (kind === 'selects') return withValue(spec, ['nodeSelector', key], labelValue);

  const entry = listEntry(pod, rule);
  return withList(spec, LISTS[kind], (list) => [...list.filter((each) => JSON.stringify(each) !== JSON.stringify(entry)), entry]);
}

/** The rules are numbered as in `PodConstraint`: each entry of the nodeSelector, and then all required terms of the node affinity. */
function withoutRule(spec: PodSpec, { kind, index }: RemovedRule): PodSpec {
  if (kind === 'priority') return { ...withValue(spec, ['priorityClassName'], undefined), priority: 0 };
  if (kind === 'selects') {
    const key = Object.keys(spec.nodeSelector ?? {})[index];
    return withValue(spec, key === undefined ? ['affinity', 'nodeAffinity', REQUIRED] : ['nodeSelector', key], undefined);
  }

  const toleration = spec.tolerations?.filter((each) => !isFromAdmission(each))[index];
  return withList(spec, LISTS[kind], (list) => list.filter((each, i) => (kind === 'tolerates' ? each !== toleration : i !== index)));
}

export function podWithRules(pod: Pod, edits: readonly RuleEdit[]): Pod {
  if (!pod.spec || edits.length === 0) return pod;

  const spec = edits.reduce((each, edit) => (edit.type === 'add' ? withRule(pod, each, edit) : withoutRule(each, edit)), pod.spec);
  return JSON.stringify(spec) === JSON.stringify(pod.spec) ? pod : { ...pod, spec };
}

const RULE_FIELDS = ['nodeSelector', 'affinity', 'topologySpreadConstraints', 'tolerations', 'priorityClassName'] as const;

/** Writes the fields of the pod's spec that have changed, with each entry of a list on one line. A removed field is `null`. */
export function changedLines({ spec: before }: Pod, { spec: after }: Pod): string {
  const differs = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);
  const tolerations = after?.tolerations?.filter((each) => !isFromAdmission(each)) ?? [];
  const written = { ...after, tolerations: tolerations.length > 0 ? tolerations : undefined };

  const changed = RULE_FIELDS.filter((field) => differs(before?.[field], after?.[field]));
  const fields: (readonly [string, unknown])[] = changed.map((field) => [field, written[field] ?? null]);
  const holders = (spec: PodSpec | undefined): readonly (Pick<PodSpec, 'resources'> | undefined)[] => [
    spec,
    ...(spec?.containers ?? []),
    ...(spec?.initContainers ?? []),
  ];
  const resized = holders(after).find((each, i) => differs(each?.resources, holders(before)[i]?.resources));
  if (resized) fields.unshift(['resources', resized.resources]);
  if (fields.length === 0) return '';

  const document = new Document(Object.fromEntries(fields), { version: '1.1' });
  visit(document, {
    Map(_key, map, path) {
      map.flow = isSeq(path.at(-1)) || (path.length > 3 && map.items.every(({ value }) => !isCollection(value)));
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false, directives: false }).trimEnd();
}
