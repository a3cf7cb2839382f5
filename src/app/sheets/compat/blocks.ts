// Compatibility code: a part of the reader of release 1.4.0. Do not change what it finds; see parse.ts.
// Splits Markdown into headings, prose and code. It is more lenient than CommonMark, because slide tools and course sites have dialects:
// a fence may be indented by any amount, stand in HTML or in a quote, or end with a mark such as Killercoda's {{exec}}.

export interface CodeBlock {
  readonly kind: 'code';
  /** The line of its first content, counted from 1. */
  readonly line: number;
  readonly lines: readonly string[];
  /** The text after the opening fence, such as `yaml title="pod.yaml"`. */
  readonly info: string;
  /** The author has marked it to be run. */
  readonly isMarked: boolean;
}

export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly title: string }
  | { readonly kind: 'separator' }
  | { readonly kind: 'prose'; readonly line: number; readonly lines: readonly string[] }
  | CodeBlock;

/** Tells whether an indented line within a list begins code, and not a further paragraph. */
type CodeTest = (line: string) => boolean;

/** Captures what precedes the fence, the fence and its info. */
const FENCE = /^([\s>]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}|~{3,})([^`]*)$/;
const FENCE_LINE_MAX = 300;
const PRE = /^\s*<pre\b([^>]*)>(?:<code\b[^>]*>)?/i;
const HEADING = /^ {0,3}(#{1,6})(?:[ \t]+|(?=\p{Script=Han}))(\S.*)$/u;
const SEPARATOR = /^(?:-{2,}|\*{3,}|_{3,}|\+{3})\s*$/;
const UNDERLINE = /^(?:={3,}|-{3,})\s*$/;
const INDENTED = /^(?: {4}| {0,3}\t)/;
const LIST_ITEM = /^\s*(?:[-*+]|\d+[.)])\s/;
/** A property of a slide, as remark and Slidev write them after a separator. */
const SLIDE_PROPERTY = /^(?!apiVersion|kind|https?)[a-z][\w-]*: /;
export const RUN_MARK = /\{\{\s*exec(?:ute)?\b[^}]{0,40}\}\}/;
const ENTITIES: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&amp;': '&', '&quot;': '"', '&#39;': "'" };

const isBlank = (line = ''): boolean => line.trim() === '';
export const indentOf = (line: string): number => line.length - line.trimStart().length;

/** Removes the indentation that all lines share. */
export function dedent(lines: readonly string[]): readonly string[] {
  const shared = lines.reduce((least, line) => (isBlank(line) ? least : Math.min(least, indentOf(line))), Infinity);
  return lines.map((line) => line.slice(shared));
}

/** Returns the number of lines of the front matter, which is YAML between `---` or TOML between `+++`. */
function frontMatterLength(lines: readonly string[]): number {
  const fence = lines[0]?.trim();
  if ((fence !== '---' && fence !== '+++') || !/^[\w-]+ *[:=]/.test(lines[1] ?? '')) return 0;
  return lines.findIndex((line, index) => index > 0 && line.trim() === fence) + 1;
}

class BlockReader {
  readonly blocks: Block[] = [];
  private readonly lines: readonly string[];
  private readonly isCode: CodeTest;
  /** Where headings begin with `#`, three hyphens separate slides and underline nothing. */
  private readonly hasHashHeadings: boolean;
  private at: number;
  private prose: string[] = [];
  private isInList = false;

  constructor(lines: readonly string[], isCode: CodeTest) {
    this.lines = lines;
    this.isCode = isCode;
    this.hasHashHeadings = lines.some((line) => HEADING.test(line));
    this.at = frontMatterLength(lines);
  }

  read(): void {
    while (this.at < this.lines.length) {
      const line = this.lines[this.at] ?? '';
      const isRead = this.readFence(line) || this.readPre(line) || this.readHidden(line) || this.readTitle(line) || this.readIndented(line);
      if (!isRead) this.readProse(line);
    }
    this.endProse();
  }

  private endProse(): void {
    const lines = this.prose;
    if (!lines.every(isBlank)) this.blocks.push({ kind: 'prose', line: this.at - lines.length + 1, lines });
    this.prose = [];
  }

  /** Adds a block that begins at the current line, and goes on at the line `next`. */
  private add(block: Block, next: number): true {
    this.endProse();
    this.blocks.push(block);
    this.at = next;
    return true;
  }

  /** Returns the index of the first line from `start` on that passes the test, or else the number of lines. */
  private find(start: number, test: (line: string) => boolean): number {
    let index = start;
    while (index < this.lines.length && !test(this.lines[index] ?? '')) index++;
    return index;
  }

  private readFence(line: string): boolean {
    const [, before = '', fence, info = ''] = FENCE.exec(line.slice(0, FENCE_LINE_MAX)) ?? [];
    if (fence === undefined) return false;

    const unquoted = (text: string): string => (before.includes('>') ? text.replace(/^\s*> ?/, '') : text);
    const closing = new RegExp(String.raw`${fence.slice(0, 3)}${fence.charAt(0)}{${fence.length - 3},}\s*(?:\{\{[^}]*\}\}|\])?$`);
    // An author may put the closing fence at the end of the last line.
    const end = this.find(this.at + 1, (each) => each.slice(-80).includes(fence) && closing.test(each.trimEnd().slice(-80)));
    const last = unquoted(this.lines[end] ?? '');
    const rest = last.slice(0, Math.max(0, last.indexOf(fence)));

    const lines = dedent([...this.lines.slice(this.at + 1, end).map(unquoted), ...(isBlank(rest) ? [] : [rest])]);
    return this.add({ kind: 'code', line: this.at + 2, lines, info: info.trim(), isMarked: RUN_MARK.test(info + last) }, end + 1);
  }

  private readPre(line: string): boolean {
    const [opening, info = ''] = PRE.exec(line) ?? [];
    if (opening === undefined) return false;

    const end = this.find(this.at, (each) => /<\/pre>/i.test(each));
    const lines = [line.slice(opening.length), ...this.lines.slice(this.at + 1, end + 1)].map((each) =>
      each.replaceAll(/<\/?(?:pre|code|b|span)\b[^<>]*>/gi, '').replaceAll(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity),
    );
    return this.add({ kind: 'code', line: this.at + 1, lines: dedent(lines), info, isMarked: false }, end + 1);
  }

  /** Skips a comment, a script or a style sheet. */
  private readHidden(line: string): boolean {
    const opening = /^\s*<(!--|script\b|style\b)/i.exec(line)?.[1]?.toLowerCase();
    if (opening === undefined) return false;

    const closing = opening === '!--' ? '-->' : `</${opening}>`;
    this.endProse();
    this.at = this.find(this.at, (each) => each.toLowerCase().includes(closing)) + 1;
    return true;
  }

  private readTitle(line: string): boolean {
    const [, marks, title = ''] = HEADING.exec(line) ?? [];
    const next = this.lines[this.at + 1] ?? '';
    const startsParagraph = !isBlank(line) && indentOf(line) < 4 && isBlank(this.prose.at(-1));
    const isUnderlined = startsParagraph && UNDERLINE.test(next) && !(this.hasHashHeadings && next.trim() === '---');
    if (marks === undefined && !isUnderlined && !SEPARATOR.test(line)) return false;

    this.isInList = false;
    if (marks !== undefined) return this.add({ kind: 'heading', level: marks.length, title }, this.at + 1);
    if (!SEPARATOR.test(line)) return this.add({ kind: 'heading', level: next.startsWith('=') ? 1 : 2, title: line }, this.at + 2);

    const content = this.find(this.at + 1, (each) => !isBlank(each) && !SLIDE_PROPERTY.test(each));
    return this.add({ kind: 'separator' }, content);
  }

  private readIndented(line: string): boolean {
    if (isBlank(line) || !INDENTED.test(line)) return false;
    const isPlainly = !this.isInList && isBlank(this.prose.at(-1)) && !LIST_ITEM.test(line) && !line.trimStart().startsWith('<');
    if (!isPlainly && !this.isCode(line.trim())) return false;

    const depth = this.isInList ? indentOf(line) : 0;
    const endsBlock = (each: string): boolean =>
      !isBlank(each) && (!INDENTED.test(each) || indentOf(each) < depth || FENCE.test(each.slice(0, FENCE_LINE_MAX)));
    const end = this.find(this.at + 1, endsBlock);
    return this.add({ kind: 'code', line: this.at + 1, lines: dedent(this.lines.slice(this.at, end)), info: '', isMarked: false }, end);
  }

  private readProse(line: string): void {
    if (LIST_ITEM.test(line) || /^(?:!!!|===|\?\?\?) /.test(line)) this.isInList = true;
    else if (!isBlank(line) && indentOf(line) === 0) this.isInList = false;

    this.prose.push(line);
    this.at++;
  }
}

export function blocksOf(lines: readonly string[], isCode: CodeTest): readonly Block[] {
  const reader = new BlockReader(lines, isCode);
  reader.read();
  return reader.blocks;
}

/** Returns the title that the front matter gives. */
export function frontMatterTitle(lines: readonly string[]): string | undefined {
  const titles = lines.slice(0, frontMatterLength(lines)).flatMap((line) => /^title *[:=](.+)$/.exec(line)?.[1] ?? []);
  return titles[0]?.trim().replaceAll(/^["']|["']$/g, '');
}
