// Splits a text in any mix of languages into the words of the index.
import { FILLERS, SIMPLIFIED_CHARACTERS, SYNONYMS } from './vocabulary.ts';

export const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text);

const withoutSpaces = (phrase: string): string => phrase.replaceAll(' ', '');

const REWRITES: readonly (readonly [string, string])[] = [
  ...FILLERS.map((filler) => [filler, ''] as const),
  ...SYNONYMS.flatMap((spellings) => spellings.map((spelling) => [spelling, spellings[0] ?? ''] as const)),
];
const REPLACEMENTS = new Map(REWRITES.map(([phrase, replacement]) => [withoutSpaces(phrase), replacement]));

/** The longest phrase comes first, so that 服务账号 is not read as 服务. */
const PHRASES = REWRITES.map(([phrase]) => phrase).toSorted((a, b) => b.length - a.length);
const CHINESE_PHRASES = PHRASES.filter(isChinese).join('|').replaceAll(' ', ' ?');
const ENGLISH_PHRASES = PHRASES.filter((phrase) => !isChinese(phrase)).join('|');
const PHRASE = new RegExp(String.raw`(${CHINESE_PHRASES})|\b(${ENGLISH_PHRASES})(?:s|(?<=ss)es)?\b`, 'g');

/** Removes an English ending, so that "scale", "scales", "scaled" and "scaling" all become "scal". */
function stemOf(word: string): string {
  return word
    .replace(/(..)ie[sd]$/, '$1y')
    .replace(/(..[^su])s$/, '$1')
    .replace(/(...)(?:ing|ed|e)$/, '$1')
    .replace(/(..)([gnpt])\2$/, '$1$2');
}

export interface LocatedWord {
  readonly word: string;
  readonly start: number;
  readonly end: number;
}

/** Matches a word in any alphabet, or a run of Chinese characters. */
const WORD_RUN = /(?:(?!\p{Script=Han})[\p{L}\p{M}\d]){2,}|\p{Script=Han}+/gu;

/** Takes English as stems and Chinese as overlapping pairs, and skips single characters. `offset` is the text's place in a longer one. */
function plainWordsIn(text: string, offset: number): readonly LocatedWord[] {
  return [...text.matchAll(WORD_RUN)].flatMap(({ 0: run, index }) => {
    const start = offset + index;
    if (!isChinese(run)) return { word: stemOf(run), start, end: start + run.length };
    return Array.from({ length: run.length - 1 }, (_, at) => ({ word: run.slice(at, at + 2), start: start + at, end: start + at + 2 }));
  });
}

/** Rewrites known phrases, drops fillers, and returns the words with their places in the text. */
export function locateWords(text: string): readonly LocatedWord[] {
  const spaced = text.toLowerCase().replaceAll(/[\s_'’-]/g, ' ');
  const words: LocatedWord[] = [];
  let position = 0;

  for (const { 0: phrase, 1: chinese, 2: english, index } of spaced.matchAll(PHRASE)) {
    words.push(...plainWordsIn(spaced.slice(position, index), position));
    position = index + phrase.length;

    const replacement = REPLACEMENTS.get(withoutSpaces(chinese ?? english ?? '')) ?? '';
    for (const { word } of plainWordsIn(replacement, 0)) words.push({ word, start: index, end: position });
  }
  return [...words, ...plainWordsIn(spaced.slice(position), position)];
}

export function normalized(text: string): string {
  const lowerCase = text.normalize('NFKC').toLowerCase();
  return lowerCase.replaceAll(/\p{Script=Han}/gu, (character) => SIMPLIFIED_CHARACTERS.get(character) ?? character);
}

/** Example: "k8s的主节点有几台机器" gives `kubernet`, `controlplan`, `几台` and `machin`. */
export function wordsOf(text: string): readonly string[] {
  return locateWords(normalized(text).replaceAll(/[\s_-]+/g, ' ')).map(({ word }) => word);
}

/** The English words that are rewritten. The index lacks them, but a typing slip may have meant one. */
export const REWRITTEN_WORDS: readonly string[] = PHRASES.filter((phrase) => /^[a-z]{4,}$/.test(phrase));
