// Computes the blocks that represent a node's pods in one resource column.
import type { AttemptNode, FoundAttempt } from '../../protocol/index.ts';
import { MEBI, type Resource } from './requests.ts';
import type { SceneNode } from './scene.ts';

export interface Block {
  readonly key: string;
  readonly workload: string;
  readonly pods: number;
  readonly amount: number;
  readonly priority: number;
  readonly victim: boolean;
}

/** A pod below this fraction of a column would be too thin to see or label. */
const THIN_SHARE = 0.15;

/** Columns are magnified if the pod's request, and the highest stack of requests, are within these fractions of the smallest node. */
const TINY_SHARES = { request: 0.07, peak: 0.25 } as const;
const HEADROOM = 1.1;
const SMALLEST_TOPS = { cpu: 25, memory: 16 * MEBI } as const;

/** Returns the amount at the top of a magnified column, the same for all nodes, or undefined if the columns show whole nodes. */
export function magnifiedTop(nodes: readonly AttemptNode[], requests: FoundAttempt['requests'], resource: Resource): number | undefined {
  const peak = requests[resource] + Math.max(0, ...nodes.map(({ [resource]: { all, free } }) => all - free));
  const smallest = Math.min(...nodes.map((node) => node[resource].all));
  if (nodes.length === 0 || peak === 0 || peak > TINY_SHARES.peak * smallest || requests[resource] > TINY_SHARES.request * smallest)
    return undefined;
  return SMALLEST_TOPS[resource] * 2 ** Math.max(0, Math.ceil(Math.log2((HEADROOM * peak) / SMALLEST_TOPS[resource])));
}

/** Names a block's workload in at most `letters` letters. */
export function blockName({ workload, pods }: Pick<Block, 'workload' | 'pods'>, letters = Infinity): string {
  const [name = '', count] = [workload.split('/')[1], pods > 1 ? ` ×${pods}` : ''];
  return `${name.length + count.length > letters ? `${name.slice(0, Math.max(1, letters - count.length - 1))}…` : name}${count}`;
}

/** One block per pod, except that the thin pods of a workload share one. `none` lists the pods that request nothing. */
export function blocksOf({ node, victims }: Pick<SceneNode, 'node' | 'victims'>, resource: Resource | 'none', top = 0): readonly Block[] {
  const blocks = new Map<string, Block>();
  for (const pod of node.residents) {
    const amount = resource === 'none' ? 0 : pod[resource];
    if (resource === 'none' ? pod.cpu + pod.memory > 0 : amount === 0) continue;
    const victim = victims.includes(pod.key);
    const key = resource === 'none' || amount < THIN_SHARE * top ? `${pod.workload} ${victim}` : pod.key;
    const before = blocks.get(key) ?? { pods: 0, amount: 0 };
    blocks.set(key, {
      key,
      workload: pod.workload,
      pods: before.pods + 1,
      amount: before.amount + amount,
      priority: pod.priority ?? 0,
      victim,
    });
  }
  return [...blocks.values()];
}
