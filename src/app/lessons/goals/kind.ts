import type { Answer, ObservedInput, ObservedQuery, DryRunAnswer } from '#protocol/index.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { Observation } from './observation.ts';
import type { Matcher } from './matcher.ts';

/** The data on which a goal is judged, captured at one moment. */
export interface Evidence {
  /** The results of the goal's queries, in order. */
  readonly answers: readonly Answer[];
  /** The student's inputs during this task. */
  readonly inputs: readonly ObservedInput[];
  /** The task's events that have happened. */
  readonly events: readonly ObservedInput[];
  /** The text in the answer box. */
  readonly typedAnswer: string | undefined;
  readonly matcher: Matcher;
}

export interface GoalKind<Spec> {
  /** The worker queries that the goal needs. */
  queries?(spec: Spec): readonly ObservedQuery[];
  /** Replaces `queries` in a checklist. */
  quickQueries?(spec: Spec): readonly ObservedQuery[];
  /** Its queries run the simulator, so a checklist asks them only when the item's other conditions hold. */
  readonly isSlow?: true;
  holds(spec: Spec, evidence: Evidence): boolean;
  /** Whether something has happened after which the condition can never hold. */
  isLost?(spec: Spec, evidence: Evidence): boolean;
  /** Describes the state that the condition found, whether or not it holds. */
  finding?(spec: Spec, evidence: Evidence): Observation;
}

export const defineGoal = <Spec>(kind: GoalKind<Spec>): GoalKind<Spec> => kind;

/** The virtual-time timeout for a command that streams or waits. Goals are checked often, so it must be bounded. */
const PATIENCE_US = 60_000_000;

/** Returns the query that runs a command in a throwaway copy of the cluster. */
export const tryCommand = (command: string): ObservedQuery => ({ type: 'tryOut', ...commandLineOf(command), patienceUs: PATIENCE_US });

export const outputIn = ([answer]: readonly Answer[]): DryRunAnswer | undefined => (answer?.type === 'tryOut' ? answer : undefined);
