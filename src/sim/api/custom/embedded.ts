// Decodes and validates the apiVersion, kind and metadata of custom resources and of the objects embedded in them
// (x-kubernetes-embedded-resource). Models apiextensions-apiserver's pkg/apiserver/schema/objectmeta.
import { isObject } from '../../../base/is-object.ts';
import type { Json, JsonObject, ObjectMeta } from '../generated/types.ts';
import type { Errors } from '../validation/field.ts';
import { Path } from '../validation/field.ts';
import { validateObjectMeta } from '../validation/metadata.ts';
import { dns1035Label, pathSegmentName } from '../validation/names.ts';
import { isEmbedded, mapItems, mapMembers, memberPath, readMetadata } from './objects.ts';
import type { Props } from './props.ts';
import { additionalOf, itemsOf } from './props.ts';

/** Aborts the walk on a value that cannot be decoded. */
export class CoerceFault extends Error {
  readonly path: string;
  readonly value: Json;

  constructor(path: string, value: Json, message: string) {
    super(message);
    this.path = path;
    this.value = value;
  }
}

/** Converts metadata to its stored form, adding unknown fields to `unknown`. Throws a CoerceFault for wrong types. */
export function coerceMetadata(value: Json, props: Props | undefined, embedded: boolean, unknown: string[], path = ''): Json {
  if (Array.isArray(value)) {
    const items = props === undefined ? undefined : itemsOf(props);
    return mapItems(value as readonly Json[], (item, i) => coerceMetadata(item, items, isEmbedded(items), unknown, `${path}[${i}]`));
  }
  if (!isObject(value)) return value;
  const coerced = embedded ? coerceObject(value, unknown, path) : value;
  return mapMembers(coerced, (member, name) => {
    const child = props?.properties?.[name];
    if (child !== undefined) return coerceMetadata(member, child, isEmbedded(child), unknown, memberPath(path, name));
    const additional = props === undefined ? undefined : additionalOf(props);
    return additional === undefined ? member : coerceMetadata(member, additional, isEmbedded(additional), unknown, `${path}[${name}]`);
  });
}

function coerceObject(object: JsonObject, unknown: string[], path: string): JsonObject {
  return mapMembers(object, (member, name) => {
    if ((name === 'apiVersion' || name === 'kind') && typeof member !== 'string')
      throw new CoerceFault(memberPath(path, name), member, 'must be a string');
    if (name !== 'metadata') return member;
    const read = readMetadata(member);
    if (!read.ok) throw new CoerceFault(memberPath(path, name), member, read.message);
    for (const error of read.unknown) unknown.push(error.replace(/^(\w+ field )"/, `$1"${memberPath(path, 'metadata')}.`));
    return read.value as unknown as JsonObject;
  });
}

/** Validates the apiVersion, kind and metadata of embedded objects. */
export function validateEmbedded(value: Json, props: Props | undefined, embedded: boolean, path: string, errors: Errors): void {
  if (props === undefined) return;
  if (Array.isArray(value)) {
    const items = itemsOf(props);
    (value as readonly Json[]).forEach((item, i) => validateEmbedded(item, items, isEmbedded(items), `${path}[${i}]`, errors));
  } else if (isObject(value)) {
    if (embedded) validateObject(value, path, errors);
    const additional = additionalOf(props);
    for (const [name, member] of Object.entries(value)) {
      const child = props.properties?.[name];
      if (child !== undefined) validateEmbedded(member as Json, child, isEmbedded(child), memberPath(path, name), errors);
      else if (additional !== undefined) validateEmbedded(member as Json, additional, isEmbedded(additional), `${path}[${name}]`, errors);
    }
  }
}

function validateObject({ apiVersion, kind, metadata }: JsonObject, path: string, errors: Errors): void {
  if (apiVersion === undefined) errors.required(memberPath(path, 'apiVersion'));
  if (kind === undefined) errors.required(memberPath(path, 'kind'));
  if (apiVersion !== undefined) validateApiVersion(apiVersion, memberPath(path, 'apiVersion'), errors);
  if (kind !== undefined) validateKindName(kind, memberPath(path, 'kind'), errors);
  if (metadata === undefined) return;
  const at = memberPath(path, 'metadata');
  const read = readMetadata(metadata);
  if (!read.ok) {
    errors.invalid(at, metadata, read.message);
    return;
  }
  const meta: ObjectMeta = { ...read.value, name: read.value.name ?? 'fakename' };
  validateObjectMeta(meta, (meta.namespace ?? '') !== '', pathSegmentName, new Path(at), errors);
}

function validateApiVersion(value: Json, path: string, errors: Errors): void {
  if (typeof value !== 'string') errors.invalid(path, value, 'must be a string');
  else if (value === '') errors.invalid(path, value, 'must not be empty');
  else if (value.split('/').length > 2) errors.invalid(path, value, `unexpected GroupVersion string: ${value}`);
}

function validateKindName(value: Json, path: string, errors: Errors): void {
  if (typeof value !== 'string') errors.invalid(path, value, 'must be a string');
  else if (value === '') errors.invalid(path, value, 'must not be empty');
  else {
    const messages = dns1035Label(value.toLowerCase());
    if (messages.length > 0) errors.invalid(path, value, `may have mixed case, but should otherwise match: ${messages.join(',')}`);
  }
}
