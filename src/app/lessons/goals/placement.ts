// Goal: the scheduler has put some pods on given nodes, and no tie could have gone wrong.
// The scheduler's decisions are read from the last million messages, so pods that are older than those must be created again.
//
// A lesson with this goal should use a small image. The scheduler favours nodes that already have a large image, so a pod that once
// landed on the right node by luck would land there again without a tie, and a wrong solution would pass.
import type { SpecOf } from '../format/condition-schemas.ts';
import { defineGoal } from './kind.ts';

export const placement = defineGoal<SpecOf<'placement'>>({
  queries: (target) => [{ type: 'placement', target }],
  holds: (_target, { answers: [answer] }) => answer?.type === 'placement' && answer.flaw === undefined,
  finding: (_target, { answers: [answer] }) => (answer?.type === 'placement' ? answer.flaw : undefined) ?? { code: 'notYet' },
});
