import type { SpecOf } from '../format/condition-schemas.ts';
import { defineGoal } from './kind.ts';

/** Goal: the student has injected or repaired a fault during this task. */
export const fault = defineGoal<SpecOf<'fault'>>({
  finding: () => ({ code: 'noFault' }),
  holds: ({ a, b, ...fields }, { inputs }) =>
    inputs.some(({ input }) => {
      // A link has no direction.
      const ends = 'a' in input ? [input.a, input.b] : [];
      const given = input.type === 'nodeAdd' ? { ...input, node: input.node.name } : input;
      return (
        [a, b].every((end) => end === undefined || ends.includes(end)) &&
        Object.entries(fields).every(([field, value]) => Reflect.get(given, field) === value)
      );
    }),
});
