// The tests of the recorded releases. If one fails, the change needs a behaviour version (docs/formats.md). Never edit a recording.
import { expect, test } from 'vitest';
import { isInShare } from '../test-share.ts';
import { changeSimulator } from './change-simulator.ts';
import { type Recording, readRecordings, recordedCommits } from './corpus.ts';
import { type FindLesson, expectedOf, marksOf, reopen } from './reopen.ts';

const SAMPLE = new Set(['rolling-update', 'drill-7', 'rule imageContents']);

export const isInSample = ({ name }: Recording): boolean => SAMPLE.has(name);

/** The sample always runs. Of the rest, a share has work of every release, and takes other lessons from one release than from the next. */
function isSkipped(recording: Recording, index: number): boolean {
  return !isInSample(recording) && !isInShare(index);
}

export function testOpening(isIncluded: (recording: Recording) => boolean, findLesson: FindLesson): void {
  for (const [release, commit] of recordedCommits().entries())
    for (const [index, recording] of readRecordings(commit).filter(isIncluded).entries())
      test.skipIf(isSkipped(recording, release + index))(`saved by ${commit}: ${recording.name} opens whole`, async () => {
        expect(await reopen(recording, findLesson)).toMatchObject(expectedOf(recording));
      });
}

export function testMarksAfterChange(isIncluded: (recording: Recording) => boolean, findLesson: FindLesson): void {
  for (const commit of recordedCommits())
    for (const recording of readRecordings(commit).filter(isIncluded)) {
      const { name, attempt } = recording;
      const { marks } = expectedOf(recording);
      if (attempt === undefined || !marks) continue;

      test(`saved by ${commit}: ${name} keeps its marks in a changed simulator`, async () => {
        changeSimulator();
        expect(await marksOf(attempt, findLesson)).toMatchObject(marks);
      });
    }
}
