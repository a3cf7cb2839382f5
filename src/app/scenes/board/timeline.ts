// Lists the moves of one action as the Scheduling view's timeline, in which a placement opens into its decision.
//
// Each decision needs a replay, so only the one on screen is loaded. Demos and links count the steps of one decision or the moves of the
// board, so that they do not depend on this timeline.
import type { Move } from '#protocol/board.ts';

export interface TimelineMove {
  /** The index among the board's moves. */
  readonly index: number;
  readonly event: Move['event'];
  /** The attempt that decided the move, or 0 if the scheduler had no part in it. */
  readonly messageId: number;
  /** The attempt found no node, and the action has left the pod waiting. */
  readonly staysPending: boolean;
}

const attemptOf = (event: Move['event']): number => ('attempt' in event && event.attempt ? event.pod.attemptId : 0);

/**
 * Leaves out the moves that a decision already shows: a pod's arrival in the queue, its retries without a node, and the victims and the
 * second attempt of a preemption. Only an action that does not end in a decision has a last step for its result.
 */
export function actionTimeline(moves: readonly Move[], action: number): readonly TimelineMove[] {
  const own = moves.flatMap((move, index) => (move.action === action ? { index, event: move.event } : []));
  const tried = new Set(own.flatMap(({ event }) => (event.pod && attemptOf(event) !== 0 ? event.pod.uid : [])));
  const lastEvents = new Map(own.map(({ event }) => [event.pod?.uid, event.type]));

  const refused = new Set<string>();
  const preempting = new Set<string>();
  const timeline: TimelineMove[] = [];

  function isShown(event: Move['event']): boolean {
    if (event.type === 'before') return false;
    if (event.type === 'end') return !timeline.at(-1)?.messageId;
    if (event.type === 'queued') return !tried.has(event.pod.uid);
    if (event.type === 'removed') return event.removal.type !== 'preemption' || !preempting.has(event.removal.preemptor);
    if (event.type === 'placed') return !preempting.delete(event.pod.key);
    if (event.type !== 'notPlaced') return true;

    const { key, uid, wait } = event.pod;
    const isNew = !preempting.has(key) && (wait?.type === 'nominated' || !refused.has(uid));
    if (wait?.type === 'nominated') preempting.add(key);
    refused.add(uid);
    return isNew;
  }

  for (const { index, event } of own) {
    if (!isShown(event)) continue;
    const isWaiting = event.type === 'notPlaced' && event.pod.wait?.type !== 'nominated';
    timeline.push({ index, event, messageId: attemptOf(event), staysPending: isWaiting && lastEvents.get(event.pod.uid) === 'notPlaced' });
  }
  return timeline;
}

/**
 * Returns the decision that takes the place of the move at `index`, which was opened before the scheduler had decided. That move is either
 * the result of the latest action, which any index beyond the last move stands for, or a pod's arrival in the queue.
 */
export function findLateDecision(moves: readonly Move[], index: number): TimelineMove | undefined {
  const timeline = actionTimeline(moves, moves.at(-1)?.action ?? 0);
  const decisions = timeline.filter(({ messageId }) => messageId !== 0);

  const event = moves[index]?.event;
  if (!event) return decisions[0];
  return event.type === 'queued' ? decisions.find((decision) => decision.event.pod?.uid === event.pod.uid) : undefined;
}

/** Returns the index of the move that an attempt decided, or -1. */
export function moveOfAttempt(moves: readonly Move[], messageId: number): number {
  return messageId === 0 ? -1 : moves.findIndex(({ event }) => attemptOf(event) === messageId);
}

/** Returns the place in a timeline of a move or, for an attempt that it leaves out, of the same pod's earlier attempt. */
export function placeInTimeline(timeline: readonly TimelineMove[], moves: readonly Move[], index: number): number {
  const event = moves[index]?.event;
  const uid = event && attemptOf(event) !== 0 ? event.pod?.uid : undefined;
  return timeline.findLastIndex(
    (each) => each.index === index || (each.index < index && each.messageId !== 0 && each.event.pod?.uid === uid),
  );
}
