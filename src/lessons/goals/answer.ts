// Goal: the student has entered the right answer in a text box.
import * as z from 'zod';
import type { Answer } from '../../protocol/index.ts';
import { command, oneOf, scalar } from '../format/fields.ts';
import { defineGoal, outputIn, tryCommand } from './kind.ts';

const schema = z
  .strictObject({
    is: z.union([scalar, z.array(scalar).min(1)]).optional(),
    from: command.optional().describe('The answer is what this command prints.'),
  })
  .superRefine(oneOf('is', 'from'));

/** Ignores case, spacing, and the full-width characters of Chinese input methods. */
const normalized = (text: string): string => text.normalize('NFKC').replaceAll('。', '.').trim().replaceAll(/\s+/g, ' ').toLowerCase();

export function acceptedAnswers({ is }: z.output<typeof schema>, answers: readonly Answer[]): readonly string[] {
  if (is !== undefined) return [is].flat().map(String);
  const printed = outputIn(answers)?.stdout.trim();
  return printed ? [printed] : [];
}

export const answer = defineGoal({
  schema,
  queries: ({ from }) => (from === undefined ? [] : [tryCommand(from)]),
  isSlow: true,
  finding: (_spec, { typedAnswer }) => ({ code: typedAnswer === undefined ? 'noAnswer' : 'otherAnswer' }),
  holds: (spec, { answers, typedAnswer }) =>
    typedAnswer !== undefined && acceptedAnswers(spec, answers).some((accepted) => normalized(accepted) === normalized(typedAnswer)),
});
