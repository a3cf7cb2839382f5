import { expect, it } from 'vitest';
import { RAIL_STAGES, type StoryFrame } from '#protocol/index.ts';
import { StoryPlayer } from '#testing/story.ts';
import { railSequenceOf } from './rail-sequence.ts';

const LETTERS = { todo: '.', active: 'A', open: 'o', done: 'd', failed: 'X' } as const;
const drawn = ({ rail, step }: StoryFrame): string =>
  railSequenceOf(rail.states, step.part)
    .map((state) => LETTERS[state])
    .join('');

it('lights up and finishes the steps of a deployment from left to right', () => {
  const frames = new StoryPlayer().playToOutcome('create deployment web --image=nginx:1.27 --replicas=3');

  const oneByOne = RAIL_STAGES.map((_, index) => `${'d'.repeat(index)}A`.padEnd(RAIL_STAGES.length, '.'));
  expect([...new Set(frames.map(drawn))]).toEqual([...oneByOne, 'dddddddd']);
});

it('shows no finished step after a failed one', () => {
  const frames = new StoryPlayer().playToOutcome('run typo --image=ngnix');

  expect(frames.map(drawn).at(-1)).toBe('dd.dddX.');
});

it('keeps step 6 open while a volume is mounted before the sandbox exists', () => {
  const before = ['done', 'done', 'done', 'done', 'done', 'done'] as const;

  expect(railSequenceOf([...before, 'open', 'active'], 'volume')).toEqual([...before, 'open', 'active']);
  expect(railSequenceOf([...before, 'active', 'done'], 'sandbox')).toEqual([...before, 'open', 'active']);
});
