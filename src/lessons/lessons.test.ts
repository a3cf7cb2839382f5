import { expect, test } from 'vitest';
import { LANGUAGES } from '../i18n/index.ts';
import { configOf, withEtcdMembers } from '../state/config.ts';
import { WorldHost } from '../worker/host.ts';
import type { Command, FileText, Reply } from '../protocol/index.ts';
import { LESSONS } from './content/index.ts';
import { type Act, type Goal, type Lesson, type Text, askedBy, filesBefore, inputOf } from './lesson.ts';

/** Long enough for pods to leave a dead node, and for images and back-offs. */
const STEPS_MAX = 80;
const STEP_US = 15_000_000;

/** A cluster in which acts are done one after the other. */
class Pupil {
  private readonly host: WorldHost;

  constructor({ nodes, etcdMembers = 1 }: Lesson) {
    this.host = new WorldHost(withEtcdMembers(configOf(nodes), etcdMembers));
  }

  private give(command: Exclude<Command, { readonly type: 'open' }>): Reply {
    const reply = this.host.handle(command);
    if (reply.type === 'failure') throw new Error(`${reply.what} ${reply.detail}`);
    return reply;
  }

  do(act: Act, files: readonly FileText[]): void {
    this.give({ type: 'input', input: inputOf(act, files) });
  }

  rest(): void {
    this.give({ type: 'step', granularity: 'quiet', background: false, horizonUs: 600_000_000 });
  }

  sees(goal: Goal): boolean {
    const reply = this.give({ type: 'query', query: { type: 'tryOut', args: askedBy(goal), files: [] } });
    return reply.type === 'tryOut' && goal.prints.test(reply.stdout.trim());
  }

  /** Whether the goal is reached in time. */
  reaches(goal: Goal): boolean {
    for (let step = 0; step < STEPS_MAX; step++) {
      this.give({ type: 'advance', us: STEP_US, maxMessages: 1_000_000 });
      if (this.sees(goal)) return true;
    }
    return false;
  }
}

/** What goes wrong when each deed is done in the lesson's own way. */
function problemsOf(lesson: Lesson): readonly string[] {
  const pupil = new Pupil(lesson);
  for (const act of lesson.before) {
    pupil.do(act, lesson.files);
    pupil.rest();
  }
  return lesson.tasks.flatMap((task, at) => {
    if (task.kind !== 'deed') return [];
    const early = pupil.sees(task.goal) ? [`done before it is set: ${task.ask.en}`] : [];
    if (task.solution) pupil.do(task.solution, filesBefore(lesson, at));
    return pupil.reaches(task.goal) ? early : [...early, `not solved: ${task.ask.en}`];
  });
}

test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))('%s can be solved, task by task', (_id, lesson) => {
  expect(problemsOf(lesson)).toEqual([]);
});

test('questions have one right answer', () => {
  const questions = LESSONS.flatMap(({ tasks }) => tasks).filter((task) => task.kind === 'question');
  expect(questions.filter(({ options }) => options.filter(({ right }) => right).length !== 1)).toEqual([]);
});

test('lessons have addresses of their own', () => {
  expect(new Set(LESSONS.map(({ id }) => id)).size).toBe(LESSONS.length);
  for (const { id } of LESSONS) expect(id).toMatch(/^[a-z][a-z-]+$/);
});

const textsOf = (value: unknown): readonly Text[] => {
  if (typeof value !== 'object' || value === null) return [];
  return 'en' in value && 'zh-CN' in value ? [value as Text] : Object.values(value).flatMap(textsOf);
};
/** Code and a name or two are the same in Chinese. */
const isSentence = ({ en }: Text): boolean => en.replace(/`[^`]*`/g, '').split(' ').length > 3;

test('texts are short enough for their place, do not shout, and are Chinese in Chinese', () => {
  const texts = LESSONS.flatMap(textsOf);
  expect(texts.filter(({ en }) => en.length > 230)).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => /[!！]|^$/.test(text[language])))).toEqual([]);
  expect(texts.filter((text) => isSentence(text) && !/\p{Script=Han}/u.test(text['zh-CN']))).toEqual([]);
  expect(texts.filter((text) => LANGUAGES.some((language) => text[language].split('`').length % 2 === 0))).toEqual([]);
});
