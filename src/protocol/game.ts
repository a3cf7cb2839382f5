// Generated scheduling questions, each about a practice cluster.
import type { FoundAttempt } from './scheduling.ts';

/** The namespace of the practice pods. It is not a valid name, so no workload of the user's shares it. */
export const GAME_NAMESPACE = '(practice)';

/** The questions of generated rounds: which nodes are ruled out, which node wins, and which pods are preempted. */
export const GAME_TOPICS = ['filter', 'score', 'preempt'] as const;
export type GameTopic = (typeof GAME_TOPICS)[number];

/** The same topic and number always give the same round. */
export interface RoundId {
  readonly topic: GameTopic;
  readonly number: number;
}

export interface GeneratedRoundQuery extends RoundId {
  readonly type: 'generatedRound';
}

export interface GeneratedRoundAnswer extends GeneratedRoundQuery {
  /** The scheduler's decision, against which the student's answer is judged. */
  readonly found: FoundAttempt;
}
