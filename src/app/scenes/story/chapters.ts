// Each user action that changes something is a chapter. A teacher's marks describe these chapters and add others.
import { isQuiet } from '#protocol/index.ts';
import type { ChapterMark, DemoText, SessionInput, UserInput } from '#protocol/index.ts';
import type { Language } from '#app/i18n/index.ts';
import type en from '#app/i18n/en/story.ts';

/** Either the text that the user typed, or a key under `chapter` in the story texts. */
export type ChapterTitle = string | { readonly key: keyof typeof en.chapter; readonly name: string };

/** A playhead location. It is a time instead of a position if a replay may have shifted the position. */
export type Moment = { readonly position: number } | { readonly timeUs: number };

export interface Chapter {
  /** The action that begins the chapter or, if the chapter was added, the last one before it; -1 if there is none. */
  readonly inputIndex: number;
  /** The last of the further actions that are part of the chapter. */
  readonly lastJoinedIndex?: number;
  readonly start: Moment;
  readonly title: ChapterTitle;
  /** Holds only the chapter's anchor until the teacher attaches something. */
  readonly mark: ChapterMark;
}

interface Action {
  readonly given: SessionInput;
  readonly inputIndex: number;
  readonly title: ChapterTitle;
  readonly key: string;
}

const MAX_KEY_LENGTH = 200;
const ADDED: ChapterTitle = { key: 'added', name: '' };

export const textIn = (text: DemoText | undefined, language: Language): string =>
  typeof text === 'object' ? (text[language] ?? text.en) : (text ?? '');

function actionsOf(inputs: readonly SessionInput[]): readonly Action[] {
  return inputs.flatMap((given, inputIndex) => {
    if (isQuiet(given.input)) return [];
    const title = titleOf(given.input);
    const key = (typeof title === 'string' ? title : `${title.key} ${title.name}`).slice(0, MAX_KEY_LENGTH);
    // Saved demos hold the key, so only the title says that a command applies more than its first file.
    return [{ given, inputIndex, title: commandWithSeveralPaths(given.input) ?? title, key }];
  });
}

/** Lists the keys by which marks name their actions. */
export const actionKeysOf = (inputs: readonly SessionInput[]): readonly string[] => actionsOf(inputs).map(({ key }) => key);

/** Returns where an added chapter starts: after its action, and no later than the next one. */
function startOf(offset: NonNullable<ChapterMark['offset']>, action: SessionInput | undefined, next: SessionInput | undefined): Moment {
  if (action?.position === offset.from) return { position: Math.min(offset.from + offset.deliveries, next?.position ?? Infinity) };
  const timeUs = (action?.atUs ?? 0) + offset.us;
  return next && timeUs >= next.atUs ? { position: next.position } : { timeUs };
}

/** Makes each joined action a part of the chapter before it. */
function joinActions(separate: readonly Chapter[]): readonly Chapter[] {
  const chapters: Chapter[] = [];
  for (const chapter of separate) {
    const previous = chapters.at(-1);
    if (!chapter.mark.joined) chapters.push(chapter);
    else if (previous) chapters[chapters.length - 1] = { ...previous, lastJoinedIndex: chapter.inputIndex };
  }
  return chapters;
}

export function chaptersOf(inputs: readonly SessionInput[], marks: readonly ChapterMark[] = []): readonly Chapter[] {
  const actions = actionsOf(inputs);
  const separate = [undefined, ...actions].flatMap((action, index) => {
    const anchor = { action: index - 1, actionKey: action?.key ?? '' };
    const own = marks.filter((mark) => mark.action === anchor.action && mark.actionKey === anchor.actionKey);
    const inputIndex = action?.inputIndex ?? -1;
    const added = own
      .flatMap((mark) => (mark.offset ? [{ mark, offset: mark.offset }] : []))
      .toSorted((a, b) => a.offset.us - b.offset.us || a.offset.deliveries - b.offset.deliveries)
      .map(({ mark, offset }) => {
        const start = startOf(offset, action?.given, actions[index]?.given);
        const read = mark.read && inputs.find((given) => isAtOrAfter(given, start));
        return { inputIndex, mark, title: read ? titleOf(read.input) : ADDED, start };
      });
    if (!action || action.given.skipped) return added;
    const mark = own.find(({ offset }) => !offset) ?? anchor;
    return [{ inputIndex, mark, title: action.title, start: { position: action.given.position } }, ...added];
  });
  return joinActions(separate);
}

const isAtOrAfter = ({ position, atUs }: SessionInput, moment: Moment): boolean =>
  'position' in moment ? position >= moment.position : atUs >= moment.timeUs;

/** Whether an input only lets time pass or repeats a visit. */
export function isWaiting(input: UserInput): boolean {
  if (input.type !== 'kubectl') return input.type === 'visitRepeat';
  return input.program === 'sleep' || (input.program === undefined && input.args[0] === 'wait');
}

/**
 * Picks the action that a chapter with several is about: the one whose file it quotes, or else the last change. Earlier ones tend to clear
 * up, and an `exec`, a `curl` or the command whose output is shown only tests the result.
 *
 * Example: of `delete pod web`, `apply -f web.yaml`, `exec web -- ps` and `sleep 3`, it picks the `apply`.
 */
function mainAction({ lines = '', output }: ChapterMark, inputs: readonly UserInput[]): UserInput | undefined {
  const quoted = lines
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const isQuoted = (input: UserInput): boolean =>
    quoted.length > 0 && input.type === 'kubectl' && input.files.some(({ text }) => quoted.every((line) => text.includes(line)));
  const isTest = (input: UserInput): boolean => input.type === 'kubectl' && (input.program === 'curl' || input.args.includes('exec'));

  const commands = inputs.filter((input) => !isWaiting(input));
  const actions = (output ? commands.slice(0, -1) : commands).filter((input) => !isQuiet(input));
  return actions.findLast(isQuoted) ?? actions.findLast((input) => !isTest(input)) ?? actions[0] ?? commands[0];
}

/** Returns the input that a chapter runs: its main action or, for an added chapter, its last command that only reads. */
export function inputOfChapter(chapters: readonly Chapter[], index: number, inputs: readonly SessionInput[]): UserInput | undefined {
  const chapter = chapters[index];
  if (!chapter) return undefined;
  const hasJoined = chapter.lastJoinedIndex !== undefined;
  if (!hasJoined && !chapter.mark.offset) return inputs[chapter.inputIndex]?.input;

  const own = inputIndexesOf(chapters, index, inputs).flatMap((at) => inputs[at] ?? []);
  if (hasJoined)
    return mainAction(
      chapter.mark,
      own.map(({ input }) => input),
    );
  if (chapter.mark.read) return own[0]?.input;
  return own.findLast(({ input }) => input.type === 'kubectl' && input.looks)?.input;
}

/** Returns the indexes of all inputs of a chapter, also of those that only read. */
export function inputIndexesOf(chapters: readonly Chapter[], index: number, inputs: readonly SessionInput[]): readonly number[] {
  const [chapter, next] = [chapters[index], chapters[index + 1]];
  if (!chapter) return [];
  return inputs.flatMap((given, at) => (isAtOrAfter(given, chapter.start) && !(next && isAtOrAfter(given, next.start)) ? at : []));
}

/** Returns the mark that names a chapter's view: its own, or that of an earlier chapter. */
export function viewMarkOf(chapters: readonly Chapter[], index: number): ChapterMark | undefined {
  return chapters.slice(0, Math.max(0, index) + 1).findLast(({ mark }) => mark.view)?.mark;
}

/** Returns the mark of a new chapter that starts at the playhead. */
export function markAt(inputs: readonly SessionInput[], playhead: { readonly position: number; readonly nowUs: number }): ChapterMark {
  const actions = actionsOf(inputs);
  const action = actions.findLastIndex(({ given }) => given.position < playhead.position);
  const { position = 0, atUs = 0 } = actions[action]?.given ?? {};
  const offset = { from: position, deliveries: playhead.position - position, us: playhead.nowUs - atUs };
  return { action, actionKey: actions[action]?.key ?? '', offset };
}

/** Lists the commands of a chapter that only read, and that a teacher can make a chapter of. */
export function readsOfChapter(chapters: readonly Chapter[], index: number, inputs: readonly SessionInput[]): readonly SessionInput[] {
  const first = chapters[0]?.start;
  const own =
    index < 0
      ? inputs.filter((given) => !first || !isAtOrAfter(given, first))
      : inputIndexesOf(chapters, index, inputs).flatMap((at) => inputs[at] ?? []);

  const isRead = ({ input, skipped }: SessionInput): boolean => input.type === 'kubectl' && isQuiet(input) && !isWaiting(input) && !skipped;
  return own.slice(chapters[index]?.mark.read ? 1 : 0).filter(isRead);
}

/** Returns the mark of a chapter that runs such a command and shows its output. */
export function markOfRead(inputs: readonly SessionInput[], { position, atUs }: SessionInput): ChapterMark {
  return { ...markAt(inputs, { position, nowUs: atUs }), read: true, output: true };
}

/** Returns the marks whose action was undone or replaced. They apply again if the same action is repeated in the same place. */
export function detachedMarks(chapters: readonly Chapter[], marks: readonly ChapterMark[]): readonly ChapterMark[] {
  const attached = new Set(chapters.map(({ mark }) => mark));
  return marks.filter((mark) => !mark.joined && !attached.has(mark));
}

function commandWithSeveralPaths(input: UserInput): string | undefined {
  const args = input.type === 'kubectl' && input.args[0] === 'apply' ? input.args : [];
  return args.filter((arg) => arg === '-f').length > 1 ? args.join(' ') : undefined;
}

export function titleOf(input: UserInput): ChapterTitle {
  switch (input.type) {
    case 'kubectl': {
      const file = input.args[0] === 'apply' ? input.files.find(({ name }) => input.args.includes(name) && name !== '-') : undefined;
      return file ? { key: 'apply', name: file.name } : [...(input.program ? [input.program] : []), ...input.args].join(' ');
    }
    case 'request':
      return `${input.http.method} ${input.http.url.split('?')[0]?.split('/').slice(-2).join('/')}`;
    case 'clusterCut':
    case 'clusterRestore':
      return { key: input.type, name: input.member };
    case 'nodeStop':
    case 'nodeStart':
    case 'nodeRemove':
      return { key: input.type, name: input.node };
    case 'nodeAdd':
      return { key: input.type, name: input.node.name };
    case 'kubeletStop':
    case 'kubeletStart':
      return { key: input.type === 'kubeletStop' ? 'stop' : 'start', name: `kubelet/${input.node}` };
    case 'componentStop':
    case 'componentStart':
      return { key: input.type === 'componentStop' ? 'stop' : 'start', name: input.component };
    case 'containerKill':
      return { key: 'kill', name: input.container };
    case 'visitors':
      return { key: 'visitors', name: `${input.name} ${input.rate}/s` };
    case 'link':
    case 'linkRestore':
      return { key: 'link', name: '' };
    case 'seat':
      return { key: input.action.type === 'leave' ? 'seatLeft' : 'seat', name: '' };
    default:
      return { key: 'setting', name: '' };
  }
}

const SHOWN_SLEEP_SECONDS = 60;

/** Whether an input is listed among its chapter's commands. Of those that only wait, a long sleep is. */
export function isShownInConsole(input: UserInput): boolean {
  const isLongSleep = input.type === 'kubectl' && input.program === 'sleep' && Number(input.args[0]) >= SHOWN_SLEEP_SECONDS;
  return isLongSleep || !isWaiting(input);
}
