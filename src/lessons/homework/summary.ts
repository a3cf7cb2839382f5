// Sums up a class: the items that were missed most often, and the options that were chosen.
import { groupBy } from '../../base/group-by.ts';
import type { Lesson, Option, Text } from '../lesson.ts';
import { type MarkBook, type Work, marksIn } from './book.ts';
import { lessonIn } from './mark-book.ts';
import { type MarkPlace, type TaskMark, placesOf } from './marker.ts';
import { studentsOf } from './students.ts';

const MISSES_SHOWN = 10;

export interface Miss {
  readonly lesson: Lesson;
  readonly place: MarkPlace;
  readonly text: Text;
  readonly missed: number;
  /** The number of students who got as far as this task, and met the items that this one needs. */
  readonly reached: number;
  /** An attempt with the most common wrong result. */
  readonly typical: Work | undefined;
}

export interface Poll {
  readonly lesson: Lesson;
  readonly ask: Text;
  readonly options: readonly (Option & { readonly count: number })[];
}

export interface ClassSummary {
  readonly misses: readonly Miss[];
  readonly polls: readonly Poll[];
}

const PASSED: ReadonlySet<TaskMark> = new Set(['solved', 'retried', 'unmarked']);
const MISSED: ReadonlySet<TaskMark | undefined> = new Set(['unsolved', 'unconfirmed', 'retried']);

/** Tasks count in order, so a mark after the first unsolved task says nothing about its own task. */
function markIfReached(work: Work, index: number): TaskMark | undefined {
  const { tasks = [], places = [] } = marksIn(work) ?? {};
  const lastTask = places[tasks.findIndex((mark) => !PASSED.has(mark))]?.task ?? Infinity;
  return (places[index]?.task ?? 0) <= lastTask ? tasks[index] : undefined;
}

function typicalOf(works: readonly Work[]): Work | undefined {
  const tried = works.filter(({ evidence }) => evidence?.endState !== undefined);
  const alike = groupBy(tried.length > 0 ? tried : works, (work) => `${marksIn(work)?.tasks.join()} ${work.evidence?.endState}`);
  return [...alike.values()].toSorted((a, b) => b.length - a.length)[0]?.[0];
}

function missesOf(lesson: Lesson, works: readonly Work[]): readonly Miss[] {
  return placesOf(lesson).flatMap((place, index) => {
    const task = lesson.tasks[place.task];
    const item = task?.kind === 'deed' ? task.checklist?.[place.item ?? -1] : undefined;
    const needed = item?.needs.map((number) => index - (place.item ?? 0) + number - 1) ?? [];
    const checked = works.filter((work) => needed.every((other) => PASSED.has(markIfReached(work, other) ?? 'unsolved')));
    const missed = checked.filter((work) => MISSED.has(markIfReached(work, index)));
    if (!task || missed.length === 0) return [];
    const solved = works.filter((work) => markIfReached(work, index) === 'solved');
    const wrong = missed.filter((work) => task.kind === 'deed' && markIfReached(work, index) !== 'retried');
    return {
      lesson,
      place,
      text: item?.text ?? task.ask,
      missed: missed.length,
      reached: missed.length + solved.length,
      typical: typicalOf(wrong),
    };
  });
}

function pollsOf(lesson: Lesson, works: readonly Work[]): readonly Poll[] {
  return lesson.tasks.flatMap((task, at) => {
    if (task.kind === 'look') return [];
    return (task.kind === 'deed' ? task.predictions : [task]).map(({ ask, options }, question) => {
      const chosen = groupBy(works, ({ evidence }) => evidence?.choices[at]?.[question]);
      return { lesson, ask, options: options.map((option, index) => ({ ...option, count: chosen.get(index)?.length ?? 0 })) };
    });
  });
}

/** Each student counts once. Revisions of a lesson have different tasks, so they are summed up separately. */
export function summaryOf(book: MarkBook): ClassSummary {
  const counted = studentsOf(book.entries).flatMap((student) => [...student.counted.values()].map(({ work }) => work));
  const misses: Miss[] = [];
  const polls: Poll[] = [];
  for (const works of groupBy(counted.filter(marksIn), ({ column, revision }) => `${column} ${revision}`).values()) {
    const lesson = works[0] && lessonIn(book, works[0].column, works[0].revision);
    if (!lesson) continue;
    misses.push(...missesOf(lesson, works));
    polls.push(...pollsOf(lesson, works).filter(({ options }) => options.some(({ count }) => count > 0)));
  }
  return { misses: misses.toSorted((a, b) => b.missed - a.missed).slice(0, MISSES_SHOWN), polls };
}
