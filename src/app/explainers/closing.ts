// Checks a chapter's closing sentence and subject against the cluster.
import { parse } from 'yaml';
import '#lib/go/with-re2.ts';
import type { ChapterMark } from '#protocol/index.ts';
import type { ClosingProblem } from '#app/state/demo.ts';
import type { WorldClient } from '#app/state/worker-client.ts';
import type { Model } from '#app/scenes/model.ts';
import { isWithinLimits } from '#app/lessons/format/parse.ts';
import { checkGoal, willHold } from '#app/lessons/goals/check.ts';
import { goalSchema } from '#app/lessons/format/goal-schema.ts';
import { type Goal, conditionsOf } from '#app/lessons/goals/goal.ts';
import { isPart } from './targets.ts';

/** Reads a chapter's check. Returns undefined if it is not a lesson goal in YAML. */
export function parseCheck(source: string): Goal | undefined {
  try {
    const value: unknown = parse(source, { logLevel: 'error' });
    return isWithinLimits(value) ? goalSchema.safeParse(value).data : undefined;
  } catch {
    return undefined;
  }
}

function exists(id: string, { pods, nodes, objects }: Model): boolean {
  const [resource, namespace, name] = id.split('/');
  // An actor's id has at most two parts. Its component is drawn even while it is stopped.
  if (name === undefined || isPart(id)) return true;
  if (resource === 'pods') return pods.has(`${namespace}/${name}`);
  return resource === 'nodes' ? nodes.has(name) : objects.has(id);
}

/** Returns undefined if the subject exists and the check holds. Only inputs from `fromPosition` on count as the chapter's commands. */
export async function findClosingProblem(
  { subject = [], check }: Pick<ChapterMark, 'subject' | 'check'>,
  cluster: Pick<WorldClient, 'query'>,
  model: Model,
  fromPosition: number,
): Promise<ClosingProblem | undefined> {
  const missing = subject.find((id) => !exists(id, model));
  if (missing) return { code: 'noSubject', detail: missing };
  if (!check?.trim()) return undefined;
  const goal = parseCheck(check);
  if (!goal) return { code: 'invalid', detail: check };
  const context = { setupInputs: 0, fromPosition };
  // The next chapter's action is already queued at its position, and would also run in the copy in which a goal tries its commands.
  const isActionQueued = model.inputs.some(({ position }) => position === model.position);
  // A goal about a command's result needs no copy, and the command may have ended only at this position.
  const needsCopy = conditionsOf(goal).some(({ ran }) => ran?.exitCode === undefined && ran?.output === undefined);
  const holds =
    isActionQueued && needsCopy
      ? await willHold({ goal }, cluster, context, model.position - 1)
      : (await checkGoal(goal, cluster, context)).holds;
  return holds ? undefined : { code: 'unmet', detail: check };
}
