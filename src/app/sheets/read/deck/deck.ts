// Reads what makes a file a deck of slides: its front matter, its separators, their settings and the speaker's notes.
//
// Only the syntax of the file's own tool is applied. Everything else stays text.
import { replaceEnclosed } from '../dialects/enclosed.ts';
import { fences } from '../dialects/fences.ts';
import { COMMENT, withPreformatted } from '../dialects/html.ts';
import { toCommonMark } from '../dialects/index.ts';
import { killercoda } from '../dialects/killercoda.ts';
import type { DialectRules } from '../dialects/tabs.ts';
import { type Source, type SourceLine, isBlank, mapText } from '../source.ts';
import { type Background, backgroundLines, backgroundsIn, marpBackgrounds } from './backgrounds.ts';
import { frontMatterOf, titleIn, withoutFrontMatter } from './front-matter.ts';
import { hiddenSections, noteLinesOf, withNotesAside } from './notes.ts';
import { referenceResolver } from './references.ts';
import { type Section, isOneSlide, sectionsOf } from './sections.ts';
import { type SlideTool, toolOf } from './tool.ts';

export interface Deck {
  /** Marp shows each line break, and keeps all headings between two separators on one slide. */
  readonly tool: SlideTool | undefined;
  readonly hasSeparators: boolean;
  /** Marp's `headingDivider`: the levels of heading that begin a slide. */
  readonly dividerLevels: readonly number[];
  readonly backgrounds: readonly Background[];
  /** The numbers of the lines that make a slide of a section without text. */
  readonly backgroundLines: ReadonlySet<number>;
  /** The numbers of the lines that the author has put on a slide, which is shown even if it has commands. */
  readonly slideLines: ReadonlySet<number>;
  /** Set if the sheet was saved with a revision of the reader before 4. */
  readonly earlier?: { readonly looksLikeReveal: boolean };
}

export interface DeckReading {
  readonly title: string | undefined;
  /** CommonMark, in which the steps are found. */
  readonly lines: Source;
  /** The lines from which the slides are set, one for each line of the file. Those of the notes are set aside. */
  readonly source: Source;
  readonly deck: Omit<Deck, 'hasSeparators'>;
}

const DIVIDER = /^headingDivider *:([^#]*)/;
const LEVELS = [1, 2, 3, 4, 5, 6];

function commentsIn(source: Source): Source {
  const comments: Source[] = [];
  replaceEnclosed(withPreformatted(fences(killercoda(source))), COMMENT, (lines) => {
    comments.push(lines);
    return [];
  });
  return comments.flat().flatMap((line) => (line.fenced ? [] : { ...line, text: line.text.trim() }));
}

/** `2` names the levels 1 and 2, and `[1, 3]` only those two. The last directive counts. */
function dividerLevelsIn(directives: Source): readonly number[] {
  const value = directives.flatMap(({ text }) => DIVIDER.exec(text)?.[1] ?? []).at(-1) ?? '';
  const named = LEVELS.filter((level) => value.includes(String(level)));
  return value.includes('[') ? named : LEVELS.slice(0, named[0] ?? 0);
}

/** Removes the separators and the settings. A comment on the line of a separator stays. */
function withoutMarks(source: Source, sections: readonly Section[]): Source {
  const settings = new Set(sections.flatMap((section) => section.settings).flatMap(({ text, line }) => (isBlank(text) ? [] : line)));
  const separators = new Map(sections.map(({ separator }) => [separator?.line, separator?.text.trim()]));
  return source.map((line) => ({ ...line, text: settings.has(line.line) ? '' : line.text.replace(separators.get(line.line) ?? '', '') }));
}

/** A file without a tool's mark is a deck if most of its sections have the form of a slide. A lab may have a ruler too. */
function unmarkedSlides(sections: readonly Section[]): readonly Section[] {
  const slides = sections.filter(({ lines }) => isOneSlide(lines));
  return sections.length > 1 && slides.length > sections.length / 2 ? slides : [];
}

export function readDeck(written: Source, rules: DialectRules): DeckReading {
  const frontMatter = frontMatterOf(written);
  const body = withoutFrontMatter(written);
  const comments = commentsIn(body);
  const converted = toCommonMark(body, rules);

  const tool = toolOf({ frontMatter, comments, lines: converted });
  const sections = sectionsOf(converted, tool);
  const notes = noteLinesOf(sections, { tool, written, comments });

  // A hidden slide joins the notes of the one before it.
  const hidden = hiddenSections(sections, comments);
  const linesOf = (section: Section): Source =>
    section.separator ? [{ ...section.separator, text: hidden.has(section) ? '' : '***' }, ...section.lines] : section.lines;
  const lines = mapText(withNotesAside(sections.flatMap(linesOf), notes), referenceResolver(converted));

  const code = new Set(converted.filter(({ fenced }) => fenced).map(({ line }) => line));
  const resolve = referenceResolver(converted);
  const source = withoutMarks(body, sections).map(({ text, line }): SourceLine => ({
    line,
    text: code.has(line) ? text : resolve(text),
    aside: notes.get(line) === 'notes' ? 'notes' : undefined,
  }));

  const directives = tool === 'marp' ? [...frontMatter, ...comments] : [];
  const shown = sections.filter((section) => !hidden.has(section));
  const settings = [tool === 'slidev' ? frontMatter : [], ...shown.map((section) => section.settings)];
  const slides = tool === undefined ? unmarkedSlides(sections) : sections;

  const deck = {
    tool,
    dividerLevels: dividerLevelsIn(directives),
    backgrounds: [...marpBackgrounds(directives), ...settings.flatMap(backgroundsIn)],
    backgroundLines: backgroundLines(shown, comments),
    slideLines: new Set(slides.flatMap((section) => section.lines).map(({ line }) => line)),
  };
  return { title: titleIn(frontMatter), lines, source, deck };
}
