// Goal: the student's own application meets one check of a rubric, whatever its objects are called.
import type { Judgement } from '#protocol/review.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Evidence, defineGoal } from './kind.ts';

const judgementIn = ({ answers: [answer] }: Evidence): Judgement | undefined =>
  answer?.type === 'review' ? answer.judgements[0] : undefined;

export const project = defineGoal<SpecOf<'project'>>({
  isSlow: true,
  queries: (spec) => [
    typeof spec === 'string' ? { type: 'review', checks: [spec] } : { type: 'review', checks: ['ready'], minReady: spec.ready },
  ],
  holds(_spec, evidence) {
    // A lesson has no teacher to decide about data that is not simulated, and the rest of the check is met.
    const judgement = judgementIn(evidence);
    return judgement?.verdict === 'met' || judgement?.reason.code === 'dataUnchecked';
  },
  finding(_spec, evidence) {
    const judgement = judgementIn(evidence);
    return judgement ? { code: 'judged', params: { reason: judgement.reason.code }, judgement } : { code: 'notYet' };
  },
});
