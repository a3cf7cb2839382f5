// What a lesson is made of: plain data, both languages beside each other. A test solves every lesson in this way.
import type { Language } from '../i18n/index.ts';
import type { EtcdMembers } from '../state/config.ts';
import type { FileText, UserInput, ViewId } from '../protocol/index.ts';

/** In every language. What stands between backticks is code; a command of kubectl, curl or ssh can be run from where it stands. */
export type Text = Readonly<Record<Language, string>>;

/** Something that is done to the cluster. Commands are words between spaces: they need no quotes. With ` < FILE` they read a file of the lesson. */
export type Act =
  | { readonly command: string }
  /** A file of the lesson is applied, after each of `changes` has been made in it. */
  | { readonly apply: string; readonly changes?: readonly (readonly [from: string, to: string])[] }
  | { readonly input: UserInput };

/** Holds as soon as a command of kubectl prints something that matches. It is run in a copy of the cluster, which it cannot change. */
export interface Goal {
  readonly command: string;
  readonly prints: RegExp;
}

/** Something to do in the cluster. `learned` is said once it has been done. */
export interface Deed {
  readonly kind: 'deed';
  readonly ask: Text;
  readonly hint?: Text;
  readonly goal: Goal;
  /** One way to reach the goal, for who is stuck and for the test; absent where it is enough to wait. */
  readonly solution?: Act;
  readonly learned: Text;
}

/** Something to look at on the page: an earlier moment, a scheduler's decision, or why a message was sent. */
export interface Look {
  readonly kind: 'look';
  readonly ask: Text;
  readonly hint?: Text;
  readonly at: 'past' | 'decision' | 'reason';
  readonly learned: Text;
}

/** Something to think about. One option is right; each says why it is or is not. */
export interface Question {
  readonly kind: 'question';
  readonly ask: Text;
  readonly options: readonly { readonly text: Text; readonly because: Text; readonly right?: true }[];
}

export type Task = Deed | Look | Question;

export interface Lesson {
  /** Stands in addresses: `?lesson=first-deployment`. */
  readonly id: string;
  readonly title: Text;
  /** What one can do afterwards, in a sentence. */
  readonly about: Text;
  readonly nodes: number;
  /** The view that shows its topic. It opens with the lesson. */
  readonly view: ViewId;
  /** For a first contact: the editor shows only the lesson's files, and the caption names the parts of the cluster until something moves. */
  readonly introductory?: true;
  /** One, unless the lesson is about them. */
  readonly etcdMembers?: EtcdMembers;
  /** They are open in the editor from the beginning, the first one in front. */
  readonly files: readonly FileText[];
  /** What has been done to the cluster before the lesson begins; it has come to rest by then. */
  readonly before: readonly Act[];
  readonly tasks: readonly Task[];
}

export interface Chapter {
  readonly title: Text;
  readonly lessons: readonly Lesson[];
}

const words = (command: string): readonly string[] => command.split(' ').slice(1);

/** A lesson's file with changes made; each text to change must be there. */
function changed(text: string, changes: readonly (readonly [from: string, to: string])[]): string {
  return changes.reduce((before, [from, to]) => {
    if (!before.includes(from)) throw new Error(`the file does not say "${from}"`);
    return before.replace(from, to);
  }, text);
}

/** The file that an act applies, as it is by then. */
export function appliedFile(act: Act, files: readonly FileText[]): FileText | undefined {
  if (!('apply' in act)) return undefined;
  const file = files.find(({ name }) => name === act.apply);
  if (!file) throw new Error(`there is no file ${act.apply}`);
  return { name: file.name, text: changed(file.text, act.changes ?? []) };
}

/** The lesson's files when its task of this index is set, if all before it were solved in the lesson's way. */
export function filesBefore({ files, tasks }: Pick<Lesson, 'files' | 'tasks'>, at: number): readonly FileText[] {
  return tasks.slice(0, at).reduce((current, task) => {
    const file = task.kind === 'deed' && task.solution ? appliedFile(task.solution, current) : undefined;
    return file ? current.map((each) => (each.name === file.name ? file : each)) : current;
  }, files);
}

/** What an act gives the world. */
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

/** How a goal is asked for. */
export const askedBy = ({ command }: Goal): readonly string[] => words(command);
