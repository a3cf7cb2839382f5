// Computes the blocks that represent a node's pods in one resource column.
import type { AttemptNode, FoundAttempt } from '#protocol/index.ts';
import { clamp } from '../diagram/curve.ts';
import { RESOURCES, type Resource } from './requests.ts';
import { isCpuOrMemory, roomOn } from './resources.ts';
import type { SceneNode } from './scene.ts';

export interface Block {
  readonly key: string;
  readonly workload: string;
  readonly pods: number;
  readonly amount: number;
  readonly priority: number;
  readonly victim: boolean;
  /** All its pods are ready, and stay. */
  readonly isReady: boolean;
}

/** A pod below this fraction of a column would be too thin to see or label. */
const THIN_SHARE = 0.15;

/** The same for a column of the full height. */
export const THIN_SHARE_IF_TALL = 0.05;

export const isThin = (amount: number, top: number, share = THIN_SHARE): boolean => amount > 0 && amount < share * top;

/** Returns the amounts at the top of the tallest columns. All nodes share this scale, whichever pod is being scheduled. */
export function columnTops(nodes: readonly AttemptNode[]): Readonly<Record<Resource, number>> {
  const largest = (resource: Resource): number => Math.max(1, ...nodes.map((node) => node[resource].all));
  return { cpu: largest('cpu'), memory: largest('memory') };
}

/** A block that does not fit ends at this multiple of the column's height, where its label can still be seen. */
export const OVERFLOW = 1.2;
/** Columns that shrank further would have no room for their labels. */
const MAX_SHRINK = 2;

/** Like `columnTops`, with some room above them that does not depend on the pod, so that a series of pictures has one scale. */
export function steadyTops(nodes: readonly AttemptNode[]): Readonly<Record<Resource, number>> {
  const { cpu, memory } = columnTops(nodes);
  return { cpu: cpu * OVERFLOW, memory: memory * OVERFLOW };
}

/** Like `columnTops`, but shrinks all columns alike, so that a pod that does not fit is drawn whole. */
export function columnTopsWithRoom(
  nodes: readonly AttemptNode[],
  requests: Readonly<Record<Resource, number>>,
): Readonly<Record<Resource, number>> {
  const tops = columnTops(nodes);
  const tallest = (resource: Resource): number =>
    requests[resource] + Math.max(0, ...nodes.map((node) => node[resource].all - node[resource].free));
  const needed = Math.max(tallest('cpu') / tops.cpu, tallest('memory') / tops.memory) / OVERFLOW;
  const shrink = Math.min(MAX_SHRINK, Math.max(1, needed));
  return { cpu: Math.ceil(tops.cpu * shrink), memory: Math.ceil(tops.memory * shrink) };
}

type Amounts = Readonly<Record<Resource, number>>;

const mostRequested = (nodes: readonly AttemptNode[], resource: Resource): number =>
  Math.max(0, ...nodes.map((node) => node[resource].all - node[resource].free));

/** Memory is ample below the first share of a node, and also below the second if CPU is scarcer. */
const AMPLE_MEMORY = { always: 0.3, besideCpu: 0.6 };

/** Lists the resources that get a column: those that any pod requests. Memory that is nowhere near its limit would only repeat the pods. */
export function requestedResources(nodes: readonly AttemptNode[], requests: Amounts): readonly Resource[] {
  const requested = RESOURCES.filter((resource) => requests[resource] + mostRequested(nodes, resource) > 0);
  const shareOf = (node: AttemptNode, resource: Resource): number => 1 - (node[resource].free - requests[resource]) / node[resource].all;
  const isAmple = nodes.every((node) => shareOf(node, 'memory') < clamp(shareOf(node, 'cpu'), AMPLE_MEMORY.always, AMPLE_MEMORY.besideCpu));
  return isAmple && requests.cpu > 0 ? ['cpu'] : requested;
}

/** A magnified column has room for this many pods like the one to be placed. */
const MAGNIFIED_PODS = 5;

/**
 * Lowers the tops of columns that are nearly empty, so that a small request can be seen. Such a column shows only the bottom of its node.
 *
 * Example: pods of 100m on nodes of 4 CPU get columns that end at 500m.
 */
export function magnifiedTops(nodes: readonly AttemptNode[], requests: Amounts, tops: Amounts): Amounts {
  const topOf = (resource: Resource): number => {
    const request = requests[resource];
    const smallest = Math.min(...nodes.map((node) => node[resource].all));
    const pods = Math.max(MAGNIFIED_PODS, Math.ceil(mostRequested(nodes, resource) / request) + 2);
    return isThin(request, tops[resource]) && pods * request < smallest && !isThin(1, pods) ? pods * request : tops[resource];
  };
  return { cpu: topOf('cpu'), memory: topOf('memory') };
}

/** A resource's column: the request of the pod to be placed, and the amount at the top. */
export interface ColumnScale {
  readonly resource: string;
  readonly request: number;
  readonly top: number;
}

/** Returns the columns of the resources other than CPU and memory. A pod takes one pod slot. */
export function otherColumns({ nodes, otherRequests = {} }: FoundAttempt): readonly ColumnScale[] {
  return Object.keys(nodes[0]?.others ?? {}).map((resource) => {
    const request = otherRequests[resource] ?? 1;
    const rooms = nodes.map((node) => roomOn(node, resource));
    return { resource, request, top: Math.max(...rooms.map(({ all, free }) => Math.max(all, all - free + request))) };
  });
}

/** Names a block's workload in at most `letters` letters. */
export function blockName({ workload, pods }: Pick<Block, 'workload' | 'pods'>, letters = Infinity): string {
  const [name = '', count] = [workload.split('/')[1], pods > 1 ? ` ×${pods}` : ''];
  return `${name.length + count.length > letters ? `${name.slice(0, Math.max(1, letters - count.length - 1))}…` : name}${count}`;
}

/** One block per pod, except that the thin pods of a workload share one. `none` lists the pods that request nothing. */
export function blocksOf({ node, victims }: Pick<SceneNode, 'node' | 'victims'>, resource: string, top = 0): readonly Block[] {
  const blocks = new Map<string, Block>();
  for (const pod of node.residents) {
    const amount = isCpuOrMemory(resource) ? pod[resource] : (pod.others?.[resource] ?? 0);
    if (resource === 'none' ? pod.cpu + pod.memory > 0 || pod.others : amount === 0) continue;
    const victim = victims.includes(pod.key);
    const key = resource === 'none' || isThin(amount, top) ? `${pod.workload} ${victim}` : pod.key;
    const before = blocks.get(key) ?? { pods: 0, amount: 0, isReady: !victim };
    blocks.set(key, {
      key,
      workload: pod.workload,
      pods: before.pods + 1,
      amount: before.amount + amount,
      priority: pod.priority ?? 0,
      victim,
      isReady: before.isReady && (pod.phase ?? 'Running') === 'Running',
    });
  }
  return [...blocks.values()];
}
