// The lesson format: plain data with both languages side by side. A test runs every lesson's solution.
import type { Language } from '../i18n/index.ts';
import type { EtcdMembers } from '../state/config.ts';
import type { FileText, UserInput, ViewId } from '../protocol/index.ts';

/** A text in every language. Backticks mark code, and a kubectl, curl or ssh command in them can be run from the text. */
export type Text = Readonly<Record<Language, string>>;

/** An action on the cluster. Commands are split at spaces and need no quotes. ` < FILE` reads one of the lesson's files. */
export type Act =
  | { readonly command: string }
  /** Applies one of the lesson's files after making the replacements in `changes`. */
  | { readonly apply: string; readonly changes?: readonly (readonly [from: string, to: string])[] }
  | { readonly input: UserInput };

/** Met as soon as a kubectl command's output matches. The command runs on a copy of the cluster, so it changes nothing. */
export interface Goal {
  readonly command: string;
  readonly prints: RegExp;
}

/** A task to carry out in the cluster. `learned` is shown once it is done. */
export interface Deed {
  readonly kind: 'deed';
  readonly ask: Text;
  readonly hint?: Text;
  readonly goal: Goal;
  /** One way to reach the goal, for learners who are stuck and for the test. Absent if waiting is enough. */
  readonly solution?: Act;
  readonly learned: Text;
}

/** A task to inspect something on the page: an earlier moment, a scheduling decision, or why a message was sent. */
export interface Look {
  readonly kind: 'look';
  readonly ask: Text;
  readonly hint?: Text;
  readonly at: 'past' | 'decision' | 'reason';
  readonly learned: Text;
}

/** A multiple-choice question with one correct option. Each option explains why it is right or wrong. */
export interface Question {
  readonly kind: 'question';
  readonly ask: Text;
  readonly options: readonly { readonly text: Text; readonly because: Text; readonly right?: true }[];
}

export type Task = Deed | Look | Question;

export interface Lesson {
  /** Used in URLs: `?lesson=first-deployment`. */
  readonly id: string;
  readonly title: Text;
  /** One sentence on what the lesson teaches. */
  readonly about: Text;
  readonly nodes: number;
  /** The view that shows its topic. It opens with the lesson. */
  readonly view: ViewId;
  /**
   * For a beginner's first lesson: the editor shows only the lesson's files, and the caption introduces the components until playback
   * starts.
   */
  readonly introductory?: true;
  /** The number of etcd members. Defaults to one. */
  readonly etcdMembers?: EtcdMembers;
  /** The files opened in the editor at the start. The first is active. */
  readonly files: readonly FileText[];
  /** Setup actions. The lesson starts once the cluster is idle after them. */
  readonly before: readonly Act[];
  readonly tasks: readonly Task[];
}

export interface Chapter {
  readonly title: Text;
  readonly lessons: readonly Lesson[];
}

const words = (command: string): readonly string[] => command.split(' ').slice(1);

/** Applies text replacements to a lesson file. Each text to replace must be present. */
function changed(text: string, changes: readonly (readonly [from: string, to: string])[]): string {
  return changes.reduce((before, [from, to]) => {
    if (!before.includes(from)) throw new Error(`the file does not say "${from}"`);
    return before.replace(from, to);
  }, text);
}

/** Returns the file that an action applies, with its changes made. */
export function appliedFile(act: Act, files: readonly FileText[]): FileText | undefined {
  if (!('apply' in act)) return undefined;
  const file = files.find(({ name }) => name === act.apply);
  if (!file) throw new Error(`there is no file ${act.apply}`);
  return { name: file.name, text: changed(file.text, act.changes ?? []) };
}

/** Returns the lesson's files at the start of task `at`, assuming that earlier tasks were done with their given solutions. */
export function filesBefore({ files, tasks }: Pick<Lesson, 'files' | 'tasks'>, at: number): readonly FileText[] {
  return tasks.slice(0, at).reduce((current, task) => {
    const file = task.kind === 'deed' && task.solution ? appliedFile(task.solution, current) : undefined;
    return file ? current.map((each) => (each.name === file.name ? file : each)) : current;
  }, files);
}

/** Converts an action to a user input. */
export function inputOf(act: Act, files: readonly FileText[]): UserInput {
  if ('input' in act) return act.input;
  if ('command' in act) {
    const [line = '', read] = act.command.split(' < ');
    const program = (['curl', 'ssh'] as const).find((name) => line.startsWith(`${name} `));
    const given = files.filter(({ name }) => name === read).map(({ text }) => ({ name: '-', text }));
    return { type: 'kubectl', args: words(line), files: given, ...(program && { program }) };
  }
  const file = appliedFile(act, files);
  return { type: 'kubectl', args: ['apply', '-f', act.apply], files: file ? [file] : [] };
}

/** Returns the arguments of the command that checks a goal. */
export const askedBy = ({ command }: Goal): readonly string[] => words(command);
