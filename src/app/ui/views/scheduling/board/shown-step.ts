// The state of the board at the shown step, and how its pods are drawn.
import type { StepContext } from '#app/scenes/board/caption.ts';
import { type ShownCount, shownCounts } from '#app/scenes/board/counts.ts';
import { type BoardFrame, isOlder } from '#app/scenes/board/frame.ts';
import { type Grouping, groupNodes } from '#app/scenes/board/layout.ts';
import { type BoardSlots, type PodContext, type RemovalEvent, boardSlots, shownRemovals } from '#app/scenes/board/nodes.ts';
import { boardPodNotes } from '#app/scenes/board/pod-words.ts';
import type { BoardText } from '#app/scenes/board/words.ts';
import { nameParts } from '#app/scenes/cluster/tiles.ts';
import { podLook } from '#app/scenes/diagram/pods.ts';
import { type Versions, revisionKey } from '#app/scenes/diagram/revisions.ts';
import type { Board, BoardPod, MoveEvent } from '#protocol/board.ts';
import type { PodDrawing } from '../picture/PodTiles.tsx';

export interface ShownStep {
  readonly frame: BoardFrame;
  readonly grouping: Grouping;
  readonly context: PodContext;
  readonly counts: ReadonlyMap<string | undefined, ShownCount>;
  readonly event: MoveEvent | undefined;
  readonly removals: readonly RemovalEvent[];
  readonly versions: Versions;
}

/** The space that the board needs across all its steps, so that one layout serves them all. */
export interface Needs extends BoardSlots {
  readonly hasVersions: boolean;
  readonly hasPriorities: boolean;
  /** The largest requests of the workload's pods. */
  readonly requests: Readonly<Record<'cpu' | 'memory', number>>;
}

export function needsOf(board: Board): Needs {
  const pods = board.moves.flatMap(({ changes }) => changes.pods.flatMap(([, pod]) => (pod && !pod.isSystem ? pod : [])));
  const own = pods.filter(({ workload }) => workload === board.workload);
  const largest = (amountOf: (pod: BoardPod) => number): number => own.reduce((most, pod) => Math.max(most, amountOf(pod)), 0);
  return {
    ...boardSlots(board),
    hasVersions: new Set(own.map(({ version }) => version)).size > 1,
    hasPriorities: new Set(pods.map(({ priority }) => priority)).size > 1,
    requests: { cpu: largest(({ cpuMilli }) => cpuMilli), memory: largest(({ memoryBytes }) => memoryBytes) },
  };
}

export function shownStep({ board, step, frame }: StepContext, { hasVersions, hasPriorities }: Needs, versions: Versions): ShownStep {
  const { workload, involved, moves } = board;
  const last = step.isRun ? undefined : moves[step.last]?.event;

  // The budgets are those of the present, and matter only to a preemption or a drain.
  const mayEvict = hasPriorities || frame.nodes.some(({ unschedulable }) => unschedulable);
  const budgeted = mayEvict && moves[step.last]?.action === moves.at(-1)?.action ? board.budgeted : undefined;
  return {
    frame,
    versions,
    removals: step.isRun ? [] : shownRemovals(board, step.last, frame),
    grouping: groupNodes(frame),
    counts: shownCounts({ board, step, frame }),
    context: { workload, involved, revision: frame.revision, ruleIndex: frame.counts?.index ?? -1, hasVersions, hasPriorities, budgeted },
    event: last?.pod || last?.type === 'node' ? last : undefined,
  };
}

export const nodeOfMove = (event: MoveEvent | undefined): string | undefined => (event?.type === 'node' ? event.node : event?.pod.node);

const HIGHLIGHTS = { queued: 'now', placed: 'now', notPlaced: 'refused', removed: undefined, node: undefined } as const;

export function drawingOf(pod: BoardPod, { context, event, removals, versions }: ShownStep, t: BoardText): PodDrawing {
  const own = event?.pod?.uid === pod.uid ? event : removals.find((removal) => removal.pod.uid === pod.uid);
  const { title, id } = nameParts(pod);
  const notes = boardPodNotes(pod, context, own, t);
  const isRevised = context.hasVersions && pod.workload === context.workload;
  const age = isRevised && t(isOlder(pod, context) ? 'lines.old' : 'lines.new');

  return {
    key: pod.key,
    title,
    workload: pod.workload,
    look: own?.type === 'removed' ? 'ghost' : podLook(pod.phase, false),
    isOlder: isOlder(pod, context),
    contents: { containers: pod.containers, readyContainers: pod.ready, version: versions[revisionKey(pod)] },
    isRecord: pod.node === '',
    badge: isRevised ? pod.version : '',
    notes: [...notes, age || ''].filter(Boolean),
    id,
    highlight: own && HIGHLIGHTS[own.type],
    attributes: {
      'data-testid': 'board-pod',
      'data-key': `pods/${pod.key}`,
      'data-event': own?.type,
      'data-anchor': own && `moved ${pod.uid}`,
    },
  };
}
