// Keeps a session's checkpoints within a memory budget: dense near the playhead, and sparse far from it.
import { etcdIn } from './etcd/members.ts';
import type { Checkpoint, Kernel } from './kernel/kernel.ts';

export interface SavedState {
  readonly checkpoint: Checkpoint;
  /** The number of inputs that the world had received. */
  readonly given: number;
  /** It was saved just before the next input. Idle time may have passed since the last delivery, so it holds only with that input. */
  readonly isBeforeInput?: boolean;
}

export interface CheckpointPlan {
  /** The events between checkpoints near the playhead, and on the way to a distant position. */
  readonly dense: number;
  readonly sparse: number;
  /** The number of objects and actors, which a checkpoint's cost grows with. */
  readonly size: number;
}

/** Replaying this many events causes no noticeable delay. */
const MIN_SPACING = 2_000;
/** The limit on the sum of `costOf` over all checkpoints. One unit is about 0.5 KiB. */
const COST_BUDGET = 300_000;
const [MIN_COUNT, MAX_COUNT] = [3, 240];

/** A checkpoint holds its own copy of whatever changed in the `gap` events until the next one, which is at most the whole cluster. */
const costOf = (gap: number, size: number): number => size / 32 + Math.min(size, gap);

export function planFor(kernel: Kernel): CheckpointPlan {
  const size = (etcdIn(kernel)?.store.keyCount ?? 0) + 2 * kernel.actorCount;
  return { dense: Math.max(MIN_SPACING, Math.round(size / 32)), sparse: Math.max(4 * MIN_SPACING, 2 * size), size };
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

  /** Adds a checkpoint at the playhead unless one is there, and drops others to keep within the budget for a cluster of this `size`. */
  add(saved: SavedState, size: number): void {
    const { delivered } = saved.checkpoint;
    const before = this.states.findLastIndex(({ checkpoint }) => checkpoint.delivered <= delivered);
    if (this.positionAt(before) === delivered) return;
    this.states.splice(before + 1, 0, saved);
    while (this.isOverBudget(size)) this.states.splice(this.leastUseful(delivered, size), 1);
  }

  /** Drops those that depend on events after a position, or on more than a number of inputs. */
  dropAfter(position: number, inputCount: number): void {
    this.states = this.states.filter(
      ({ checkpoint, given, isBeforeInput }) => checkpoint.delivered <= position && !(isBeforeInput && given >= inputCount),
    );
  }

  private positionAt(index: number): number | undefined {
    return this.states[index]?.checkpoint.delivered;
  }

  /** The number of events from a checkpoint to the next. */
  private gapAfter(index: number): number {
    return (this.positionAt(index + 1) ?? 0) - (this.positionAt(index) ?? 0);
  }

  private isOverBudget(size: number): boolean {
    const { length } = this.states;
    let cost = 0;
    // The first checkpoint is empty, and the last shares its state with the kernel.
    for (let index = 1; index < length - 1; index++) cost += costOf(this.gapAfter(index), size);
    return length > MAX_COUNT || (length > MIN_COUNT && cost > COST_BUDGET);
  }

  /** Finds the checkpoint whose removal leaves the smallest gap for its distance from the playhead and for the memory that it frees. */
  private leastUseful(playhead: number, size: number): number {
    let [found, smallest] = [1, Infinity];
    for (let index = 1; index < this.states.length - 1; index++) {
      const [before, after] = [this.gapAfter(index - 1), this.gapAfter(index)];
      const freed = costOf(before, size) + costOf(after, size) - costOf(before + after, size);
      const use = (before + after) / Math.abs((this.positionAt(index) ?? 0) - playhead) / freed;
      if (use < smallest) [found, smallest] = [index, use];
    }
    return found;
  }
}
