// Pairs the objects in a text with their schemas, and finds the object in which a misplaced field belongs.
import type { JSONSchema } from 'monaco-yaml';
import { isCollection, isMap, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml';
import { moveField } from './edits.ts';

/** Resolves a schema's references to `definitions`, including any wrapper around them. */
export type Resolve = (schema: JSONSchema | boolean | undefined) => JSONSchema;

/** An object that is in the text, or could be. */
export interface ObjectLocation {
  /** The Kubernetes field path, without list indexes. */
  readonly path: string;
  readonly schema: JSONSchema;
  /** Undefined where nothing is written yet. */
  readonly map: YAMLMap | undefined;
  readonly above?: ObjectLocation;
  /** Its key in the parent object. */
  readonly name: string;
  readonly inList: boolean;
}

export const pathIn = ({ path }: ObjectLocation, name: string): string => (path === '' ? name : `${path}.${name}`);

export const typesOf = ({ type }: JSONSchema): readonly string[] => (type === undefined ? [] : [type].flat());

/** Lists the user-writable fields with their schemas. */
export function fieldsOf({ properties = {} }: JSONSchema): readonly (readonly [string, JSONSchema])[] {
  return Object.entries(properties).flatMap(([name, schema]) =>
    typeof schema === 'object' && !('doNotSuggest' in schema) ? [[name, schema] as const] : [],
  );
}

/** Whether a value is plausible for a field. Maps and lists are easily confused with each other, but not with scalars. */
export function fits(value: unknown, schema: JSONSchema): boolean {
  const types = typesOf(schema);
  if (types.length === 0 || value === null || (isScalar(value) && value.value === null)) return true;
  return types.some((type) => isCollection(value) === (type === 'object' || type === 'array'));
}

const pairOf = (map: YAMLMap | undefined, name: string): Pair | undefined =>
  map?.items.find(({ key }) => isScalar(key) && key.value === name);

export const has = ({ map }: ObjectLocation, name: string): boolean => pairOf(map, name) !== undefined;

/** Lists an object's direct children. `written` selects those that are in the text or are required. */
function childLocations(spot: ObjectLocation, resolve: Resolve, written: boolean): readonly ObjectLocation[] {
  return fieldsOf(spot.schema).flatMap(([name, field]) => {
    const whole = resolve(field);
    const inList = typesOf(whole).includes('array');
    const schema = inList ? resolve(whole.items as JSONSchema) : whole;
    const value = pairOf(spot.map, name)?.value;
    const isWritten = has(spot, name) || (spot.schema.required ?? []).includes(name);
    if (schema.properties === undefined || isWritten !== written) return [];
    const there = isSeq(value) ? value.items.filter(isMap) : isMap(value) ? [value] : [undefined];
    return there.map((map) => ({ path: pathIn(spot, name), schema, map, above: spot, name, inList }));
  });
}

/** The maximum number of levels between a misplaced field and its correct place. */
const MAX_LEVELS = 3;

/** Finds the nearest objects that allow this field but lack it. Falls back to a direct child that is not in the text yet. */
function candidateParents(field: Pair, name: string, from: ObjectLocation, resolve: Resolve): readonly ObjectLocation[] {
  const lacks = (spot: ObjectLocation): boolean => {
    const schema = fieldsOf(spot.schema).find(([each]) => each === name)?.[1];
    return schema !== undefined && !has(spot, name) && fits(field.value, resolve(schema));
  };
  const seen = new Set<unknown>([from.map]);
  let edge: readonly ObjectLocation[] = [from];
  for (let steps = 0; steps < MAX_LEVELS; steps++) {
    edge = edge
      .flatMap((spot) => [...(spot.above ? [spot.above] : []), ...childLocations(spot, resolve, true)])
      .filter((spot) => {
        const isNew = !seen.has(spot.map ?? spot.path);
        seen.add(spot.map ?? spot.path);
        return isNew;
      });
    const homes = edge.filter(lacks);
    if (homes.length > 0) return homes;
  }
  const missing = childLocations(from, resolve, false).filter(lacks);
  return missing.length === 1 ? missing : [];
}

export interface FieldParent {
  readonly path: string;
  /** Moves the field there. Absent if there are several candidates or no simple edit. */
  readonly mend?: () => string;
}

/** Finds where an unknown field belongs. Returns undefined if no nearby object has a field of that name. */
export function findFieldParent(text: string, field: Pair, name: string, from: ObjectLocation, resolve: Resolve): FieldParent | undefined {
  const homes = candidateParents(field, name, from, resolve);
  const [home] = homes;
  if (home === undefined) return undefined;
  const { path, map, above, inList } = home;
  const nameAt = (pairOf(above?.map, home.name)?.key as { range?: readonly number[] } | undefined)?.range?.[0];
  const isReachable = homes.length === 1 && !from.map?.flow && (map !== undefined || nameAt !== undefined || above === from);
  const offset = isScalar(field.key) ? field.key.range?.[0] : undefined;
  const mend = isReachable && offset !== undefined ? moveField(text, offset, { map, nameAt, name: home.name, inList }) : undefined;
  return { path, ...(mend && { mend }) };
}
