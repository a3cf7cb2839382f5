// Explains the refusals of a project, for its marks and for `wheelhouse trial`.
import i18next from 'i18next';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import chinese from '#app/i18n/zh-CN/advice.ts';
import { placeIn } from '#app/project/places.ts';
import type { FileText } from '#protocol/index.ts';
import type { Judgement } from '#protocol/review.ts';
import type { Language, TranslatedLanguage } from '#lib/base/languages.ts';
import { type Refusal, examineFiles } from './refusal.ts';
import { remedyFor } from './remedies.ts';
import { inLanguage } from './texts.ts';

/** The page has loaded only its own language, and a mark needs all of them. */
const TRANSLATIONS: Readonly<Record<TranslatedLanguage, object>> = { 'zh-CN': chinese };
for (const [language, texts] of Object.entries(TRANSLATIONS)) i18next.addResourceBundle(language, 'advice', texts);

export interface ProjectRefusal extends Judgement, Pick<Refusal, 'place' | 'refused'> {
  /** In each language, because marks are stored. A stored mark lacks the languages that were added since. */
  readonly advice?: Readonly<Partial<Record<Language, string>>> | undefined;
}

async function explain(judgement: Judgement, files: readonly FileText[]): Promise<ProjectRefusal> {
  const { reason, problem } = judgement;
  const place = placeIn(files, judgement);
  if (reason.code !== 'refused') return { ...judgement, place, refused: [] };

  const { refused, advise } = await examineFiles(files, problem ? [problem] : []);
  const sentence = (): string | undefined => advise().sentence ?? remedyFor(reason.params.message);
  const advice = inEachLanguage((language) => inLanguage(language, sentence));
  return { ...judgement, place: advise().place ?? place, refused, advice };
}

/** `applies` is the judgement of that check. Its own error comes first. */
export function explainProject(applies: Judgement | undefined, files: readonly FileText[]): Promise<readonly ProjectRefusal[]> {
  const errors = applies && applies.verdict !== 'met' ? [applies, ...(applies.otherRefusals ?? [])] : [];
  return Promise.all(errors.map((error) => explain(error, files)));
}
