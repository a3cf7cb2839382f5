// List handling for strategic merge patches: element types, merge keys, ordering and directives.
import { isObject } from '../../../base/is-object.ts';
import type { Json, JsonObject } from '../generated/types.ts';
import { goValue } from '../../../go/format.ts';
import { PatchError } from './error.ts';

export const directiveMarker = '$patch';
export const retainKeysDirective = '$retainKeys';
export const deleteListPrefix = '$deleteFromPrimitiveList';
export const elementOrderPrefix = '$setElementOrder';

/** Returns the Go type name of a JSON value, as reflect.TypeOf does. */
export function typeName(value: Json): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return '[]interface {}';
  switch (typeof value) {
    case 'object':
      return 'map[string]interface {}';
    case 'number':
      return Number.isInteger(value) ? 'int64' : 'float64';
    case 'boolean':
      return 'bool';
    default:
      return 'string';
  }
}

export function badType(expected: string, actual: Json): PatchError {
  return new PatchError(500, `expected a ${expected}, but received a ${typeName(actual)}`);
}

export const mapTypeName = 'map[string]interface {}';

function keyValue(item: Json, mergeKey: string): Json {
  if (mergeKey === '') return item;
  if (!isObject(item)) throw badType(mapTypeName, item);
  const value = item[mergeKey];
  if (value === undefined) throw noMergeKey(item, mergeKey);
  return value;
}

export function sameKey(a: Json, b: Json, mergeKey: string): boolean {
  return keyValue(a, mergeKey) === keyValue(b, mergeKey);
}

export function noMergeKey(item: JsonObject, mergeKey: string): PatchError {
  return new PatchError(500, `map: ${goValue(item)} does not contain declared merge key: ${mergeKey}`);
}

/** Returns the common type of all elements. Rejects nested lists and mixed types. */
export function elementType(...lists: readonly (readonly Json[])[]): string {
  let type: string | undefined;
  for (const list of lists) {
    for (const item of list) {
      const current = typeName(item);
      if (current === '[]interface {}' && type === undefined) throw new PatchError(422, 'lists of lists are not supported');
      if (type !== undefined && current !== type)
        throw new PatchError(500, `list element types are not identical: ${goValue(lists as readonly Json[])}`);
      type = current;
    }
  }
  if (type === undefined) throw new PatchError(500, 'no elements in any of the given slices');
  return type;
}

/** Splits `items` into those that also appear in `by` and those that do not. */
export function partition(items: readonly Json[], by: readonly Json[], mergeKey: string): readonly [readonly Json[], readonly Json[]] {
  const inBoth: Json[] = [];
  const others: Json[] = [];
  const keys = mergeKey === '' || items.length === 0 ? by : memberKeys(by, mergeKey);
  for (const item of items) (keys.includes(keyValue(item, mergeKey)) ? inBoth : others).push(item);
  return [inBoth, others];
}

/** Returns each item's merge key value, or undefined for items without one. */
function memberKeys(items: readonly Json[], mergeKey: string): readonly (Json | undefined)[] {
  return items.map((item, i) => {
    if (!isObject(item)) throw new PatchError(500, `value for key ${i} is not a map`);
    return item[mergeKey];
  });
}

/** Interleaves patched items (in patch order) with the others (in server order), preserving the server's order where possible. */
export function normalizeOrder(
  patched: readonly Json[],
  serverOnly: readonly Json[],
  patchOrder: readonly Json[],
  serverOrder: readonly Json[],
  mergeKey: string,
): readonly Json[] {
  const right = sortByOrder(patched, patchOrder, mergeKey);
  if (serverOnly.length === 0) return right;
  const left = sortByOrder(serverOnly, serverOrder, mergeKey);
  if (right.length === 0) return left;
  const out: Json[] = [];
  let i = 0;
  let j = 0;
  while (i < left.length || j < right.length) {
    if (j >= right.length || (i < left.length && precedes(left[i] as Json, right[j] as Json, serverOrder, mergeKey)))
      out.push(left[i++] as Json);
    else out.push(right[j++] as Json);
  }
  return out;
}

function precedes(a: Json, b: Json, order: readonly Json[], mergeKey: string): boolean {
  const at = positionIn(order, a, mergeKey);
  const bt = positionIn(order, b, mergeKey);
  return at >= 0 && bt >= 0 && at < bt;
}

function positionIn(order: readonly Json[], item: Json, mergeKey: string): number {
  const wanted = keyValue(item, mergeKey);
  return order.findIndex((candidate) => keyValue(candidate, mergeKey) === wanted);
}

/** Sorts items by their position in `order`. Items with `$patch: delete` go last. */
export function sortByOrder(items: readonly Json[], order: readonly Json[], mergeKey: string): readonly Json[] {
  if (isSorted(items, order, mergeKey)) return items;
  const deleted: Json[] = [];
  const placed: { readonly item: Json; readonly at: number }[] = [];
  for (const item of items) {
    if (mergeKey !== '' && isObject(item) && item[directiveMarker] === 'delete') deleted.push(item);
    else placed.push({ item, at: positionIn(order, item, mergeKey) });
  }
  placed.sort((a, b) => a.at - b.at);
  return [...placed.map(({ item }) => item), ...deleted];
}

/** Whether the items already follow `order` and none is a delete directive, as is usual in kubelet patches. */
function isSorted(items: readonly Json[], order: readonly Json[], mergeKey: string): boolean {
  let at = 0;
  for (const item of items) {
    if (mergeKey !== '' && isObject(item) && item[directiveMarker] === 'delete') return false;
    const key = keyValue(item, mergeKey);
    while (at < order.length && keyValue(order[at] as Json, mergeKey) !== key) at++;
    if (at === order.length) return false;
  }
  return true;
}

/** Matches the real implementation, which overwrites a duplicate with the last item. */
export function deduplicateScalars(items: Json[]): readonly Json[] {
  let last = items.length - 1;
  for (let i = 0; i < last; i++) {
    for (let j = i + 1; j <= last; j++) {
      if (items[i] !== items[j]) continue;
      items[j] = items[last] as Json;
      items.length = last;
      last--;
      j--;
    }
  }
  return items;
}
