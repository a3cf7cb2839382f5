// The notes on a pod of the board.
import type { BoardPod, MoveEvent } from '#protocol/board.ts';
import type { PodContext } from './nodes.ts';
import type { BoardText } from './words.ts';

function stateOf({ phase, status }: BoardPod, event: MoveEvent | undefined, t: BoardText): string | undefined {
  if (event?.type === 'removed') return `✕ ${t(`cause.${event.removal.type}`)}`;
  if (phase === 'Terminating') return t('leaving');
  return phase === 'Failed' ? status : undefined;
}

/**
 * Lists them with the most important first.
 * @param event the current move, if it is this pod's
 */
export function boardPodNotes(pod: BoardPod, context: PodContext, event: MoveEvent | undefined, t: BoardText): readonly string[] {
  const { hasPriorities, budgeted, ruleIndex } = context;
  const isPlaced = pod.node !== '';
  const isLeaving = pod.phase === 'Terminating' || event?.type === 'removed';

  const notes = [
    stateOf(pod, event, t),
    hasPriorities && t('priority', { priority: pod.priority }),
    isPlaced && !isLeaving && budgeted?.includes(pod.workload) && t('budget'),
    hasPriorities && !pod.mayPreempt && t('neverPreempts'),
    isPlaced && pod.workload !== context.workload && pod.countedBy.includes(ruleIndex) && t('counts'),
  ];
  return notes.flatMap((note) => note || []);
}
