// A chapter that has no command is a slide. It is set from the chapter's own lines when it is first needed.
import { type Source, fence, sourceOf } from '../read/source.ts';
import type { Sheet, SheetChapter } from '../sheet.ts';
import { type SlidePage, pagesOf } from './pages.ts';
import { rowsOf } from './rows.ts';
import { slideTextOf } from './text.ts';

export interface Slide {
  readonly pages: readonly SlidePage[];
  /** The speaker's notes, as Markdown. */
  readonly notes: string;
}

const slides = new WeakMap<SheetChapter, Slide>();

/** The reader of release 1.4.0 keeps only a chapter's parts. */
function sourceOfParts({ title, parts }: SheetChapter): Source {
  const content = parts.flatMap((part) => (part.kind === 'prose' ? sourceOf(`\n${part.markdown}\n`) : fence('', sourceOf(part.text))));
  return [...sourceOf(`## ${title}`), ...content];
}

/** Sets any chapter as a slide. A chapter with commands is not shown so, but may have notes. */
export function slideOf({ deck }: Sheet, chapter: SheetChapter): Slide {
  const known = slides.get(chapter);
  if (known) return known;

  const { lines, notes } = slideTextOf(chapter.source ?? sourceOfParts(chapter), deck?.hasNoteLines === true);
  const slide = { pages: pagesOf(rowsOf(lines, deck?.isMarp === true)), notes };
  slides.set(chapter, slide);
  return slide;
}

/** Returns undefined if the chapter has a command. */
export function slideAt(sheet: Sheet, index: number): Slide | undefined {
  const chapter = sheet.chapters[index];
  return chapter && !chapter.parts.some(({ kind }) => kind === 'command') ? slideOf(sheet, chapter) : undefined;
}
