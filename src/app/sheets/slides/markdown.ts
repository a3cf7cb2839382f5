// Reads Markdown that has only slides, such as a ready lecture's title, as a teacher's sheet is read.
import { parseSheet } from '../read/parse.ts';
import type { SlidePage } from './pages.ts';
import { slideOf } from './slide.ts';

export interface TitledPage {
  readonly title: string;
  readonly page: SlidePage;
  /** The speaker's notes, as Markdown. */
  readonly notes: string;
}

/** Returns one slide for each press of the clicker. */
export function slidesIn(markdown: string): readonly TitledPage[] {
  const sheet = parseSheet(markdown, '');
  if (typeof sheet !== 'object') return [];

  return sheet.chapters.flatMap((chapter) => {
    const { pages, notes } = slideOf(sheet, chapter);
    return pages.map((page) => ({ title: chapter.title, page, notes }));
  });
}
