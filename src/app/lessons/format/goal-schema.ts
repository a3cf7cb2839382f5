// The schema of a goal: one condition, or a combination of goals.
import * as z from 'zod';
import { type Goal, KIND_NAMES, conditionsOf } from '../goals/goal.ts';
import { CONDITION_SCHEMAS } from './condition-schemas.ts';
import { oneOf, report } from './fields.ts';

/** Limits the conditions, because most of them run a command at every check. */
const CONDITIONS_MAX = 20;

const nested = z.lazy((): z.ZodType<Goal, Goal> => goalSchema);
const list = z.array(nested).min(1);

export const goalSchema: z.ZodType<Goal, Goal> = z
  .union([
    z
      .strictObject({
        ...Object.fromEntries(KIND_NAMES.map((name) => [name, CONDITION_SCHEMAS[name].optional()])),
        all: list.optional(),
        any: list.optional(),
        not: nested.optional(),
      })
      .superRefine(oneOf(...KIND_NAMES, 'all', 'any', 'not')),
    list,
  ])
  .superRefine((goal, context) => {
    if (conditionsOf(goal).length > CONDITIONS_MAX) report(context, { path: [], code: 'tooMany', params: { max: CONDITIONS_MAX } });
  })
  .meta({ id: 'goal' });
