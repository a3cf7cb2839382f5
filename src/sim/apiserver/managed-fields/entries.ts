// Converts between metadata.managedFields and field sets by manager (models managedfields/internal).
import { compare } from '../../../base/order.ts';
import { parseTime } from '../../../base/time.ts';
import type { JsonObject } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { fromFields, toFields } from './field-set.ts';
import type { FieldSet } from './field-set.ts';

export interface OwnedFields {
  readonly set: FieldSet;
  readonly apiVersion: string;
  /** True for Apply, false for Update. */
  readonly applied: boolean;
}

/** Owned fields and timestamps, by manager identifier. */
export interface ManagedFields {
  readonly fields: Map<string, OwnedFields>;
  readonly times: Map<string, string>;
}

export interface ManagedFieldsEntry {
  readonly manager?: string;
  readonly operation?: string;
  readonly apiVersion?: string;
  readonly time?: string;
  readonly fieldsType?: string;
  readonly fieldsV1?: JsonObject;
  readonly subresource?: string;
}

export interface ManagerIdentity {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  /** Empty for appliers, whose identity is the same across API versions. */
  readonly apiVersion?: string;
  readonly subresource?: string;
}

export function emptyManaged(): ManagedFields {
  return { fields: new Map(), times: new Map() };
}

export function identifier(manager: string, operation: 'Apply' | 'Update', apiVersion: string, subresource: string): string {
  return JSON.stringify({
    manager,
    operation,
    ...(operation === 'Apply' ? {} : { apiVersion }),
    ...(subresource === '' ? {} : { subresource }),
  } satisfies ManagerIdentity);
}

export function identityOf(id: string): ManagerIdentity {
  return JSON.parse(id) as ManagerIdentity;
}

export function entriesOf(object: ApiObject): readonly ManagedFieldsEntry[] {
  return (object.metadata as { readonly managedFields?: readonly ManagedFieldsEntry[] }).managedFields ?? [];
}

/** Invalid managedFields entries (ValidateManagedFields). */
export class MalformedEntries extends Error {}

/** Decodes managedFields entries. Throws MalformedEntries. */
export function decodeEntries(entries: readonly ManagedFieldsEntry[]): ManagedFields {
  const managed = emptyManaged();
  entries.forEach((entry, i) => {
    const { operation, apiVersion = '', fieldsType = '', manager = '', subresource = '', time } = entry;
    if (operation !== 'Apply' && operation !== 'Update') throw new MalformedEntries('operation must be `Apply` or `Update`');
    if (apiVersion === '') throw new MalformedEntries('apiVersion must not be empty');
    if (fieldsType === '') throw new MalformedEntries(`missing fieldsType in managed fields entry ${i}`);
    if (fieldsType !== 'FieldsV1')
      throw new MalformedEntries(`invalid fieldsType ${JSON.stringify(fieldsType)} in managed fields entry ${i}`);
    const set = fromFields(entry.fieldsV1 ?? {});
    if (!set) throw new MalformedEntries('error decoding set');
    const id = identifier(manager, operation, apiVersion, subresource);
    managed.fields.set(id, { set, apiVersion, applied: operation === 'Apply' });
    if (time !== undefined) managed.times.set(id, time);
  });
  return managed;
}

/** Encodes managedFields entries, sorted by operation, time, manager, version and subresource. */
export function encodeEntries({ fields, times }: ManagedFields): readonly ManagedFieldsEntry[] {
  const entries = [...fields].map(([id, { set, apiVersion, applied }]): ManagedFieldsEntry => {
    const { manager, operation, subresource } = identityOf(id);
    const time = times.get(id);
    return {
      manager,
      operation: applied ? 'Apply' : operation,
      apiVersion,
      ...(time === undefined ? {} : { time }),
      fieldsType: 'FieldsV1',
      fieldsV1: toFields(set),
      ...(subresource === undefined ? {} : { subresource }),
    };
  });
  return entries.sort(compareEntries);
}

function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  return (
    compare(a.operation ?? '', b.operation ?? '') ||
    secondsOf(a.time) - secondsOf(b.time) ||
    compare(a.manager ?? '', b.manager ?? '') ||
    compare(a.apiVersion ?? '', b.apiVersion ?? '') ||
    compare(a.subresource ?? '', b.subresource ?? '')
  );
}

export function secondsOf(time: string | undefined): number {
  return time === undefined ? 0 : Math.floor((parseTime(time) ?? 0) / 1_000_000);
}

/** Sets managedFields, or removes the field if there are no entries. */
export function withEntries(object: ApiObject, entries: readonly ManagedFieldsEntry[]): ApiObject {
  const before = object.metadata as { readonly managedFields?: unknown };
  if (entries.length === 0 && before.managedFields === undefined) return object;
  const { managedFields: _, ...metadata } = before;
  return { ...object, metadata: entries.length === 0 ? metadata : { ...metadata, managedFields: entries } } as ApiObject;
}

/** `[]` and `[{}]` reset managedFields. */
export function isReset(object: ApiObject): boolean {
  const { managedFields } = object.metadata as { readonly managedFields?: readonly object[] | null };
  if (!managedFields) return false;
  return managedFields.length === 0 || (managedFields.length === 1 && Object.keys(managedFields[0] ?? {}).length === 0);
}
