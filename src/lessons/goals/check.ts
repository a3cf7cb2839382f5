// Checks a goal against a cluster. Used by the page, the command line and grading.
import type { Answer, ObservedQuery } from '../../protocol/index.ts';
import type { Moment, TaskRecord } from '../../state/clusters/cluster.ts';
import type { WorldClient } from '../../state/worker-client.ts';
import type { Lesson } from '../lesson.ts';
import { acceptedAnswers } from './answer.ts';
import { type Goal, type SingleGoal, conditionsOf, hasCondition, isList, kindOf } from './goal.ts';
import { Matcher } from './matcher.ts';

type Cluster = Pick<WorldClient, 'query'>;

/** The task in which a goal is checked. */
export interface TaskContext {
  /** The number of set-up inputs, which are not the student's. */
  readonly setupInputs: number;
  /** Inputs before this position belong to earlier tasks. */
  readonly fromPosition: number;
  readonly answer?: string;
}

export interface GoalCheck {
  readonly holds: boolean;
  /** The moment that was checked. */
  readonly at: Moment;
  /** The time at which the goal's commands ended in their copies of the cluster. */
  readonly seenUs: number;
}

export function contextOf({ before }: Lesson, records: readonly TaskRecord[], task: number): TaskContext {
  const fromPosition = records.slice(0, task).reduce((latest, { solvedAt }) => Math.max(latest, solvedAt?.position ?? 0), 0);
  return { setupInputs: before.length, fromPosition, answer: records[task]?.answer };
}

function queriesOf(condition: SingleGoal): readonly ObservedQuery[] {
  const [kind, spec] = kindOf(condition);
  return kind.queries?.(spec) ?? [];
}

function combine(goal: Goal, holds: (condition: SingleGoal) => boolean): boolean {
  if (isList(goal)) return goal.every((each) => combine(each, holds));
  if (goal.any) return goal.any.some((each) => combine(each, holds));
  if (goal.not) return !combine(goal.not, holds);
  return goal.all ? combine(goal.all, holds) : holds(goal);
}

/** Checks a goal at the playhead, with one query, so that playback cannot move between its conditions. */
export async function checkGoal(goal: Goal, cluster: Cluster, { setupInputs, fromPosition, answer }: TaskContext): Promise<GoalCheck> {
  const asked = conditionsOf(goal).map((condition) => ({ condition, queries: queriesOf(condition) }));
  const observed = await cluster.query({
    type: 'observe',
    queries: asked.flatMap(({ queries }) => queries),
    fromInput: setupInputs,
    fromPosition,
    outputs: hasCondition(goal, 'ran'),
  });
  const remaining = [...observed.answers];
  const answersOf = new Map<SingleGoal, readonly Answer[]>(
    asked.map(({ condition, queries }) => [condition, remaining.splice(0, queries.length)]),
  );
  const matcher = new Matcher();
  const holds = combine(goal, (condition) => {
    const [kind, spec] = kindOf(condition);
    return kind.holds(spec, { answers: answersOf.get(condition) ?? [], inputs: observed.inputs, typedAnswer: answer, matcher });
  });
  const { position, atUs } = observed;
  const seenUs = observed.answers.reduce((latest, each) => Math.max(latest, each.type === 'tryOut' ? each.endUs : 0), atUs);
  return { holds, at: { position, atUs }, seenUs };
}

/** Returns a correct answer for a goal that requires one. */
export async function rightAnswer(goal: Goal, cluster: Cluster): Promise<string | undefined> {
  const condition = conditionsOf(goal).find((each) => each.answer);
  if (!condition?.answer) return undefined;
  const queries = queriesOf(condition);
  const { answers } = await cluster.query({ type: 'observe', queries, fromInput: Infinity, fromPosition: 0, outputs: false });
  return acceptedAnswers(condition.answer, answers)[0];
}
