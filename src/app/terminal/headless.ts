// The page's terminal on a cluster that nobody watches. Each command is played to its result at once.
import { parseLine } from '#lib/shell/parser.ts';
import { withImageFacts } from '#app/project/images/command-facts.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import {
  type CommandLine,
  type CommandOutput,
  type FileText,
  type Update,
  type UserInput,
  type WorldConfig,
  isQuiet,
} from '#protocol/index.ts';
import type { FinishedCommand } from './course-mismatch.ts';
import { Directory } from './directory.ts';
import { environmentOf, terminalText } from './environment.ts';
import { formatCommand } from './format-command.ts';
import { type ShellStart, ShellState, runScript } from './host.ts';
import { inputModeOf } from './input-mode.ts';
import { LimitError } from './limits.ts';
import { NO_OUTPUT, type ProgramOutput, failed } from './output.ts';
import type { TerminalEnvironment } from './process.ts';
import type { Web } from './web/requests.ts';

/** A command that has not ended after this many results of the story is left running. */
const MOVES_MAX = 8;
/** A line is interrupted after this many commands for the cluster, or after this much work of the shell alone. */
const COMMANDS_MAX = 60;
const SHELL_MS_MAX = 3_000;

const AT_HOME: ShellStart = { folder: '', isRootAtHome: false };

export interface LineResult {
  readonly outputs: readonly ProgramOutput[];
  /** The terminal's sentence about a program or a file that it lacks, even if the line has gone on without it. */
  readonly limit?: string | undefined;
}

export class HeadlessTerminal {
  readonly around: TerminalEnvironment;
  private readonly driver: ClusterDriver;
  private readonly state: ShellState;
  private readonly outputs = new Map<number, CommandOutput>();
  private readonly finished: FinishedCommand[] = [];
  private inputs: readonly UserInput[] = [];
  /** The input index of the last command that reads what is typed. */
  private reader: number | undefined;
  /** The running line's changes are not played to their results. */
  private leavesUnderWay = false;
  /** The last change has printed its answer, and has not been played to its result. */
  private isChangeUnderWay = false;

  constructor(driver: ClusterDriver, config: WorldConfig, given: readonly FileText[], web: Web, start = AT_HOME) {
    const files = new Map(given.map(({ name, text }) => [name, text]));
    this.driver = driver;
    this.state = ShellState.at(start);
    this.around = environmentOf({
      files: {
        all: () => Array.from(files, ([name, text]) => ({ name, text })),
        write: (name, text) => files.set(name, text),
        remove: (name) => files.delete(name),
        open: (name) => files.set(name, files.get(name) ?? ''),
      },
      web,
      addFile: (name) => name,
      clusterOptions: () => config.options,
      clear: () => undefined,
      firstNode: () => config.nodes[0]?.name,
      kubectl: (line) => this.runInCluster(line),
      recordSkipped: async (step) => {
        await this.give({ ...step, type: 'stepSkipped' });
      },
      addNode: async (node) => {
        await this.give({ type: 'nodeAdd', node });
      },
      runReadOnly: async (line) => (await driver.query<'look'>({ ...line, type: 'look' })).output ?? failed(terminalText('onlyReads')),
    });
  }

  get directory(): Directory {
    return new Directory(this.around.files, this.state.directory, this.state.attributes);
  }

  /** The number of inputs that may have changed the cluster. */
  get changeCount(): number {
    return this.inputs.filter((input) => !isQuiet(input)).length;
  }

  /** Returns the commands that have reached the cluster since the last call. */
  takeFinishedCommands(): readonly FinishedCommand[] {
    return this.finished.splice(0);
  }

  /** The output so far of the shell that is open in a pod or on a node. Undefined if there is none. */
  get shellOutput(): string | undefined {
    const output = this.outputs.get(this.reader ?? -1);
    return output && output.exitCode === undefined ? output.stdout : undefined;
  }

  /** Whether the last command that was given to the cluster is still running. */
  get isLeftWaiting(): boolean {
    return this.outputs.get(this.inputs.length - 1)?.exitCode === undefined;
  }

  /** Runs a line at the prompt. With `leavesUnderWay`, its change is not played to the result; see `runToAnswer` and `finishChange`. */
  async run(text: string, leavesUnderWay = false): Promise<LineResult> {
    const parsed = parseLine(text);
    if (parsed.kind !== 'script') {
      const near = parsed.kind === 'invalid' ? parsed.near : text.slice(-1);
      return { outputs: [failed(terminalText('syntax', { near }), 2)] };
    }

    this.leavesUnderWay = leavesUnderWay;
    const control = new AbortController();
    const stop = (): void => control.abort();
    let timer = setTimeout(stop, SHELL_MS_MAX);
    let commands = 0;
    let limit: string | undefined;
    let outputs: readonly ProgramOutput[] = [];

    const kubectl: TerminalEnvironment['kubectl'] = async (line, ...rest) => {
      clearTimeout(timer);
      const output = await this.around.kubectl(line, ...rest);
      this.finished.push({ line, output });
      timer = setTimeout(stop, SHELL_MS_MAX);
      if (++commands >= COMMANDS_MAX || output.exitCode === undefined) stop();
      return output;
    };
    const say: TerminalEnvironment['say'] = (key, values) => {
      const sentence = this.around.say(key, values);
      if (key.startsWith('missing.') || ['nodeFile', 'option', 'internet'].includes(key)) limit ??= sentence;
      return sentence;
    };
    const show = (said: readonly ProgramOutput[]): void => {
      outputs = said;
      if (said.some(({ isFullScreen }) => isFullScreen)) stop();
    };

    try {
      await runScript(parsed.script, { around: { ...this.around, kubectl, say }, state: this.state, signal: control.signal }, show);
      return { outputs, limit };
    } catch (error) {
      if (!(error instanceof LimitError)) throw error;
      return { outputs: [failed(terminalText(`limit.${error.limit}`))] };
    } finally {
      clearTimeout(timer);
    }
  }

  /** Goes to the moment at which a change that is under way has answered, and `afterUs` further. Returns false if there is none. */
  async runToAnswer(afterUs: number): Promise<boolean> {
    if (this.isChangeUnderWay) await this.update({ type: 'runToAnswer', afterUs });
    return this.isChangeUnderWay;
  }

  async finishChange(): Promise<void> {
    if (this.isChangeUnderWay) await this.playToResult();
  }

  /** Sends text to the open shell, and returns what it has printed since. */
  async type(text: string): Promise<string> {
    const inputIndex = this.reader ?? -1;
    const before = this.outputs.get(inputIndex) ?? NO_OUTPUT;
    await this.give({ type: 'kubectlType', inputIndex, sent: { connection: 0, port: 0, text, end: false } });

    const { stdout, stderr } = this.outputs.get(inputIndex) ?? before;
    return (stdout.slice(before.stdout.length) + stderr.slice(before.stderr.length)).replaceAll('\r\n', '\n');
  }

  /** Interrupts the running commands whose text passes a test. */
  async stopCommands(isMeant: (text: string) => boolean): Promise<void> {
    for (const [inputIndex, input] of this.inputs.entries()) {
      const isRunning = this.outputs.has(inputIndex) && this.outputs.get(inputIndex)?.exitCode === undefined;
      if (isRunning && input.type === 'kubectl' && isMeant(formatCommand(input))) await this.give({ type: 'kubectlStop', inputIndex });
    }
  }

  /** Interrupts the command that has opened the shell. */
  async stopShell(): Promise<void> {
    if (this.reader !== undefined) await this.give({ type: 'kubectlStop', inputIndex: this.reader });
    this.reader = undefined;
  }

  private async update(command: Parameters<ClusterDriver['update']>[0]): Promise<Update> {
    const update = await this.driver.update(command);
    for (const output of update.outputs) this.outputs.set(output.inputIndex, output);
    this.inputs = update.inputs?.map(({ input }) => input) ?? this.inputs;
    return update;
  }

  /** Plays an input to the result of its story, and returns its index. */
  private async give(input: UserInput): Promise<number> {
    await this.update({ type: 'input', input });
    await this.playToResult();
    return this.inputs.length - 1;
  }

  /** Plays only the first step of a change, which gets it its answer, as in the page. */
  private async begin(input: UserInput): Promise<number> {
    await this.update({ type: 'input', input });
    const { story } = await this.update({ type: 'story', move: 'next', playing: true });
    this.isChangeUnderWay = story?.result === undefined;
    return this.inputs.length - 1;
  }

  private playToResult(): Promise<Update> {
    this.isChangeUnderWay = false;
    return this.update({ type: 'story', move: 'result', playing: false });
  }

  /** As in the page, a read is answered from a copy of the cluster, and is given to the cluster as well. */
  private async runInCluster(line: CommandLine): Promise<ProgramOutput> {
    const { output, changes, follows } = await this.driver.query<'look'>({ ...line, type: 'look', isPrinted: true });
    if (output && line.program === 'date') return output;

    const command = { ...line, type: 'kubectl', ...(!changes && { looks: true }) } as const;
    const input = changes ? withImageFacts(command, this.around.files.all(), this.inputs) : command;
    const index = await (changes && this.leavesUnderWay ? this.begin(input) : this.give(input));
    if (output) return output;

    const reads = inputModeOf(line);
    if (reads) this.reader = index;
    const isEndless = follows && !line.args.includes('rollout');
    const isWaiting = (): boolean => this.outputs.get(index)?.exitCode === undefined && !isEndless && !reads;
    for (let move = 0; move < MOVES_MAX && isWaiting(); move++) await this.playToResult();
    return this.outputs.get(index) ?? { ...NO_OUTPUT, exitCode: undefined };
  }
}
