// The tests of the recorded releases. If one fails, the change needs a behaviour version (docs/formats.md). Never edit a recording.
import { describe, expect, test } from 'vitest';
import { Marker, type Marks } from '../../lessons/homework/marker.ts';
import type { Lesson } from '../../lessons/lesson.ts';
import { hostDriver } from '../../server/host-driver.ts';
import type { LessonProgress } from '../../state/clusters/cluster.ts';
import { changeSimulator } from './change-simulator.ts';
import { type Recording, readRecordings, recordedCommits } from './corpus.ts';
import { accepted, attemptIn, reopen } from './reopen.ts';

/** Only Vite can load the built-in lessons, so the test file passes this in. */
type FindLesson = (progress: LessonProgress) => Lesson | undefined | Promise<Lesson | undefined>;

const SAMPLE = new Set(['rolling-update', 'a-full-disk, unfinished', 'drill-7']);

export const isInSample = ({ name }: Recording): boolean => SAMPLE.has(name);

export async function marksOf(text: string, findLesson: FindLesson): Promise<Marks> {
  const attempt = await attemptIn(text);
  const lesson = accepted((await findLesson(attempt.progress)) ?? 'its lesson is unknown');
  return accepted(await new Marker(lesson, () => ({ ...hostDriver(), close: () => undefined })).mark(attempt));
}

export function testRecordings(isIncluded: (recording: Recording) => boolean, findLesson: FindLesson): void {
  describe.each(recordedCommits())('saved by %s', (commit) => {
    for (const recording of readRecordings(commit).filter(isIncluded)) {
      const { name, attempt, marks, objects, outputs } = recording;
      test(`${name} opens whole`, async () => {
        expect(await reopen(recording)).toEqual({ warns: false, objects, outputs });
      });
      if (attempt === undefined || !marks) continue;
      test(`${name} keeps its marks`, async () => {
        expect(await marksOf(attempt, findLesson)).toMatchObject(marks);
      });
      test(`${name} keeps its marks in a changed simulator`, async () => {
        changeSimulator();
        expect(await marksOf(attempt, findLesson)).toMatchObject(marks);
      });
    }
  });
}
