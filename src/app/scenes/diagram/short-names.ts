// Shortens the name of a workload, a Service or a disk by what tells it from its neighbours.
import { memoize } from '#lib/base/memoize.ts';
import type { Fits } from './names.ts';

interface Word {
  readonly text: string;
  /** The separator before it, if it has one. */
  readonly separator: string;
  /** The letters that are still written: `kept` of them, after the first `skipped`. */
  skipped: number;
  kept: number;
}

/** Words that say what kind of thing it is, which its shape shows too. */
const KIND_WORDS: ReadonlySet<string> = new Set(
  'service svc server deployment deploy depl statefulset daemonset app pod pvc pv claim volume data'.split(' '),
);
/** A word begins at a separator, or is an ending that is often joined on: `shop|-api`, `cart|service`. */
const WORD_STARTS = /(?=[-._/])|(?<=[a-z]{2})(?=(?:service|server|api)$)/;
const ORDINAL = /-\d{1,3}$/;
/** Fewer letters cannot be recognised as a word, so they are the last resort. */
const READABLE_LETTERS = 3;

function wordsOf(name: string): Word[] {
  return name.split(WORD_STARTS).map((part) => {
    const text = part.replace(/^[-._/]/, '');
    return { text, separator: part.slice(0, part.length - text.length), skipped: 0, kept: text.length };
  });
}

/** Writes the kept letters, with one ellipsis for each gap. */
function formOf(words: readonly Word[]): string {
  const parts = words.map(({ text, separator, skipped, kept }) => {
    const [before, after] = [skipped > 0, skipped + kept < text.length].map((isGap) => (isGap ? '…' : ''));
    return `${separator}${before}${text.slice(skipped, skipped + kept)}${after}`;
  });
  return parts.join('').replaceAll(/(?:[-._/]?…[-._/]?)+/g, '…');
}

/** Whether a reader could take a form for a name: `shop…` could be `shop`, `shop-db` or `shopper`. */
function couldBe(form: string, name: string): boolean {
  const [start = '', ...rest] = form.split('…');
  const end = rest.pop();
  if (end === undefined) return form === name;

  let position = name.startsWith(start) ? start.length : Infinity;
  for (const part of rest) {
    const found = name.indexOf(part, position);
    position = found < 0 ? Infinity : found + part.length;
  }
  return name.endsWith(end) && position <= name.length - end.length;
}

/** Takes letters out of a name step by step, and collects each form that could be no neighbour's. */
class Shortening {
  readonly forms: string[];
  private readonly words: readonly Word[];
  private readonly neighbourWords: readonly (readonly string[])[];
  private readonly rivals: readonly string[];

  constructor(name: string, neighbours: readonly string[]) {
    this.forms = [name];
    this.words = wordsOf(name);
    this.neighbourWords = neighbours.map((neighbour) => wordsOf(neighbour).map(({ text }) => text));

    // `shop-db` has all the words of `shop`, so it is for `shop-db` to show the difference.
    const extendsName = (words: readonly string[] = []): boolean =>
      words.length > this.words.length && this.words.every(({ text }) => words.includes(text));
    this.rivals = neighbours.filter((_, index) => !extendsName(this.neighbourWords[index]));
  }

  /** Cuts a word down to some letters, unless the name could then be a rival's. */
  private cut(word: Word, letters: number, skipped = word.skipped): void {
    const before = { ...word };
    Object.assign(word, { kept: Math.min(word.kept, letters), skipped });

    const form = formOf(this.words);
    const isTelling = this.words.some(({ kept }) => kept > 0) && !this.rivals.some((rival) => couldBe(form, rival));
    if (!isTelling) Object.assign(word, before);
    else if (form.length < (this.forms.at(-1) ?? '').length) this.forms.push(form);
  }

  /** Whether the other words are enough to know the thing by. `…v2` and `…service` are not. */
  private isReadableWithout(word: Word): boolean {
    return this.words.some((other) => other !== word && other.kept >= READABLE_LETTERS && !KIND_WORDS.has(other.text));
  }

  /** Drops the words that neighbours have too, the most common first. */
  dropSharedWords(): void {
    const usesOf = ({ text }: Word): number => this.neighbourWords.filter((words) => words.includes(text)).length;
    const weightOf = (word: Word): number => usesOf(word) + (KIND_WORDS.has(word.text) ? 1 / 2 : 0);

    const shared = this.words.filter((word) => weightOf(word) > 0).sort((a, b) => weightOf(b) - weightOf(a));
    for (const word of shared) {
      const isInMostNames = usesOf(word) > this.neighbourWords.length / 2;
      if (isInMostNames || this.isReadableWithout(word)) this.cut(word, 0);
    }
  }

  /** Cuts the words from the last to the first, each down to `leastLetters`. A word that is not needed then goes altogether. */
  trimWords(leastLetters: number): void {
    for (const word of this.words.toReversed()) {
      // An ellipsis is wider than the one letter that it would replace.
      for (let letters = word.text.length - 2; letters >= leastLetters; letters--) this.cut(word, letters);
      if (this.isReadableWithout(word)) this.cut(word, 0);
    }
  }

  /** Takes letters from the start too, which leaves only those at which the name differs. */
  trimStarts(): void {
    for (const word of this.words) {
      for (let letters = word.kept - 1; letters >= 0; letters--) this.cut(word, letters, word.skipped + word.kept - letters);
    }
  }
}

/** The key is a name and then its neighbours, each on a line. */
const formsByKey = memoize((key: string): readonly string[] => {
  const [name = '', ...neighbours] = key.split('\n');
  const shortening = new Shortening(name, neighbours);

  shortening.dropSharedWords();
  shortening.trimWords(READABLE_LETTERS);
  shortening.trimWords(1);
  shortening.trimStarts();
  return shortening.forms;
}, 1000);

/**
 * Lists the ways to write a name, from the whole name to the shortest. No neighbour has any of these forms, so each thing may take the
 * longest that fits its own room. An ordinal always stays. The name itself may be among the neighbours.
 *
 * Example: beside `shop-cart-service`, `shop-checkout-service` has `…checkout-service`, `…checkout…`, `…checko…` and so on.
 */
export function shortForms(name: string, neighbours: readonly string[]): readonly string[] {
  const [ordinal = ''] = ORDINAL.exec(name) ?? [];
  const stem = name.replace(ORDINAL, '');
  const others = new Set(neighbours.map((neighbour) => neighbour.replace(ORDINAL, '')));
  others.delete(stem);

  return formsByKey([stem, ...others].join('\n')).map((form) => form + (form.endsWith('…') ? ordinal.slice(1) : ordinal));
}

/** Returns the longest of a name's `shortForms` that fits, or else the shortest. */
export function shortName(name: string, neighbours: readonly string[], fits: Fits): string {
  const forms = shortForms(name, neighbours);
  return forms.find(fits) ?? forms.at(-1) ?? name;
}
