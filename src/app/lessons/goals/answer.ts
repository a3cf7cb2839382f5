// Goal: the student has entered the right answer in a text box.
import type { Answer } from '#protocol/index.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { defineGoal, outputIn, tryCommand } from './kind.ts';

/** Ignores case, spacing, and the full-width characters of Chinese input methods. */
const normalized = (text: string): string => text.normalize('NFKC').replaceAll('。', '.').trim().replaceAll(/\s+/g, ' ').toLowerCase();

/** Chinese puts a measure word after a count: 3 个. */
const withoutMeasureWord = (text: string): string => text.replace(/(?<=^\d+) ?[个次行条台]$/, '');

export function acceptedAnswers({ is }: SpecOf<'answer'>, answers: readonly Answer[]): readonly string[] {
  if (is !== undefined) return [is].flat().map(String);
  const printed = outputIn(answers)?.stdout.trim();
  return printed ? [printed] : [];
}

export const answer = defineGoal<SpecOf<'answer'>>({
  queries: ({ from }) => (from === undefined ? [] : [tryCommand(from)]),
  isSlow: true,
  finding: (_spec, { typedAnswer }) => ({ code: typedAnswer === undefined ? 'noAnswer' : 'otherAnswer' }),
  holds(spec, { answers, typedAnswer }) {
    if (typedAnswer === undefined) return false;

    const typed = normalized(typedAnswer);
    return acceptedAnswers(spec, answers).some((accepted) => [typed, withoutMeasureWord(typed)].includes(normalized(accepted)));
  },
});
