// Finds schema violations in a document and guesses what was meant.
import type { JSONSchema } from 'monaco-yaml';
import { isMap, isNode, isScalar, isSeq, type Pair, type Scalar, type YAMLMap, type YAMLSeq } from 'yaml';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';
import { asEntry, asPairs, insert, nestDottedKey, withoutDashes } from './edits.ts';
import { nearest, findByWordParts } from '#lib/base/spelling.ts';
import { fieldsOf, fits, has, findFieldParent, pathIn, type Resolve, type ObjectLocation, typesOf } from './field-locations.ts';
import { adviceText } from '../texts.ts';

/** Start and end offsets in the text. */
export type Span = readonly [start: number, end: number];

export interface SchemaError {
  /** The incorrect text. */
  readonly at: Span;
  /** A problem reported within this span is attributed to this violation. */
  readonly within: Span;
  readonly sentence: string;
  /** The field that is missing as a result of this error. */
  readonly misses?: string;
  /** The key is a field path, such as `metadata.name`. */
  readonly isDotted?: true;
  /** Returns the corrected document. Absent if the fix cannot be inferred. */
  readonly mend?: () => string;
}

/** The location of a value: its field, and the object that contains the field. */
interface Field {
  readonly name: string;
  readonly from: number;
  readonly above?: ObjectLocation;
  readonly inList: boolean;
}

export const spanOf = (node: unknown): Span => (isNode(node) && node.range ? [node.range[0], node.range[1]] : [0, 0]);
export const isText = (value: unknown): value is string => typeof value === 'string';

/** Checks one document. Its findings are guesses, used only where kubectl, the API server or the editor has reported a problem. */
export class DocumentChecker {
  readonly found: SchemaError[] = [];
  private readonly text: string;
  private readonly resolve: Resolve;

  constructor(text: string, resolve: Resolve) {
    this.text = text;
    this.resolve = resolve;
  }

  private add(
    key: 'meant' | 'belongs' | 'belongsAtTop' | 'text' | 'bare' | 'list' | 'inList' | 'pairs' | 'fields' | 'gap' | 'inField' | 'notFields',
    [at, within]: readonly [Span, Span],
    values: { readonly found: string; readonly meant?: string; readonly current?: string },
    mend?: readonly Edit[] | (() => string),
    misses?: string,
  ): void {
    const make = mend === undefined || typeof mend === 'function' ? mend : () => applyEdits(this.text, mend);
    const sentence = adviceText(`misfit.${key}`, { ...values });
    this.found.push({ at, within, sentence, ...(make && { mend: make }), ...(misses !== undefined && { misses }) });
  }

  value(node: unknown, wanted: JSONSchema, field: Field): void {
    const schema = this.resolve(wanted);
    if (isMap(node)) this.map(node, schema, field);
    else if (isSeq(node)) this.list(node, schema, field);
    else if (isScalar(node) && node.value !== null) this.scalar(node, schema, field);
  }

  private map(map: YAMLMap, schema: JSONSchema, { name, from, above, inList }: Field): void {
    const types = typesOf(schema);
    if (types.includes('array')) {
      const fields = this.resolve(schema.items as JSONSchema).properties ?? {};
      const isEntry = map.items.some(({ key }) => String(key) in fields);
      const spans = [spanOf(map), [from, spanOf(map)[1]]] as const;
      if (!isEntry && 'name' in fields && 'value' in fields) this.add('pairs', spans, { found: name }, asPairs(this.text, map));
      else this.add('list', spans, { found: name }, isEntry ? asEntry(this.text, map) : undefined);
    }
    if (types.length > 0 && !types.includes('object')) return;
    const path = above === undefined ? '' : pathIn(above, name);
    const spot: ObjectLocation = { path, schema, map, name, inList, ...(above && { above }) };
    for (const pair of map.items) {
      if (!isScalar(pair.key) || !isText(pair.key.value)) continue;
      const key = pair.key.value;
      const known = schema.properties?.[key] ?? schema.additionalProperties;
      if (typeof known === 'object') this.value(pair.value, known, { name: key, from: spanOf(pair.key)[0], above: spot, inList: false });
      else if (known === false) this.unknown(pair, key, spot);
    }
  }

  /** Reports a field that is not in its object's schema. */
  private unknown(pair: Pair, found: string, spot: ObjectLocation): void {
    const at = spanOf(pair.key);
    const spans = [at, [at[0], Math.max(at[1], spanOf(pair.value)[1])]] as const;
    // The path may begin here, or further up, as `spec.selector` does inside `spec`.
    const isPath = found.includes('.') && found.split('.').some((part) => Object.hasOwn(spot.schema.properties ?? {}, part));
    if (isPath) return this.dotted(spans, found, spot);
    const free = fieldsOf(spot.schema)
      .filter(([name, field]) => !has(spot, name) && fits(pair.value, this.resolve(field)))
      .map(([name]) => name);
    const near = nearest(found, free);
    const home = near === undefined ? findFieldParent(this.text, pair, found, spot, this.resolve) : undefined;
    if (home) {
      // “Under spec” says nothing about a field in spec.template.spec.
      const key = spot.path.split('.').includes(home.path, 1) ? 'belongsAtTop' : 'belongs';
      return this.add(key, spans, { found, meant: home.path, current: spot.path }, home.mend, `${home.path}.${found}`);
    }

    const labels = this.labelsAbove(pair, spot);
    if (labels && near === undefined) return this.add('belongs', spans, { found, meant: pathIn(spot, labels) });
    const wanted = free.filter((name) => spot.schema.required?.includes(name));
    const meant = near ?? findByWordParts(found, wanted) ?? findByWordParts(found, free);
    if (meant === undefined) return;
    this.add('meant', spans, { found, meant }, [{ start: at[0], end: at[1], text: meant }], pathIn(spot, meant));
  }

  /** Names the field above a pair if it takes any key, as `labels` and `data` do. */
  private labelsAbove(pair: Pair, { map, schema }: ObjectLocation): string | undefined {
    const names = map?.items.slice(0, map.items.indexOf(pair)).map(({ key }) => String(key));
    const name = names?.findLast((each) => schema.properties?.[each]);
    if (name === undefined || !isScalar(pair.value)) return undefined;
    return typeof this.resolve(schema.properties?.[name]).additionalProperties === 'object' ? name : undefined;
  }

  private dotted([at, within]: readonly [Span, Span], found: string, spot: ObjectLocation): void {
    const { map } = spot;
    const [first = ''] = found.split('.');
    const beginsHere = Object.hasOwn(spot.schema.properties ?? {}, first);
    const parent = map?.get(first, true);
    const isBlock = parent === undefined || (isMap(parent) && !parent.flow);
    const canNest = beginsHere && map && !map.flow && isBlock && /^\w+(?:\.\w+)+$/.test(this.text.slice(...at));
    const sentence = adviceText('misfit.dotted', { found });
    const fix = canNest && { mend: () => nestDottedKey(this.text, at[0], found, map) };
    this.found.push({ at, within, sentence, isDotted: true, misses: pathIn(spot, found), ...fix });
  }

  private list(list: YAMLSeq, schema: JSONSchema, field: Field): void {
    if (typeof schema.items === 'object') {
      for (const item of list.items) this.value(item, schema.items as JSONSchema, { ...field, from: spanOf(item)[0], inList: true });
    } else if (typesOf(schema).includes('object')) {
      const edits = list.flow ? undefined : withoutDashes(this.text, list.items);
      this.add('fields', [spanOf(list), [field.from, spanOf(list)[1]]], { found: field.name }, edits);
    }
  }

  private scalar(node: Scalar, schema: JSONSchema, field: Field): void {
    const { name, from } = field;
    const at = spanOf(node);
    const spans = [at, [from, at[1]]] as const;
    const [types, written, { value }] = [typesOf(schema), this.text.slice(...at), node];
    const isBare = node.type === 'PLAIN';
    const options = (schema.enum ?? []).filter(isText);
    if (options.length > 0) {
      const found = isText(value) ? value : written;
      const meant = options.includes(found) ? undefined : nearest(found, options);
      if (meant !== undefined) this.add('meant', spans, { found, meant }, [{ start: at[0], end: at[1], text: meant }]);
    } else if (types.length === 1 && types[0] === 'string') {
      if (isBare && !isText(value)) this.add('text', spans, { found: written }, [insert(at[0], '"'), insert(at[1], '"')]);
    } else if (types.length === 1 && types[0] === 'array') {
      this.add('inList', spans, { found: name }, /\s/.test(written) ? undefined : [insert(at[0], '['), insert(at[1], ']')]);
    } else if (types.length === 1 && types[0] === 'object') {
      this.scalarForObject(node, schema, field);
    } else if (!isBare && isText(value) && !types.includes('string') && isMeantBare(value, types)) {
      this.add('bare', spans, { found: value }, [{ start: at[0], end: at[1], text: value }]);
    }
  }

  /** Reports a single value in place of fields, such as `persistentVolumeClaim: book`, or `color:green` below `data`. */
  private scalarForObject(node: Scalar, schema: JSONSchema, { name, from, above, inList }: Field): void {
    const at = spanOf(node);
    const spans = [at, [from, at[1]]] as const;
    const written = this.text.slice(...at);

    const startsLine = /^[ -]*$/.test(this.text.slice(this.text.lastIndexOf('\n', at[0]) + 1, at[0]));
    const keys = startsLine ? [...written.matchAll(/^ *[\w./-]+:(?=\S)/gm)] : [];
    const isField = ([key]: RegExpExecArray): boolean => !schema.properties || key.trim().slice(0, -1) in schema.properties;
    if (keys[0] && keys.every(isField)) {
      const spaces = keys.map((key) => insert(at[0] + key.index + key[0].length, ' '));
      return this.add('gap', spans, { found: keys[0][0] }, spaces);
    }

    const meant = this.fieldForValue(node, schema);
    if (meant === undefined) return this.add('notFields', spans, { found: name });

    const indentation = ' '.repeat(from - this.text.lastIndexOf('\n', from) + 1);
    const ownLine = { start: at[0] - 1, end: at[0], text: `\n${indentation}${meant}: ` };
    const edit = startsLine || inList ? insert(at[0], `${meant}: `) : ownLine;
    const canMend = !above?.map?.flow && (startsLine || !inList);
    this.add('inField', spans, { found: name, meant: `${meant}: ${written}` }, canMend ? [edit] : undefined);
  }

  /** Returns the field that a value is meant for: the only required one, or else the one that names another object. */
  private fieldForValue(node: Scalar, { properties = {}, required = [] }: JSONSchema): string | undefined {
    const candidates = required.length > 0 ? required : ['name', 'secretName'].filter((name) => name in properties);
    const [only] = candidates;
    if (only === undefined || candidates.length > 1 || /[\s:=]/.test(String(node.value))) return undefined;
    return typesOf(this.resolve(properties[only])).includes(isText(node.value) ? 'string' : 'integer') ? only : undefined;
  }
}

const isMeantBare = (value: string, types: readonly string[]): boolean =>
  types.includes('boolean')
    ? /^(?:true|false)$/.test(value)
    : (types.includes('integer') || types.includes('number')) && /^-?\d+$/.test(value);
