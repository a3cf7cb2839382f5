import { assert } from '#lib/base/assert.ts';
import { Checkpoints, planFor } from './checkpoints.ts';
import type { CheckpointPlan, SavedState } from './checkpoints.ts';
import type { ActorId, Body, MessageId } from './kernel/actor.ts';
import { EventBudgetError } from './kernel/kernel.ts';
import type { Kernel } from './kernel/kernel.ts';

/** An external message and the number of deliveries before it. A session is reproduced by replaying its inputs. */
export interface LoggedInput {
  readonly position: number;
  readonly atUs: number;
  readonly to: ActorId;
  readonly body: Body;
}

/** A long run reports its progress and checks its guard once per this many events. */
const PROGRESS_EVERY = 2_000;
/** The part of the remaining way to a known position after which the next checkpoint is saved. */
const APPROACH = 0.75;
/** The way to a known position ends with this many densely spaced checkpoints. */
const DENSE_COUNT = 16;
/** An input is worth a checkpoint if the last one lies this share of the dense spacing back. */
const INPUT_SPACING_SHARE = 0.1;

/**
 * A world with its history: inputs, checkpoints and a playhead. Seeking back restores the nearest earlier checkpoint and replays. The trace
 * keeps later events until a new input forks the timeline.
 */
export class Session {
  /** Observes a long run: called with the position every few thousand events. */
  onAdvance: ((position: number) => void) | undefined;
  /** Observes a seek: called with the fraction that has been replayed. */
  onSeek: ((fraction: number) => void) | undefined;
  readonly kernel: Kernel;
  /** Called before events that have never been simulated. It may throw, which leaves the session where it is. */
  guard: (() => void) | undefined;
  private inputs: LoggedInput[] = [];
  /** How many of the inputs the world at the playhead has received. */
  private given = 0;
  private readonly checkpoints = new Checkpoints();
  private plan: CheckpointPlan;
  /** The position of the checkpoint that was last saved, loaded or passed. */
  private savedPosition = 0;
  /** True while `step` runs towards a position far ahead, where dense checkpoints would be wasted. */
  private isHurrying = false;
  /** The furthest position that the playhead reached before it last moved back. `lookAhead` may have extended the trace further. */
  private reached = 0;
  /** The state at the end of the trace, where the last `lookAhead` stopped. */
  private frontier: SavedState | undefined;

  /** `kernel` must be new. Submit its first input through `input`. */
  constructor(kernel: Kernel) {
    this.kernel = kernel;
    this.plan = planFor(kernel);
    this.checkpoints.add(this.snapshot(), this.plan.size);
  }

  get position(): number {
    return this.kernel.delivered;
  }

  get endPosition(): number {
    return Math.max(this.reached, this.position);
  }

  get log(): readonly LoggedInput[] {
    return this.inputs;
  }

  get nextTimeUs(): number {
    const input = this.inputs[this.given];
    return input ? Math.min(input.atUs, this.kernel.nextTimeUs()) : this.kernel.nextTimeUs();
  }

  /**
   * Submits an input at the playhead. In the past this forks the timeline; returns true if later events were discarded. With `isLive`,
   * the user may soon go back to it, and that then needs no replay.
   */
  input(to: ActorId, body: Body, isLive = false): boolean {
    const forked = this.fork();
    if (isLive && this.position - this.lastCheckpointPosition() >= this.plan.dense * INPUT_SPACING_SHARE)
      this.checkpoints.add({ ...this.snapshot(), isBeforeInput: true }, this.plan.size);

    this.inputs.push({ position: this.kernel.delivered, atUs: this.kernel.nowUs, to, body });
    this.deliverInputs();
    return forked;
  }

  /** Discards everything after the playhead. Returns true if there was anything. */
  fork(): boolean {
    const lost = this.given < this.inputs.length || this.endPosition > this.kernel.delivered;
    this.reached = this.position;
    this.frontier = undefined;
    this.inputs.length = this.given;
    this.checkpoints.dropAfter(this.position, this.given);
    this.kernel.trace.truncate(this.kernel.lastId, this.kernel.delivered);
    return lost;
  }

  /** Delivers one event (and the inputs due before it); returns its id, 0 when nothing is pending. */
  step(): MessageId {
    this.checkGuard();
    this.deliverInputs();
    const id = this.kernel.step();
    if (id === 0) return id;
    this.saveIfDue(this.isHurrying ? this.plan.sparse : this.plan.dense);
    if (this.position % PROGRESS_EVERY === 0) this.onAdvance?.(this.position);
    return id;
  }

  /** Runs `work`, which steps a long way, with sparse checkpoints. */
  hurry<T>(work: () => T): T {
    const wasHurrying = this.isHurrying;
    this.isHurrying = true;
    try {
      return work();
    } finally {
      this.isHurrying = wasHurrying;
    }
  }

  /** Runs up to and including `untilUs`. Throws EventBudgetError after `budget` events. */
  runUntil(untilUs: number, budget = 50_000_000): void {
    const limit = this.position + budget;
    while (this.nextTimeUs <= untilUs) {
      if (this.position >= limit) throw new EventBudgetError(budget, this.kernel.nowUs, 'see the trace');
      this.advance(untilUs, limit);
    }
    this.deliverInputs();
    this.kernel.runUntil(untilUs, 0);
  }

  /** Moves the playhead to `position`, a count of deliveries, clamped to the known end. */
  seek(position: number): void {
    const target = Math.min(Math.max(position, 0), this.endPosition);
    const { trace } = this.kernel;
    // If the trace has dropped the events there, start from an earlier checkpoint, so that the replay restores them.
    const latest = trace.bodyOf(trace.idAt(target)) ? target : Math.max(target - 1, 0);
    const saved = this.checkpoints.nearest((checkpoint) => checkpoint.delivered <= latest);
    if (target < this.position || saved.checkpoint.delivered > this.position) this.load(saved);
    const from = this.position;
    while (this.position < target && this.advance(Infinity, target)) this.onSeek?.((this.position - from) / (target - from));
    this.deliverInputs();
  }

  /** Moves the playhead to the moment of an input, before any input at its position has been given. */
  seekBefore({ position, atUs }: Pick<LoggedInput, 'position' | 'atUs'>): void {
    const { trace } = this.kernel;
    const earlierInputs = this.inputs.findLastIndex((input) => input.position < position) + 1;
    const saved = this.checkpoints.nearest(({ delivered }, given) => delivered <= position && given <= earlierInputs);

    // A seek to the input's own position would deliver it.
    if (saved.checkpoint.delivered === position && trace.bodyOf(trace.idAt(position))) this.load(saved);
    else this.seek(position - 1);
    this.advanceTo(position, atUs);
  }

  /**
   * Runs `work` at a later position, by default the end of the trace, where it may step further. Then restores the playhead and
   * `endPosition`; only the trace keeps the new events.
   */
  lookAhead<T>(work: () => T, position = this.kernel.trace.lastPosition): T {
    const reached = this.endPosition;
    const here = this.snapshot();
    try {
      this.skipTo(position);
      return this.hurry(work);
    } finally {
      if (this.position === this.kernel.trace.lastPosition && this.position > here.checkpoint.delivered) this.saveFrontier();
      this.load(here);
      this.reached = reached;
    }
  }

  /** Returns a copy of the world as it was just before one of the inputs. The playhead does not move. */
  copyBefore(input: LoggedInput): Kernel {
    return this.lookAhead(() => {
      this.rewindBefore(input);
      return this.kernel.copy();
    }, this.position);
  }

  /** Like `seek`, but can also reach positions that only `lookAhead` has simulated. */
  skipTo(position: number): void {
    if (position === this.position) return;
    this.reached = Math.max(this.endPosition, Math.min(position, this.kernel.trace.lastPosition));
    if (this.frontier?.checkpoint.delivered === position) this.load(this.frontier);
    else this.seek(position);
  }

  /** Puts the playhead after everything that happened up to `timeUs`. */
  seekTime(timeUs: number): void {
    const saved = this.checkpoints.nearest((checkpoint) => checkpoint.nowUs <= timeUs);
    if (timeUs < this.kernel.nowUs || saved.checkpoint.delivered > this.position) this.load(saved);
    this.runUntil(timeUs);
  }

  /** Advances to a position and time that this session has already reached. */
  advanceTo(position: number, atUs: number): void {
    while (this.position < position && this.advance(Infinity, position));
    if (atUs > this.kernel.nowUs) this.kernel.runUntil(atUs, 0);
  }

  /** Seeks to a point of a saved session, possibly beyond the known end, but never past `atUs`. Returns false if it does not exist. */
  reach(position: number, atUs: number): boolean {
    // Seek to just before it, because a seek also applies later inputs at the same position.
    if (position < this.position || atUs < this.kernel.nowUs) this.seek(Math.min(position, this.position) - 1);
    while (this.position < position && this.advance(atUs, position));
    if (this.position !== position || this.kernel.nowUs > atUs) return false;
    this.deliverInputs(this.inputs.findLastIndex((input) => input.atUs <= atUs) + 1);
    if (atUs === this.kernel.nowUs) return true;
    if (this.kernel.nextTimeUs() <= atUs) return false;
    this.kernel.runUntil(atUs, 0);
    return true;
  }

  /** Discards the last input and everything after it. If the playhead is past that input, it moves to just before it. */
  undo(): void {
    const last = this.inputs.at(-1);
    if (!last) return;
    this.seek(Math.min(this.position, last.position));
    if (this.given === this.inputs.length) this.rewindBefore(last);
    this.inputs.pop();
    this.fork();
  }

  /**
   * Delivers due inputs, then events up to `untilUs`, `position`, the next input or the next checkpoint. Returns false if nothing was left.
   */
  private advance(untilUs: number, position: number): boolean {
    this.checkGuard();
    this.deliverInputs();
    const before = this.position;
    // Checkpoints get closer together as the destination approaches, so that stepping back from there is quick.
    const { dense, sparse } = this.plan;
    const spacing = Math.max(dense, Math.min(sparse, Math.ceil((position - DENSE_COUNT * dense - this.savedPosition) * APPROACH)));
    const pause = Math.min(Math.max(this.savedPosition + spacing, before + 1), before + PROGRESS_EVERY);
    this.kernel.run(untilUs, Math.min(position, this.inputs[this.given]?.position ?? Infinity, pause));
    if (this.position > before) this.saveIfDue(spacing);
    this.onAdvance?.(this.position);
    return this.position > before;
  }

  private checkGuard(): void {
    if (this.position >= this.kernel.trace.lastPosition) this.guard?.();
  }

  /** Restores a checkpoint and replays up to, but not including, an input. */
  private rewindBefore(input: LoggedInput): void {
    const index = this.inputs.indexOf(input);
    this.load(this.checkpoints.nearest((checkpoint, given) => checkpoint.delivered <= input.position && given <= index));
    while (this.position < input.position) {
      this.deliverInputs(index);
      assert(this.kernel.step() !== 0, 'the replay of a session ended early');
    }
    this.deliverInputs(index);
    if (input.atUs > this.kernel.nowUs) this.kernel.runUntil(input.atUs, 0);
  }

  private deliverInputs(before = this.inputs.length): void {
    for (;;) {
      const input = this.inputs[this.given];
      if (!input || this.given >= before || input.position > this.kernel.delivered) return;
      if (input.atUs > this.kernel.nowUs) this.kernel.runUntil(input.atUs, 0);
      this.given++;
      this.kernel.input(input.to, input.body);
    }
  }

  private load(saved: SavedState): void {
    this.reached = this.endPosition;
    this.kernel.restore(saved.checkpoint);
    this.given = saved.given;
    this.savedPosition = this.lastCheckpointPosition();
    this.plan = planFor(this.kernel);
  }

  private lastCheckpointPosition(): number {
    return this.checkpoints.nearest(({ delivered }) => delivered <= this.position).checkpoint.delivered;
  }

  private snapshot(): SavedState {
    return { checkpoint: this.kernel.checkpoint(), given: this.given };
  }

  /** Saves a checkpoint if the last one is `spacing` events back. Call it only straight after a delivery. */
  private saveIfDue(spacing: number): void {
    if (this.position - this.savedPosition < spacing) return;
    this.savedPosition = this.lastCheckpointPosition();
    if (this.position - this.savedPosition < spacing) return;
    this.plan = planFor(this.kernel);
    this.savedPosition = this.position;
    this.checkpoints.add(this.snapshot(), this.plan.size);
  }

  /** Story steps end at frontiers, so each is also kept as a checkpoint, unless an input or idle time has followed the last delivery. */
  private saveFrontier(): void {
    const { trace, nowUs } = this.kernel;
    this.frontier = this.snapshot();
    const isAfterInput = this.inputs[this.given - 1]?.position === this.position;
    if (!isAfterInput && trace.get(trace.idAt(this.position))?.deliverUs === nowUs) this.checkpoints.add(this.frontier, this.plan.size);
  }
}
