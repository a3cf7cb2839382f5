// Keeps a session's checkpoints within a memory budget: dense near the playhead, and sparse far from it.
import { etcdIn } from './etcd/members.ts';
import type { Checkpoint, Kernel } from './kernel/kernel.ts';

export interface SavedState {
  readonly checkpoint: Checkpoint;
  /** The number of inputs that the world had received. */
  readonly given: number;
}

export interface CheckpointPlan {
  /** The events between checkpoints near the playhead, and on the way to a distant position. */
  readonly dense: number;
  readonly sparse: number;
  readonly maxCount: number;
}

/** Replaying this many events causes no noticeable delay. */
const MIN_SPACING = 2_000;
/** The sum of the sizes of all checkpoints. Each holds its own copy of whatever changed after it, about 0.5 KiB per unit of size. */
const SIZE_BUDGET = 400_000;
const [MIN_COUNT, MAX_COUNT] = [3, 240];

/** A checkpoint's cost in time and memory grows with the cluster, so a larger one takes fewer. */
export function planFor(kernel: Kernel): CheckpointPlan {
  const size = (etcdIn(kernel)?.store.keyCount ?? 0) + 2 * kernel.actorCount;
  return {
    dense: Math.max(MIN_SPACING, Math.round(size / 16)),
    sparse: Math.max(4 * MIN_SPACING, 2 * size),
    maxCount: Math.max(MIN_COUNT, Math.min(MAX_COUNT, Math.round(SIZE_BUDGET / size))),
  };
}

export class Checkpoints {
  /** In order of position. The first is the session's start. */
  private states: SavedState[] = [];

  /** Returns the latest checkpoint that fits. */
  nearest(fits: (checkpoint: Checkpoint, given: number) => boolean): SavedState {
    const saved = this.states.findLast(({ checkpoint, given }) => fits(checkpoint, given));
    if (!saved) throw new Error('a session has no checkpoint at its beginning');
    return saved;
  }

  /** Adds a checkpoint at the playhead unless one is there, and drops others to keep within `maxCount`. */
  add(saved: SavedState, maxCount: number): void {
    const { delivered } = saved.checkpoint;
    const before = this.states.findLastIndex(({ checkpoint }) => checkpoint.delivered <= delivered);
    if (this.positionAt(before) === delivered) return;
    this.states.splice(before + 1, 0, saved);
    while (this.states.length > maxCount) this.states.splice(this.leastUseful(delivered), 1);
  }

  dropAfter(position: number): void {
    this.states = this.states.filter(({ checkpoint }) => checkpoint.delivered <= position);
  }

  private positionAt(index: number): number | undefined {
    return this.states[index]?.checkpoint.delivered;
  }

  /** Finds the checkpoint whose removal leaves the smallest gap, relative to its distance from the playhead. The latest one stays. */
  private leastUseful(playhead: number): number {
    let [found, smallest] = [1, Infinity];
    for (let index = 1; index < this.states.length - 1; index++) {
      const gap = (this.positionAt(index + 1) ?? 0) - (this.positionAt(index - 1) ?? 0);
      const cost = gap / Math.abs((this.positionAt(index) ?? 0) - playhead);
      if (cost < smallest) [found, smallest] = [index, cost];
    }
    return found;
  }
}
