import { expect, test } from 'vitest';
import { answer } from './answer.ts';
import { Matcher } from './matcher.ts';

test.each([
  ['12', true],
  ['１２个', true],
  ['12 行', true],
  ['12分钟', false],
  ['112个', false],
])('the answer %s to a count of 12 is accepted: %s', (typedAnswer, isAccepted) => {
  expect(answer.holds({ is: 12 }, { answers: [], inputs: [], events: [], typedAnswer, matcher: new Matcher() })).toBe(isAccepted);
});
