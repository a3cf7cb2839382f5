// How a write moves fields between managers. Each manager owns a set of paths, and a write takes the paths that it touches from the others.
import { compare } from '../../../base/order.ts';
import type { Json } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import { withoutAbandoned } from './abandoned.ts';
import { identifier, secondsOf } from './entries.ts';
import type { ManagedFields } from './entries.ts';
import { EMPTY_SET, difference, fieldElement, intersection, pathsOf, setOf, union } from './field-set.ts';
import type { FieldSet, Path } from './field-set.ts';
import { merge } from './merge.ts';
import { differences, fieldsOf } from './tree.ts';
import type { TypeRef } from './typed.ts';

/** Drops the fields that a write cannot set, such as the status in a write to the main resource. */
export type FieldFilter = (set: FieldSet) => FieldSet;

export interface Writer {
  readonly manager: string;
  readonly apiVersion: string;
  readonly subresource: string;
  /** RFC 3339. */
  readonly now: string;
  readonly filter: FieldFilter;
}

const NEVER_OWNED = setOf(
  ...['apiVersion', 'kind', 'metadata'].map((name) => [fieldElement(name)]),
  ...['name', 'namespace', 'creationTimestamp', 'selfLink', 'uid', 'clusterName', 'generation', 'managedFields', 'resourceVersion'].map(
    (name) => ['f:metadata', fieldElement(name)],
  ),
);

/** A copy in which no manager has the given paths. Managers that are left with nothing disappear. */
function withoutPaths({ fields, times }: ManagedFields, paths: FieldSet): ManagedFields {
  const rest = [...fields].map(([id, entry]) => [id, { ...entry, set: difference(entry.set, paths) }] as const);
  return { fields: new Map(rest.filter(([, { set }]) => set.size > 0)), times: new Map(times) };
}

/** An update never conflicts: the writer gains whatever it changed. */
export function afterUpdate(before: Json, after: Json, type: TypeRef, managed: ManagedFields, writer: Writer): ManagedFields {
  const { manager, apiVersion, subresource, filter } = writer;
  const { changed, removed } = differences(before, after, type);
  const next = withoutPaths(managed, filter(union(changed, removed)));
  const gained = difference(filter(changed), NEVER_OWNED);
  if (gained.size > 0) {
    const id = identifier(manager, 'Update', apiVersion, subresource);
    next.fields.set(id, { set: union(next.fields.get(id)?.set ?? EMPTY_SET, gained), apiVersion, applied: false });
    next.times.set(id, writer.now);
  }
  foldOldUpdates(next);
  return next;
}

const MAX_UPDATERS = 10;

/** Keeps the number of updaters within the limit, by joining the oldest of each API version into one entry. */
function foldOldUpdates({ fields, times }: ManagedFields): void {
  const updaters = [...fields].filter(([, { applied }]) => !applied);
  if (updaters.length <= MAX_UPDATERS) return;
  updaters.sort(([a], [b]) => secondsOf(times.get(a)) - secondsOf(times.get(b)) || compare(a, b));
  const oldestOf = (version: string): string => updaters.find(([, { apiVersion }]) => apiVersion === version)?.[0] ?? '';
  const absorbed = updaters.filter(([id, { apiVersion }]) => id !== oldestOf(apiVersion)).slice(0, updaters.length - MAX_UPDATERS);
  for (const [id, { apiVersion }] of absorbed) {
    const ancient = identifier('ancient-changes', 'Update', apiVersion, '');
    const joined = [ancient, oldestOf(apiVersion), id];
    const set = joined.map((each) => fields.get(each)?.set ?? EMPTY_SET).reduce(union);
    for (const each of joined) fields.delete(each);
    fields.set(ancient, { set, apiVersion, applied: false });
    const time = times.get(id);
    if (time !== undefined) times.set(ancient, time);
  }
}

export interface Conflict {
  /** The identifier of the manager that owns the path. */
  readonly manager: string;
  readonly path: Path;
}

export interface ApplyResult {
  /** Undefined if the object stays as it is. */
  readonly object: Json | undefined;
  readonly managed: ManagedFields;
  /** The fields of other managers that the apply changes. */
  readonly conflicts: readonly Conflict[];
}

/** The result of an apply if it is forced. The caller decides whether its conflicts refuse it. */
export function afterApply(live: Json, config: Json, type: TypeRef, managed: ManagedFields, writer: Writer): ApplyResult {
  const { manager, apiVersion, subresource, filter } = writer;
  const id = identifier(manager, 'Apply', apiVersion, subresource);
  const others = [...managed.fields].filter(([other]) => other !== id);
  const stated = filter(fieldsOf(config, type));
  const owned = others.reduce((all, [, { set }]) => union(all, set), stated);
  const object = withoutAbandoned({ value: merge(live, config, type), type }, managed.fields.get(id)?.set ?? EMPTY_SET, owned);

  const { changed, removed } = differences(live, object, type);
  const taken = filter(changed);
  const conflicts = others.flatMap(([other, { set }]) => pathsOf(intersection(set, taken)).map((path) => ({ manager: other, path })));
  const next = withoutPaths({ fields: new Map(others), times: managed.times }, union(taken, filter(removed)));
  const set = difference(stated, NEVER_OWNED);
  if (set.size > 0) next.fields.set(id, { set, apiVersion, applied: true });
  if (jsonEqual(live, object)) return { object: undefined, managed: next, conflicts };
  next.times.set(id, writer.now);
  return { object, managed: next, conflicts };
}
