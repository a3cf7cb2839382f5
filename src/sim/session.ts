import { assert } from '../base/assert.ts';
import type { ActorId, Body, MessageId } from './kernel/actor.ts';
import { EventBudgetError } from './kernel/kernel.ts';
import type { Checkpoint, Kernel } from './kernel/kernel.ts';

/** An external message and the number of deliveries before it. A session is reproduced by replaying its inputs. */
export interface LoggedInput {
  readonly position: number;
  readonly atUs: number;
  readonly to: ActorId;
  readonly body: Body;
}

/** Replaying this many events causes no noticeable delay. */
const CHECKPOINT_EVERY = 2_000;
const CHECKPOINTS_MAX = 240;
/** A checkpoint's cost grows with the number of actors, so large clusters take them less often. */
const ACTORS_PER_CHECKPOINT = 1_000;

/**
 * A world with its history: inputs, checkpoints and a playhead. Seeking back restores the nearest earlier checkpoint and replays. The trace
 * keeps later events until a new input forks the timeline.
 */
export class Session {
  /** Observes a long run: called with the position at least once per checkpoint. */
  onAdvance: ((position: number) => void) | undefined;
  readonly kernel: Kernel;
  /** Called before events that have never been simulated. It may throw, which leaves the session where it is. */
  guard: (() => void) | undefined;
  private inputs: LoggedInput[] = [];
  /** How many of the inputs the world at the playhead has received. */
  private given = 0;
  private checkpoints: { readonly checkpoint: Checkpoint; readonly given: number }[] = [];
  private spacing = CHECKPOINT_EVERY;
  /** The furthest position that the playhead reached before it last moved back. `lookAhead` may have extended the trace further. */
  private reached = 0;
  /** The state at the end of the trace, where the last `lookAhead` stopped. */
  private frontier: { readonly checkpoint: Checkpoint; readonly given: number } | undefined;

  /** `kernel` must be new. Submit its first input through `input`. */
  constructor(kernel: Kernel) {
    this.kernel = kernel;
    this.save();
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

  /** Events between checkpoints. */
  private get distance(): number {
    return this.spacing * Math.ceil(this.kernel.actorCount / ACTORS_PER_CHECKPOINT || 1);
  }

  /** Submits an input at the playhead. In the past this forks the timeline; returns true if later events were discarded. */
  input(to: ActorId, body: Body): boolean {
    const forked = this.fork();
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
    this.checkpoints = this.checkpoints.filter((saved) => saved.checkpoint.delivered <= this.kernel.delivered);
    this.kernel.trace.truncate(this.kernel.lastId, this.kernel.delivered);
    return lost;
  }

  /** Delivers one event (and the inputs due before it); returns its id, 0 when nothing is pending. */
  step(): MessageId {
    this.checkGuard();
    this.deliverInputs();
    const id = this.kernel.step();
    if (this.kernel.delivered % this.distance === 0 && id !== 0) this.save();
    return id;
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
    // Start from a strictly earlier checkpoint, so that the replay restores events that the trace has dropped.
    const saved = this.nearest((checkpoint) => checkpoint.delivered < Math.max(target, 1));
    if (target < this.position || saved.checkpoint.delivered > this.position) this.load(saved);
    while (this.position < target && this.advance(Infinity, target));
    this.deliverInputs();
  }

  /**
   * Runs `work` at a later position, by default the end of the trace, where it may step further. Then restores the playhead and
   * `endPosition`; only the trace keeps the new events.
   */
  lookAhead<T>(work: () => T, position = this.kernel.trace.lastPosition): T {
    const reached = this.endPosition;
    const here = { checkpoint: this.kernel.checkpoint(), given: this.given };
    try {
      this.skipTo(position);
      return work();
    } finally {
      if (this.position === this.kernel.trace.lastPosition && this.position > here.checkpoint.delivered)
        this.frontier = { checkpoint: this.kernel.checkpoint(), given: this.given };
      this.load(here);
      this.reached = reached;
    }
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
    const saved = this.nearest((checkpoint) => checkpoint.nowUs <= timeUs);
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
    const nextCheckpoint = (Math.floor(before / this.distance) + 1) * this.distance;
    this.kernel.run(untilUs, Math.min(position, this.inputs[this.given]?.position ?? Infinity, nextCheckpoint));
    if (this.position === nextCheckpoint) this.save();
    this.onAdvance?.(this.position);
    return this.position > before;
  }

  private checkGuard(): void {
    if (this.position >= this.kernel.trace.lastPosition) this.guard?.();
  }

  /** Restores a checkpoint and replays up to, but not including, an input. */
  private rewindBefore(input: LoggedInput): void {
    const index = this.inputs.indexOf(input);
    this.load(this.nearest((checkpoint, given) => checkpoint.delivered <= input.position && given <= index));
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

  private nearest(fits: (checkpoint: Checkpoint, given: number) => boolean): { readonly checkpoint: Checkpoint; readonly given: number } {
    for (let i = this.checkpoints.length - 1; i >= 0; i--) {
      const saved = this.checkpoints[i];
      if (saved && fits(saved.checkpoint, saved.given)) return saved;
    }
    throw new Error('a session has no checkpoint at its beginning');
  }

  private load(saved: { readonly checkpoint: Checkpoint; readonly given: number }): void {
    this.reached = this.endPosition;
    this.kernel.restore(saved.checkpoint);
    this.given = saved.given;
  }

  private save(): void {
    if (this.checkpoints.some((saved) => saved.checkpoint.delivered === this.position)) return;
    this.checkpoints.push({ checkpoint: this.kernel.checkpoint(), given: this.given });
    this.checkpoints.sort((x, y) => x.checkpoint.delivered - y.checkpoint.delivered);
    if (this.checkpoints.length <= CHECKPOINTS_MAX) return;
    this.spacing *= 2;
    this.checkpoints = this.checkpoints.filter((saved) => saved.checkpoint.delivered % this.spacing === 0);
  }
}
