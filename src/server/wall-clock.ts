// Keeps virtual time in sync with the wall clock: never ahead, and behind only if this machine is too slow. Requests are submitted on
// arrival, and responses are sent when virtual time reaches them.
import type { WorldServer } from './world-server.ts';

/** How often the simulation catches up with the wall clock while no request is waiting. */
const TICK_MS = 20;

export class WallClock {
  private readonly world: WorldServer;
  private readonly nowMs: () => number;
  private readonly onFault: (error: unknown) => void;
  /** The wall-clock time at virtual time 0. */
  private zeroMs: number;
  private isPlanned = false;
  private readonly ticks: NodeJS.Timeout;

  /** Attaches the clock, so that requests are paced by wall-clock time. `onFault` receives errors thrown by components. */
  constructor(world: WorldServer, onFault: (error: unknown) => void, nowMs: () => number = () => performance.now()) {
    this.world = world;
    this.nowMs = nowMs;
    this.onFault = onFault;
    this.zeroMs = nowMs() - world.kernel.nowUs / 1000;
    this.ticks = setInterval(() => this.catchUp(), TICK_MS);
    world.clock = this;
  }

  stop(): void {
    clearInterval(this.ticks);
    this.world.clock = undefined;
  }

  /** Advances the simulation to the current time. If it was advanced further by other means, the clock continues from there. */
  catchUp(): void {
    const aheadUs = this.world.kernel.nowUs - this.dueUs();
    if (aheadUs > 0) this.zeroMs -= aheadUs / 1000;
    else if (aheadUs < 0) this.advance(-aheadUs);
  }

  /** Runs the next events as soon as they are due, because a client is waiting for a response. */
  expect(): void {
    if (this.isPlanned) return;
    this.isPlanned = true;
    const waitMs = (this.world.kernel.nextTimeUs() - this.dueUs()) / 1000;
    const go = (): void => {
      this.isPlanned = false;
      this.catchUp();
      if (this.world.isAwaited) this.expect();
    };
    // Timers have a resolution of one millisecond.
    if (waitMs < 1) setImmediate(go);
    else setTimeout(go, Math.min(waitMs, TICK_MS));
  }

  private dueUs(): number {
    return Math.round((this.nowMs() - this.zeroMs) * 1000);
  }

  private advance(us: number): void {
    try {
      this.world.advance(us);
    } catch (error) {
      this.onFault(error);
    }
  }
}
