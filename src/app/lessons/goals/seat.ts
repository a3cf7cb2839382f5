// Goal: the student has played a seat's round to its end during this task, and has then left the seat.
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Evidence, defineGoal } from './kind.ts';
import type { Observation } from './observation.ts';

function flawOf({ maxMistakes = Infinity }: SpecOf<'seat'>, { answers: [answer], inputs }: Evidence): Observation | undefined {
  const seat = answer?.type === 'seat' ? answer.seat : undefined;
  const isOfTask = inputs.some(({ input, position }) => input.type === 'seat' && position === seat?.position);
  if (!seat || !isOfTask) return { code: 'noSeat' };
  if (!seat.isLeft) return { code: 'inSeat' };
  if (!seat.isOver) return { code: 'leftSeat' };

  const count = seat.turns.filter(({ verdict }) => verdict.isMistake).length;
  return count > maxMistakes ? { code: 'seatMistakes', params: { mistakes: count, max: maxMistakes } } : undefined;
}

export const seat = defineGoal<SpecOf<'seat'>>({
  queries: () => [{ type: 'seat' }],
  holds: (spec, evidence) => flawOf(spec, evidence) === undefined,
  finding: (spec, evidence) => flawOf(spec, evidence) ?? { code: 'seatDone' },
});
