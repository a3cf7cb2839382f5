// Puts a rubric's items, the reasons for its marks and the problems of a project into words.
import type { TFunction } from 'i18next';
import type { Language } from '#app/i18n/index.ts';
import { type TrialWords, causeSentence, trialTitle } from '#app/scenes/trials/words.ts';
import { MAX_ENTRIES } from '#app/project/open/list-files.ts';
import { MAX_FILES } from '#app/project/open/read-files.ts';
import { PROJECT_LIMITS, type ProjectProblem } from '#app/project/project.ts';
import type { ItemMark } from './marks.ts';
import type { RubricItem } from './rubric.ts';

export interface ProjectWording {
  readonly t: TFunction<'rubric'>;
  readonly trials: TrialWords;
  /** Chooses among the stored translations of a mark's advice. */
  readonly language?: Language;
}

type Translation = Pick<ProjectWording, 't'>;

export const itemText = ({ check, min = 1 }: RubricItem, { t }: Translation): string => t(`items.${check}.text`, { replace: { min } });

export const shortItemText = ({ check }: RubricItem, { t }: Translation): string => t(`items.${check}.short`);

export function joinSentences(sentences: readonly (string | false | undefined)[], { t }: Translation): string {
  const [start = '', ...rest] = sentences.filter((sentence) => typeof sentence === 'string' && sentence !== '').map(String);
  return rest.reduce((first, second) => t('both', { first, second }), start);
}

export function reasonText({ reason, finding, weakness, trial, advice }: Omit<ItemMark, 'check'>, wording: ProjectWording): string {
  const { t, trials } = wording;
  const lookAlike = reason.code === 'refused' ? reason.params.lookAlike : undefined;
  return joinSentences(
    [
      lookAlike && t(`lookAlike.${lookAlike.kind}`, { line: lookAlike.line }),
      advice?.[wording.language ?? 'en'] ?? advice?.en,
      reason.code !== 'cause' && String(t(`reasons.${reason.code}`, { replace: reason.params })),
      trial && t('label', { title: trialTitle(trial, trials) }),
      finding && trials.sentenceOf(finding),
      weakness && causeSentence(weakness, trials),
    ],
    wording,
  );
}

export function projectProblemText(problem: ProjectProblem, { t }: Translation): string {
  return t(`problems.${problem}`, { replace: { ...PROJECT_LIMITS, files: MAX_FILES, entries: MAX_ENTRIES } });
}
