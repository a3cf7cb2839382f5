// Deletes the parts of an object that an applier no longer states and that no other field manager owns.
//
// Example: a manager applied the labels a and b, and now applies neither. Another manager also owns b, so only a is deleted.
import type { Json } from '../../api/generated/types.ts';
import { EMPTY_SET, fieldElement } from './field-set.ts';
import type { FieldSet, PathElement } from './field-set.ts';
import { isField, partsOf, shapeOfPart } from './tree.ts';
import type { Part } from './tree.ts';
import { itemElement, itemsOf, membersOf } from './typed.ts';

/** `previous` is what the applier owned before this apply, and `owned` is what all managers own after it. */
export function withoutAbandoned(whole: Part, previous: FieldSet, owned: FieldSet): Json {
  const replacements = new Map<unknown, Json | undefined>();
  for (const [element, part] of partsOf(whole)) {
    const isNeeded = (): boolean => hasNoFields(part) || (covers(owned, element, part) && !hasNoOwnedFields(part, below(owned, element)));
    if (covers(previous, element, part) && !isNeeded()) replacements.set(element, undefined);
    else if (below(previous, element).size > 0) {
      const rest = withoutAbandoned(part, below(previous, element), below(owned, element));
      if (rest !== part.value) replacements.set(element, rest);
    }
  }
  if (replacements.size === 0) return whole.value;
  const next = (element: unknown, value: Json | undefined): Json | undefined =>
    replacements.has(element) ? replacements.get(element) : value;
  if (shapeOfPart(whole) === 'list')
    return itemsOf(whole.value)
      .map((item) => next(itemElement(whole.type, item), item))
      .filter((item) => item !== undefined);
  const members = Object.entries(membersOf(whole.value)).map(([name, value]) => [name, next(fieldElement(name), value)] as const);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

const below = (set: FieldSet, element: PathElement): FieldSet => set.get(element)?.below ?? EMPTY_SET;

/** A set covers its paths, and the declared members that lead to them. */
function covers(set: FieldSet, element: PathElement, { role }: Part): boolean {
  return role === 'declared' ? set.has(element) : set.get(element)?.isIn === true;
}

/** Whether a part has no field that anybody could own, like `containers: []`. */
function hasNoFields(part: Part): boolean {
  return !isField(part) && [...partsOf(part).values()].every(hasNoFields);
}

/** Whether the owners of a declared list or object would find nothing of theirs in it. */
function hasNoOwnedFields(whole: Part, owned: FieldSet): boolean {
  if (whole.role !== 'declared' || whole.value === null) return false;
  const parts = [...partsOf(whole)];
  if (shapeOfPart(whole) === 'list') return !parts.some(([element]) => owned.get(element)?.isIn);
  const relevant = parts.filter(([element, part]) => covers(owned, element, part) || hasNoFields(part));
  return relevant.length > 0 && relevant.every(([element, part]) => hasNoFields(part) || hasNoOwnedFields(part, below(owned, element)));
}
