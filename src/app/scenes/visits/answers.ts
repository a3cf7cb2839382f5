// The answers on their way back: when they travel, and the words that they carry.
import type { ClusterVisit } from '#protocol/cluster.ts';
import type { Cue, Span } from '../motion/motion.ts';

const WORD = /[\p{Script=Han}]|[\p{L}\p{N}]+(?:[.,]\d+)?|./gu;
const CARRIED_LETTERS_MAX = 8;
const POD_SUFFIX_LETTERS = 5;

/**
 * Returns the words by which an answer differs from the other answers. It carries these on its way back.
 *
 * Example: among `today: 10` and `today: 20`, the first carries `10`. If all are alike, it carries nothing.
 */
function differingWords(own: string, all: readonly string[]): string {
  const words = own.match(WORD) ?? [];
  const others = all.filter((text) => text !== own).map((text) => text.match(WORD) ?? []);

  const first = words.findIndex((word, index) => others.some((other) => other[index] !== word));
  const last = words.findLastIndex((word, index) => others.some((other) => other.at(index - words.length) !== word));
  if (first < 0) return '';

  const letters = Array.from(
    words
      .slice(first, Math.max(first, last) + 1)
      .join('')
      .trim(),
  );
  // A Chinese letter is twice as wide.
  const most = /\p{Script=Han}/u.test(letters.join('')) ? CARRIED_LETTERS_MAX / 2 + 1 : CARRIED_LETTERS_MAX;
  if (letters.length <= most) return letters.join('');

  // Names that differ in a long part, as those of pods do, are known by their ends.
  return first > 0 ? `…${letters.slice(-Math.min(POD_SUFFIX_LETTERS, most - 1)).join('')}` : `${letters.slice(0, most - 1).join('')}…`;
}

const textOf = ({ reply }: ClusterVisit): string => reply?.lines.join(' ') ?? '';

/** @param among the visits whose answers the viewer compares */
export function carriedWords(visit: ClusterVisit, among: readonly ClusterVisit[]): string {
  const texts = new Set(among.filter(({ failure }) => !failure).map(textOf));
  return differingWords(textOf(visit), [...texts]);
}

const FIRST_LETTERS_MAX = 20;

/** Returns the beginning of the answer to the user's own request. */
export function firstWords([first]: readonly string[] = []): string | undefined {
  const letters = Array.from(first ?? '');
  return letters.length > FIRST_LETTERS_MAX ? `${letters.slice(0, FIRST_LETTERS_MAX - 1).join('')}…` : first;
}

/** The share of a call's hold in which its answer travels back. */
const ANSWER_SHARE = 0.8;

export const answerSpanOf = ({ arrivalMs, endMs }: Cue): Span => ({
  startMs: arrivalMs,
  endMs: arrivalMs + (endMs - arrivalMs) * ANSWER_SHARE,
});
