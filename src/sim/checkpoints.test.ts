import { expect, it } from 'vitest';
import { Checkpoints } from './checkpoints.ts';
import type { Checkpoint } from './kernel/kernel.ts';

/** Eight checkpoints fit the budget of a cluster of this size, if they are at least that many events apart. */
const SIZE = 48_000;

const at = (position: number) => ({ checkpoint: { delivered: position * SIZE } as Checkpoint, given: 0 });

function positionsOf(checkpoints: Checkpoints) {
  const positions = [];
  for (let before = Infinity; before > 0;) {
    before = checkpoints.nearest(({ delivered }) => delivered < before).checkpoint.delivered;
    positions.unshift(before / SIZE);
  }
  return positions;
}

it('keeps the start, and checkpoints that get sparser with their distance from the playhead', () => {
  const checkpoints = new Checkpoints();
  for (let position = 0; position <= 1000; position++) checkpoints.add(at(position), SIZE);
  const positions = positionsOf(checkpoints);
  expect(positions).toHaveLength(8);
  expect([positions[0], positions.at(-1)]).toEqual([0, 1000]);
  expect(positions.filter((position) => position > 900).length).toBeGreaterThanOrEqual(4);
  expect(positions.filter((position) => position > 0 && position < 900).length).toBeGreaterThanOrEqual(1);
});

it('moves the dense part to a playhead in the past, and keeps the latest checkpoint', () => {
  const checkpoints = new Checkpoints();
  for (let position = 0; position <= 1000; position += 10) checkpoints.add(at(position), SIZE);
  for (let position = 200; position <= 300; position += 10) checkpoints.add(at(position), SIZE);
  const positions = positionsOf(checkpoints);
  expect(positions).toEqual(expect.arrayContaining([0, 290, 300, 1000]));
  expect(positions).toHaveLength(8);
});

it('keeps many close checkpoints, because they share most of their state', () => {
  const checkpoints = new Checkpoints();
  for (let position = 0; position <= 20; position++) checkpoints.add(at(position), SIZE);
  for (let step = 1; step <= 16; step++) checkpoints.add(at(20 + step / 32), SIZE);
  expect(positionsOf(checkpoints).filter((position) => position > 20)).toHaveLength(16);
});
