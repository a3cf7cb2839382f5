import type { Granularity } from '../protocol/index.ts';

/** How playing goes: beat by beat, or virtual time in proportion to real time. */
export interface Pace {
  readonly mode: 'beats' | 'realtime';
  /** beats: 1 has a usual beat take 700 ms; realtime: virtual seconds per second. */
  readonly speed: number;
}

export const GRANULARITIES = ['message', 'request', 'phase', 'quiet'] as const satisfies readonly Granularity[];
export const BEAT_SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8, 16, 64, 256];
export const REALTIME_SPEEDS: readonly number[] = [0.001, 0.01, 0.1, 1, 10, 60];

/** `beats 1` and `realtime 0.1` share one list: first the paces by beat, then those by the clock. What is not in it is the usual pace. */
export function paceOf(choice: string): Pace {
  const [mode, speed] = choice.split(' ');
  const pace = { mode: mode === 'realtime' ? 'realtime' : 'beats', speed: Number(speed) } as const;
  return (pace.mode === 'beats' ? BEAT_SPEEDS : REALTIME_SPEEDS).includes(pace.speed) ? pace : { mode: 'beats', speed: 1 };
}

/** What has been put before the viewer: for how many usual beats it is told, 0 if there is nothing to see. */
export interface Told {
  readonly beats: number;
  readonly quiet: boolean;
}

/** What the player needs from the page; tests give their own clock. */
export interface PlayerPort {
  /** Shows the next step of the chosen level. */
  step(horizonUs: number): Promise<Told>;
  advance(us: number, maxMessages: number): Promise<Told>;
  /** Calls back after at least `ms` (0: at the next frame) and returns a way to forget it. */
  schedule(callback: () => void, ms: number): () => void;
  nowMs(): number;
  /** The cluster is at rest: playing on leaps to what happens next, such as a restart or a CronJob's hour. */
  isAtRest(): boolean;
  /** So much silence means that the cluster has come to rest, or, at rest, that nothing more will come. */
  restHorizonUs(): number;
  onPlaying(playing: boolean, reason: 'asked' | 'quiet' | 'failed'): void;
}

const BEAT_MS = 700;
const FRAME_MS = 16;
const MESSAGES_PER_FRAME = 5_000;
/** Where nobody can follow single messages any more, so many more are shown with every second that it goes on. */
const BLUR_GROWS = 2;
const FASTEST: Pace = { mode: 'beats', speed: 256 };
/** Who wants the end is shown this many in the first frame already. */
const HURRIED_PER_FRAME = 200;

/** Time that a beat is shown at a speed; below a frame several beats share one. */
export function beatMs(speed: number): number {
  return BEAT_MS / speed;
}

/** The loop that plays: asks for a beat, lets it be seen, asks for the next. Never more than one command is under way. */
export class Player {
  private playing = false;
  private generation = 0;
  private forget: () => void = () => undefined;
  /** Set between two turns, while a step is on screen. */
  private isWaiting = false;
  private lastMs = 0;
  private hurried = false;
  /** Since when a blur of messages has gone on. */
  private blurredMs: number | undefined;
  private readonly port: PlayerPort;
  private readonly pace: () => Pace;

  constructor(port: PlayerPort, pace: () => Pace) {
    this.port = port;
    this.pace = pace;
  }

  get isPlaying(): boolean {
    return this.playing;
  }

  play(): void {
    if (this.playing) return;
    this.playing = true;
    this.blurredMs = undefined;
    this.generation++;
    this.lastMs = this.port.nowMs();
    this.port.onPlaying(true, 'asked');
    void this.turn(this.generation);
  }

  /** Goes on to the next step now, because there is something new to show. */
  skipWait(): void {
    if (!this.playing || !this.isWaiting) return;
    this.forget();
    void this.turn(this.generation);
  }

  get isHurried(): boolean {
    return this.hurried;
  }

  /** Plays as fast as it goes until the cluster has come to rest; after that the pace is as before. */
  hurry(): void {
    this.hurried = true;
    this.skipWait();
    this.play();
  }

  pause(reason: 'asked' | 'quiet' | 'failed' = 'asked'): void {
    this.hurried = false;
    if (!this.playing) return;
    this.playing = false;
    this.generation++;
    this.forget();
    this.port.onPlaying(false, reason);
  }

  private async turn(generation: number): Promise<void> {
    this.isWaiting = false;
    const { mode, speed } = this.hurried ? FASTEST : this.pace();
    const startedMs = this.port.nowMs();
    try {
      const told = mode === 'beats' ? await this.beats(speed) : await this.realtime(speed, startedMs);
      if (generation !== this.generation) return;
      if (mode === 'beats' && told.quiet) return this.pause('quiet');
      const showMs = mode === 'beats' && told.beats > 0 ? Math.max(0, told.beats * beatMs(speed) - (this.port.nowMs() - startedMs)) : 0;
      this.isWaiting = true;
      this.forget = this.port.schedule(() => void this.turn(generation), showMs < FRAME_MS ? 0 : showMs);
    } catch {
      if (generation === this.generation) this.pause('failed');
    }
  }

  /** One beat; at speeds where a beat is shorter than a frame, as many as the frame has room for. */
  private beats(speed: number): Promise<Told> {
    const perFrame = Math.floor(FRAME_MS / beatMs(speed));
    if (perFrame <= 1 || this.port.isAtRest()) {
      this.blurredMs = undefined;
      return this.port.step(this.port.restHorizonUs());
    }
    const nowMs = this.port.nowMs();
    this.blurredMs ??= nowMs;
    const grown = (this.hurried ? HURRIED_PER_FRAME : perFrame) * BLUR_GROWS ** Math.floor((nowMs - this.blurredMs) / 1000);
    return this.port.advance(this.port.restHorizonUs(), Math.min(MESSAGES_PER_FRAME, grown));
  }

  private realtime(speed: number, startedMs: number): Promise<Told> {
    const elapsedMs = Math.min(100, Math.max(1, startedMs - this.lastMs));
    this.lastMs = startedMs;
    return this.port.advance(Math.round(elapsedMs * 1000 * speed), MESSAGES_PER_FRAME);
  }
}
