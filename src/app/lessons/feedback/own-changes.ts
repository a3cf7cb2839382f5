// Finds the student's changes that a lesson's texts do not expect. After one, a text may describe a cluster that the student does not have.
import type { UserInput } from '#protocol/index.ts';
import { eventActsOf } from '../events/events.ts';
import { type Lesson, type Task, inputOf } from '../lesson.ts';
import { changedBy, createdBy, deletedBy, mayBeLook, mentions, quotedInputs, solutionInputs, textOf, verbOf, wordsOf } from './actions.ts';
import type { Run } from './actions.ts';
import { isRestored } from './reversals.ts';
import type { OpenTask } from './verdict.ts';

interface PastInput extends Run {
  /** A task was done after this input, so it is a way that the lesson accepts. */
  readonly hasSolvedTask?: boolean;
}

/** These options select objects without naming them. */
const SELECTING = /^(?:-l|--selector|--all)\b/;

function isAskedDeletion(name: string, given: readonly UserInput[]): boolean {
  const deletions = given.filter((input) => verbOf(input) === 'kubectl delete');
  return deletions.some((input) => mentions(textOf(input), name) || wordsOf(input).some((word) => SELECTING.test(word)));
}

/** Forgets the changes that a solving input has only continued, as the first two of three presses of a button that adds a replica. */
function forgetStepsTowards(solving: PastInput, changes: Map<string, readonly PastInput[]>): void {
  const objects = changedBy(solving);
  const isStep = (past: PastInput): boolean =>
    verbOf(past.input) === verbOf(solving.input) && changedBy(past).some((object) => objects.includes(object));
  for (const [name, runs] of changes) if (runs.every(isStep)) changes.delete(name);
}

/** A student may do what they have seen an event do. */
const eventInputs = (task: Task, { files }: Lesson): readonly UserInput[] =>
  task.kind === 'deed' ? eventActsOf(task).map((act) => inputOf(act, files)) : [];

type LessonSoFar = Pick<OpenTask, 'lesson' | 'at' | 'cluster'>;

/** Returns the names of what the student has deleted, changed or broken besides the actions of the tasks up to `at`. */
export async function findOwnChanges({ lesson, at, cluster }: LessonSoFar, inputs: readonly PastInput[]): Promise<readonly string[]> {
  const tasks = lesson.tasks.slice(0, at + 1);
  const given = tasks.flatMap((task, index) => [...solutionInputs(lesson, index), ...quotedInputs(task), ...eventInputs(task, lesson)]);
  const verbs = new Set(given.map(verbOf));
  const asked = [...given.map(textOf), ...tasks.map(({ ask }) => ask.en)].join('\n');

  const changes = new Map<string, readonly PastInput[]>();
  for (const past of inputs.filter(({ input }) => !mayBeLook(input))) {
    for (const name of createdBy(past)) changes.delete(name);

    const isGivenVerb = verbs.has(verbOf(past.input));
    if (past.hasSolvedTask) forgetStepsTowards(past, changes);
    // A deletion that no task gives has only happened to come last.
    if (past.hasSolvedTask && (isGivenVerb || deletedBy(past).length === 0)) continue;

    // A name that the lesson does not have belongs to a pod that is replaced, or to a mistake that is being removed.
    for (const name of deletedBy(past)) if (mentions(lesson.source, name) && !isAskedDeletion(name, given)) changes.set(name, [past]);

    for (const object of changedBy(past)) {
      const isFault = past.input.type !== 'kubectl';
      const name = isFault ? object : object.slice(object.indexOf('/') + 1);
      const isOwn = isFault ? !isGivenVerb : mentions(lesson.source, name) && !(isGivenVerb && mentions(asked, name));
      const runs = [...(changes.get(name) ?? []), past];
      if (await isRestored(object, runs, cluster)) changes.delete(name);
      else if (isOwn) changes.set(name, runs);
    }
  }
  return [...changes.keys()];
}
