// The user's corrections of how a sheet is read. They are saved beside its text, and travel in its link.
import type { Step } from '#app/sheets/sheet.ts';
import { renumbered } from '#app/sheets/steps.ts';
import { changeSheet } from '#app/state/sheet.ts';
import { changePlaying, readSheet } from './current.ts';
import { enqueueSheetMove } from './moves.ts';

/** Reverses the reading of a part, or takes that correction back. */
export function correctPart(id: string): Promise<void> {
  return enqueueSheetMove(async ({ sheet: before, saved }) => {
    if (!saved.reading) return;

    const given = saved.reading.corrections;
    const corrections = given.includes(id) ? given.filter((each) => each !== id && !each.startsWith(`${id}/`)) : [...given, id];
    const reading = { ...saved.reading, corrections };
    const after = readSheet({ ...saved, reading });
    if (typeof after !== 'object') return;

    const stepAfter = (index: number): Step | undefined => after.steps.find((step) => step.id === before.steps[index]?.id);
    changePlaying(({ runs, opener }) => ({
      runs: Object.fromEntries(Object.entries(runs).map(([index, run]) => [stepAfter(Number(index))?.index ?? -1, run])),
      opener: opener && { ...opener, index: stepAfter(opener.index)?.index ?? opener.index },
      shown: undefined,
    }));
    changeSheet({ reading, ...renumbered(saved, before, after) });
  });
}

/** Lets the sheet's blocks take the place of one of the folder's files. */
export function releaseFolderFile(name: string, block: Step): Promise<void> {
  return enqueueSheetMove(async ({ saved: { reading, written } }) => {
    if (!reading) return;

    const keptFiles = reading.keptFiles.filter((each) => each !== name);
    changeSheet({ reading: { ...reading, keptFiles }, written: written.filter((index) => index !== block.index) });
  });
}
