// Counts what is wrong with a text, without guessing what was meant.
import type { JSONSchema } from 'monaco-yaml';
import { type Document, type Node, type YAMLMap, isAlias, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { nearest } from '#lib/base/spelling.ts';
import { anyObjectSchema, schemaOfKind } from './documents.ts';
import { type Resolve, typesOf } from './field-locations.ts';
import { spanOf } from './schema-errors.ts';
import { toolSchemaOf } from './tool-schema.ts';
import { findValueMistakes } from './values.ts';

export interface Faults {
  /** The lines from the first syntax error on. Nothing below it is counted in a document that has one. */
  unreadLines: number;
  syntaxErrors: number;
  unknownKinds: number;
  /** A refused key or value counts with all that it contains, so correcting it never adds to this number. */
  refusedNodes: number;
  missingFields: number;
  valueMistakes: number;
  /** The lines whose key is not a field of its object, nor a misspelling of one. */
  readonly strayLines: string[];
}

function sizeOf(node: unknown): number {
  let size = 0;
  if (isNode(node)) visit(node, { Node: () => void size++ });
  return size;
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

class SchemaWalk {
  private readonly text: string;
  private readonly faults: Faults;

  constructor(text: string, faults: Faults) {
    this.text = text;
    this.faults = faults;
  }

  object(node: unknown): void {
    if (!isMap(node)) return void this.faults.unknownKinds++;

    const { schema, resolve } = schemaOfKind({ apiVersion: String(node.get('apiVersion')), kind: String(node.get('kind')) });
    if (!schema) this.faults.unknownKinds++;
    this.value(node, schema ?? toolSchemaOf(this.text) ?? anyObjectSchema(), resolve);
  }

  private value(node: unknown, wanted: JSONSchema | boolean | undefined, resolve: Resolve): void {
    if (!isNode(node) || isAlias(node) || (isScalar(node) && node.value === null)) return;

    const schema = resolve(wanted);
    if (!isAccepted(node, schema)) this.faults.refusedNodes += sizeOf(node);
    else if (isMap(node)) this.fields(node, schema, resolve);
    else if (isSeq(node)) for (const item of node.items) this.value(item, schema.items as JSONSchema | undefined, resolve);
  }

  private fields(map: YAMLMap, { properties = {}, additionalProperties, required = [] }: JSONSchema, resolve: Resolve): void {
    const seen = new Set<string>();
    for (const { key, value } of map.items) {
      const name = String(key);
      const wanted = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
      if (wanted === false || seen.has(name)) this.faults.refusedNodes += 1 + sizeOf(value);
      else this.value(value, wanted, resolve);

      if (wanted === false && nearest(name, Object.keys(properties)) === undefined) this.faults.strayLines.push(this.lineOf(key));
      seen.add(name);
    }

    this.faults.missingFields += required.filter((name) => !seen.has(name)).length;
  }

  private lineOf(node: unknown): string {
    const start = this.text.lastIndexOf('\n', spanOf(node)[0]) + 1;
    return this.text.slice(start).split('\n', 1)[0] ?? '';
  }
}

export function countFaults(documents: readonly string[]): Faults {
  const faults: Faults = {
    unreadLines: 0,
    syntaxErrors: 0,
    unknownKinds: 0,
    refusedNodes: 0,
    missingFields: 0,
    valueMistakes: 0,
    strayLines: [],
  };

  for (const text of documents) {
    const document = parseDocument(text, { version: '1.1', uniqueKeys: false, logLevel: 'silent' });
    const { contents, errors }: Document = document;
    if (errors.length > 0) {
      faults.unreadLines += text.slice(Math.min(...errors.map(({ pos }) => pos[0]))).split('\n').length;
      faults.syntaxErrors += errors.length;
      continue;
    }

    const items = isMap(contents) && contents.get('kind') === 'List' ? contents.get('items') : undefined;
    const walk = new SchemaWalk(text, faults);
    for (const object of isSeq(items) ? items.items : [contents]) walk.object(object);
    faults.valueMistakes += findValueMistakes(text, document).length;
  }
  return faults;
}
