// Computes the blocks that represent a node's pods in one resource column.
import type { SceneNode } from './scene.ts';

export interface Block {
  readonly key: string;
  readonly workload: string;
  readonly pods: number;
  readonly amount: number;
  readonly priority: number;
  readonly victim: boolean;
}

/** A pod below this fraction of a node would be too thin to see or label. */
const THIN_SHARE = 0.1;

/** One block per pod, except that the thin pods of a workload share one. `none` lists the pods that request nothing. */
export function blocksOf({ node, victims }: Pick<SceneNode, 'node' | 'victims'>, resource: 'cpu' | 'memory' | 'none'): readonly Block[] {
  const blocks = new Map<string, Block>();
  for (const pod of node.residents) {
    const amount = resource === 'none' ? 0 : pod[resource];
    if (resource === 'none' ? pod.cpu + pod.memory > 0 : amount === 0) continue;
    const victim = victims.includes(pod.key);
    const key = resource === 'none' || amount < THIN_SHARE * node[resource].all ? `${pod.workload} ${victim}` : pod.key;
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
