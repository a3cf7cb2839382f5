import { expect, test } from 'vitest';
import { configOf } from '../../state/config.ts';
import { type CourseProgress, formatProgress, parseProgress } from './progress-file.ts';

const progress: CourseProgress = {
  finished: ['first-pod', 'drill-3'],
  started: [{ progress: { id: 'settings', task: 2 }, session: { version: 2, config: configOf(1), inputs: [], position: 5, nowUs: 9 } }],
};
const text = formatProgress(progress);

test('reads what it wrote', () => {
  expect(parseProgress(text)).toEqual(progress);
});

test('says why a file is refused', () => {
  const files = ['[]', text.slice(0, 60), text.replace('first-pod', 'two ids'), text.replace('"version":1', '"version":2')];
  expect(files.map(parseProgress)).toEqual(['notProgress', 'damaged', 'damaged', 'newer']);
});
