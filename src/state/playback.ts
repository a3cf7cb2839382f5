// Playing, stepping and seeking.
import type { Granularity, Update } from '../protocol/index.ts';
import { isAutoscaled, restHorizonUs } from '../view/rest.ts';
import { Telling } from '../view/telling.ts';
import type { Weight } from '../view/telling.ts';
import { Player } from './player.ts';
import type { Pace, Told } from './player.ts';
import { writeStored } from './storage.ts';
import { PACE, STEP_SHOW_MS, hooks, run, take, useWorld, worker } from './world.ts';

const STEP_HORIZON_US = 600_000_000;

export const telling = new Telling();

/** Puts what playing has brought before the viewer; a single beat for as long as what it says needs. */
function tell(update: Update, { isTold, beats }: Weight = { isTold: true, beats: 1 }): Told {
  take(update, showMsOf(), !isTold);
  return { quiet: update.quiet, beats: update.beatCount > 0 ? beats : 0 };
}

export const player = new Player(
  {
    async step(granularity, horizonUs) {
      const update = await worker().update({ type: 'step', granularity, background: false, horizonUs });
      return tell(update, update.narration && telling.weigh(update.narration));
    },
    advance: async (us, maxMessages) => tell(await worker().update({ type: 'advance', us, maxMessages })),
    schedule(callback, ms) {
      if (ms > 0) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      }
      const frame = requestAnimationFrame(callback);
      return () => cancelAnimationFrame(frame);
    },
    nowMs: () => performance.now(),
    isAtRest: () => useWorld.getState().model.quiet,
    restHorizonUs() {
      const { model } = useWorld.getState();
      return model.quiet ? STEP_HORIZON_US : restHorizonUs(model.inputs, model.nowUs, isAutoscaled(model.objects));
    },
    // Where playing stops, the playhead's own message is what is told.
    onPlaying: (playing, stopped) =>
      useWorld.setState(({ passing, flight, model }) =>
        playing ? { playing, held: false } : { playing, stopped, flight: passing ?? flight, passing: undefined, told: model.narration },
      ),
  },
  () => useWorld.getState().pace,
);

/** A message is seen travelling for most of its beat; in a blur of beats only marks and counts change. */
function showMsOf(): number {
  if (player.isHurried) return 0;
  const { mode, speed } = useWorld.getState().pace;
  return mode === 'beats' ? Math.min(STEP_SHOW_MS, STEP_SHOW_MS / speed) : 120;
}

hooks.onDeath = () => player.pause('failed');

/** Pauses on user interaction. */
export function hold(): void {
  player.pause();
  useWorld.setState({ held: true });
}

export const playback = {
  async step(granularity: Granularity = useWorld.getState().granularity): Promise<void> {
    hold();
    // After a leap to rest nothing travels any more, and the stage is as quiet as the cluster.
    await run(
      () => worker().update({ type: 'step', granularity, background: false, horizonUs: STEP_HORIZON_US }),
      granularity === 'quiet' ? 0 : STEP_SHOW_MS,
    );
  },
  async stepBack(granularity: Granularity = useWorld.getState().granularity): Promise<void> {
    hold();
    await run(() => worker().update({ type: 'stepBack', granularity, background: false }));
  },
  async seek(to: { readonly position: number } | { readonly timeUs: number } | { readonly messageId: number }): Promise<void> {
    hold();
    await run(() => worker().update({ type: 'seek', to }));
  },
  play(): void {
    player.play();
  },
  /** Plays as fast as it goes until all is at rest. */
  hurry(): void {
    player.hurry();
  },
  pause(): void {
    hold();
  },
  toggle(): void {
    if (player.isPlaying) hold();
    else player.play();
  },
  setPace(pace: Pace): void {
    writeStored(PACE, `${pace.mode} ${pace.speed}`, 'tab');
    useWorld.setState({ pace });
  },
  setGranularity(granularity: Granularity): void {
    useWorld.setState({ granularity });
  },
};
