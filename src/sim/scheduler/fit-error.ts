// Builds the FailedScheduling message that explains why a pod fits on no node (models framework.FitError).
import type { Status } from './framework/status.ts';

export interface FitErrorInput {
  readonly nodes: number;
  /** PreFilter's message, if it rejected the pod outright. */
  readonly preFilterMessage: string;
  /** Number of evaluated nodes rejected with each status. */
  readonly refusals: ReadonlyMap<Status, number>;
  /** The status of all nodes that were not evaluated. */
  readonly absent: Status | undefined;
}

/** Counts equal statuses. */
export function countRejections(refusals: readonly Status[]): Map<Status, number> {
  const counts = new Map<Status, number>();
  for (const refusal of refusals) counts.set(refusal, (counts.get(refusal) ?? 0) + 1);
  return counts;
}

/** Counts the nodes per rejection reason, as `COUNT REASON` strings in sorted order. */
function histogram({ nodes, refusals, absent }: FitErrorInput): string[] {
  const counts = new Map<string, number>();
  const add = ({ reasons }: Status, count: number) => {
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + count);
  };
  let others = nodes;
  for (const [refusal, count] of refusals) {
    add(refusal, count);
    others -= count;
  }
  if (others > 0 && absent !== undefined) add(absent, others);
  return [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
}

/** Formats a message such as `0/3 nodes are available: 1 Insufficient memory, 2 Insufficient cpu.` */
export function fitErrorMessage(input: FitErrorInput): string {
  const message = `0/${input.nodes} nodes are available:`;
  if (input.preFilterMessage !== '') return `${message} ${input.preFilterMessage}.`;
  const reasons = histogram(input);
  return reasons.length === 0 ? message : `${message} ${reasons.join(', ')}.`;
}
