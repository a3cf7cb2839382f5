import { expect, test } from 'vitest';
import { Player, paceOf } from './player.ts';
import type { Pace, StepResult } from './player.ts';

/** A cluster that always has more to say, shown at 60 frames a second by a clock of the test. */
function endless(pace: Pace): { readonly player: Player; readonly asked: number[]; readonly frames: (count: number) => Promise<void> } {
  const asked: number[] = [];
  let nowMs = 0;
  let next: (() => void) | undefined;
  const told: StepResult = { quiet: false, beats: 1 };
  const player = new Player(
    {
      step: () => Promise.resolve(told),
      advance(_us, maxMessages) {
        asked.push(maxMessages);
        return Promise.resolve(told);
      },
      schedule(callback) {
        next = callback;
        return () => (next = undefined);
      },
      nowMs: () => nowMs,
      isAtRest: () => false,
      restHorizonUs: () => 12_000_000,
      onPlaying: () => undefined,
    },
    () => pace,
  );
  return {
    player,
    asked,
    async frames(count) {
      for (let i = 0; i < count; i++) {
        nowMs += 1000 / 60;
        next?.();
        await new Promise(setImmediate);
      }
    },
  };
}

test('a blur that goes on grows until thousands of messages share a frame, and begins small again', async () => {
  const { player, asked, frames } = endless(paceOf('beats 256'));
  player.play();
  await frames(30);
  expect(Math.max(...asked)).toBeLessThan(10);
  await frames(700);
  expect(asked.at(-1)).toBe(5_000);
  player.pause();
  player.play();
  await frames(2);
  expect(asked.at(-1)).toBeLessThan(10);
});

test('who is in a hurry leaves the pace for once', async () => {
  const { player, asked, frames } = endless(paceOf('beats 1'));
  player.play();
  await frames(5);
  expect(asked).toEqual([]);
  player.fastForward();
  await frames(5);
  expect(asked.length).toBeGreaterThan(2);
  player.pause();
  expect(player.isFastForwarding).toBe(false);
});
