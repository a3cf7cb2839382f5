// Finds the glossary's terms that the core path shows before it has introduced them.
// A term is introduced by the sentence that explains it, which marks it as `**term**`. Each language is followed separately.
import { paragraphsOf } from '#app/explainers/explainer.ts';
import { plainText, spansOf } from '#app/explainers/markup.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import { findTerms } from '#app/lessons/glossary/find-terms.ts';
import { readExplainer } from '../../tools/explainer-files.ts';
import { type Passage, type Place, corePathPassages } from './path-texts.ts';

/** The names of the glossary's terms that have been introduced, in each language. */
export type KnownTerms = Readonly<Record<Language, ReadonlySet<string>>>;

/** A picture has a component's job beside its name, and a caption says what it does. That introduces it there. */
export const COMPONENT_TERMS: ReadonlySet<string> = new Set([
  'API server',
  'etcd',
  'controller',
  'controller manager',
  'scheduler',
  'kubelet',
  'kube-proxy',
  'container runtime',
  'CNI',
  'CSI',
]);

/** A quoted line of YAML, such as `type: NodePort`. */
const QUOTED_YAML = /`(?:- )?[\w.]+:(?: [^`]*)?`/g;
/** A value that the page fills in, such as `$KNOB(node)` or `$SEEN(count|pod|pods)`. The words for a count are shown. */
const PLACEHOLDER = /\$(?:KNOB|SEEN)\([\w.]+([^)]*)\)/g;
const SENTENCE_END = /(?<=[.?!]\s|[。？！])/;

const shownText = (markup: string): string => plainText(markup.replaceAll(QUOTED_YAML, '…').replaceAll(PLACEHOLDER, '…$1'));

/** Lists the terms in a text. `context` is the paragraph that decides the sense of an ambiguous word. */
export function termsIn(text: string, context = text): readonly string[] {
  return findTerms(text, context).flatMap(({ term }) => term?.name ?? []);
}

/** Lists the terms in a plain text that are not known yet. */
export function unexplainedTerms(text: string, known: KnownTerms, language: Language): readonly string[] {
  return termsIn(text).filter((name) => !known[language].has(name));
}

function markedTerms(markup: string, context: string): readonly string[] {
  return spansOf(markup).flatMap(({ type, text }) => (type === 'term' ? termsIn(text, context) : []));
}

/** Lists the terms that the stop's own “Go deeper” text explains, beside the picture that shows them. */
export function termsExplainedAt(place: Place, language: Language): readonly string[] {
  if (!('topic' in place) || typeof place.stop !== 'number') return [];

  const aside = paragraphsOf(readExplainer(place.topic))[place.stop - 1]?.aside?.[language] ?? '';
  return markedTerms(aside, shownText(aside));
}

/** Lists the terms that a paragraph uses in a sentence before the one that introduces them, or without introducing them. */
export function earlyTerms(markup: string, known: ReadonlySet<string>): readonly string[] {
  const context = shownText(markup);
  const introduced = new Set(known);
  const early = new Set<string>();

  for (const sentence of markup.split(SENTENCE_END)) {
    for (const name of markedTerms(sentence, context)) introduced.add(name);
    for (const name of termsIn(shownText(sentence), context)) if (!introduced.has(name)) early.add(name);
  }
  return [...early];
}

function withTermsOf(markup: string, known: ReadonlySet<string>): ReadonlySet<string> {
  return new Set([...known, ...markedTerms(markup, shownText(markup))]);
}

export interface EarlyUse {
  readonly place: Place;
  readonly terms: readonly string[];
  readonly text: string;
}

interface ReadPassage extends Passage {
  /** The terms that are known once the passage's prose has been read. */
  readonly known: KnownTerms;
  readonly earlyUses: readonly EarlyUse[];
}

function readPassage(passage: Passage, before: KnownTerms): ReadPassage {
  const known = { ...before };
  const uses: EarlyUse[] = [];

  for (const language of LANGUAGES) {
    for (const { [language]: text } of passage.prose) {
      uses.push({ place: passage.place, text, terms: earlyTerms(text, known[language]) });
      known[language] = withTermsOf(text, known[language]);
    }
    for (const { [language]: text } of passage.beside)
      uses.push({ place: passage.place, text, terms: unexplainedTerms(shownText(text), known, language) });
  }
  return { ...passage, known, earlyUses: uses.filter(({ terms }) => terms.length > 0) };
}

/** Reads passages in order, as a student who knows no term at first. */
export function readPassages(passages: readonly Passage[]): readonly ReadPassage[] {
  const read: ReadPassage[] = [];
  for (const passage of passages) read.push(readPassage(passage, read.at(-1)?.known ?? inEachLanguage(() => new Set<string>())));
  return read;
}

let corePath: readonly ReadPassage[] | undefined;

const readCorePath = (): readonly ReadPassage[] => (corePath ??= readPassages(corePathPassages()));

/** Lists the texts of the core path that show a term too early. */
export function earlyUsesOnCorePath(): readonly EarlyUse[] {
  return readCorePath().flatMap(({ earlyUses }) => earlyUses);
}

export const placeName = (place: Place): string =>
  'topic' in place ? `${place.topic}, stop ${place.stop}` : `${place.lesson}, task ${place.task}`;

/** Returns the terms that are known at the end of a stop or a task, or during one part of it. */
export function termsKnownAt(place: Place, part?: Passage['part']): KnownTerms {
  const passage = readCorePath().findLast((each) => placeName(each.place) === placeName(place) && (part ?? each.part) === each.part);
  if (!passage) throw new Error(`${placeName(place)} is not on the core path`);
  return passage.known;
}
