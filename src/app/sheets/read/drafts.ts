// The parts of a sheet while it is being read, and the ways to look at a part's neighbours.
import type { Command, Listing, SheetFile, Unused, UnusedReason } from '../sheet.ts';
import type { HeadingBlock } from './blocks.ts';
import { ANNOUNCES_OUTPUT, ASKS_NO_CHANGE } from './phrases.ts';
import type { Aside } from './source.ts';

export interface Sentence {
  readonly line: number;
  /** Without Markdown's marks. */
  readonly text: string;
  /** The targets of its links. */
  readonly links?: readonly string[];
}

export interface Passage {
  readonly kind: 'prose';
  readonly markdown: string;
  readonly sentences: readonly Sentence[];
  readonly aside: Aside | undefined;
}

/** Code without commands. It will become a file, output, or not used. */
export interface Code {
  readonly kind: 'code';
  readonly line: number;
  readonly text: string;
  readonly language: string;
  /** The text after its opening fence. */
  readonly info: string;
  /** It stands below a command in the same block, or its block says that it is output. */
  readonly isPrinted: boolean;
  readonly aside: Aside | undefined;
}

export type Draft = HeadingBlock | Passage | Code | Command | SheetFile | Listing | Unused;

/** The most parts between two that belong together, such as a manifest and the command that applies it. */
const REACH = 16;
const ANNOUNCEMENT_LENGTH = 80;
const SENTENCE_MAX = 300;

export const commandAt = (line: number, text: string, prompt = ''): Command => ({ kind: 'command', line, text, prompt, printed: '' });

/** Sets a step aside. The user can take it back with one click. */
export function offered(step: Command | SheetFile, reason: UnusedReason): Unused {
  return { kind: 'unused', reason, line: step.line, text: step.text.trimEnd(), offer: [step] };
}

/** Returns a part's command, even if it is only offered. Either kind tells what the author calls a file. */
export function commandIn(part: Draft | undefined): Command | undefined {
  const step = part?.kind === 'unused' ? part.offer?.at(-1) : part;
  return step?.kind === 'command' ? step : undefined;
}

/** Comments, and the offers for a sentence, do not separate the parts around them. */
const isRemark = (part: Draft): boolean =>
  part.kind === 'unused' && ['comment', 'commentedOut', 'hidden', 'inSentence', 'applySentence', 'taskSentence'].includes(part.reason);

export const partsWithin = (parts: readonly Draft[], index: number): readonly Draft[] => parts.slice(index + 1, index + 1 + REACH);

export const partsAfter = (parts: readonly Draft[], index: number): readonly Draft[] =>
  partsWithin(parts, index).filter((part) => !isRemark(part));

/** The nearest part comes first. */
export const partsBefore = (parts: readonly Draft[], index: number): readonly Draft[] =>
  parts
    .slice(Math.max(0, index - REACH), index)
    .filter((part) => !isRemark(part))
    .toReversed();

/** Returns the first of some parts, or the second if the first is prose such as "Paste this". */
export const beyondProse = ([first, second]: readonly Draft[]): Draft | undefined => (first?.kind === 'prose' ? second : first);

export const commentWords = (text: string): string => text.replaceAll(/^[#/ ]+/gm, '').replaceAll('\n', ' ');

/** Returns the comment or the sentence that introduces a part. */
export function leadOf(parts: readonly Draft[], index: number): string {
  const previous = parts[index - 1];
  if (previous?.kind === 'unused' && previous.reason === 'comment') return commentWords(previous.text);

  const [before] = partsBefore(parts, index);
  return before?.kind === 'prose' ? (before.sentences.at(-1)?.text ?? '') : '';
}

/** Whether a sentence ends by introducing printed output. */
export const announcesOutput = (sentence: string): boolean => ANNOUNCES_OUTPUT.test(sentence.slice(-ANNOUNCEMENT_LENGTH));

/** Lists the sentences of prose or of a comment that may tell the reader to do something. */
export function instructionsIn(part: Draft): readonly Sentence[] {
  const isComment = part.kind === 'unused' && part.reason === 'comment';
  const sentences = isComment ? [{ line: part.line, text: commentWords(part.text) }] : part.kind === 'prose' ? part.sentences : [];
  return sentences.filter(({ text }) => !ASKS_NO_CHANGE.test(text));
}

export const shortened = (text: string): string => (text.length > SENTENCE_MAX ? `${text.slice(0, SENTENCE_MAX)}…` : text);
