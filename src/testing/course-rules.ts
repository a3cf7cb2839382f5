// The rules that make a built-in lesson one in which the student predicts and builds. Each function returns the breaches that it finds.
import { parse } from 'yaml';
import { sha256Hex } from '#lib/base/sha256.ts';
import { mayBeLook } from '#app/lessons/feedback/actions.ts';
import { splitCommand } from '#app/state/command-line.ts';
import type { ValidDocument } from '#app/lessons/format/schema.ts';
import { hasCondition } from '#app/lessons/goals/goal.ts';
import { type Act, type Choice, type ActionTask, type Lesson, type Task, type Text, inputOf, textsOf } from '#app/lessons/lesson.ts';
import { PROMPT, RUNNABLE, WAIT } from '#app/lessons/tools.ts';

export const isExercise = ({ id }: Lesson): boolean => /^(?:challenge|puzzle)-/.test(id);

const codeIn = (text: string): readonly string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
const buttonsIn = ({ en }: Text): readonly string[] => codeIn(en).filter((code) => RUNNABLE.test(code));

function isOffered(act: Act, buttons: readonly string[]): boolean {
  if ('input' in act) return true;
  if ('apply' in act) return act.text === undefined && act.changes === undefined && act.edits === undefined;
  // The student has to write these files.
  if (act.files) return false;
  const words = JSON.stringify(splitCommand(act.command));
  return WAIT.test(act.command) || buttons.some((button) => JSON.stringify(splitCommand(button)) === words);
}

/** Whether clicks are enough for a task: on its options, the buttons in its text and hints, Apply, or the page's controls. */
export function isClickable(task: Task): boolean {
  if (task.kind !== 'deed') return true;
  const buttons = [task.ask, ...task.hints.map(({ text }) => text)].flatMap(buttonsIn);
  return !hasCondition(task.goal, 'answer') && task.solution.every((act) => isOffered(act, buttons));
}

export const choicesOf = ({ tasks }: Lesson): readonly Choice[] =>
  tasks.flatMap((task): readonly Choice[] => (task.kind === 'deed' ? task.predictions : task.kind === 'question' ? [task] : []));

/** Returns the chance of being right for a student who always takes the longest option. */
export function longestOptionScore({ options }: Choice, language: keyof Text): number {
  const length = Math.max(...options.map(({ text }) => text[language].length));
  const longest = options.filter(({ text }) => text[language].length === length);
  return longest.filter(({ right }) => right).length / longest.length;
}

/** A command is known by its program and verb. Opening a shell on a node is only the way to a task, so it stays a button. */
const commandName = (line: string): string | undefined =>
  line.startsWith('ssh ')
    ? undefined
    : line.split(' ', line.startsWith('curl ') ? 1 : line.startsWith('kubectl create ') ? 3 : 2).join(' ');

/** Lists the commands that a chapter offers as buttons in more than one task. */
export function repeatedButtons(lessons: readonly Lesson[]): readonly string[] {
  const seen = new Set<string>();
  return lessons.flatMap(({ id, tasks }) =>
    tasks.flatMap(({ ask }, at) => {
      const names = buttonsIn(ask).flatMap((line) => commandName(line) ?? []);
      const repeated = names.filter((name) => seen.has(name));
      for (const name of names) seen.add(name);
      return repeated.map((name) => `${id}, task ${at + 1}: ${name}`);
    }),
  );
}

/** A solution uses these flags where a student types a generated name. */
const SELECTOR_FLAGS: ReadonlySet<string> = new Set(['-l', '--field-selector']);

/** Returns a command's program and verb, alone and with each of its flags. */
function usagesOf(line: string): readonly string[] {
  const [own = ''] = line.replace(PROMPT, '').split(' -- ');
  const name = /^(?:kubectl (?:create |rollout )?\S+|docker \S+|\S+)/.exec(own)?.[0] ?? '';
  const flags = (own.match(/(?<= )--?[a-z][\w-]*/g) ?? []).filter((flag) => !SELECTOR_FLAGS.has(flag));
  return [name, ...flags.map((flag) => `${name} ${flag}`)];
}

/** Lists the tasks whose every solution needs a command or a flag that these lessons have not shown by then. Hints do not count. */
export function unshownCommands(lessons: readonly Lesson[]): readonly string[] {
  const shown = new Set<string>();
  const show = (text: Text | undefined): void => {
    for (const usage of codeIn(text?.en ?? '').flatMap(usagesOf)) shown.add(usage);
  };
  const unshownIn = (acts: readonly Act[]): readonly string[] =>
    acts.flatMap((act) => ('command' in act && !WAIT.test(act.command) ? usagesOf(act.command) : [])).filter((usage) => !shown.has(usage));
  return lessons.flatMap(({ id, tasks }) =>
    tasks.flatMap((task, at) => {
      show(task.ask);
      const missing = task.kind === 'deed' ? [task.solution, ...(task.alternatives ?? [])].map(unshownIn) : [[]];
      show(task.learned);
      return missing.some(({ length }) => length === 0) ? [] : `${id}, task ${at + 1}: ${missing[0]?.join(', ')}`;
    }),
  );
}

/** Counts the actions of a solution that change the cluster, and the answer. A seat's panel follows its moves itself. */
function changesIn({ solution, goal }: ActionTask): number {
  const isChange = (act: Act): boolean => !('command' in act) || !mayBeLook(inputOf(act, []));
  const isSeatMove = (act: Act): boolean => 'input' in act && act.input.type === 'seat';
  return solution.filter((act) => isChange(act) && !isSeatMove(act)).length + Number(hasCondition(goal, 'answer'));
}

const WANTED_COLUMNS = 120;

/** A Chinese character is as wide as two letters. */
const columnsOf = (text: string): number => text.replaceAll('`', '').replaceAll(/\p{Script=Han}/gu, '..').length;

/** Whether a command and the code after it read as one, as in "`docker run web`. `-d` keeps it running". */
function runsIntoCode(text: string): boolean {
  const pieces = text.split('`');
  return pieces.some((code, index) => {
    const isCommand = index % 2 === 1 && (RUNNABLE.test(code) || PROMPT.test(code));
    return isCommand && index + 2 < pieces.length && /^[.。]? ?$/.test(pieces[index + 1] ?? '');
  });
}

function taskBreaches(task: Task): readonly string[] {
  const commandsIn = (text: string): string =>
    codeIn(text)
      .filter((code) => RUNNABLE.test(code) || code.startsWith('$ '))
      .toSorted()
      .join();
  const rules: Readonly<Record<string, boolean>> = {
    'says what is wanted after a miss': task.kind !== 'deed' || task.checklist !== undefined || task.wanted !== undefined,
    'says it in two lines':
      task.kind !== 'deed' || Object.values<string>({ ...task.wanted }).every((text) => columnsOf(text) <= WANTED_COLUMNS),
    'has a tick list if it takes several changes':
      task.kind !== 'deed' || task.checklist !== undefined || task.steps !== undefined || changesIn(task) < 2,
    'has a hint before the solution': isClickable(task) || task.hints.length > 0,
    'keeps each command apart from the next piece of code': textsOf(task).every((text) => !Object.values(text).some(runsIntoCode)),
    'has the same commands in every language': Object.values(task.ask).every((ask) => commandsIn(ask) === commandsIn(task.ask.en)),
  };
  return Object.keys(rules).filter((rule) => !rules[rule]);
}

export function lessonBreaches(lesson: Lesson): readonly string[] {
  const { debrief, ability, docs, tasks, files, hasVariants, id } = lesson;
  const checklists = tasks.flatMap((task) => (task.kind === 'deed' && task.checklist ? [task] : []));
  const choices = choicesOf(lesson);
  const rules: Readonly<Record<string, boolean>> = {
    'ends with two sentences': debrief?.['zh-CN'].match(/。/g)?.length === 2 && debrief.en.match(/\.(?:\s|$)/g)?.length === 2,
    'says in `ability` what the student can now do': ability !== undefined,
    'links to the documentation': docs !== undefined,
    'has one right option in each question': choices.every(({ options }) => options.filter(({ right }) => right).length === 1),
    'answers each option': choices.every(({ options }) => options.every(({ because }) => because !== undefined)),
    'has a checklist': !isExercise(lesson) || checklists.length > 0,
    'has two solutions and three near misses':
      !isExercise(lesson) ||
      checklists.every(({ alternatives = [], nearMisses = [] }) => alternatives.length > 0 && nearMisses.length >= 3),
    'starts from an empty file, and has variants': !id.startsWith('challenge-') || (files[0]?.text === '' && hasVariants === true),
  };
  const breaches = tasks.flatMap((task, at) => taskBreaches(task).map((rule) => `task ${at + 1} ${rule}`));
  return [...Object.keys(rules).filter((rule) => !rules[rule]), ...breaches].map((rule) => `${id}: not true that it ${rule}`);
}

/** Digests everything in a lesson that decides a hand-in's marks. Texts, hints, predictions and added wrong options do not. */
export function markingDigest({ source, site }: Lesson): string {
  const { cluster, setup = [], files, tasks, variables } = parse(source) as ValidDocument;
  const graded = tasks.map(({ goal, checklist, look, options, events }) => [
    goal ?? checklist?.map((item) => [item.goal, item.after, ...(item.needs ? [item.needs] : [])]),
    look,
    options?.findIndex(({ right }) => right),
    ...(events ? [events.map(({ says: _says, ...action }) => action)] : []),
  ]);
  const setupFiles = files?.filter(({ name, include }) => JSON.stringify(setup).includes(name ?? include ?? ''));
  return sha256Hex(JSON.stringify([cluster, setup, setupFiles, graded, variables, ...(site ? [site.stage, site.fixed] : [])])).slice(0, 12);
}
