// Lists the texts of the core path in the order in which a student meets them.
import { readFileSync } from 'node:fs';
import { type Explainer, type Paragraph, paragraphsOf } from '#app/explainers/explainer.ts';
import { CORE_PATH, COURSE, checkLessonId } from '#app/lessons/content/course.ts';
import { parseLesson } from '#app/lessons/format/parse.ts';
import '#app/lessons/format/with-includes.ts';
import { type Choice, type Lesson, type Task, type Text, textsOf } from '#app/lessons/lesson.ts';
import { readCases, readExplainer } from '../../tools/explainer-files.ts';

/** Stops and tasks count from 1. Only stops with a paragraph count, as in `?stop=`. */
export type Place =
  | { readonly topic: string; readonly stop: number | 'answer' | 'quiz' }
  | { readonly lesson: string; readonly task: number | 'end' };

/** Texts that appear together. */
export interface Passage {
  readonly place: Place;
  /** `action` is the part of a task during which its captions play. */
  readonly part: 'question' | 'text' | 'action' | 'result';
  /** Running text, which is read in order and may introduce terms. */
  readonly prose: readonly Text[];
  /** Headings, controls and texts that a student may never open. They may use the terms of the prose, and introduce none. */
  readonly beside: readonly Text[];
}

export function readCoreLesson(id: string): Lesson {
  return parseLesson(readFileSync(new URL(`../app/lessons/content/${id}.yaml`, import.meta.url), 'utf8'), { builtIn: true });
}

/** A poll covers its paragraph until it is answered, so it cannot rely on it. */
function stopPassages({ name, text, poll, branches, knobSet }: Paragraph, place: Place, headings: readonly Text[]): readonly Passage[] {
  return [
    { place, part: 'question', prose: poll ? [poll.question] : [], beside: poll?.options ?? [] },
    { place, part: 'text', prose: [text], beside: [...headings, name, ...textsOf([branches, knobSet])] },
  ];
}

/** Leaves out what is folded behind “Go deeper”, which introduces nothing and may use any term. */
function readingPassages(explainer: Explainer): readonly Passage[] {
  const { id: topic, question, answer } = explainer;
  return [
    ...paragraphsOf(explainer).flatMap((stop, index) =>
      stop.isDeeper ? [] : stopPassages(stop, { topic, stop: index + 1 }, index === 0 ? [question] : []),
    ),
    { place: { topic, stop: 'answer' }, part: 'text', prose: [answer], beside: [] },
  ];
}

function casePassages(topic: string): readonly Passage[] {
  return (readCases(topic) ?? []).map(({ situation, prediction, reasons, branch }) => ({
    place: { topic, stop: 'quiz' },
    part: 'question',
    prose: [],
    beside: [situation, branch.says, ...textsOf([prediction, reasons])],
  }));
}

function taskPassages(task: Task, place: Place, headings: readonly Text[]): readonly Passage[] {
  const predictions = task.kind === 'deed' ? task.predictions : [];
  const opening = predictions.filter(({ before }) => before === undefined);
  const later = predictions.filter(({ before }) => before !== undefined);
  const optionsOf = ({ options }: Choice): readonly Text[] => options.map(({ text }) => text);
  const reasonsOf = ({ options }: Choice): readonly Text[] => options.flatMap(({ because }) => because ?? []);

  const help = textsOf({ ...task, ask: undefined, learned: undefined, predictions: undefined });
  return [
    { place, part: 'question', prose: opening.map(({ ask }) => ask), beside: opening.flatMap(optionsOf) },
    { place, part: 'action', prose: [task.ask], beside: [...headings, ...help, ...textsOf(later), ...opening.flatMap(reasonsOf)] },
    { place, part: 'result', prose: task.learned ? [task.learned] : [], beside: [] },
  ];
}

function lessonPassages(id: string): readonly Passage[] {
  const { title, about, tasks, debrief, ability } = readCoreLesson(id);
  return [
    ...tasks.flatMap((task, index) => taskPassages(task, { lesson: id, task: index + 1 }, index === 0 ? [title, about] : [])),
    { place: { lesson: id, task: 'end' }, part: 'result', prose: debrief ? [debrief] : [], beside: ability ? [ability] : [] },
  ];
}

const coreOf = (ids: readonly string[]): readonly string[] => ids.filter((id) => CORE_PATH.includes(id));

function topicPassages([topic, lessons]: readonly [string, readonly string[]]): readonly Passage[] {
  if (coreOf(lessons).length === 0) return [];

  return [
    ...readingPassages(readExplainer(topic)),
    ...coreOf(lessons).flatMap(lessonPassages),
    ...casePassages(topic),
    ...lessonPassages(checkLessonId(topic)),
  ];
}

export function corePathPassages(): readonly Passage[] {
  return COURSE.flatMap(({ topics, closing }) => [
    ...Object.entries(topics).flatMap(topicPassages),
    ...coreOf(closing).flatMap(lessonPassages),
  ]);
}
