// Derives the actions that a task needs from its solution and from the commands in its text.
import { splitCommand } from '#app/state/command-line.ts';
import type { FileText, UserInput } from '#protocol/index.ts';
import { type Act, type Lesson, type Task, writtenFiles } from '../lesson.ts';
import { OPENABLE, PROMPT, RUNNABLE, WAIT } from '../tools.ts';
import { fileCommandOf } from './file-command.ts';

export type TaskAction = {
  /** The part of the solution. A command that only the text names has none, and may be left out. */
  readonly act?: Act;
} & (
  | { readonly kind: 'apply'; readonly file: string }
  /** The button runs a `run` command. The student writes a `type` command, so it must never be shown. */
  | { readonly kind: 'run' | 'type'; readonly command: string }
  | { readonly kind: 'open'; readonly url: string }
  | { readonly kind: 'input'; readonly input: UserInput }
);

interface Quote {
  readonly action: Extract<TaskAction, { readonly kind: 'run' | 'type' | 'open' }>;
  readonly offset: number;
}

const CODE = /`([^`]+)`/g;

/** Whether two lines differ only in spaces and quoting. */
export function isSameCommand(a: string, b: string): boolean {
  const words = splitCommand(a);
  return a === b || (typeof words !== 'string' && JSON.stringify(words) === JSON.stringify(splitCommand(b)));
}

function quotesIn({ ask }: Task): readonly Quote[] {
  return [...ask.en.matchAll(CODE)].flatMap(({ 1: code = '', index: offset }): Quote[] => {
    const url = OPENABLE.exec(code)?.[1];
    if (url) return [{ action: { kind: 'open', url }, offset }];
    if (PROMPT.test(code)) return [{ action: { kind: 'type', command: code.replace(PROMPT, '') }, offset }];
    return RUNNABLE.test(code) ? [{ action: { kind: 'run', command: code }, offset }] : [];
  });
}

function isQuoteOf({ action }: Quote, act: Act): boolean {
  if (action.kind !== 'open')
    return !('input' in act) && isSameCommand(action.command, 'apply' in act ? `kubectl apply -f ${act.apply}` : act.command);

  if ('input' in act) return act.input.type === 'visit';
  return 'command' in act && act.command.startsWith('curl ') && act.command.endsWith(action.url.replace(/^https?:\/\//, ''));
}

/** Whether the student has to write a file for one of a task's commands. */
const writesForCommand = (task: Task): boolean =>
  task.kind === 'deed' && task.solution.some((act) => 'command' in act && (act.files ?? act.appended) !== undefined);

/**
 * Whether a button may run a command that reads the editor's files. Unless the text has the command, Helm's flags may be the exercise, and
 * so may an image's name if there is no file to write.
 */
export function canOffer(command: string, task: Task): boolean {
  const kind = fileCommandOf(command)?.kind;
  if (kind === undefined) return false;

  const isQuoted = quotesIn(task).some((quote) => isQuoteOf(quote, { command }));
  return isQuoted || kind === 'kustomize' || (kind === 'build' && writesForCommand(task));
}

/** Returns the names of the files that an action sends with another text than the lesson's. */
function changedFiles(act: Act, { files }: Pick<Lesson, 'files'>): readonly string[] {
  const isOriginal = (written: FileText): boolean => files.some(({ name, text }) => name === written.name && text === written.text);
  return writtenFiles(act, files).flatMap((written) => (isOriginal(written) ? [] : written.name));
}

/** Returns the files that the student must edit before an action. A command also carries the edits of earlier tasks, so the text decides. */
export function filesToEdit({ kind, act }: TaskAction, { ask }: Task, lesson: Pick<Lesson, 'files'>): readonly string[] {
  if (act && 'apply' in act) return act.text !== undefined || act.changes || act.edits ? [act.apply] : [];
  return act && kind === 'run' ? changedFiles(act, lesson).filter((name) => ask.en.includes(name)) : [];
}

function actionOf(act: Act, task: Task, lesson: Pick<Lesson, 'files'>, quote: Quote | undefined): TaskAction {
  if ('apply' in act) return { kind: 'apply', file: act.apply, act };
  if (quote && quote.action.kind !== 'type') return { ...quote.action, act };
  if ('input' in act) return { kind: 'input', input: act.input, act };

  // If the exercise is the file, its command is a button like Apply.
  return { kind: changedFiles(act, lesson).length > 0 && canOffer(act.command, task) ? 'run' : 'type', command: act.command, act };
}

/** Estimates where the text asks for an action that it does not quote. Faults come before its commands, and repairs after them. */
export function offsetOf(act: Act, text: string): number {
  if ('input' in act) return act.input.type === 'visitors' ? Infinity : 0;

  const prose = text.replaceAll(CODE, (code) => ' '.repeat(code.length));
  const offset = 'apply' in act ? prose.search(/\bapply\b|应用/i) : -1;
  return offset < 0 ? Infinity : offset;
}

const isWait = (act: Act): boolean => 'command' in act && WAIT.test(act.command);

/** The moves in a seat have buttons of their own. */
const isSeatMove = (act: Act): boolean => 'input' in act && act.input.type === 'seat' && act.input.action.type !== 'take';

/**
 * Returns a task's actions in order. For "Delete a pod. `kubectl get pods` lists them", with the solution `kubectl delete pod web`, they
 * are to run the first command and to type the second.
 */
export function taskActions(task: Task, lesson: Pick<Lesson, 'files'>): readonly TaskAction[] {
  const solution = task.kind === 'deed' ? task.solution.filter((act) => !isWait(act) && !isSeatMove(act)) : [];
  const actions: TaskAction[] = [];
  let quotes = quotesIn(task);

  // A typed command that no part of the solution equals is a template for one, such as `docker run … uname`.
  const isExtra = (quote: Quote): boolean => quote.action.kind !== 'type' || solution.length === 0;
  const addQuotesBefore = (end: number): void => {
    actions.push(...quotes.filter((quote) => quote.offset < end && isExtra(quote)).map(({ action }) => action));
    quotes = quotes.filter(({ offset }) => offset > end);
  };

  for (const [index, act] of solution.entries()) {
    const own = quotes.find((quote) => isQuoteOf(quote, act));
    const ofLaterAct = quotes.find((quote) => solution.slice(index + 1).some((later) => isQuoteOf(quote, later)));
    addQuotesBefore(own?.offset ?? Math.min(offsetOf(act, task.ask.en), (ofLaterAct?.offset ?? Infinity) - 1));
    actions.push(actionOf(act, task, lesson, own));
  }

  addQuotesBefore(Infinity);
  return actions;
}
