// Turns a frame of the board into the nodes that a decision draws too.
import type { Board, BoardNode, BoardPod, MoveEvent } from '#protocol/board.ts';
import type { AttemptNode } from '#protocol/index.ts';
import { drawnTaints } from '../diagram/pods.ts';
import { type BoardFrame, exceedsSkew } from './frame.ts';

/** The facts that decide how every pod of one picture is drawn. */
export interface PodContext {
  readonly workload: string;
  readonly revision: string;
  readonly involved: readonly string[];
  /** The index of the drawn rule, or -1. */
  readonly ruleIndex: number;
  readonly hasVersions: boolean;
  readonly hasPriorities: boolean;
  readonly budgeted: readonly string[] | undefined;
}

/** Whether a pod only takes room. A large cluster's bars draw it in grey. */
export const isQuietPod = (pod: BoardPod, { involved, ruleIndex }: PodContext): boolean =>
  pod.node !== '' && !involved.includes(pod.workload) && !pod.countedBy.includes(ruleIndex);

export interface BoardSlots {
  /** The place of each pod on its node, by UID. */
  readonly slots: ReadonlyMap<string, number>;
  /** The most pods that any node ever has. */
  readonly peak: number;
}

/** Gives each pod the first slot that is free when it comes to its node, so that it has one place in every step. */
export function boardSlots({ moves }: Board): BoardSlots {
  const slots = new Map<string, number>();
  const occupants = new Map<string, (string | undefined)[]>();
  const places = new Map<string, { readonly node: string; readonly slot: number }>();
  let peak = 1;

  function release(uid: string): void {
    const place = places.get(uid);
    const row = place && occupants.get(place.node);
    if (row) row[place.slot] = undefined;
    places.delete(uid);
  }

  function occupy({ uid, node }: BoardPod): void {
    const row = occupants.get(node) ?? [];
    const slot = row.includes(undefined) ? row.indexOf(undefined) : row.length;
    row[slot] = uid;
    occupants.set(node, row);
    places.set(uid, { node, slot });
    slots.set(uid, slot);
    peak = Math.max(peak, slot + 1);
  }

  for (const { changes, event } of moves) {
    // A pod that is gone at once is still drawn in the step of its removal.
    const leaving = changes.pods.filter(([uid, pod]) => places.get(uid)?.node !== pod?.node).map(([uid]) => uid);
    const isOwnRemoval = (uid: string): boolean => event.type === 'removed' && event.pod.uid === uid;

    for (const uid of leaving) if (!isOwnRemoval(uid)) release(uid);
    for (const [uid, pod] of changes.pods) if (pod?.node && !pod.isSystem && !places.has(uid)) occupy(pod);
    for (const uid of leaving) if (isOwnRemoval(uid)) release(uid);
  }
  return { slots, peak };
}

export type RemovalEvent = Extract<MoveEvent, { readonly type: 'removed' }>;

/** A result draws no more removed pods than this. */
const MAX_REMOVALS_AT_END = 6;

/**
 * Returns the removals that a step draws: its own or, in the result, those with which the action ended. Those of a rollout are only its
 * usual course, unless they have broken a spread.
 */
export function shownRemovals({ moves }: Board, index: number, frame: BoardFrame): readonly RemovalEvent[] {
  const { event, action } = moves[index] ?? {};
  if (event?.type !== 'end') return event?.type === 'removed' ? [event] : [];

  const start = moves.findLastIndex((move, i) => i < index && (move.event.type !== 'removed' || move.action !== action));
  const removals = moves.slice(start + 1, index).map((move) => move.event as RemovalEvent);
  const isUsual = removals.some(({ removal }) => removal.type === 'rollout') && !exceedsSkew(frame.counts);
  return isUsual || removals.length > MAX_REMOVALS_AT_END ? [] : removals;
}

/** Lists the drawn pods of a node. Those that the step shows as removed are still among them. */
export function podsOn({ name }: BoardNode, frame: BoardFrame, removed: readonly BoardPod[]): readonly BoardPod[] {
  const pods = frame.podsByNode.get(name) ?? [];
  const gone = removed.filter((pod) => pod.node === name && !pods.some(({ uid }) => uid === pod.uid));
  return [...pods, ...gone].filter((pod) => !pod.isSystem || pod.cpuMilli + pod.memoryBytes > 0);
}

export function drawnNode(node: BoardNode, pods: readonly BoardPod[]): AttemptNode {
  const residents = pods.map(({ key, workload, phase, priority, cpuMilli: cpu, memoryBytes: memory }) => ({
    key,
    workload,
    phase,
    priority,
    cpu,
    memory,
  }));
  const roomOf = (resource: 'cpu' | 'memory', all: number): AttemptNode['cpu'] => ({
    all,
    free: residents.reduce((free, pod) => free - pod[resource], all),
  });

  return {
    name: node.name,
    zone: node.zone,
    pods: pods.length,
    residents,
    cpu: roomOf('cpu', node.cpuMilli),
    memory: roomOf('memory', node.memoryBytes),
    taints: drawnTaints(node),
    labels: {},
    counted: {},
  };
}
