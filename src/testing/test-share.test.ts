import { expect, test } from 'vitest';
import { isInShare } from './test-share.ts';

const CASES = [0, 1, 2, 3, 4];

test('the shares together have each case once', () => {
  const shares = ['1/3', '2/3', '3/3'].map((share) => CASES.filter((index) => isInShare(index, share)));

  expect(shares).toEqual([[0, 3], [1, 4], [2]]);
});

test.each(['0/2', '3/2', '1', 'half'])('the share %s is refused, because it would run no case', (share) => {
  expect(() => isInShare(0, share)).toThrow('such as 1/2');
});
