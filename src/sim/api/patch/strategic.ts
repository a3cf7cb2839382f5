// Applies strategic merge patches (models mergeMap in apimachinery/pkg/util/strategicpatch), including the directives $patch,
// $setElementOrder, $deleteFromPrimitiveList and $retainKeys. Lists merge by the schema's merge keys. Inputs are not mutated; the result
// shares their unchanged parts.
import { isObject } from '../../../base/is-object.ts';
import type { Json, JsonObject } from '../generated/types.ts';
import { goValue } from '../../../go/format.ts';
import { setMember } from '../../../go/set-member.ts';
import { jsonEqual } from '../json-equal.ts';
import { PatchError } from './error.ts';
import { containsUnwanted, withoutNulls } from './merge.ts';
import type { Field, Schema } from '../schema.ts';
import {
  badType,
  deduplicateScalars,
  elementType,
  mapTypeName,
  noMergeKey,
  normalizeOrder,
  partition,
  sameKey,
  typeName,
  directiveMarker,
  retainKeysDirective,
  deleteListPrefix,
  elementOrderPrefix,
} from './lists.ts';

type Mutable = Record<string, Json | undefined>;

export interface MergeOptions {
  /** True when merging into an object, which consumes parallel-list directives. False when merging two patches, which keeps them. */
  readonly mergeParallelList: boolean;
  /** If true, drops nulls that match no existing field. Otherwise keeps them, to be sent as deletions. */
  readonly ignoreUnmatchedNulls: boolean;
}

/** Applies a strategic merge patch to an object of a built-in type. Throws PatchError. */
export function applyStrategicMergePatch(document: JsonObject, patch: Json, schema: Schema): JsonObject {
  if (!isObject(patch)) {
    const found = patch === null ? 'null' : typeof patch === 'boolean' ? 'bool' : Array.isArray(patch) ? 'array' : typeof patch;
    throw new PatchError(400, `json: cannot unmarshal ${found} into Go value of type map[string]interface {}`);
  }
  return mergeMap(document, patch, schema, { mergeParallelList: true, ignoreUnmatchedNulls: true });
}

/** Returns a struct field's patch strategy. Fields not in the schema merge as plain JSON. */
export function patchMeta(
  schema: Schema | undefined,
  key: string,
): {
  readonly schema: Schema | undefined;
  readonly strategy: 'merge' | 'replace' | '';
  readonly retainKeys: boolean;
  readonly mergeKey: string;
} {
  const field: Field | undefined = schema?.fields.get(key);
  if (field === undefined)
    return { schema: schema?.type === 'map' ? schema.items : undefined, strategy: '', retainKeys: false, mergeKey: '' };
  return {
    schema: field.schema.type === 'array' ? field.schema.items : field.schema,
    strategy: field.patchStrategy,
    retainKeys: field.retainsKeys,
    mergeKey: field.patchMergeKey,
  };
}

export function mergeMap(originalMap: JsonObject, patchMap: JsonObject, schema: Schema | undefined, options: MergeOptions): JsonObject {
  const directive = patchMap[directiveMarker];
  if (directive !== undefined) return applyMapDirective(directive, patchMap);
  if (isNoOp(originalMap, patchMap)) return originalMap;
  const original: Mutable = { ...originalMap };
  let patch: Mutable = patchMap;
  if (hasDirectives(patchMap)) {
    patch = { ...patchMap };
    retainKeys(original, patch, options);
    mergeOrderedLists(original, patch, schema, options);
  }
  for (const patchKey in patch) {
    const value = patch[patchKey];
    if (value !== undefined) mergeMember(original, patchKey, value, schema, options);
  }
  return definedOnly(original);
}

/** Whether a patch only repeats existing values. The kubelet does this with the pod's UID, as a precondition. */
function isNoOp(original: JsonObject, patch: JsonObject): boolean {
  for (const key in patch) if (patch[key] !== original[key]) return false;
  return true;
}

/** Whether a patch has directives such as `$retainKeys` or `$setElementOrder/…`. */
function hasDirectives(patch: JsonObject): boolean {
  for (const key in patch) if (key.charCodeAt(0) === DOLLAR) return true;
  return false;
}

const DOLLAR = 36;

/** Returns the object without undefined members. Copies it rather than using `delete`, which slows later property access. */
function definedOnly(object: Mutable): JsonObject {
  let complete = true;
  for (const key in object) if (object[key] === undefined) complete = false;
  if (complete) return object as JsonObject;
  const out: Record<string, Json> = {};
  for (const key in object) {
    const value = object[key];
    if (value !== undefined) setMember(out, key, value);
  }
  return out;
}

function applyMapDirective(directive: Json, patch: JsonObject): JsonObject {
  if (directive === 'replace') {
    const { [directiveMarker]: _, ...rest } = patch;
    return rest;
  }
  if (directive === 'delete') return {};
  throw new PatchError(500, `unknown patch type: ${goValue(directive)} in map: ${goValue(patch)}`);
}

function mergeMember(original: Mutable, patchKey: string, value: Json, schema: Schema | undefined, options: MergeOptions): void {
  const isDeleteList = patchKey.startsWith(deleteListPrefix);
  if (isDeleteList && !options.mergeParallelList) {
    original[patchKey] = value;
    return;
  }
  const key = isDeleteList ? listKey(patchKey, deleteListPrefix) : patchKey;
  if (value === null) {
    original[key] = undefined;
    if (options.ignoreUnmatchedNulls) return;
  }
  const current = original[key];
  if (current === undefined || typeName(current) !== typeName(value)) {
    if (!isDeleteList)
      setMember(original, key, isClean(value) ? value : withoutDirectives(options.ignoreUnmatchedNulls ? withoutNulls(value) : value));
  } else if (isObject(current) && isObject(value)) {
    const meta = patchMeta(schema, key);
    original[key] = meta.strategy === 'replace' ? value : mergeMap(current, value, meta.schema, options);
  } else if (Array.isArray(current) && Array.isArray(value)) {
    const meta = patchMeta(schema, key);
    original[key] =
      meta.strategy === 'merge' || isDeleteList ? mergeSlice(current, value, meta.schema, meta.mergeKey, options, isDeleteList) : value;
  } else {
    original[key] = value;
  }
}

function listKey(key: string, prefix: string): string {
  const slash = key.indexOf('/');
  if (slash === prefix.length) return key.slice(slash + 1);
  throw new PatchError(
    400,
    prefix === deleteListPrefix ? 'invalid patch format of primitive list' : 'invalid patch format of setElementOrder list',
  );
}

function retainKeys(original: Mutable, patch: Mutable, options: MergeOptions): void {
  const keys = patch[retainKeysDirective];
  if (keys === undefined) return;
  patch[retainKeysDirective] = undefined;
  if (!options.mergeParallelList) {
    const before = original[retainKeysDirective];
    if (before !== undefined && !jsonEqual(before, keys)) {
      throw new PatchError(
        500,
        `${goValue(before)} and ${goValue(keys)} are not deep equal: this may happen when calculating the 3-way diff patch`,
      );
    }
    original[retainKeysDirective] = keys;
    return;
  }
  if (!Array.isArray(keys)) throw new PatchError(400, 'invalid patch format of retainKeys');
  const kept = new Set<Json>(keys);
  for (const key of Object.keys(patch)) {
    const value = patch[key];
    if (value === null || value === undefined || key.startsWith(deleteListPrefix) || key.startsWith(elementOrderPrefix)) continue;
    if (!kept.has(key)) throw new PatchError(400, 'invalid patch format of retainKeys');
  }
  for (const key of Object.keys(original)) if (!kept.has(key)) original[key] = undefined;
}

/** Merges the lists that have a $setElementOrder list, and puts them in that order. */
function mergeOrderedLists(original: Mutable, patch: Mutable, schema: Schema | undefined, options: MergeOptions): void {
  for (const orderKey in patch) {
    if (!orderKey.startsWith(elementOrderPrefix)) continue;
    const order = patch[orderKey] as Json;
    if (!options.mergeParallelList) {
      const before = original[orderKey];
      if (before !== undefined && !jsonEqual(before, order)) throw new PatchError(400, 'invalid patch format of setElementOrder list');
      original[orderKey] = order;
    }
    patch[orderKey] = undefined;
    if (!Array.isArray(order)) throw badType('[]interface {}', order);
    const key = listKey(orderKey, elementOrderPrefix);
    const merged = mergeOrderedList(original[key], patch[key], order, patchMeta(schema, key), options);
    if (merged === undefined) continue;
    original[key] = merged;
    patch[key] = undefined;
  }
}

function mergeOrderedList(
  originalList: Json | undefined,
  patchList: Json | undefined,
  order: readonly Json[],
  meta: ReturnType<typeof patchMeta>,
  options: MergeOptions,
): readonly Json[] | undefined {
  if (originalList !== undefined && !Array.isArray(originalList)) throw badType('[]interface {}', originalList);
  if (patchList !== undefined && !Array.isArray(patchList)) throw badType('[]interface {}', patchList);
  if (patchList !== undefined) checkOrder(patchList, order, meta.mergeKey);
  if (originalList === undefined && patchList === undefined) return undefined;
  const before: readonly Json[] = originalList ?? [];
  const complete =
    meta.strategy === 'merge' && patchList !== undefined ? mergeComplete(before, patchList, order, meta, options) : undefined;
  if (complete !== undefined) return complete;
  let merged: readonly Json[];
  if (patchList === undefined) merged = before;
  else if (originalList === undefined) merged = withoutDirectives(patchList) as readonly Json[];
  else merged = meta.strategy === 'merge' ? mergeSlice(before, patchList, meta.schema, meta.mergeKey, options, false) : patchList;
  const [inOrder, serverOnly] = partition(merged, order, meta.mergeKey);
  return normalizeOrder(inOrder, serverOnly, order, before, meta.mergeKey);
}

/**
 * Fast path for typical kubelet patches, whose items have no directives and each appear once in the order list. Returns undefined if the
 * general algorithm is needed.
 */
function mergeComplete(
  before: readonly Json[],
  patchList: readonly Json[],
  order: readonly Json[],
  { schema, mergeKey }: ReturnType<typeof patchMeta>,
  options: MergeOptions,
): readonly Json[] | undefined {
  const out: Json[] = [];
  let kept = 0;
  let patched = 0;
  for (const named of order) {
    const key = isObject(named) ? named[mergeKey] : undefined;
    if (key === undefined) return undefined;
    const item = firstWith(before, mergeKey, key);
    const patch = firstWith(patchList, mergeKey, key);
    if (item !== undefined) kept++;
    if (patch !== undefined) patched++;
    if (patch === undefined && item === undefined) return undefined;
    if (patch !== undefined && patch[directiveMarker] !== undefined) return undefined;
    out.push(patch === undefined ? (item as JsonObject) : item === undefined ? patch : mergeMap(item, patch, schema, options));
  }
  return kept === before.length && patched === patchList.length ? out : undefined;
}

function firstWith(items: readonly Json[], mergeKey: string, key: Json): JsonObject | undefined {
  for (const item of items) if (isObject(item) && item[mergeKey] === key) return item;
  return undefined;
}

/** Checks that every patch item appears in $setElementOrder, in the same order. */
function checkOrder(patchList: readonly Json[], order: readonly Json[], mergeKey: string): void {
  if (order.length === 0 || patchList.length === 0) return;
  const items = mergeKey === '' ? patchList : patchList.filter((item) => !(isObject(item) && item[directiveMarker] === 'delete'));
  let at = 0;
  for (const item of items) {
    if (isObject(item) && item[directiveMarker] !== undefined) continue;
    while (at < order.length && !sameKey(item, order[at] as Json, mergeKey)) at++;
    if (at >= order.length) {
      throw new PatchError(
        500,
        `The order in patch list:\n${goValue(patchList)}\n doesn't match ${elementOrderPrefix} list:\n${goValue(order)}\n`,
      );
    }
    at++;
  }
}

function findByKey(items: readonly Json[], mergeKey: string, value: Json): number {
  return items.findIndex((item, i) => {
    if (!isObject(item)) throw new PatchError(500, `value for key ${i} is not a map`);
    return item[mergeKey] === value;
  });
}

export function mergeSlice(
  original: readonly Json[],
  patch: readonly Json[],
  schema: Schema | undefined,
  mergeKey: string,
  options: MergeOptions,
  isDeleteList: boolean,
): readonly Json[] {
  if (original.length === 0 && patch.length === 0) return original;
  const type = elementType(original, patch);
  if (type !== mapTypeName) {
    if (options.mergeParallelList && isDeleteList) return original.filter((item) => !patch.includes(item));
    const merged = deduplicateScalars([...original, ...patch]);
    const [inPatch, rest] = partition(merged, patch, mergeKey);
    return normalizeOrder(inPatch, rest, patch, original, mergeKey);
  }
  if (mergeKey === '') throw new PatchError(500, `cannot merge lists without merge key for ${schema?.structName ?? ''}`);
  const special = applyElementDirectives(original as readonly JsonObject[], patch as readonly JsonObject[], mergeKey);
  const merged = mergeElements(special.original, special.patch, mergeKey, schema, options);
  const [inPatch, rest] = partition(merged, special.patch, mergeKey);
  return normalizeOrder(inPatch, rest, special.patch, special.original, mergeKey);
}

function applyElementDirectives(
  original: readonly JsonObject[],
  patch: readonly JsonObject[],
  mergeKey: string,
): { readonly original: readonly JsonObject[]; readonly patch: readonly JsonObject[] } {
  let kept = original;
  let replace = false;
  const plain: JsonObject[] = [];
  for (const item of patch) {
    const directive = item[directiveMarker];
    if (directive === undefined) {
      plain.push(item);
    } else if (directive === 'delete') {
      const value = item[mergeKey];
      if (value === undefined) throw noMergeKey(item, mergeKey);
      kept = kept.filter((candidate) => candidate[mergeKey] !== value);
    } else if (directive === 'replace') {
      replace = true;
    } else if (directive === 'merge') {
      throw new PatchError(500, 'merging lists cannot yet be specified in the patch');
    } else {
      throw new PatchError(500, `unknown patch type: ${goValue(directive)} in map: ${goValue(item)}`);
    }
  }
  return replace ? { original: plain, patch: [] } : { original: kept, patch: plain };
}

function mergeElements(
  original: readonly JsonObject[],
  patch: readonly JsonObject[],
  mergeKey: string,
  schema: Schema | undefined,
  options: MergeOptions,
): readonly JsonObject[] {
  const merged = [...original];
  for (const item of patch) {
    const value = item[mergeKey];
    if (value === undefined) throw noMergeKey(item, mergeKey);
    const at = findByKey(merged, mergeKey, value);
    if (at < 0) merged.push(item);
    else merged[at] = mergeMap(merged[at] as JsonObject, item, schema, options);
  }
  return merged;
}

/** Whether a value has neither nulls nor directives at any depth, and can be shared as it is. */
function isClean(value: Json): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (Array.isArray(value)) {
    for (const item of value as readonly Json[]) if (!isClean(item)) return false;
    return true;
  }
  const members = value as JsonObject;
  for (const key in members) {
    const member = members[key];
    if (member === undefined || member === null || key === directiveMarker || !isClean(member)) return false;
  }
  return true;
}

function isDirective(key: string): boolean {
  return key === directiveMarker;
}

/** Removes nested maps that contain a directive. Returns undefined if the value itself is such a map. */
function withoutDirectives(value: Json): Json | undefined {
  if (typeof value !== 'object' || value === null || !containsUnwanted(value, isDirective)) return value;
  if (Array.isArray(value)) return value.map((item: Json) => withoutDirectives(item)).filter((item) => item !== undefined);
  if (!isObject(value)) return value;
  if (value[directiveMarker] !== undefined) return undefined;
  const out: Record<string, Json> = {};
  for (const key of Object.keys(value)) {
    const member = value[key] === undefined ? undefined : withoutDirectives(value[key] as Json);
    if (member !== undefined) setMember(out, key, member);
  }
  return out;
}
