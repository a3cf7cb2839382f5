// Downloads an explainer with the words that its site should show.
import type { Language } from '#lib/base/languages.ts';
import { CORE_TOPICS } from '#app/lessons/content/course.ts';
import { DEFAULT_CHOICES, SAMPLE_WORDS } from '#app/lessons/site/site.ts';
import { siteChoices } from '#app/lessons/site/store.ts';
import type { Explainer } from './explainer.ts';
import { loadExplainer } from './load.ts';

/** The page compares explainers by identity. */
const byIdAndWords = new Map<string, Explainer>();

const showsSite = (explainer: Explainer): boolean => JSON.stringify(explainer).includes(DEFAULT_CHOICES.words);

/** Without words, the site has the sample's. */
export async function loadExplainerWithWords(id: string, language: Language, words = SAMPLE_WORDS[language]): Promise<Explainer> {
  const explainer = await loadExplainer(id);
  if (words === DEFAULT_CHOICES.words || !showsSite(explainer)) return explainer;

  // Replacing the words needs the YAML parser, without which an explainer opens.
  const { withWords } = await import('./site-words.ts');
  const key = `${id} ${words}`;
  const own = byIdAndWords.get(key) ?? withWords(explainer, words);
  byIdAndWords.set(key, own);
  return own;
}

/** A topic of the core path shows the reader's own words. */
export function loadOwnExplainer(id: string, language: Language): Promise<Explainer> {
  return loadExplainerWithWords(id, language, CORE_TOPICS.includes(id) ? siteChoices(language).words : undefined);
}
