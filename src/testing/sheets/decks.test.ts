import { expect, test } from 'vitest';
import { Prng } from '#lib/base/prng.ts';
import type { Sheet, SheetChapter } from '#app/sheets/sheet.ts';
import { slideAt, slideOf } from '#app/sheets/slides/slide.ts';
import { shownChapters } from '#app/sheets/steps.ts';
import { TOOLS, randomDeck } from './decks.ts';
import { readSheetLines } from './reading.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['SHEET_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const DECKS_PER_SEED = 25;

const wordsIn = (value: unknown): readonly string[] => [...new Set(JSON.stringify(value).match(/(?:room|note|tool)\d+/g))].toSorted();

/** Returns what the room sees of a chapter, and its notes. */
function presented(sheet: Sheet, chapter: SheetChapter, index: number): { readonly room: unknown; readonly notes: string } {
  const { pages, notes } = slideOf(sheet, chapter);
  // The prose around a lab's commands is on no slide. A student reads it beside the cluster.
  if (slideAt(sheet, index) || !sheet.deck?.tool) return { room: pages, notes };

  const code = chapter.parts.flatMap((part) => (part.kind === 'prose' ? [] : (part.text.match(/room\d+/g) ?? [])));
  return { room: [chapter.title, code], notes };
}

test.each(SEEDS.flatMap((seed) => Object.entries(TOOLS).map(([name, tool]) => ({ name, seed, tool }))))(
  'in the decks of seed $seed for $name, each word is where its author put it, and only the room’s commands run',
  ({ name, seed, tool }) => {
    const random = Prng.stream(seed, name);
    for (let count = 0; count < DECKS_PER_SEED; count++) {
      const text = randomDeck(random, tool);
      const sheet = readSheetLines([text]);
      const shown = sheet.chapters.flatMap((chapter, index) =>
        shownChapters(sheet).includes(index) ? presented(sheet, chapter, index) : [],
      );
      const [room, notes] = [shown.map((each) => each.room), shown.map((each) => each.notes)];

      const written = (kind: string) => wordsIn(text).filter((word) => word.startsWith(kind));
      expect({ text, room: wordsIn(room), notes: wordsIn(notes), steps: sheet.steps.map((step) => step.text) }).toEqual({
        text,
        room: written('room'),
        notes: written('note'),
        steps: text.match(/kubectl create namespace room\d+/g) ?? [],
      });
    }
  },
);
