// Cuts a file at the separators of its slides, and takes the settings of each slide out of its text.
import { type Source, type SourceLine, findLine, indentOf, isBlank } from '../source.ts';
import { areSettings } from './front-matter.ts';
import type { SlideTool } from './tool.ts';

export interface Section {
  /** The first section has none. */
  readonly separator: SourceLine | undefined;
  /** The properties of a remark slide, or the front matter of a Slidev slide. */
  readonly settings: Source;
  readonly lines: Source;
}

export const HEADING = /^ {0,3}#{1,6}(?:\s|$)/;
/** `---`, `***`, `___` or `- - -`. */
const RULER = /^ {0,3}(?:(?:- *){3,}|(?:\* *){3,}|(?:_ *){3,})$/;
/** remark and reveal.js also separate by `--`, and MyST by `+++`. */
const OTHER_SEPARATOR = /^(?:--|\+{3})\s*$/;
const LIST_ITEM = /^\s*(?:[-*+]|\d{1,9}[.)])\s/;
/** A list, a quote, a table, HTML or a picture. */
const NO_PARAGRAPH = /^\s*(?:(?:[-*+]|\d{1,9}[.)])\s|[>|<]|!\[)/;
const LIST_INDENT = 2;
const REMARK_PROPERTY = /^(?:(?:name|template|layout|count|exclude): *\S+\s*$|(?:class|background-[a-z]+): )/;

/** Whether the last lines are a paragraph, which hyphens below it would make a heading. */
function endsWithParagraph(lines: Source): boolean {
  const end = lines.findLast(({ text, fenced }) => fenced || isBlank(text) || HEADING.test(text) || /^[=-]+\s*$/.test(text));
  const rest = lines.slice(end ? lines.lastIndexOf(end) + 1 : 0);
  // The comment in `# <!-- fit --> Pods` has cut the heading in two.
  const paragraph = end && HEADING.test(end.text) ? rest.filter(({ line }) => line !== end.line) : rest;
  return paragraph.length > 0 && !paragraph.some(({ text }) => NO_PARAGRAPH.test(text));
}

/** Returns the lines with the settings of the slide whose text would begin at `start`. */
function settingsAt(source: Source, start: number, tool: SlideTool | undefined): Source {
  if (tool === 'remark') {
    const end = findLine(source, start, ({ text, fenced }) => fenced !== undefined || (!isBlank(text) && !REMARK_PROPERTY.test(text)));
    return source.slice(start, end);
  }
  if (tool !== 'slidev' || source[start - 1]?.text.trimEnd() !== '---' || isBlank(source[start]?.text)) return [];

  const end = findLine(source, start, ({ text, fenced }) => fenced !== undefined || text.trimEnd() === '---');
  const lines = source.slice(start, end);
  const isSlide = HEADING.test(lines[0]?.text ?? '') && lines.some(({ text }) => isBlank(text));
  return source[end] && !source[end].fenced && areSettings(lines) && !isSlide ? source.slice(start, end + 1) : [];
}

export function sectionsOf(source: Source, tool: SlideTool | undefined): readonly Section[] {
  // Marp follows CommonMark. Elsewhere, three hyphens underline nothing if the file has a tool, or if its headings begin with `#`.
  const alwaysSeparates = tool !== 'marp' && (tool !== undefined || source.some(({ text, fenced }) => !fenced && HEADING.test(text)));
  let isInList = false;

  function isSeparator({ text, fenced }: SourceLine, before: Source): boolean {
    if (fenced || (isInList && indentOf(text) >= LIST_INDENT)) return false;
    if (!RULER.test(text.trimEnd())) return tool !== 'marp' && OTHER_SEPARATOR.test(text);

    const mayUnderline = /^ *-+\s*$/.test(text) && !(alwaysSeparates && text.trimEnd() === '---');
    return !mayUnderline || !endsWithParagraph(before);
  }

  let section = { separator: undefined as SourceLine | undefined, settings: settingsAt(source, 0, tool), lines: [] as SourceLine[] };
  const sections = [section];

  for (let index = section.settings.length; index < source.length; index++) {
    const line = source[index] as SourceLine;
    if (isSeparator(line, section.lines)) {
      sections.push((section = { separator: line, settings: settingsAt(source, index + 1, tool), lines: [] }));
      index += section.settings.length;
      isInList = false;
    } else {
      section.lines.push(line);
      if (/^\S/.test(line.text)) isInList = LIST_ITEM.test(line.text);
    }
  }
  return sections;
}

/** Whether lines have the form of one slide: a heading comes only before the text. */
export function isOneSlide(lines: Source): boolean {
  const isHeading = ({ text, fenced }: SourceLine): boolean => !fenced && HEADING.test(text);
  const textStart = findLine(lines, 0, (line) => !isBlank(line.text) && !isHeading(line) && !line.text.startsWith('!['));
  return !lines.slice(textStart).some(isHeading);
}
