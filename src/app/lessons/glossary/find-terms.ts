// Finds glossary terms in running text, each in the sense that it has there.
import { AMBIGUOUS_WORDS, PLAIN_PHRASES } from './senses.ts';
import { TERMS, type Term } from './terms.ts';

export interface TextPart {
  readonly text: string;
  readonly term?: Term;
}

const HAN = /\p{Script=Han}/u;

function formsOf(spelling: string): readonly string[] {
  if (HAN.test(spelling)) return [spelling];
  const cases = [spelling, spelling.charAt(0).toUpperCase() + spelling.slice(1)];
  return cases.flatMap((each) => [each, each + (each.endsWith('s') ? 'es' : 's')]);
}

/** Pairs every form of some spellings, which are separated by `|`, with a value. */
function byForm<T>(spellings: string, value: T): readonly (readonly [string, T])[] {
  return spellings
    .split('|')
    .filter((spelling) => spelling !== '')
    .flatMap(formsOf)
    .map((form) => [form, value]);
}

const TERM_BY_FORM: ReadonlyMap<string, Term | undefined> = new Map([
  ...TERMS.flatMap((term) => byForm<Term | undefined>(`${term.name}|${term.aliases}`, term)),
  ...byForm(PLAIN_PHRASES, undefined),
]);
const AMBIGUOUS_BY_FORM = new Map(AMBIGUOUS_WORDS.flatMap((word) => byForm(word.spellings, word)));

/** The longest form wins, so that "liveness probe" is not read as "probe", nor "etcd 集群" as "etcd". */
const FORMS = [...TERM_BY_FORM.keys()].toSorted((a, b) => b.length - a.length);
const UNSPACED = FORMS.filter((form) => HAN.test(form)).join('|');
const SPACED = FORMS.filter((form) => !HAN.test(form)).join('|');
const LETTER = String.raw`\w\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}`;
/** In a language with spaces, a term must stand alone: `node-1` and `pod.yaml` are names. */
const PATTERN = new RegExp(String.raw`${UNSPACED}|(?<![${LETTER}./=-])(?:${SPACED})(?![${LETTER}/=-]|\.\w)`, 'gu');
const SENTENCE_END = /[.?!]\s|[。？！]/;

function sentenceAt(text: string, index: number): string {
  return `${text.slice(0, index).split(SENTENCE_END).at(-1)}${text.slice(index).split(SENTENCE_END, 1)[0]}`;
}

/** Returns the term that a form means. The narrowest of `surroundings` with a cue decides, and cues that disagree leave it unexplained. */
function termOf(form: string, surroundings: readonly string[]): Term | undefined {
  const word = AMBIGUOUS_BY_FORM.get(form);
  for (const around of surroundings) {
    const [sense, rival] = word?.senses.filter(({ cue }) => cue.test(around)) ?? [];
    if (sense) return rival ? undefined : TERMS.find(({ name }) => name === sense.term);
  }
  return word?.needsCue ? undefined : TERM_BY_FORM.get(form);
}

/**
 * Splits a text at the first mention of each term. Joining the parts gives the original text. If the text is a piece of a paragraph,
 * `context` is that paragraph.
 */
export function findTerms(text: string, context = text): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: form, index } of text.matchAll(PATTERN)) {
    const term = termOf(form, [sentenceAt(text, index), context]);
    if (!term || parts.some((part) => part.term === term)) continue;
    if (index > end) parts.push({ text: text.slice(end, index) });
    parts.push({ text: form, term });
    end = index + form.length;
  }
  return end < text.length ? [...parts, { text: text.slice(end) }] : parts;
}
