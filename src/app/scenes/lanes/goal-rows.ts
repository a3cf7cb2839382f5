// The rows for the quantities that the goal of an explainer's “Your turn” limits.
import type { Quantity } from '#protocol/lanes.ts';
import type { Row } from './row.ts';
import { type LanesText, lengthText } from './words.ts';

/** The time from one event to another, which has not happened if `toUs` is undefined. */
interface TimeGoal {
  readonly type: 'time';
  readonly fromUs: number;
  readonly toUs: number | undefined;
  readonly minUs: number;
  readonly maxUs: number;
  readonly isMet: boolean;
  /** The rest of the goal is met too. Only then does the time get a tick. */
  readonly meetsTurn?: boolean;
}

/** The number of a workload's pods after each change. */
interface CountGoal {
  readonly type: 'count';
  readonly counted: 'ready' | 'pods';
  readonly workload: string;
  readonly changes: Quantity['points'];
  readonly bound: 'atLeast' | 'atMost';
  readonly limit: number;
}

export type GoalQuantity = TimeGoal | CountGoal;

function timeRow({ fromUs, toUs, minUs, maxUs, isMet, meetsTurn }: TimeGoal, id: string, t: LanesText): Row {
  const text = t(minUs > 0 ? 'goal.between' : 'goal.within', { min: lengthText(minUs, t), max: lengthText(maxUs, t) });
  const toneIfMet = meetsTurn ? 'good' : 'soft';
  const tone = isMet ? toneIfMet : 'bad';

  return {
    type: 'deadline',
    id,
    name: t('goal.row'),
    allowed: { fromUs: fromUs + minUs, toUs: fromUs + maxUs, forms: [text], tone: 'good' },
    taken: toUs === undefined ? undefined : { fromUs, toUs, forms: [lengthText(toUs - fromUs, t)], tone },
  };
}

function countRow({ counted, workload, changes, bound, limit }: CountGoal, id: string, endUs: number, t: LanesText): Row {
  const points = changes.flatMap((change, index) => [change, { ...change, atUs: changes[index + 1]?.atUs ?? endUs }]);
  const excess = ({ value }: Quantity['points'][number]): number => (bound === 'atLeast' ? limit - value : value - limit);
  const worst = changes.filter((change) => excess(change) > 0).toSorted((a, b) => excess(b) - excess(a));

  const quantity: Quantity = { unit: 'pods', limit, points };
  return { type: 'quantity', id, name: t(`goal.${counted}`), workload, quantity, bound, marks: worst.slice(0, 1) };
}

export function goalRows(goal: readonly GoalQuantity[], endUs: number, t: LanesText): readonly Row[] {
  return goal.map((each, index) => (each.type === 'time' ? timeRow(each, `goal ${index}`, t) : countRow(each, `goal ${index}`, endUs, t)));
}
