import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { TraceEntry } from '../../sim/kernel/trace.ts';

/** The search depth, which is enough to cross a work queue, the API server and a Raft round. */
const MAX_DEPTH = 16;

/** Finds the nearest message of a type among a message and its causes. */
export function nearestCause({ trace }: Kernel, entry: TraceEntry, type: string): TraceEntry | undefined {
  let current: TraceEntry | undefined = entry;
  for (let depth = 0; current && depth < MAX_DEPTH; depth++) {
    if (current.body.type === type) return current;
    current = trace.get(current.cause);
  }
  return undefined;
}
