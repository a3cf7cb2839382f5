// The rows of a verdict as plain text.
import i18next from 'i18next';
import * as later from '#app/i18n/en/later.ts';
import type { Cause, Feedback } from '#app/lessons/feedback/verdict.ts';
import { findingSentence } from '#app/scenes/findings/words.ts';
import { causeText, nowText } from '#app/lessons/feedback/words.ts';

for (const [area, texts] of Object.entries(later)) i18next.addResourceBundle('en', area, texts);

function textOf(cause: Cause): string {
  if (cause.kind === 'hint') return cause.text.en;
  if (cause.kind === 'finding') return findingSentence(cause.finding, i18next);
  return cause.kind === 'refusal' ? (cause.refusal.sentence ?? cause.refusal.stderr) : causeText(cause);
}

export function verdictText(feedback: Feedback, hidesCauses = false) {
  const { state, unmet, because } = feedback;
  return { state, now: unmet && nowText(feedback, hidesCauses), because: because && textOf(because) };
}
