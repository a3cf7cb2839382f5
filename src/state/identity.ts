// Gives each workload one of the identity colours in tokens.css, the same in every view, chart and caption.

import { isBuiltInWorkload } from '../base/workload.ts';

const COLOURS = 6;
const assigned = new Map<string, number>();

/**
 * Returns the value for a `data-identity` attribute, which sets `--identity`, `--identity-text` and `--identity-soft`.
 * Workloads get the colours in order of appearance and keep them, so the first six all differ.
 * @param workload `namespace/name`, from `workloadOf`
 */
export function identityOf(workload: string): number {
  // Built-in workloads share the last colour, so that they do not use up the first ones.
  if (isBuiltInWorkload(workload)) return COLOURS - 1;
  const colour = assigned.get(workload) ?? assigned.size % COLOURS;
  assigned.set(workload, colour);
  return colour;
}

/** Frees the colours of a namespace's workloads. */
export function releaseIdentities(namespace: string): void {
  for (const workload of assigned.keys()) if (workload.startsWith(`${namespace}/`)) assigned.delete(workload);
}

/** Starts again with the first colour, for another cluster. */
export function resetIdentities(): void {
  assigned.clear();
}
