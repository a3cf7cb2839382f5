// Splits the goal of “Your turn” into the conditions that the figure lists.
import { isList } from '#app/lessons/goals/goal.ts';
import type { Condition, Turn } from './knob.ts';

/** Returns the conditions by the names of their `parts`. Together they are the whole goal. */
export function conditionsOf({ seen = {}, goal, parts }: Turn): ReadonlyMap<string, Condition> {
  const conditions = new Map<string, Condition>(Object.entries(seen).map(([name, expected]) => [name, { seen: { [name]: expected } }]));

  if (goal && isList(goal) && !('goal' in parts)) goal.forEach((entry, index) => conditions.set(`goal${index + 1}`, { goal: entry }));
  else if (goal) conditions.set('goal', { goal });
  return conditions;
}
