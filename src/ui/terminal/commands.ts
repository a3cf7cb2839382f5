// Connects the terminal to the session. Typed kubectl commands become inputs, and the session's commands appear in the log, including those
// from a button, a reload or a shared link.
import i18next from 'i18next';
import { useLesson } from '../../lessons/state.ts';
import { type WorldState, useWorld, world } from '../../state/store.ts';
import type { CommandLine, CommandOutput, SessionInput, UserInput } from '../../protocol/index.ts';
import { takeFailure } from '../session/failures.ts';
import { ended } from '../session/outputs.ts';
import { addEntry, changeEntry, putLast, removeEntry } from './log.ts';
import { quote } from '../../shell/tokens.ts';
import type { Said } from './said.ts';

type Kubectl = Extract<UserInput, { readonly type: 'kubectl' }>;

/** Commands that this terminal has submitted but not yet seen among the session's inputs. They are matched by their text. */
const given: { readonly written: string; readonly entry: number; found(index: number): void }[] = [];
/** The session's inputs as they were last seen, and the entries that show them. */
let known: readonly SessionInput[] = [];
const entryOf = new Map<number, number>();

const writtenAs = ({ program, args }: CommandLine): string => [program ?? 'kubectl', ...args].map(quote).join(' ');
const isSame = (a: SessionInput | undefined, b: SessionInput): boolean =>
  a !== undefined && a.position === b.position && a.atUs === b.atUs && a.input.type === b.input.type;

/** The number of lesson setup commands. They are hidden, because they may give away the solution. */
const presupposed = (): number => useLesson.getState().lesson?.before.length ?? 0;

function follow({ model: { inputs, outputs } }: WorldState): void {
  if (inputs === known) return;
  const same = inputs.findIndex((input, index) => !isSame(known[index], input));
  const kept = same < 0 ? inputs.length : same;
  for (const [index, entry] of entryOf) {
    if (index < kept) continue;
    changeEntry(entry, { undone: true });
    entryOf.delete(index);
  }
  known = inputs;
  const first = Math.max(kept, presupposed());
  for (const [index, { input }] of inputs.entries()) if (index >= first && input.type === 'kubectl') show(index, input, outputs);
}

/** Adds a new session command to the log, unless it came from this terminal and is already there. */
function show(index: number, input: Kubectl, outputs: readonly CommandOutput[]): void {
  const at = given.findIndex(({ written }) => written === writtenAs(input));
  const [own] = at < 0 ? [] : given.splice(at, 1);
  if (own) {
    if (!input.looks) entryOf.set(index, own.entry);
    return own.found(index);
  }
  const entry = addEntry(
    writtenAs(input),
    'running',
    outputs.filter(({ inputIndex }) => inputIndex === index),
  );
  if (!input.looks) entryOf.set(index, entry);
  const reads = readsOf(input);
  going.set(entry, { index, reads });
  ended(index, input, (output) => changeEntry(entry, { said: [{ ...output, reads }] }))
    .catch(() => undefined)
    .finally(() => {
      going.delete(entry);
      changeEntry(entry, { state: 'ended' });
    });
}

/** Submits an input and starts playback, unless the user has paused. */
async function giveAlong(input: UserInput): Promise<boolean> {
  const ok = await world.input(input, false);
  if (ok && !useWorld.getState().held) world.play();
  return ok;
}

/** Submits a command and returns its input index. `thenPlay` starts playback even if the user has paused, as Apply does. */
function give(input: Kubectl, entry: number, thenPlay: boolean): Promise<number> {
  return new Promise((found, fail) => {
    const own = { written: writtenAs(input), entry, found };
    given.push(own);
    void (thenPlay ? world.input(input) : giveAlong(input)).then((ok) => {
      if (ok) return;
      given.splice(given.indexOf(own), 1);
      fail(new Error(takeFailure()));
    });
  });
}

/** Matches ssh arguments that open an interactive session: a host without a command, or `-t`. */
const SSH_SESSION = /^(?:-[ilop] \S+ |-(?![ilop] )\S+ )*[^- ]\S*$|^-t /;

/** Whether a command reads what is typed while it runs. */
function readsOf({ program, args: [verb = '', ...args], files }: CommandLine): Said['reads'] {
  if (files.some(({ name }) => name === '-')) return undefined;
  if (program === 'ssh') return SSH_SESSION.test([verb, ...args].join(' ')) ? 'terminal' : undefined;
  if (!/^(?:exec|attach|run|debug)$/.test(verb)) return undefined;
  const end = args.indexOf('--');
  const flags = args.slice(0, end < 0 ? undefined : end);
  const has = (long: string, short: string): boolean =>
    flags.some((flag) => flag === long || (/^-[a-z]+$/.test(flag) && flag.includes(short)));
  return !has('--stdin', 'i') ? undefined : has('--tty', 't') ? 'terminal' : 'stream';
}

/** Running commands by log entry. `index` is the session's input index. */
const going = new Map<number, { readonly index: number; readonly reads: Said['reads'] }>();

const isInThePast = ({ model: { position, endPosition } }: WorldState): boolean => position < endPosition;

/** Returns how an entry's command reads input. Without an entry, uses the newest command that reads input. */
export const readerOf = (entry?: number): Said['reads'] =>
  (entry === undefined ? [...going.values()].findLast(({ reads }) => reads) : going.get(entry))?.reads;

/** Sends text to the newest command that reads input; `end` closes its stdin. Returns false if there is none at the playhead. */
export function typeInto(text: string, end = false): boolean {
  const [entry, reader] = [...going].findLast(([, { reads }]) => reads) ?? [];
  if (entry === undefined || !reader || isInThePast(useWorld.getState())) return false;
  putLast(entry);
  void giveAlong({ type: 'kubectlType', inputIndex: reader.index, sent: { connection: 0, port: 0, text, end } });
  return true;
}

/** Control-C for the command of an entry, or for the newest one. */
export function stopCommand(entry = [...going.keys()].at(-1) ?? 0): void {
  const command = going.get(entry);
  if (command && !isInThePast(useWorld.getState())) void giveAlong({ type: 'kubectlStop', inputIndex: command.index });
}

/** Resolves when Control-C is pressed. */
const interrupted = (signal: AbortSignal): Promise<undefined> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve(undefined);
    else signal.addEventListener('abort', () => resolve(undefined), { once: true });
  });

/**
 * Runs kubectl. A read-only command is answered at once from a copy of the cluster, and also submitted so that its requests are animated.
 * It is not submitted in the past, where it would discard later history, or while the story is still catching up with the moment that
 * answered it.
 */
export async function kubectl(entry: number, line: CommandLine, hear: (said: Said) => void, signal: AbortSignal): Promise<Said> {
  const { output, follows, changes, ahead } = await world.query({ ...line, type: 'look' });
  const before = useWorld.getState();
  const input: Kubectl = { ...line, type: 'kubectl', ...(!changes && { looks: true }) };
  if (output) {
    if (!isInThePast(before) && (!ahead || line.program)) void give(input, entry, false).catch(() => undefined);
    return output;
  }
  if (follows && isInThePast(before)) throw new Error(i18next.t('past', { ns: 'terminal' }));
  const reads = readsOf(line);
  let said: Said = { stdout: '', stderr: '', exitCode: undefined, follows, reads };
  hear(said);
  const index = await give(input, entry, true);
  going.set(entry, { index, reads });
  try {
    const end = await Promise.race([
      interrupted(signal),
      ended(index, input, (more) => {
        said = { ...more, follows, reads };
        if (!signal.aborted) hear(said);
      }),
    ]);
    if (!end) stopCommand(entry);
    return end ?? said;
  } finally {
    going.delete(entry);
  }
}

useWorld.subscribe(follow);
// After a reload, the session is restored before the lesson, so its setup commands may already be in the log.
useLesson.subscribe(() => {
  for (const [index, entry] of entryOf) if (index < presupposed()) removeEntry(entry);
});
follow(useWorld.getState());
