// Groups a sheet's parts into chapters, which begin at headings and at the separators of slides.
import type { Sheet, SheetChapter, Step } from '../sheet.ts';
import { withoutBackgrounds } from '../slides/picture-marks.ts';
import type { HeadingBlock } from './blocks.ts';
import type { Deck } from './deck/deck.ts';
import type { Passage } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { plainWords } from './markup.ts';
import { type Source, isBlank } from './source.ts';

export interface Document {
  readonly title: string;
  /** The lines from which the slides are set. */
  readonly source: Source;
  readonly deck: Deck;
}

/** A picture that is written in HTML, or as the background of a reveal.js slide, leaves no prose. */
const HTML_PICTURE = /<img\b|\bdata-background(?:-image)?=/i;

const isHeading = (part: ClassedDraft): part is HeadingBlock => part.kind === 'heading' && part.level > 0;
const passage = (markdown: string): Passage => ({ kind: 'prose', markdown, sentences: [], aside: undefined });

/** Returns the lines from the number `from` up to, and without, the number `to`. */
function linesBetween(source: Source, from: number, to = Infinity): Source {
  const first = source[0]?.line ?? 1;
  return source.slice(Math.max(0, from - first), Math.max(0, to - first));
}

/** The comment in `# <!-- fit --> Pods` leaves an empty heading, and its title as the first line of the prose. This moves it back. */
function withWholeTitles(parts: readonly ClassedDraft[], source: Source): readonly ClassedDraft[] {
  const result = [...parts];
  for (const [index, part] of parts.entries()) {
    const next = parts[index + 1];
    if (!isHeading(part) || part.title !== '' || next?.kind !== 'prose') continue;

    const [title = '', ...rest] = next.markdown.split('\n');
    if (!linesBetween(source, part.line, part.line + 1)[0]?.text.includes(title.trim())) continue;

    result[index] = { ...part, title: plainWords(title) };
    result[index + 1] = { ...next, markdown: rest.join('\n').trim() };
  }
  return result;
}

/** Gives one slide one heading, at its start. Its further headings become prose, unless they begin a section of the same rank. */
function asOneSlide(parts: readonly ClassedDraft[], deck: Deck): readonly ClassedDraft[] {
  const heading = parts.find(isHeading);
  if (!heading) return parts;

  const isWithin = (part: ClassedDraft): part is HeadingBlock => isHeading(part) && (deck.tool === 'marp' || part.level > heading.level);
  const others = parts.filter((part) => part !== heading).map((part) => (isWithin(part) ? passage(`### ${part.title}`) : part));
  return [heading, ...others];
}

/** A background that is written above a heading belongs to that heading's slide. */
function withHeadingFirst(parts: readonly ClassedDraft[], deck: Deck): readonly ClassedDraft[] {
  const [first, second, ...rest] = parts;
  const isBackground = first?.kind === 'prose' && isBlank(withoutBackgrounds(first.markdown));
  return isBackground && second && isHeading(second) && !deck.earlier ? [second, first, ...rest] : parts;
}

/** Makes one chapter of each slide, also if it has only a heading or a picture. In a lab, a section with commands keeps its headings. */
export function withWholeSlides(parts: readonly ClassedDraft[], { source, deck }: Document): readonly ClassedDraft[] {
  const slides: { readonly line: number; readonly separator?: HeadingBlock; readonly parts: ClassedDraft[] }[] = [{ line: 0, parts: [] }];
  for (const part of withWholeTitles(parts, source)) {
    if (part.kind === 'heading' && part.level === 0) slides.push({ line: part.line, separator: part, parts: [] });
    else if (isHeading(part) && deck.dividerLevels.includes(part.level)) slides.push({ line: part.line, parts: [part] });
    else slides.at(-1)?.parts.push(part);
  }

  const joined = slides.flatMap(({ line, separator, parts: own }, index) => {
    const lines = linesBetween(source, line, slides[index + 1]?.line);
    const isOnlyPicture = own.length === 0 && lines.some((each) => HTML_PICTURE.test(each.text) || deck.backgroundLines.has(each.line));
    const keepsCommands = deck.tool !== undefined && !deck.earlier;
    const isOneSlide = (deck.tool === 'marp' || deck.hasSeparators) && (keepsCommands || !own.some(({ kind }) => kind === 'command'));

    const content = isOnlyPicture ? [passage('')] : isOneSlide ? asOneSlide(own, deck) : withHeadingFirst(own, deck);
    return separator ? [separator, ...content] : content;
  });

  // The clicker passes over a chapter without parts.
  return joined.flatMap((part, index) => {
    const isBare = isHeading(part) && (joined[index + 1]?.kind ?? 'heading') === 'heading';
    return isBare ? [part, passage('')] : [part];
  });
}

interface OpenChapter extends Omit<SheetChapter, 'source'> {
  readonly parts: SheetChapter['parts'][number][];
  /** The line at which it begins. */
  readonly line: number;
}

/** A separator begins a chapter with the same title, unless a heading follows it. */
export function sheetOf(parts: readonly ClassedDraft[], { title, source, deck }: Document): Sheet {
  const chapters: OpenChapter[] = [];
  const steps: Step[] = [];
  let chapter: OpenChapter | undefined;
  let separatorLine = 0;

  for (const part of parts) {
    if (part.kind === 'heading') {
      if (part.level > 0)
        chapters.push((chapter = { title: part.title, level: part.level, parts: [], line: chapter ? part.line : separatorLine }));
      else if (chapter?.parts.length) [chapter, separatorLine] = [undefined, part.line];
      continue;
    }

    if (!chapter) chapters.push((chapter = { title: chapters.at(-1)?.title ?? title, level: 0, parts: [], line: separatorLine }));
    if (part.kind === 'prose')
      chapter.parts.push({ kind: 'prose', markdown: part.markdown, ...(part.aside === 'notes' && { isNote: true }) });
    else if (part.kind === 'listing' || part.kind === 'unused') chapter.parts.push(part);
    else {
      const step = { ...part, index: steps.length, chapter: chapters.length - 1 };
      steps.push(step);
      chapter.parts.push(step);
    }
  }

  const withSources = chapters.map(({ line, ...own }, index) => ({
    ...own,
    source: linesBetween(source, line, chapters[index + 1]?.line),
  }));
  return { title, chapters: withSources, steps, deck };
}
