// Lets a log that was read in the inspector count for a task.
import { ran } from '#app/lessons/goals/commands.ts';
import { conditionsOf } from '#app/lessons/goals/goal.ts';
import { Matcher } from '#app/lessons/goals/matcher.ts';
import { currentContext } from '#app/lessons/progress.ts';
import { useLesson } from '#app/lessons/state.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import { world } from '#app/state/store.ts';
import { re2 } from '#lib/go/lazy-modules.ts';
import type { ObservedInput, UserInput } from '#protocol/index.ts';

/** Adds the log's `kubectl logs` command to the session, if the open task still lacks it. Marking replays it like a typed one. */
export async function recordLogReading(command: string, signal: AbortSignal): Promise<void> {
  const { lesson, at } = useLesson.getState();
  const task = lesson?.tasks[at];
  if (!lesson || task?.kind !== 'deed') return;

  const line = commandLineOf(command);
  const { setupInputs, fromPosition } = currentContext(lesson);
  const [output, { inputs, position, atUs }] = await Promise.all([
    world.query({ ...line, type: 'tryOut' }),
    world.query({ type: 'observe', queries: [], fromInput: setupInputs, fromPosition, outputs: true }),
    re2.load(),
  ]);

  const conditions = conditionsOf([task.goal, ...(task.steps ?? []).map(({ goal }) => goal)]).flatMap((each) => each.ran ?? []);
  const countMet = (given: readonly ObservedInput[]): number =>
    conditions.filter((spec) => ran.holds(spec, { answers: [], inputs: given, events: [], typedAnswer: undefined, matcher: new Matcher() }))
      .length;
  const input: UserInput = { ...line, type: 'kubectl', looks: true };
  if (signal.aborted || countMet([...inputs, { index: 0, input, output, position, atUs, unixUs: 0 }]) === countMet(inputs)) return;

  await world.input(input);
}
