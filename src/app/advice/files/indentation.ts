// Explains and repairs lost or shifted indentation, and extra or missing dashes.
import { parseDocument } from 'yaml';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';
import { anyObjectSchema, schemaOfKind } from './known-schema.ts';
import type { DocumentMistake } from './document-mistake.ts';
import { type Block, type Placement, findNesting } from './nesting.ts';
import { type OutlineLine, readOutline } from './outline.ts';
import { isCloserToValid } from './progress.ts';
import { toolSchemaOf } from './tool-schema.ts';
import { workloadsWithField } from './workload-fields.ts';

const STEP = 2;

/** Chooses the column of each block's keys or dashes, so that most lines stay where they are. */
class Columns {
  private readonly written = new Map<Block, number[]>();
  private readonly chosen = new Map<Block, number>();
  /** For each list item: the width of its dash and the spaces after it. */
  private readonly dashWidths = new Map<Block, number>();
  private readonly lists = new Set<Block>();

  constructor(placements: readonly Placement[]) {
    for (const { line, list, object } of placements) {
      if (list) this.lists.add(list);
      if (list && object) this.dashWidths.set(object, line.hasDash ? line.column - line.indent : STEP);
      if (line.hasDash !== (list !== undefined)) continue;
      const width = object && this.dashWidths.get(object);
      if (list) this.vote(list, line.indent);
      else if (width && object.parent) this.vote(object.parent, line.column - width);
      else if (object) this.vote(object, line.column);
    }
  }

  private vote(block: Block, column: number): void {
    this.written.set(block, [...(this.written.get(block) ?? []), column]);
  }

  of(block: Block): number {
    const column = this.chosen.get(block) ?? this.choose(block);
    this.chosen.set(block, column);
    return column;
  }

  private choose(block: Block): number {
    const outer = block.parent ? this.of(block.parent) : -STEP;
    const width = this.dashWidths.get(block);
    if (width) return outer + width;
    const usual = outer + STEP;
    const valid = (this.written.get(block) ?? []).filter((column) => column > outer || (column === outer && this.lists.has(block)));
    const count = (column: number): number => valid.filter((each) => each === column).length;
    const oddness = (column: number): number => Math.abs(column - usual) + ((column - outer) % STEP) * STEP;
    const [best = usual] = [...new Set(valid)].toSorted((a, b) => count(b) - count(a) || oddness(a) - oddness(b));
    // A field that is alone in its block may have been shifted onto the column of its own children.
    return valid.length === 1 && best > usual && this.hasChildAtOrBefore(block, best) ? usual : best;
  }

  private hasChildAtOrBefore(block: Block, column: number): boolean {
    return [...this.written].some(
      ([child, columns]) => child.parent === block && Math.max(...columns) + Number(this.lists.has(child)) <= column,
    );
  }
}

function editsOf(text: string, { line, list, object }: Placement, columns: Columns): readonly Edit[] {
  const dash = list ? `${' '.repeat(columns.of(list))}-` : '';
  const lead = dash.padEnd(object ? columns.of(object) : dash.length + Math.max(1, line.column - line.indent - 1));
  if (text.slice(line.start, line.start + line.column) === lead) return [];
  const missing = lead.length + STEP - (line.continuations[0]?.indent ?? 0);
  const further = missing < STEP ? [] : line.continuations.map(({ start }) => ({ start, end: start, text: ' '.repeat(missing) }));
  return [{ start: line.start, end: line.start + line.column, text: lead }, ...further];
}

const spanOf = ({ start, indent, column, key, value }: OutlineLine): DocumentMistake['at'] => [
  start + indent,
  start + column + (key ?? value).length,
];

const PATH_STEPS_MAX = 3;

/** Keeps the last two steps of a long path, and marks the omission. The line number says where they are. */
function shortPath(path: string): string {
  const steps = path.split('.');
  return steps.length > PATH_STEPS_MAX ? `…${steps.slice(-2).join('.')}` : path;
}

function describe({ line, list, object }: Placement, columns: Columns): Pick<DocumentMistake, 'code' | 'found' | 'meant'> {
  const found = line.key ?? line.value;
  const path = (list ?? object)?.path ?? '';
  const meant = shortPath(path);
  if (list && !line.hasDash) return { code: 'missingDash', found, meant };
  if (!list && line.hasDash) return { code: object?.parent?.path === path ? 'extraDash' : 'notAList', found, meant };
  if (meant === '') return { code: 'shiftedTop', found, meant };

  const parent = list ?? object;
  return { code: parent && line.indent > columns.of(parent) ? 'tooDeep' : 'shifted', found, meant };
}

/** Matches a block scalar that itself holds YAML. Without indentation, nothing shows where it ends. */
const EMBEDDED_YAML = /: [|>]\S*\s+[\w.-]+:\s/;

const parses = (text: string): boolean => parseDocument(text, { logLevel: 'silent', uniqueKeys: false }).errors.length === 0;

const becomesLabel = ({ line, object }: Placement): boolean =>
  object !== undefined && object.schema.properties === undefined && workloadsWithField(line.key ?? '').length > 0;

/** Returns at most one finding for a document, whose edits repair all of it. */
export function findIndentationMistake(text: string): DocumentMistake | undefined {
  const lines = readOutline(text) ?? [];
  const valueOf = (key: string): string => {
    const [outermost] = lines.filter((line) => line.key === key).toSorted((a, b) => Math.max(a.column, 4) - Math.max(b.column, 4));
    return outermost?.value.replaceAll(/["']/g, '') ?? '';
  };
  const schema = schemaOfKind(valueOf('apiVersion'), valueOf('kind'));
  const firstNested = lines.find((_, index) => lines[index - 1]?.value === '');
  const toolSchema = schema ? undefined : toolSchemaOf(text);
  // The search starts from an object, and a JSON patch is a list.
  if (toolSchema && lines[0]?.hasDash) return undefined;
  const isFlat = !toolSchema && firstNested !== undefined && lines.every(({ indent }) => indent === firstNested.indent);
  const placements = findNesting(lines, schema ?? toolSchema ?? anyObjectSchema(), isFlat);
  const columns = new Columns(placements);
  const changed = placements.filter((placement) => editsOf(text, placement, columns).length > 0);
  const edits = changed.flatMap((placement) => editsOf(text, placement, columns));
  const isRepaired = edits.length > 0 && parses(applyEdits(text, edits));
  if (isFlat)
    return { code: 'flat', at: spanOf(firstNested), found: '', edits: schema && isRepaired && !EMBEDDED_YAML.test(text) ? edits : [] };
  // Without a schema, any nesting that can be parsed may be the intended one.
  if (!schema && parseDocument(text, { logLevel: 'silent' }).errors.length === 0) return undefined;
  const first = changed.find(({ line, list }) => line.hasDash !== (list !== undefined)) ?? changed[0];
  // A field that fits nowhere has another explanation, unless the text cannot even be parsed.
  if (!first || !isRepaired || (placements.some(({ isUnknown }) => isUnknown) && parses(text))) return undefined;
  // A field of another kind of workload would fit among the labels above it, but it is no label.
  if (changed.some(becomesLabel) && parses(text)) return undefined;
  // The sentence describes the edits, so it is wrong too if they do not help.
  if (!isCloserToValid(text, applyEdits(text, edits))) return undefined;
  return { ...describe(first, columns), at: spanOf(first.line), edits };
}
