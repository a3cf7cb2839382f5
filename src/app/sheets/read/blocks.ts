// Lets the Markdown parser find a sheet's headings and code. The lines between them are its prose.
import type { Code, Heading, Nodes, ThematicBreak } from 'mdast';
import { type Options, fromMarkdown } from 'mdast-util-from-markdown';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import { startsWithTag } from './markup.ts';
import { type Aside, type Source, type SourceLine, dedent, isBlank } from './source.ts';

export interface CodeBlock {
  readonly kind: 'code';
  /** The line of its first content, counted from 1. */
  readonly line: number;
  readonly lines: readonly string[];
  /** In lower case; empty if the block names none. */
  readonly language: string;
  /** The text after the opening fence, such as `yaml title="pod.yaml"`. */
  readonly info: string;
  /** The author has marked it to be run. */
  readonly isMarked: boolean;
  readonly aside: Aside | undefined;
}

/** A slide's separator has level 0 and no title. */
export interface HeadingBlock {
  readonly kind: 'heading';
  readonly level: number;
  readonly title: string;
  /** Counted from 1. */
  readonly line: number;
}

export interface ProseBlock {
  readonly kind: 'prose';
  readonly lines: Source;
}

export type Block = CodeBlock | HeadingBlock | ProseBlock;

/**
 * The prose is rendered later and in pieces, because the inline constructs can take quadratic time. An HTML block would swallow a fence
 * that follows `<details>` without an empty line.
 */
const UNNEEDED_CONSTRUCTS =
  'attention autolink characterEscape characterReference codeText definition hardBreakEscape htmlFlow htmlText ' +
  'labelEnd labelStartImage labelStartLink';
const OPTIONS: Options = { extensions: [{ disable: { null: UNNEEDED_CONSTRUCTS.split(' ') } }] };
/** The parser's time grows with the square of the number of lists and quotes that begin on one line. */
const DEEP_NESTING = /^(?:\s{0,8}(?:>|[-*+]\s|\d{1,9}[.)]\s)){12}/;
const DEPTH_MAX = 8;
/** Every heading, separator and code block has one of these. */
const MAY_HAVE_BLOCKS = /```|~~~|\t| {4}|^ *(?:#|[-=*_][-=*_ ]*$)/m;
/** The lines after which a section ends at a paragraph, at any line that is not indented, or at any line outside a fence. */
const SECTION_LINES = { paragraph: 40, unindented: 200, any: 1_000 } as const;

/** Lists the code at any depth. A heading within a list or a quote begins no chapter. */
function blockNodes(node: Nodes, isTopLevel: boolean): readonly (Code | Heading | ThematicBreak)[] {
  if (node.type === 'code') return [node];
  if (node.type === 'heading' || node.type === 'thematicBreak') return isTopLevel ? [node] : [];
  return 'children' in node ? node.children.flatMap((child) => blockNodes(child, node.type === 'root')) : [];
}

export function codeBlockOf(content: Source, info: string, isMarked: boolean): readonly CodeBlock[] {
  const start = content.findIndex(({ text }) => !isBlank(text));
  const first = content[start];
  if (!first) return [];

  const lines = dedent(content.slice(start, content.findLastIndex(({ text }) => !isBlank(text)) + 1).map(({ text }) => text));
  const language = /^\{? ?\.?([\w-]*)(?![\w=-])/.exec(info)?.[1]?.toLowerCase() ?? '';
  return [{ kind: 'code', line: first.line, lines, language, info, isMarked, aside: first.aside }];
}

/** `lines` are those that the node spans. */
function codeBlocks(node: Code, lines: Source, isFenced: boolean, depth: number): readonly Block[] {
  const texts = node.value.split('\n');
  const content = lines
    .slice(isFenced ? 1 : 0, texts.length + Number(isFenced))
    .map((line, index) => ({ ...line, text: texts[index] ?? '' }));

  // Authors indent fences and HTML for the eye, and mean no code by that.
  const isIndentedMarkdown = !isFenced && (content.some(({ fenced }) => fenced === 'opening') || startsWithTag(node.value));
  if (isIndentedMarkdown && depth < DEPTH_MAX) return blocksOf(content, depth + 1);

  const info = [node.lang, node.meta].join(' ').trim();
  return codeBlockOf(content, info, isFenced && lines.some(({ isMarked }) => isMarked));
}

function headingOf(node: Heading | ThematicBreak, line: number): HeadingBlock {
  if (node.type === 'thematicBreak') return { kind: 'heading', level: 0, title: '', line };
  return { kind: 'heading', level: node.depth, title: node.children.map((child) => ('value' in child ? child.value : '')).join(''), line };
}

const proseBlocks = (lines: Source): readonly ProseBlock[] => (lines.length === 0 ? [] : [{ kind: 'prose', lines }]);

function parsedBlocks(source: Source, depth: number): readonly Block[] {
  const markdown = source.map(({ text, fenced }) => (!fenced && DEEP_NESTING.test(text) ? `\\${text}` : text)).join('\n');
  if (!MAY_HAVE_BLOCKS.test(markdown)) return proseBlocks(source);

  const blocks: (readonly Block[])[] = [];
  let next = 0;

  for (const node of blockNodes(fromMarkdown(markdown, OPTIONS), true)) {
    if (!node.position) continue;
    const { start, end } = node.position;
    const isFenced = markdown.startsWith('```', start.offset) || markdown.startsWith('~~~', start.offset);

    blocks.push(proseBlocks(source.slice(next, start.line - 1)));
    const lines = source.slice(start.line - 1, end.line);
    blocks.push(node.type === 'code' ? codeBlocks(node, lines, isFenced, depth) : [headingOf(node, lines[0]?.line ?? 0)]);
    next = end.line;
  }
  return [...blocks.flat(), ...proseBlocks(source.slice(next))];
}

/** An unindented line after an empty one ends every list, quote and indented block, so the parser loses nothing by starting there. */
function beginsSection({ text, fenced }: SourceLine, section: Source): boolean {
  if (fenced === 'content' || fenced === 'closing') return false;
  if (section.length >= SECTION_LINES.any) return true;
  return /^\S/.test(text) && section.length >= SECTION_LINES[isBlank(section.at(-1)?.text) ? 'paragraph' : 'unindented'];
}

/** The parser gets the text in sections, because its time grows with the square of the number of blocks. */
export function blocksOf(source: Source, depth = 0): readonly Block[] {
  const sections: SourceLine[][] = [[]];
  for (const line of source) {
    if (beginsSection(line, sections.at(-1) ?? [])) sections.push([]);
    sections.at(-1)?.push(line);
  }

  const parsed: (readonly Block[])[] = [];
  let count = 0;
  for (const section of sections) {
    // A sheet with so many blocks is refused, whatever follows.
    if (count >= SHEET_LIMITS.parts) break;
    parsed.push(parsedBlocks(section, depth));
    count += parsed.at(-1)?.filter(({ kind }) => kind !== 'prose').length ?? 0;
  }
  return withJoinedProse(parsed.flat());
}

/** Joins the prose that a section's end has cut. */
function withJoinedProse(cut: readonly Block[]): readonly Block[] {
  const blocks: (Exclude<Block, ProseBlock> | { readonly kind: 'prose'; readonly lines: SourceLine[] })[] = [];
  for (const block of cut) {
    const last = blocks.at(-1);
    if (block.kind !== 'prose') blocks.push(block);
    else if (last?.kind === 'prose') for (const line of block.lines) last.lines.push(line);
    else blocks.push({ kind: 'prose', lines: [...block.lines] });
  }
  return blocks;
}
