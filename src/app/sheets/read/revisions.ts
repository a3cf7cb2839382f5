// A saved sheet counts its steps and names its corrections by the reading that it was saved with, so it keeps that revision of the rules.
import type { SavedSheet } from '#protocol/index.ts';
import type { Sheet, SheetProblem } from '../sheet.ts';
import { CURRENT_RULES, type Rules, parseSheet } from './parse.ts';
import { inlineCommands } from './prose.ts';

/** Raise this with any change that gives a text other steps or other ids, and keep the rules of the last revision below. */
export const CURRENT_REVISION = 2;

const FIRST_RULES: Rules = {
  readsTabOptions: false,
  respell: (block) => block,
  inlineCommands,
  setAside: (parts) => parts,
  addImplied: (parts) => parts,
};

export function parseSavedSheet(text: string, name: string, reading: NonNullable<SavedSheet['reading']>): Sheet | SheetProblem {
  const { revision = 1, corrections } = reading;
  return parseSheet(text, name, corrections, revision === 1 ? FIRST_RULES : CURRENT_RULES);
}
