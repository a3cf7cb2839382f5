// Finds the nesting that fits the schema with the fewest changes to the written indentation and dashes. It is a beam search: each line
// may go into any object or list that is still open, and only the cheapest readings are kept.
import type { JSONSchema } from 'monaco-yaml';
import { memoize } from '#lib/base/memoize.ts';
import { nearest } from '#lib/base/spelling.ts';
import { typesOf } from './field-locations.ts';
import { resolve } from './known-schema.ts';
import type { OutlineLine } from './outline.ts';

/** An object or a list. */
export interface Block {
  readonly parent: Block | undefined;
  /** The field path, without list indexes. */
  readonly path: string;
  readonly schema: JSONSchema;
}

/** A line's place in the document. `list` is set if it starts an item, and `object` if it has a key. */
export interface Placement {
  readonly line: OutlineLine;
  readonly list?: Block;
  readonly object?: Block;
  /** The schema has no such field there. */
  readonly isUnknown?: boolean;
}

interface OpenBlock {
  readonly block: Block;
  readonly outer: OpenBlock | undefined;
  /** Undefined until its first line, if the schema does not say. */
  readonly shape: 'object' | 'list' | undefined;
  readonly parentColumn: number;
  /** The columns in which its lines were written. */
  readonly columns: readonly number[];
  readonly keys: readonly string[];
}

interface Reading {
  readonly cost: number;
  readonly open: OpenBlock;
  readonly placement?: Placement;
  readonly previous?: Reading;
}

/** A missing field costs more than one change, so that `- nodePort` joins the item that has the `port`. */
const COST = { column: 100, dash: 90, soundLine: 40, missingField: 160, emptyBlock: 60, unknownField: 230, misspeltField: 50, freeKey: 5 };
const BEAM_WIDTH = 16;
/** A reading that is this far behind the best one is dropped. */
const BEAM_MARGIN = 220;

function shapeOf(schema: JSONSchema): OpenBlock['shape'] | 'scalar' {
  const types = typesOf(schema);
  if (types.includes('array')) return 'list';
  if (types.includes('object') || schema.properties) return 'object';
  return types.length > 0 ? 'scalar' : undefined;
}

function fitsValue(schema: JSONSchema, value: string): boolean {
  const shape = shapeOf(schema);
  return shape === undefined || /^(?:[[{*]|null$)/.test(value) || (value === '') === (shape !== 'scalar');
}

/** Each line is tried in every open object, so the same keys are compared with the same fields many times. */
const misspellings = new WeakMap<object, (key: string) => boolean>();

function isMisspelt(key: string, properties: object): boolean {
  const check = misspellings.get(properties) ?? memoize((written: string) => nearest(written, Object.keys(properties)) !== undefined);
  misspellings.set(properties, check);
  return check(key);
}

function closingCost({ block, columns, keys }: OpenBlock): number {
  if (columns.length === 0) return COST.emptyBlock;
  return (block.schema.required ?? []).some((key) => !keys.includes(key)) ? COST.missingField : 0;
}

const withColumn = (columns: readonly number[], column: number): readonly number[] =>
  columns.includes(column) ? columns : [...columns, column];

/** Lists the readings that follow from one more line, innermost block first. */
function extend(previous: Reading, line: OutlineLine, isFlat: boolean): readonly Reading[] {
  const readings: Reading[] = [];
  let { cost } = previous;
  for (let open: OpenBlock | undefined = previous.open; open; open = open.outer) {
    for (const step of [asItem(open, line, isFlat), asField(open, line, isFlat)])
      if (step) readings.push({ ...step, cost: cost + step.cost, previous });
    cost += closingCost(open);
  }

  // A line that fits where it stands is less likely to be the mistake, so of two repairs the one that changes fewer such lines wins.
  const isChanged = (reading: Reading): boolean => reading.cost - previous.cost >= COST.dash;
  if (readings.every(isChanged)) return readings;
  return readings.map((reading) => (isChanged(reading) ? { ...reading, cost: reading.cost + COST.soundLine } : reading));
}

function columnCost({ columns }: OpenBlock, column: number, leastColumn: number, isFlat: boolean): number {
  if (isFlat || (columns.length === 0 ? column >= leastColumn : columns.includes(column))) return 0;
  // Of two moves, the shorter one is more likely, unless the line has lost all its indentation.
  return COST.column + (column === 0 ? 0 : Math.abs(column - (columns[0] ?? leastColumn)));
}

function asField(open: OpenBlock, line: OutlineLine, isFlat: boolean): Reading | undefined {
  if (open.shape === 'list') return undefined;
  // An extra dash either replaces indentation or pushes the key to the right.
  const column = open.columns.includes(line.indent) ? line.indent : line.column;
  const cost = columnCost(open, column, open.parentColumn + 1, isFlat) + (line.hasDash ? COST.dash : 0);
  const field = addField(open, line, column);
  return field && { ...field, cost: cost + field.cost };
}

function asItem(open: OpenBlock, line: OutlineLine, isFlat: boolean): Reading | undefined {
  if (open.shape === 'object') return undefined;
  const dashColumn = line.hasDash || open.columns.includes(line.indent) ? line.indent : Math.max(line.indent - 2, open.parentColumn);
  const cost = columnCost(open, dashColumn, open.parentColumn, isFlat) + (line.hasDash ? 0 : COST.dash);
  // A missing dash is either replaced by spaces or deleted, so the item's other lines may be in one of two columns.
  const dashColumns = line.hasDash ? [dashColumn] : [dashColumn, line.indent];
  const list: OpenBlock = { ...open, shape: 'list', columns: dashColumns.reduce(withColumn, open.columns) };
  const schema = resolve(open.block.schema.items as JSONSchema | undefined);
  if (line.key === undefined || shapeOf(schema) === 'scalar') {
    const isUnknown = line.key !== undefined || !fitsValue(schema, line.value);
    return { cost: cost + (isUnknown ? COST.unknownField : 0), open: list, placement: { line, list: open.block, isUnknown } };
  }
  const block: Block = { parent: open.block, path: open.block.path, schema };
  const columns = line.hasDash ? [] : [line.column, line.column + 2];
  const field = addField({ block, outer: list, shape: 'object', parentColumn: dashColumn, columns, keys: [] }, line, line.column);
  return field && { ...field, cost: cost + field.cost, placement: { ...field.placement, line, list: open.block } };
}

function addField(open: OpenBlock, line: OutlineLine, column: number): Reading | undefined {
  const { key, value } = line;
  if (key === undefined) return undefined;
  const { block } = open;
  const { schema, cost } = open.keys.includes(key) ? { schema: undefined, cost: COST.unknownField } : lookUp(block, key, value);
  const outer: OpenBlock = { ...open, shape: 'object', columns: withColumn(open.columns, column), keys: [...open.keys, key] };
  const placement: Placement = { line, object: block, isUnknown: schema === undefined };
  if (value !== '') return { cost, open: outer, placement };
  const inner: Block = { parent: block, path: block.path === '' ? key : `${block.path}.${key}`, schema: schema ?? {} };
  const shape = shapeOf(inner.schema);
  const parentColumn = Math.min(...outer.columns);
  return {
    cost,
    placement,
    open: { block: inner, outer, shape: shape === 'scalar' ? undefined : shape, parentColumn, columns: [], keys: [] },
  };
}

function lookUp({ schema: owner, path }: Block, key: string, value: string): { readonly schema?: JSONSchema; readonly cost: number } {
  const { properties = {}, additionalProperties } = owner;
  const isDeclared = Object.hasOwn(properties, key);
  if (!isDeclared && additionalProperties === false) return { cost: isMisspelt(key, properties) ? COST.misspeltField : COST.unknownField };
  const schema = resolve(isDeclared ? properties[key] : additionalProperties);
  const isNumberForText = !isDeclared && schema.type === 'string' && /^(?:\d+|true|false)$/.test(value);
  const isTextForAmount = !isDeclared && /\.resources\.(?:limits|requests)$/.test(path) && /^[a-z]/i.test(value);
  if (!fitsValue(schema, value) || isNumberForText || isTextForAmount) return { cost: COST.unknownField };
  // A container may have a restartPolicy, but after the last container it is nearly always the pod's.
  const isRare = key === 'restartPolicy' && path.endsWith('.containers');
  if (shapeOf(owner) === undefined) return { schema, cost: 2 * COST.freeKey };
  return { schema, cost: isDeclared && !isRare ? 0 : COST.freeKey };
}

function finalCost({ cost, open }: Reading): number {
  let total = cost;
  for (let each: OpenBlock | undefined = open; each; each = each.outer) total += closingCost(each);
  return total;
}

/** Places every line. With `isFlat`, the written columns say nothing. Returns an empty list if there is no reading. */
export function findNesting(lines: readonly OutlineLine[], schema: JSONSchema, isFlat: boolean): readonly Placement[] {
  const block: Block = { parent: undefined, path: '', schema };
  let readings: readonly Reading[] = [
    { cost: 0, open: { block, outer: undefined, shape: 'object', parentColumn: -1, columns: [], keys: [] } },
  ];
  for (const line of lines) {
    const extended = readings.flatMap((reading) => extend(reading, line, isFlat));
    const least = Math.min(...extended.map(({ cost }) => cost));
    readings = extended
      .filter(({ cost }) => cost <= least + BEAM_MARGIN)
      .toSorted((a, b) => a.cost - b.cost)
      .slice(0, BEAM_WIDTH);
  }
  const placements: Placement[] = [];
  const [best] = readings.toSorted((a, b) => finalCost(a) - finalCost(b));
  for (let reading = best; reading?.placement; reading = reading.previous) placements.push(reading.placement);
  return placements.toReversed();
}
