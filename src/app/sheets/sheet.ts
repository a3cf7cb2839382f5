// A sheet is somebody's own lab or slides in Markdown. Each line of its code is a command, a file, output, or not used.
import type { Deck } from './read/deck/deck.ts';
import type { Source } from './read/source.ts';

export interface Prose {
  readonly kind: 'prose';
  readonly markdown: string;
  /** It is in the speaker's notes. */
  readonly isNote?: true;
}

/** A part that the reader has classed. Its text has one line for each line of the Markdown. */
interface Classed {
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
  /** Names the part in the user's corrections. A part without one cannot be corrected. */
  readonly id?: string;
}

/** The output that the author has printed, or the lines of a file that an edit is about. */
export interface Listing extends Classed {
  readonly kind: 'listing';
  readonly role: 'output' | 'excerpt';
}

/** A change that the reader has to make in the editor. */
export interface Edit {
  /** The author's sentence about it. */
  readonly instruction: string;
  /** The lines that the author shows. */
  readonly excerpt: string;
  /** Set if the sentence is the only source of the step. */
  readonly name?: string;
}

export interface Command extends Classed {
  readonly kind: 'command';
  /** The author's prompt, such as `$` or `[root@master ~]#`; empty if the line has none. */
  readonly prompt: string;
  /** The output that the author shows below it. */
  readonly printed: string;
  /** Set if the command opens the editor. */
  readonly edit?: Edit;
  /** The sheet has a sentence, and not this command. */
  readonly isImplied?: true;
  /** The text before it sends the reader out of a pod's shell, or to another terminal. */
  readonly leavesShell?: true;
}

export interface SheetFile extends Classed {
  readonly kind: 'file';
  /** Relative to the terminal's directory. */
  readonly name: string;
}

/** The reasons why lines are not used, each with whether they might be a step. `app/i18n/en/sheets.ts` explains them. */
const MIGHT_BE_STEP = {
  comment: false,
  hidden: false,
  shown: false,
  opensFile: false,
  corrected: false,
  commentedOut: true,
  inSentence: true,
  warned: true,
  alternative: true,
  otherTab: true,
  notes: true,
  maybeNotes: true,
  synopsis: true,
  unclear: true,
  script: true,
  fragment: true,
  noName: true,
  notApplied: true,
  editSentence: true,
  applySentence: true,
  taskSentence: true,
} as const;

export type UnusedReason = keyof typeof MIGHT_BE_STEP;

/** Code, or a sentence about a file, that neither the clicker nor a rehearsal runs. */
export interface Unused extends Classed {
  readonly kind: 'unused';
  readonly reason: UnusedReason;
  /** The steps that take its place if the user says so. Without them, its text is read as commands or as a manifest. */
  readonly offer?: readonly (Command | SheetFile)[];
}

export type Part = Prose | Listing | Unused | Command | SheetFile;

/** A stop of the clicker. `index` counts the steps of the whole sheet. */
export type Step<Kind = Command | SheetFile> = Kind & { readonly index: number; readonly chapter: number };

export interface SheetChapter {
  readonly title: string;
  /** The heading's level; 0 if the chapter has no heading of its own, like a further slide about the same subject. */
  readonly level: number;
  readonly parts: readonly (Prose | Listing | Unused | Step)[];
  /** Its lines as the author wrote them. The reader of release 1.4.0 does not keep them. */
  readonly source?: Source;
}

export interface Sheet {
  readonly title: string;
  readonly chapters: readonly SheetChapter[];
  readonly steps: readonly Step[];
  readonly deck?: Deck;
}

export type SheetProblem = 'tooLong' | 'tooManyParts';

export const mightBeStep = ({ reason }: Unused): boolean => MIGHT_BE_STEP[reason];

export const unusedParts = ({ chapters }: Sheet): readonly Unused[] =>
  chapters.flatMap(({ parts }) => parts.filter((part) => part.kind === 'unused'));

export const hasCommands = ({ steps }: Sheet): boolean => steps.some(({ kind }) => kind === 'command');

/** Joins continued lines, and leaves out the rest of a long text. */
export const firstLineOf = (text: string): string =>
  text
    .replaceAll(/ *\\\n\s*/g, ' ')
    .split('\n', 1)
    .join();
