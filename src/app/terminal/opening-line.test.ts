import { expect, test } from 'vitest';
import { openingOffset } from './opening-line.ts';

const OUTPUT = 'Name:      web\nNode Selector:  <none>\nSelector:  app=web\nEvents:\n  Type  Reason\n';

test.each([
  ['', 'Name:'],
  ['...\nSelector: app=api\n...', 'Selector:'],
  ['[...]\nConditions:\nEvents:', 'Events:'],
  ['something else', 'Name:'],
])('output that the author prints as %j opens at %s', (printed, start) => {
  expect(OUTPUT.slice(openingOffset(OUTPUT, printed)).split(/\s/, 1)).toEqual([start]);
});
