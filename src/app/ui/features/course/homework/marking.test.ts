// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { startTranslations } from '#app/i18n/index.ts';
import { parseLesson } from '#app/lessons/format/parse.ts';
import { emptyBook, worksOf } from '#app/marking/book.ts';
import { QUIZ_LESSON } from '#testing/example-lesson.ts';

startTranslations();
const { chooseLessonFile, continueMarking, stopMarking, storage, useMarking } = await import('./marking.ts');

test('the teacher’s lesson file in GBK is the lesson that the students solved', async () => {
  await chooseLessonFile(new File([Buffer.from(QUIZ_LESSON.replace('Quiz', '\xd7\xf7\xd2\xb5'), 'latin1')], 'quiz.yaml'));
  expect(useMarking.getState().lesson?.id).toBe(parseLesson(QUIZ_LESSON.replace('Quiz', '作业')).id);
});

test('a lesson file that is not text is refused by name', async () => {
  await chooseLessonFile(new File(['%PDF-1.7'], 'quiz.pdf'));
  expect(useMarking.getState().lessonError).toContain('quiz.pdf is not a text file');
});

test('the table shows new results after each file, and on Stop also those of an unfinished file', async () => {
  const works = ['first-pod', 'secrets'].map((id) => ({ key: id, lessonId: id, column: id, revision: 1 }));
  const entries = ['Ada', 'Bo'].map((name) => ({ key: name, path: name, name, number: '', works }));
  const countShown = (): number => worksOf(useMarking.getState().book.entries).filter(({ result }) => result).length;
  useMarking.setState({ book: { ...emptyBook(), entries } });

  const shownBeforeEach: number[] = [];
  vi.spyOn(storage, 'get').mockImplementation(() => {
    shownBeforeEach.push(countShown());
    if (shownBeforeEach.length === 4) stopMarking();
    return Promise.resolve(undefined);
  });
  continueMarking();
  await vi.waitUntil(() => !useMarking.getState().isRunning, 60_000);

  expect(shownBeforeEach).toEqual([0, 0, 2, 2]);
  expect(countShown()).toBe(3);
});
