// Hosts the shell in containers and on nodes. It runs scripts in virtual time and reports when and how they end, which files
// they change, and what they print. A command that uses the network waits for the response.
import { COMMAND_US, CommandingProcess, EXIT_CODE_SIGINT } from './commands.ts';
import { absolute } from './files.ts';
import { interpretSync } from '../../../shell/interpreter.ts';
import type { InterpreterHost, ListControl, LoopControl } from '../../../shell/interpreter.ts';
import { InputReader, NO_INPUT, readerOf } from './input.ts';
import { isEndless } from './load.ts';
import { parseShell } from '../../../shell/parser.ts';
import type { NodeOf, Redirects, ShellNode } from '../../../shell/syntax.ts';
import type { PrintedPart, ShellHost, ShellRun } from './host.ts';
import type { ShellPoint } from './past.ts';
import { close, sinkAt } from './sinks.ts';
import { Variables } from '../../../shell/variables.ts';
import { expandText } from '../../../shell/words.ts';

/** A running command is followed this far, or so many turns of a loop ahead; what loops longer loops for ever. */
const HORIZON_US = 31 * 86_400_000_000;
const LOOPS_MAX = 2_000;
/** A log is followed further than what only has to be known to go on for ever. */
const RECORDED_LOOPS_MAX = 200_000;
/** So much is printed between two points from which it can go on. */
const POINT_PARTS = 64;
const POINT_US = 60_000_000;
const EXIT_CODE_SIGTERM = 143;

export function runCommand(argv: readonly string[], host: ShellHost): ShellRun {
  const machine = new Machine(host);
  const exitCode = machine.command(argv);
  return machine.result(exitCode);
}

/** How a shell ends that traps SIGTERM, and what it prints then. */
export interface Farewell {
  readonly exitCode: number;
  readonly afterUs: number;
  readonly parts: readonly PrintedPart[];
}

/** Sends SIGTERM `atUs` after the start to a shell that runs a command. */
export function signalShell(argv: readonly string[], host: ShellHost, atUs: number): Farewell | undefined {
  const machine = new Machine({ ...host, record: { untilUs: atUs } });
  machine.command(argv);
  return machine.farewell(atUs);
}

type Command = NodeOf<'command'>;

/** A command in the background, as its shell remembers it. */
interface Job {
  readonly node: Command;
  /** Its beginning, and what it has noted since. */
  readonly points: readonly ShellPoint[];
  readonly untilUs: number;
  readonly hasCalled: boolean;
  /** When it prints something, in the order of time. */
  readonly printsUs: readonly number[];
}

/** How many of these moments, which are in order, are not later. */
function countUntil(momentsUs: readonly number[], untilUs: number): number {
  let [from, to] = [0, momentsUs.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((momentsUs[middle] ?? 0) <= untilUs) from = middle + 1;
    else to = middle;
  }
  return from;
}

/** A script that calls itself again and again takes ever more memory, like any other program. */
const DEPTH_MAX = 400;

class Machine extends CommandingProcess implements InterpreterHost {
  private readonly points: ShellPoint[] = [];
  /** How many parts of the script are being run, each inside the one before. */
  private depth = 0;
  conditionDepth = 0;
  private hasTurns = false;
  /** How much had been printed, and done to files, at the newest point. */
  private noted = 0;
  /** It goes on changing files after that. */
  private knownUntilUs: number | undefined;
  /** At which item of each list the script stands; undefined where it cannot be taken up again. */
  private way: readonly number[] | undefined = [];
  private readonly jobs: Job[] = [];

  private get point(): ShellPoint | undefined {
    return this.points.at(-1) ?? this.host.from;
  }

  result(exitCode: number): ShellRun {
    const end =
      this.forever || this.waiting || this.told
        ? undefined
        : { atUs: this.nowUs, exitCode: this.exitCode ?? (this.interrupted ? EXIT_CODE_SIGINT : exitCode) };
    if (this.jobs.length > 0) this.parts.sort((a, b) => a.atUs - b.atUs);
    // What is still in the background is not heard after the end.
    const parts = end && this.busyUntilUs > end.atUs ? this.parts.filter(({ atUs }) => atUs <= end.atUs) : this.parts;
    return {
      end,
      guessedArgs: end?.atUs === this.guessed?.untilUs ? this.guessed?.args : undefined,
      files: this.files.made,
      reads: this.files.reads,
      knownUntilUs: this.knownUntilUs,
      output: this.output,
      errors: this.errors,
      serving: this.serving,
      memory: this.load.memory,
      busy: this.load.spans,
      stopsMainUs: this.stopsMainUs,
      parts,
      wanted: this.wanted,
      point: this.point,
      hasTurns: this.hasTurns,
      doing: this.doing,
      trap: this.trap,
    };
  }

  /** A trap is run when the command in front has ended, or at once if that waits for others; undefined if it changes nothing. */
  farewell(atUs: number): Farewell | undefined {
    const waits = this.doing.at(-1)?.[0] === 'wait';
    const beginsUs = waits ? atUs : this.forever || this.waiting ? Infinity : this.nowUs;
    if (!this.trap || beginsUs === Infinity) return undefined;
    const { from: _, ...host } = this.host;
    const shell = new Machine({ ...host, startUs: beginsUs, nowUs: Infinity, record: { untilUs: Infinity } }, this.files);
    [shell.variables, shell.functions, shell.folder] = [this.inner ?? this.variables, this.functions, this.folder];
    shell.run(parseShell(this.trap));
    // `wait` tells of the signal, and is mostly the last command.
    const exitCode = shell.exitCode ?? (waits ? EXIT_CODE_SIGTERM : undefined);
    return exitCode === undefined ? undefined : { exitCode, afterUs: shell.nowUs - atUs, parts: shell.parts };
  }

  get over(): boolean {
    return (
      this.forever ||
      this.waiting ||
      this.interrupted ||
      this.leaving !== undefined ||
      this.exitCode !== undefined ||
      this.told ||
      this.nowUs > (this.host.record?.untilUs ?? Infinity)
    );
  }

  run(node: ShellNode): number {
    if (this.depth === DEPTH_MAX) this.hoard();
    if (this.over) return 0;
    this.depth++;
    const way = this.way;
    const isKept =
      node.kind === 'command'
        ? node.body && !node.background && !node.isSubshell && node.redirects.input === undefined
        : node.kind === 'sequence' || node.kind === 'while';
    if (!isKept) this.way = undefined;
    const code = interpretSync(node, this);
    this.depth--;
    if (node.kind === 'pipe' || node.kind === 'not') this.lastCode = code;
    this.way = way;
    return code;
  }

  expandText(word: string): string {
    return expandText(word, this);
  }

  /** Runs the stages in turn; each reads the previous one's output. */
  runPipe(nodes: readonly ShellNode[]): number {
    const outer = this.plumbing;
    let [input, code, failed] = [outer.input, 0, 0];
    for (const [i, node] of nodes.entries()) {
      const output = i < nodes.length - 1 ? { text: '' } : outer.output;
      this.plumbing = { ...outer, input, output };
      // Each part is a shell of its own: what it sets is not seen afterwards.
      code = node.kind === 'command' && node.words.length > 0 && node.words[0] !== 'read' ? this.run(node) : this.subshell(node);
      failed = code || failed;
      // What waits or never ends has printed all that can be passed on.
      if (output && output !== outer.output) input = readerOf(output.text, this.nowUs);
    }
    this.plumbing = outer;
    return this.variables.get('-o pipefail') === undefined ? code : failed;
  }

  beginList(): ListControl {
    const { way } = this;
    const resumeAt = this.ahead?.[0];
    this.ahead = this.ahead?.slice(1);
    return {
      resumeAt,
      onItem: (index) => {
        this.way = way && [...way, index];
      },
    };
  }

  /** Follows a loop as far as its outcome is needed, and extrapolates one that does not end. */
  beginLoop(node: NodeOf<'while'>): LoopControl {
    if (this.ahead) this.restore();
    const way = this.way;
    const {
      nowUs: startUs,
      load: { idleUs },
      output: { length },
      parts: { length: count },
    } = this;
    // Neither waits nor says anything: it will go on like that and is not followed further, nor has it heard of Control-C.
    const isBusy = (): boolean =>
      isEndless(node) && this.load.idleUs === idleUs && this.output.length === length && this.parts.length === count;
    const changes = this.files.made.length;
    let ahead = 0;
    const isFollowed = (i: number): boolean =>
      i < RECORDED_LOOPS_MAX &&
      this.nowUs < HORIZON_US &&
      (this.host.record !== undefined || (ahead < LOOPS_MAX && !this.files.isFull)) &&
      (i < LOOPS_MAX || !isBusy());
    const extrapolate = (): void => {
      // A loop that took no time has a condition that cannot be simulated, so it ends here.
      if (this.nowUs - startUs <= LOOPS_MAX * COMMAND_US * 2 && !isEndless(node) && !this.files.isFull) return;
      this.load.repeat(startUs, this.nowUs, this.load.idleUs - idleUs);
      if (isBusy()) this.nowUs = startUs;
      else if (this.files.made.length > changes) this.knownUntilUs = Math.min(this.knownUntilUs ?? Infinity, this.nowUs);
      this.goOn();
    };
    return {
      proceed: (iteration) => {
        if (!isFollowed(iteration)) {
          extrapolate();
          return false;
        }
        if (this.nowUs >= (this.host.nowUs ?? 0)) ahead++;
        if (way) this.note(way);
        this.way = undefined;
        return true;
      },
    };
  }

  /** A turn of the outermost loop begins: after it has heard from the network, printed or written much, it need not be worked out from its start again. */
  private note(way: readonly number[]): void {
    // Who asks the network in the background is asked again from the beginning.
    const jobs = this.jobs.filter(({ untilUs }) => untilUs > this.nowUs);
    if (jobs.some(({ hasCalled }) => hasCalled)) return;
    this.hasTurns = true;
    const done = this.parts.length + this.files.made.length;
    // Of files that others change, nobody remembers for ever how they were.
    const isOld = this.nowUs - (this.point?.atUs ?? 0) >= POINT_US && (this.files.reads.length > 0 || jobs.length > 0);
    const isNew = isOld || this.calls > (this.point?.calls ?? 0) || done - this.noted >= POINT_PARTS;
    if (!isNew || this.nowUs > (this.host.nowUs ?? 0)) return;
    this.noted = done;
    this.points.push(this.pointAt(way, jobs));
  }

  private pointAt(way: readonly number[] | undefined, jobs: readonly Job[]): ShellPoint {
    return {
      way,
      line: this.line,
      atUs: this.nowUs,
      folder: this.folder,
      lastCode: this.lastCode,
      calls: this.calls,
      load: this.load.clone(),
      serving: this.serving,
      variables: this.variables.point,
      functions: this.functions,
      trap: this.trap,
      input: this.plumbing.input.place,
      // What is in the background has printed ahead.
      parts: jobs.reduce((count, { printsUs }) => count - printsUs.length + countUntil(printsUs, this.nowUs), this.parts.length),
      jobs: jobs.flatMap(({ node, points }) => {
        const at = points.findLast(({ atUs }) => atUs <= this.nowUs);
        return at ? [{ node, at }] : [];
      }),
    };
  }

  private restore(): void {
    this.ahead = undefined;
    const { from } = this.host;
    if (!from) return;
    this.takeUp(from);
    this.plumbing = { ...this.plumbing, input: new InputReader(this.host.input ?? NO_INPUT, from.input) };
    for (const { node, at } of from.jobs) this.inBackground(node, at);
  }

  private takeUp(from: ShellPoint): void {
    this.nowUs = from.atUs;
    this.folder = from.folder;
    this.lastCode = from.lastCode;
    this.calls = from.calls;
    this.load = from.load.clone();
    this.serving = from.serving;
    this.variables = Variables.at(from.variables);
    this.functions = from.functions;
    this.trap = from.trap;
  }

  /**
   * A shell beside this one. `at`: it has been there before, and goes on from then; what it did until this one's own point is
   * known.
   */
  private inBackground(node: Command, at?: ShellPoint): void {
    const start = at ?? this.pointAt(undefined, []);
    const { from: _, ...host } = this.host;
    const job = new Machine(at?.way ? { ...host, from: at } : host, this.files);
    job.takeUp(start);
    job.plumbing = this.plumbing;
    job.muted = this.muted;
    job.limitUs = this.limitUs;
    job.line = this.line;
    job.noted = this.files.made.length;
    const settledUs = at ? this.nowUs : -1;
    this.files.settledUs = settledUs;
    job.runCommand({ ...node, background: false });
    this.files.settledUs = -1;
    this.files.renew();
    const printsUs = this.adopt(job, settledUs);
    const untilUs = job.forever || job.waiting ? Infinity : job.nowUs;
    this.busyUntilUs = Math.max(this.busyUntilUs, untilUs);
    this.jobs.push({ node, points: [start, ...job.points], untilUs, hasCalled: job.calls > start.calls, printsUs });
  }

  /** What a shell in the background has done is seen where this one's doings are; when it prints. */
  private adopt(job: Machine, settledUs: number): readonly number[] {
    const parts = job.parts.filter(({ atUs }) => atUs > settledUs);
    for (const part of parts) this.parts.push(part);
    this.output += job.output;
    this.doing.push(...job.doing);
    this.calls = Math.max(this.calls, job.calls);
    this.waiting = job.waiting;
    this.wanted = job.wanted;
    this.stopsMainUs ??= job.stopsMainUs;
    this.serving = job.serving ?? this.serving;
    if (job.knownUntilUs !== undefined) this.knownUntilUs = Math.min(this.knownUntilUs ?? Infinity, job.knownUntilUs);
    // Where it goes on, its load is in the point of this one.
    if (settledUs < 0) this.load = Object.assign(job.load, { idleUs: this.load.idleUs });
    return parts.map(({ atUs }) => atUs).sort((a, b) => a - b);
  }

  runCommand(node: Command): number {
    const { words, redirects, background, body, isSubshell } = node;
    if (background) {
      this.inBackground(node);
      return 0;
    }
    const outer = this.plumbing;
    const from = this.ahead && this.host.from;
    if (from) [this.variables, this.folder] = [Variables.at(from.variables), from.folder];
    const input = this.inputOf(redirects);
    const targets = [redirects.output, redirects.errors].map((target) => target && { ...target, name: expandText(target.path, this) });
    const [output, errors] = targets.map((target) => target && sinkAt(target.name, this.folder, target.append));
    const refused = targets.map((target) => target && this.refusal(target.name)).find((problem) => problem !== undefined);
    if (refused !== undefined) this.emit(`sh: can't create ${refused}\n`, 'err');
    if (!input || refused !== undefined) return this.command(['false']);
    const { errorsToOutput, outputToErrors } = redirects;
    this.plumbing = {
      input,
      output: output ?? outer.output,
      errorsToOutput: errorsToOutput || outer.errorsToOutput,
      outputToErrors: outputToErrors || outer.outputToErrors,
    };
    // Where it goes on from a point, it has written before.
    if (from && output) [output.adds, output.isUsed] = [true, true];
    const code = body ? (isSubshell ? this.subshell(body) : this.run(body)) : this.simple(words, errors !== undefined);
    this.plumbing = outer;
    for (const sink of [output, errors]) close(sink, this.files, this.nowUs);
    return code;
  }

  /** Why nothing can be written at a path. */
  private refusal(name: string): string | undefined {
    const { path } = sinkAt(name, this.folder, true);
    if (path === undefined) return undefined;
    if (!this.files.exists(absolute('..', path), this.nowUs)) return `${name}: nonexistent directory`;
    const problem = this.files.isFolder(path, this.nowUs) ? 'Is a directory' : this.files.refusal(path, this.nowUs);
    return problem && `${name}: ${problem}`;
  }

  private subshell(body: ShellNode): number {
    const { variables, folder } = this;
    this.variables = Variables.at(variables.point);
    const code = this.run(body);
    [this.variables, this.folder] = [variables, folder];
    const exitCode = this.exitCode ?? code;
    this.exitCode = undefined;
    return exitCode;
  }

  /** What a command reads; undefined, and said, if its file is missing. */
  private inputOf({ input, inputText }: Redirects): InputReader | undefined {
    if (inputText !== undefined) return readerOf(`${expandText(inputText, this)}\n`, this.nowUs);
    if (input === undefined) return this.plumbing.input;
    const name = expandText(input, this);
    const path = absolute(name, this.folder);
    const isThere = this.files.exists(path, this.nowUs);
    if (isThere && this.files.mayRead(path, this.nowUs)) return readerOf(this.files.contentOf(path, this.nowUs) ?? '', this.nowUs);
    this.emit(`sh: can't open ${name}: ${isThere ? 'Permission denied' : 'no such file'}\n`, 'err');
    return undefined;
  }
}
