// A process's memory usage over time, as a list of cumulative steps.

/** Times count from the start of the process. */
export interface MemoryStep {
  readonly fromUs: number;
  readonly bytes: number;
  /** Growth in bytes per second from `fromUs` on. */
  readonly perSecond: number;
}

interface WithMemory {
  /** Sorted by start time. */
  readonly memory: readonly MemoryStep[];
}

/** Delay before the OOM kill of a process whose single allocation exceeds the limit. */
const INSTANT_OOM_US = 50_000;

/** Bytes in use `sinceUs` after the start. */
export function memoryAt({ memory }: WithMemory, sinceUs: number): number {
  let sum = 0;
  for (const { fromUs, bytes, perSecond } of memory)
    if (fromUs <= sinceUs) sum += bytes + Math.round((perSecond * (sinceUs - fromUs)) / 1_000_000);
  return sum;
}

/** Returns the growth in bytes per second until the next step. */
export function growthAt({ memory }: WithMemory, sinceUs: number): number {
  let sum = 0;
  for (const { fromUs, perSecond } of memory) if (fromUs <= sinceUs) sum += perSecond;
  return sum;
}

/** Returns the start of the next step, or Infinity after the last one. */
export function nextStepUs({ memory }: WithMemory, sinceUs: number): number {
  for (const { fromUs } of memory) if (fromUs > sinceUs) return fromUs;
  return Infinity;
}

/** Returns when the OOM killer ends the process under `limitBytes`, or Infinity if never. */
export function outOfMemoryUs(plan: WithMemory, limitBytes: number): number {
  for (const { fromUs } of plan.memory) {
    const spareBytes = limitBytes - memoryAt(plan, fromUs);
    if (spareBytes < 0) return fromUs + INSTANT_OOM_US;
    const perSecond = growthAt(plan, fromUs);
    const atUs = perSecond > 0 ? fromUs + Math.ceil((spareBytes / perSecond) * 1_000_000) : Infinity;
    if (atUs < nextStepUs(plan, fromUs)) return atUs;
  }
  return Infinity;
}
