// Takes the user through a lesson: prepares its cluster, detects finished tasks, and saves the progress with the cluster.
import { type ClusterInfo, PREPARING, lastChanged } from '../state/clusters/cluster.ts';
import { useCluster } from '../state/clusters/current.ts';
import { createCluster, saveCluster, saveLessonProgress } from '../state/clusters/open.ts';
import { configOf, withEtcdMembers } from '../state/config.ts';
import { openScheduling, useScheduling } from '../state/scheduling.ts';
import { useSelection } from '../state/selection.ts';
import { readStored, writeStored } from '../state/storage.ts';
import { useWorld, world } from '../state/store.ts';
import { LESSONS } from './content/index.ts';
import { type Lesson, type Look, type Task, askedBy, inputOf } from './lesson.ts';
import { FINISHED, type LessonState, setLessonInAddress, useLesson } from './state.ts';

export const lessonOf = (id: string | undefined): Lesson | undefined => LESSONS.find((lesson) => lesson.id === id);
export const finishedLessons = (): ReadonlySet<string> => new Set(readStored(FINISHED)?.split(' '));

const taskOf = ({ lesson, at }: LessonState): Task | undefined => lesson?.tasks[at];

/** Shows the lesson and task of the open cluster, or none, on the page and in the address. */
export function showClusterLesson(): void {
  const progress = useCluster.getState().info?.lesson;
  const lesson = lessonOf(progress?.id);
  const at = Math.min(progress?.task ?? 0, lesson?.tasks.length ?? 0);
  reachedUs = Infinity;
  useLesson.setState({ lesson, at, hinted: false, solved: false, chosen: undefined });
  const address = new URL(globalThis.location.href);
  setLessonInAddress(address, lesson && { id: lesson.id, task: at });
  if (address.href !== globalThis.location.href) globalThis.history.replaceState(globalThis.history.state, '', address);
  checkSoon();
}

function goToTask({ id }: Lesson, task: number): void {
  saveLessonProgress({ id, task }, 'work');
  showClusterLesson();
}

/** Returns the cluster in which the user last worked on a lesson, unless they finished it there. */
export function unfinishedCluster(lesson: Lesson, clusters: readonly ClusterInfo[]): ClusterInfo | undefined {
  const last = lastChanged(clusters.filter((info) => info.lesson?.id === lesson.id));
  return last?.lesson && last.lesson.task < lesson.tasks.length ? last : undefined;
}

/** Starts a lesson in a new cluster and runs its setup. */
export async function begin(lesson: Lesson): Promise<void> {
  const config = withEtcdMembers(configOf(lesson.nodes), lesson.etcdMembers ?? 1);
  if ((await createCluster(config, { origin: 'lesson', lesson: { id: lesson.id, task: PREPARING } })) !== 'opened') return;
  const { generation } = useCluster.getState();
  const isOpen = (): boolean => useCluster.getState().generation === generation;
  for (const act of lesson.before) {
    if (isOpen()) await world.input(inputOf(act, lesson.files), false);
    if (isOpen()) await world.step('quiet');
  }
  if (isOpen()) await saveCluster('playhead');
  // Forgets the attempt that the view showed in another cluster.
  if (isOpen() && lesson.view === 'scheduling') openScheduling();
  if (isOpen()) goToTask(lesson, 0);
}

export function next(): void {
  const { lesson, at } = useLesson.getState();
  if (!lesson) return;
  const { position, endPosition } = useWorld.getState().model;
  // An input at an earlier moment would replace everything after it.
  if (position < endPosition) void world.seek({ position: endPosition });
  if (at + 1 === lesson.tasks.length) writeStored(FINISHED, [...new Set([...finishedLessons(), lesson.id])].join(' '));
  goToTask(lesson, at + 1);
}

export const askHint = (): void => useLesson.setState({ hinted: true });

/** Answers a question. A wrong answer can be changed. */
export function choose(option: number): void {
  const task = taskOf(useLesson.getState());
  if (task?.kind === 'question') useLesson.setState({ chosen: option, solved: task.options[option]?.right === true });
}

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

/** When the goal was met in the copy of the cluster that checks it. The task is done once playback has got that far. */
let reachedUs = Infinity;

async function isDone(task: Task): Promise<boolean> {
  if (task.kind !== 'deed') return task.kind === 'look' && isSeen(task.at);
  const { stdout, endUs } = await world.query({ type: 'tryOut', args: askedBy(task.goal), files: [] });
  reachedUs = task.goal.prints.test(stdout.trim()) ? Math.min(reachedUs, endUs) : Infinity;
  const { playing, model } = useWorld.getState();
  return reachedUs < Infinity && (model.nowUs >= reachedUs || !playing);
}

/** The cluster changes with every message, so checks are throttled. */
const CHECK_MS = 400;
let checking: ReturnType<typeof setTimeout> | undefined;

async function check(): Promise<void> {
  const before = useLesson.getState();
  const task = taskOf(before);
  if (!task || before.solved || !(await isDone(task))) return;
  if (taskOf(useLesson.getState()) !== task) return;
  useLesson.setState({ solved: true });
  // The Scheduling view finds the first task's decision by itself and then stays on it.
  if (before.at > 0 && before.lesson?.view === 'scheduling' && useScheduling.getState().open) openScheduling();
}

function checkSoon(): void {
  if (!taskOf(useLesson.getState())) return;
  checking ??= setTimeout(() => {
    // The query fails while a cluster opens, or after the worker has died.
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
