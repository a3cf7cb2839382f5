// Finds the speaker's notes that are not in a comment. Their commands are never steps.
import { type Marks, replaceEnclosed } from '../dialects/enclosed.ts';
import { type Aside, type Source, type SourceLine, findLine, isBlank } from '../source.ts';
import { HEADING, type Section, isOneSlide } from './sections.ts';
import type { SlideTool } from './tool.ts';

const REVEAL_MARK = /^\s*notes?:/i;
const LONE_REVEAL_MARK = /^notes?:\s*$/i;
const REMARK_MARK = /^\?{3}\s*$/;
/** Matches the mark of either tool. */
export const NOTES_MARK = /^\s*(?:notes?:|\?{3}\s*$)/i;

/** The notes of reveal.js in HTML, and as Pandoc and Quarto write them. */
export const ENCLOSED_NOTES: readonly Marks[] = [
  { opening: /<aside\b[^<>]{0,200}\bclass=["']?notes\b[^<>]{0,200}>/i, closing: /<\/aside>/i },
  { opening: /^:{3,} *(?:notes|\{ *\.notes *\})\s*$/, closing: /^:{3,}\s*$/ },
];
/** Captures the text of `[//]: # (Ask first)`, a definition that serves as a comment. */
export const DEFINITION_COMMENT = /^ {0,3}\[[^[\]]{1,50}\]: *(?:#|<>) +[("'](.*)[)"']\s*$/;

/** Slidev and remark pass over a slide with such a setting. */
const HIDING_SETTING = /^(?:hide|disabled|exclude): *true\s*$/;
const HIDING_COMMENT = /\bdata-visibility=["']?hidden/;
const LAB_TITLE = /\b(?:labs?|exercises?|tutorial|assignment|worksheet)\b|实验|练习|作业/i;
/** Many reveal.js files separate their slides by so many empty lines. */
const GAP_LINES = 3;

export interface NotesContext {
  readonly tool: SlideTool | undefined;
  /** The file's lines as the author wrote them. */
  readonly written: Source;
  readonly comments: Source;
}

const isMarked = (mark: RegExp) => (line: SourceLine) => !line.fenced && mark.test(line.text);

function splitBefore(lines: Source, begins: (line: SourceLine) => boolean): readonly Source[] {
  const pieces: SourceLine[][] = [[]];
  for (const line of lines) {
    if (begins(line)) pieces.push([]);
    pieces.at(-1)?.push(line);
  }
  return pieces;
}

/** Returns the lines of each slide. Separators end a slide, and so does a gap before a heading. */
function slidesOf(sections: readonly Section[], written: Source): readonly Source[] {
  const followsGap = (line: SourceLine): boolean =>
    isMarked(HEADING)(line) &&
    line.line > GAP_LINES &&
    written.slice(line.line - 1 - GAP_LINES, line.line - 1).every(({ text }) => isBlank(text));
  return sections.flatMap(({ lines }) => splitBefore(lines, followsGap)).filter((lines) => lines.some(({ text }) => !isBlank(text)));
}

const fromMark = (lines: Source, mark: RegExp): Source => lines.slice(findLine(lines, 0, isMarked(mark)));

/**
 * A reveal.js file needs no mark of its tool, and a lab may have a `Note:` too. A file that is all slides, of which several have that word
 * on a line of its own, is taken for reveal.js. In any other slide with such a line, what follows it is shown, but not run.
 */
function unmarkedNotes(slides: readonly Source[]): readonly [Aside, readonly Source[]] {
  const title = slides[0]?.find(isMarked(HEADING))?.text ?? '';
  if (slides.length < 2 || LAB_TITLE.test(title)) return ['notes', []];

  const withMark = slides.filter((lines) => lines.some(isMarked(LONE_REVEAL_MARK)));
  if (withMark.length > 1 && slides.every(isOneSlide)) return ['notes', slides.map((lines) => fromMark(lines, REVEAL_MARK))];
  return ['maybeNotes', withMark.filter(isOneSlide).map((lines) => fromMark(lines, LONE_REVEAL_MARK))];
}

function trailingNotes(sections: readonly Section[], { tool, written }: NotesContext): readonly [Aside, readonly Source[]] {
  const slides = slidesOf(sections, written);
  if (tool === undefined) return unmarkedNotes(slides);
  if (tool !== 'reveal' && tool !== 'remark') return ['notes', []];

  // In a file that nothing else divides, each heading begins a slide.
  const divided = slides.length > 1 ? slides : splitBefore(slides[0] ?? [], isMarked(HEADING));
  return ['notes', divided.map((lines) => fromMark(lines, tool === 'reveal' ? REVEAL_MARK : REMARK_MARK))];
}

/** Lists the slides that their tool does not show. */
export function hiddenSections(sections: readonly Section[], comments: Source): ReadonlySet<Section> {
  const marked = new Set(comments.filter(({ text }) => HIDING_COMMENT.test(text)).map(({ line }) => line));
  const isHidden = ({ settings, lines }: Section): boolean =>
    settings.some(({ text }) => HIDING_SETTING.test(text)) || lines.some(({ line }) => marked.has(line));
  return new Set(sections.filter(isHidden));
}

/** Maps the number of each line that is, or may be, wholly in the notes. A hidden slide counts as notes. */
export function noteLinesOf(sections: readonly Section[], context: NotesContext): ReadonlyMap<number, Aside> {
  const [aside, trailing] = trailingNotes(sections, context);
  const notes = new Map<number, Aside>();
  // The lines within a comment are missing between the first and the last.
  function mark(lines: Source, kind: Aside): void {
    for (let line = lines[0]?.line ?? Infinity; line <= (lines.at(-1)?.line ?? 0); line++) notes.set(line, kind);
  }

  for (const lines of trailing) mark(lines, aside);
  for (const { lines } of hiddenSections(sections, context.comments)) mark(lines, 'notes');
  return notes;
}

/** Sets a line aside. A heading in the notes begins no chapter. */
function asNote(line: SourceLine, aside: Aside): SourceLine {
  const isHeading = aside === 'notes' && isMarked(HEADING)(line);
  return { ...line, text: isHeading ? line.text.replace(HEADING, '') : line.text, aside: line.aside === 'hidden' ? 'hidden' : aside };
}

/** Sets the notes aside, in paragraphs of their own. */
export function withNotesAside(source: Source, notes: ReadonlyMap<number, Aside>): Source {
  const enclosed = ENCLOSED_NOTES.reduce(
    (lines, marks) => replaceEnclosed(lines, marks, (inner) => inner.map((line) => asNote(line, 'notes'))),
    source,
  );
  const marked = enclosed.map((line) => {
    const aside = notes.get(line.line);
    if (isMarked(DEFINITION_COMMENT)(line)) return { ...line, text: '' };
    return aside && line.aside !== 'notes' ? asNote(line, aside) : line;
  });

  const isNote = (line: SourceLine | undefined): boolean => line?.aside === 'notes' || line?.aside === 'maybeNotes';
  return marked.flatMap((line, index) => {
    const before = marked[index - 1];
    return before && isNote(line) !== isNote(before) ? [{ line: before.line, text: '', aside: before.aside }, line] : line;
  });
}
