import { expect, test } from 'vitest';
import { DEFAULT_CHOICES } from '../site/site.ts';
import { standardFiles } from '../site/standard.ts';
import { findLostLine } from './lost-line.ts';

const ORIGINAL = standardFiles('uploads', DEFAULT_CHOICES)[0]!.text;
const LINES = ORIGINAL.split('\n');
const TEMPLATE = LINES.indexOf('  template:');
const OPENING = [...LINES.keys()].filter((index) => /^ *\w+:$/.test(LINES[index]!));

test.each(OPENING)('the line at index %i is restored if it is overwritten or deleted', (index) => {
  const indent = /^ */.exec(LINES[index]!)![0];
  const overwritten = LINES.with(index, `${indent}paused: true`).join('\n');
  const deleted = LINES.toSpliced(index, 1).join('\n');

  expect(findLostLine(overwritten, ORIGINAL, index + 2)).toMatchObject({ line: index + 1, isOverwritten: true, repaired: ORIGINAL });
  expect(findLostLine(deleted, ORIGINAL, index + 1)).toMatchObject({ line: index + 1, isOverwritten: false, repaired: ORIGINAL });
});

test('the student’s other edits stay', () => {
  const edited = ORIGINAL.replaceAll('app: site', 'app: bikes');
  expect(findLostLine(edited.replace('  template:', '  replicas: 2'), ORIGINAL, TEMPLATE + 2)?.repaired).toBe(edited);
});

test.each(['  template:', '    template:', '  tempalte:'])('“%s” is left to the usual advice', (line) => {
  expect(findLostLine(LINES.with(TEMPLATE, line).join('\n'), ORIGINAL, TEMPLATE + 1)).toBeUndefined();
});

test('a sound file has no lost line', () => {
  expect(findLostLine(ORIGINAL, ORIGINAL, LINES.length)).toBeUndefined();
});
