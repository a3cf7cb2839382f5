// The tests of the recorded releases. If one fails, the change needs a behaviour version (docs/formats.md). Never edit a recording.
import { expect, test } from 'vitest';
import { isInShare } from '../test-share.ts';
import { changeSimulator } from './change-simulator.ts';
import { LATEST_RELEASE, type Recording, readRecordings, recordedCommits } from './corpus.ts';
import { type FindLesson, expectedOf, marksOf, reopen } from './reopen.ts';

/** Whether a recording is of the latest release, or is the case of a behaviour rule. A new release replaces the one before it here. */
export const isOpenedAtLanding = ({ name }: Recording, commit: string): boolean => commit === LATEST_RELEASE || name.startsWith('rule ');

/** A share has work of every release, and takes other lessons from one release than from the next. */
export function testOpening(isIncluded: (recording: Recording, commit: string) => boolean, findLesson: FindLesson): void {
  for (const [release, commit] of recordedCommits().entries()) {
    const recordings = readRecordings(commit).filter((recording) => isIncluded(recording, commit));

    for (const [index, recording] of recordings.entries())
      test.runIf(isInShare(release + index))(`saved by ${commit}: ${recording.name} opens whole`, async () => {
        expect(await reopen(recording, findLesson)).toMatchObject(expectedOf(recording));
      });
  }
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
