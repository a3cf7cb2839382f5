// Takes the visitor through a lesson: prepares its cluster, notices what has been done, and remembers where they are.
import { configOf, withEtcdMembers } from '../state/config.ts';
import { useScheduling } from '../state/scheduling.ts';
import { useSelection } from '../state/selection.ts';
import { readStored, writeStored } from '../state/storage.ts';
import { useWorld, world } from '../state/store.ts';
import { LESSONS } from './content/index.ts';
import { type Lesson, type Look, type Task, askedBy, inputOf } from './lesson.ts';
import { FINISHED, LESSON, type Standing, askedLesson, useLesson } from './state.ts';

/** In the address, the number of the task. */
const TASK = 'task';

export const lessonOf = (id: string): Lesson | undefined => LESSONS.find((lesson) => lesson.id === id);
export const finishedLessons = (): ReadonlySet<string> => new Set(readStored(FINISHED)?.split(' '));

const PREPARING = -1;
const taskOf = ({ lesson, at }: Standing): Task | undefined => lesson?.tasks[at];

/** What the tab and its address say of the place in a lesson. */
function note({ lesson, at }: Standing): void {
  writeStored(LESSON, lesson?.id, 'tab');
  const address = new URL(globalThis.location.href);
  address.searchParams.delete(LESSON);
  address.searchParams.delete(TASK);
  if (lesson) address.searchParams.set(LESSON, lesson.id);
  if (at > 0) address.searchParams.set(TASK, String(at + 1));
  if (address.href !== globalThis.location.href) globalThis.history.replaceState(globalThis.history.state, '', address);
}

function goTo(lesson: Lesson | undefined, at: number): void {
  reachedUs = Infinity;
  useLesson.setState({ lesson, at, hinted: false, solved: false, chosen: undefined });
  note(useLesson.getState());
  checkSoon();
}

/** A new cluster, with what the lesson presupposes; the one before comes back with `leave`. */
export async function begin(lesson: Lesson): Promise<void> {
  if (!useLesson.getState().lesson) await world.setAside();
  useLesson.setState({ lesson, at: PREPARING });
  await world.reset(withEtcdMembers(configOf(lesson.nodes), lesson.etcdMembers ?? 1));
  for (const act of lesson.before) {
    // It has been left meanwhile, or another one begun.
    if (useLesson.getState().lesson !== lesson) return;
    await world.input(inputOf(act, lesson.files), false);
    await world.step('quiet');
  }
  if (useLesson.getState().lesson === lesson) goTo(lesson, 0);
}

export async function leave(): Promise<void> {
  goTo(undefined, 0);
  await world.comeBack();
}

export function next(): void {
  const { lesson, at } = useLesson.getState();
  if (!lesson) return;
  const { position, endPosition } = useWorld.getState().model;
  // What is done at an earlier moment replaces all that came after it.
  if (position < endPosition) void world.seek({ position: endPosition });
  if (at + 1 === lesson.tasks.length) writeStored(FINISHED, [...new Set([...finishedLessons(), lesson.id])].join(' '));
  goTo(lesson, at + 1);
}

export const askHint = (): void => useLesson.setState({ hinted: true });

/** Answers a question; a wrong answer may be thought over. */
export function choose(option: number): void {
  const task = taskOf(useLesson.getState());
  if (task?.kind === 'question') useLesson.setState({ chosen: option, solved: task.options[option]?.right === true });
}

/**
 * Goes on where the address or the tab says that the visitor was. `opened`: with the session of a link. Answers a lesson that
 * has yet to begin; 'unknown' if there is none of that name.
 */
export function resume(opened: boolean): Lesson | 'unknown' | undefined {
  const { searchParams } = new URL(globalThis.location.href);
  const lesson = lessonOf(askedLesson() ?? '');
  if (!lesson) return 'unknown';
  if (!opened && readStored(LESSON, 'tab') !== lesson.id) return lesson;
  const task = Math.round(Number(searchParams.get(TASK) ?? 1)) || 1;
  goTo(lesson, Math.min(Math.max(0, task - 1), lesson.tasks.length));
  return undefined;
}

// ---------------------------------------------------------------- noticing

function isSeen(at: Look['at']): boolean {
  const { model } = useWorld.getState();
  const { selection, tab } = useSelection.getState();
  switch (at) {
    case 'past':
      return model.position < model.endPosition;
    case 'decision':
      return useScheduling.getState().open;
    case 'reason':
      return selection?.type === 'message' && tab === 'why';
  }
}

/** Asking takes time in its copy of the cluster. Until the visitor's own has come as far, they have yet to see what is said of it. */
let reachedUs = Infinity;

async function isDone(task: Task): Promise<boolean> {
  if (task.kind !== 'deed') return task.kind === 'look' && isSeen(task.at);
  const { stdout, endUs } = await world.query({ type: 'tryOut', args: askedBy(task.goal), files: [] });
  reachedUs = task.goal.prints.test(stdout.trim()) ? Math.min(reachedUs, endUs) : Infinity;
  const { playing, model } = useWorld.getState();
  return reachedUs < Infinity && (model.nowUs >= reachedUs || !playing);
}

/** The cluster changes with every message; so often a person can see it. */
const CHECK_MS = 400;
let checking: ReturnType<typeof setTimeout> | undefined;

async function check(): Promise<void> {
  const before = useLesson.getState();
  const task = taskOf(before);
  if (!task || before.solved || !(await isDone(task))) return;
  if (taskOf(useLesson.getState()) === task) useLesson.setState({ solved: true });
}

function checkSoon(): void {
  if (!taskOf(useLesson.getState())) return;
  checking ??= setTimeout(() => {
    // While a world opens, or after its worker has died, there is nobody to ask.
    check()
      .catch(() => undefined)
      .finally(() => {
        checking = undefined;
      });
  }, CHECK_MS);
}

useWorld.subscribe((state, before) => {
  if (state.model.position !== before.model.position || state.playing !== before.playing) checkSoon();
});
useScheduling.subscribe(checkSoon);
useSelection.subscribe(checkSoon);
