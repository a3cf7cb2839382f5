// Turns the entries of a lecture into what is shown of them.
import type { Explainer } from '#app/explainers/explainer.ts';
import { loadExplainerWithWords } from '#app/explainers/load-own.ts';
import type { Lecture } from '#app/lectures/lecture.ts';
import { lectureDemo } from '#app/lectures/ready/demo.ts';
import { partTexts } from '#app/lectures/ready/text.ts';
import type { SlidePlace } from '#app/lectures/state.ts';
import { slidesIn } from '#app/sheets/slides/markdown.ts';
import { usePreferences } from '../../../kit/preferences.ts';

export type LectureSlide = ReturnType<typeof slidesIn>[number];

/** Returns a ready lecture's slides on one side of an entry, in the page's language. Other lectures have none. */
export function slidesOf({ readyId }: Lecture, index: number, side: SlidePlace['side']): readonly LectureSlide[] {
  const part = readyId && partTexts(readyId, usePreferences.getState().language)[index];
  return part ? part[side].flatMap((markdown) => slidesIn(markdown)) : [];
}

/** The entry must not be a teacher's own. Without words, the site has the sample's. */
export async function loadEntryExplainer({ readyId, entries }: Lecture, index: number, words: string): Promise<Explainer> {
  const { language } = usePreferences.getState();
  const explainer = await loadExplainerWithWords(entries[index]?.id ?? '', language, words.trim() || undefined);
  return readyId ? lectureDemo(readyId, index, explainer) : explainer;
}
