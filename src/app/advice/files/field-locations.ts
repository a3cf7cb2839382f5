// Pairs the objects in a text with their schemas, and finds the object in which a misplaced field belongs.
import type { JSONSchema } from 'monaco-yaml';
import { type Document, type Node, type Pair, type YAMLMap, isCollection, isMap, isScalar, isSeq, parseDocument } from 'yaml';
import { leadOf, moveField, positionAfter, positionOf, spanOf } from './edits.ts';
import { resolve } from './known-schema.ts';

/** The location of a value: its field, and the object that contains the field. */
export interface Field {
  readonly name: string;
  /** The offset of its key, or of itself in a list. */
  readonly from: number;
  readonly above?: ObjectLocation;
  readonly inList: boolean;
}

/** An object that is in the text, or could be. */
export interface ObjectLocation extends Omit<Field, 'from'> {
  /** The Kubernetes field path, without list indexes. */
  readonly path: string;
  readonly schema: JSONSchema;
  /** Undefined where nothing is written yet. */
  readonly map: YAMLMap | undefined;
}

export const pathIn = ({ path }: ObjectLocation, name: string): string => (path === '' ? name : `${path}.${name}`);

export const typesOf = ({ type }: JSONSchema): readonly string[] => (type === undefined ? [] : [type].flat());

/** Parses a document as kubectl does. `objects` are its contents or the items of a List, and empty after a syntax error. */
export function parseObjects(text: string): { readonly document: Document; readonly objects: readonly unknown[] } {
  const document: Document = parseDocument(text, { version: '1.1', uniqueKeys: false, logLevel: 'silent' });
  if (document.errors.length > 0) return { document, objects: [] };

  const items = document.get('kind') === 'List' ? document.get('items') : undefined;
  return { document, objects: isSeq(items) ? items.items : [document.contents] };
}

/** Lists the types of JSON Schema that a node satisfies. */
function typesFitting(node: Node): readonly string[] {
  if (!isScalar(node)) return [isMap(node) ? 'object' : 'array'];
  if (Number.isInteger(node.value)) return ['integer', 'number'];
  return [node.value instanceof Date ? 'string' : typeof node.value];
}

function isAccepted(node: Node, schema: JSONSchema): boolean {
  const types = typesOf(schema);
  const hasType = types.length === 0 || typesFitting(node).some((type) => types.includes(type));
  const isAllowed = !schema.enum || (isScalar(node) && schema.enum.includes(node.value));
  return hasType && isAllowed;
}

interface Visitor {
  refused(value: Node, schema: JSONSchema, field: Field): void;
  unknown(pair: Pair, name: string, owner: ObjectLocation): void;
  /** Without this method, a repeated field is checked like any other. */
  duplicate?(pair: Pair): void;
  missing?(): void;
}

const ROOT: Field = { name: '', from: 0, inList: false };

/** Reports each violation of a schema, but nothing within a value or a field that is refused. */
export function walk(node: unknown, wanted: JSONSchema | boolean | undefined, visitor: Visitor, field: Field = ROOT): void {
  if (!isCollection(node) && !(isScalar(node) && node.value !== null)) return;

  const schema = resolve(wanted);
  if (!isAccepted(node, schema)) return visitor.refused(node, schema, field);
  if (isSeq(node))
    for (const item of node.items) walk(item, schema.items as JSONSchema, visitor, { ...field, from: spanOf(item)[0], inList: true });
  if (isMap(node)) walkFields({ ...field, path: field.above ? pathIn(field.above, field.name) : '', schema, map: node }, visitor);
}

function walkFields(owner: ObjectLocation, visitor: Visitor): void {
  const { properties = {}, additionalProperties, required = [] } = owner.schema;
  const seen = new Set<string>();
  for (const pair of owner.map?.items ?? []) {
    const name = String(pair.key);
    const wanted = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
    if (wanted === false) visitor.unknown(pair, name, owner);
    else if (seen.has(name) && visitor.duplicate) visitor.duplicate(pair);
    else walk(pair.value, wanted, visitor, { name, from: spanOf(pair.key)[0], above: owner, inList: false });
    seen.add(name);
  }

  for (const name of required) if (!seen.has(name)) visitor.missing?.();
}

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
function childLocations(spot: ObjectLocation, written: boolean): readonly ObjectLocation[] {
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
export function candidateParents(field: Pair, name: string, from: ObjectLocation): readonly ObjectLocation[] {
  const lacks = (spot: ObjectLocation): boolean => {
    const schema = fieldsOf(spot.schema).find(([each]) => each === name)?.[1];
    return schema !== undefined && !has(spot, name) && fits(field.value, resolve(schema));
  };
  const seen = new Set<unknown>([from.map]);
  let edge: readonly ObjectLocation[] = [from];
  for (let steps = 0; steps < MAX_LEVELS; steps++) {
    edge = edge
      .flatMap((spot) => [...(spot.above ? [spot.above] : []), ...childLocations(spot, true)])
      .filter((spot) => {
        const isNew = !seen.has(spot.map ?? spot.path);
        seen.add(spot.map ?? spot.path);
        return isNew;
      });
    const homes = edge.filter(lacks);
    if (homes.length > 0) return homes;
  }
  const missing = childLocations(from, false).filter(lacks);
  return missing.length === 1 ? missing : [];
}

/** Returns a function that moves a field to the object in which it belongs, or undefined if there is no simple edit. */
export function moveInto(text: string, field: Pair, from: ObjectLocation, home: ObjectLocation): (() => string) | undefined {
  const { map, above, name, inList } = home;
  const [offset] = spanOf(field.key);
  if (from.map?.flow || map?.flow || leadOf(text, offset).trim() !== '') return undefined;
  if (map) return () => moveField(text, offset, positionAfter(text, map));

  const parentKey = pairOf(above?.map, name)?.key;
  if (!parentKey) return above === from ? () => moveField(text, offset, positionOf(text, offset), [name], inList) : undefined;

  const { line, column } = positionOf(text, spanOf(parentKey)[0]);
  return () => moveField(text, offset, { line: line + 1, column: column + 2 }, [], inList);
}
