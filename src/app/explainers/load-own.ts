// Downloads an explainer for a reader, with the words of their own site.
import type { Language } from '#lib/base/languages.ts';
import { CORE_TOPICS } from '#app/lessons/content/course.ts';
import { DEFAULT_CHOICES } from '#app/lessons/site/site.ts';
import { siteChoices } from '#app/lessons/site/store.ts';
import type { Explainer } from './explainer.ts';
import { loadExplainer } from './load.ts';

/** The page compares explainers by identity. */
const byIdAndWords = new Map<string, Explainer>();

export async function loadOwnExplainer(id: string, language: Language): Promise<Explainer> {
  const { words } = siteChoices(language);
  if (words === DEFAULT_CHOICES.words || !CORE_TOPICS.includes(id)) return loadExplainer(id);

  // Replacing the words needs the YAML parser, without which an explainer opens.
  const [explainer, { withWords }] = await Promise.all([loadExplainer(id), import('./site-words.ts')]);
  const key = `${id} ${words}`;
  const own = byIdAndWords.get(key) ?? withWords(explainer, words);
  byIdAndWords.set(key, own);
  return own;
}
