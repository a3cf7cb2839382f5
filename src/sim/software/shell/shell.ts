// Hosts the shell in containers and on nodes. It runs scripts in virtual time and reports when and how they end, which files
// they change, and what they print. A command that uses the network waits for the response.
import { readFile } from '#lib/shell/programs/paths.ts';
import { CommandRunner, EXIT_CODE_SIGINT, EXIT_CODE_SIGTERM } from './commands.ts';
import { missingFiles } from '../../linux/assumed-files.ts';
import { absolute } from '../../linux/files.ts';
import { interpretSync } from '#lib/shell/interpreter.ts';
import type { FrameKind, Loop, LoopControl } from '#lib/shell/frames.ts';
import { NO_REDIRECTS } from '#lib/shell/arithmetic-commands.ts';
import type { InterpreterHost } from '#lib/shell/interpreter.ts';
import { InputReader, NO_INPUT, type ReaderPoint, readerOf } from '../../linux/input.ts';
import { ProcessLoad } from '../../linux/load.ts';
import { StepBudget } from '../../linux/budget.ts';
import { Pipeline, type PipelineShell, type StageScope } from './pipeline.ts';
import { parseShell } from '#lib/shell/parser.ts';
import type { NodeOf, Redirects, ShellNode } from '#lib/shell/syntax.ts';
import type { ShellHost, ShellRun, Interpreter, TermTrapResult } from '../../linux/host.ts';
import { type PendingDial, type ShellCheckpoint, type ShellJob, type StartedJob, firstCallOf } from '../../linux/history.ts';
import { ZOMBIE_SUFFIX, pidIn, programName } from '../../linux/names.ts';
import { closeSink, sinkAt } from '../../linux/sinks.ts';
import type { PipeReading, Sink, StageStreams } from '../../linux/sinks.ts';
import { Variables } from '#lib/shell/variables.ts';
import { expandText } from '#lib/shell/words.ts';
import { noteIfIgnored, noteNetworkSwitch } from './unknown-paths.ts';
import type { KernelFiles } from '../../linux/kernel-files.ts';

const interpreterFor = (host: ShellHost): Interpreter => host.interpreter?.(host) ?? new ShellInterpreter(host);

export function runCommand(argv: readonly string[], host: ShellHost): ShellRun {
  const machine = interpreterFor(host);
  const exitCode = machine.command(argv);
  return machine.result(exitCode);
}

/** Sends SIGTERM `atUs` after the start to a shell that runs a command. */
export function signalShell(argv: readonly string[], host: ShellHost, atUs: number): TermTrapResult | undefined {
  const machine = interpreterFor({ ...host, record: { untilUs: atUs } });
  machine.command(argv);
  return machine.runTermTrap(atUs);
}

type Command = NodeOf<'command'>;

/** A background job of the shell. */
interface Job extends StartedJob {
  /** Its starting checkpoint and those recorded since. */
  readonly points: readonly ShellCheckpoint[];
  readonly untilUs: number;
  readonly hasLooped: boolean;
  /** False if it shares its shell's connections or buffer, so that both must be evaluated from its start. */
  readonly isResumable: boolean;
  /** Times of its output, in ascending order. */
  readonly printsUs: readonly number[];
}

/** The files that a command's redirections have opened. */
interface OpenFiles<Input = InputReader> {
  readonly input: Input | undefined;
  readonly output: Sink | undefined;
  readonly errors: Sink | undefined;
}

const REDIRECT_FRAME: FrameKind<OpenFiles<ReaderPoint>> = { name: 'redirect' };

/** A job gets this share of the steps that its shell has left, or else the minimum. */
const JOB_SHARE = 0.25;
const JOB_STEPS_MIN = 50;

const RANDOM_DEVICE = /^\/dev\/u?random$/;
/** Programs that compute for as long as they get input. */
const BUSY_READER = /^(?:gzip|bzip2|xz|(?:md5|sha\d+)sum)$/;

const copyOf = (sink: Sink | undefined): Sink | undefined => sink && { ...sink };

/** Counts the sorted times that are at or before `untilUs`. */
function countUntil(momentsUs: readonly number[], untilUs: number): number {
  let [from, to] = [0, momentsUs.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((momentsUs[middle] ?? 0) <= untilUs) from = middle + 1;
    else to = middle;
  }
  return from;
}

/** Beyond this depth, a recursive script is treated as consuming memory without bound. */
const DEPTH_MAX = 400;

export class ShellInterpreter extends CommandRunner implements InterpreterHost, PipelineShell {
  private readonly points: ShellCheckpoint[] = [];
  /** Current nesting depth of script nodes. */
  private depth = 0;
  conditionDepth = 0;
  private readonly stdin = this.plumbing.input;
  /** The pipelines that the running command is in, the outermost first. */
  private readonly pipelines: Pipeline[] = [];
  private backgroundJobs: readonly Job[] = [];
  private jobCount = 0;
  /** The load of the jobs that have no process of their own, and the connections that jobs wait for. */
  private readonly jobLoads: ProcessLoad[] = [];
  private readonly jobDials: PendingDial[] = [];

  constructor(host: ShellHost, files?: KernelFiles) {
    super(host, files);
    if (host.from) this.resumeFrom(host.from);
  }

  private get point(): ShellCheckpoint | undefined {
    return this.points.at(-1) ?? this.host.from;
  }

  protected fork(host: ShellHost, files: KernelFiles): ShellInterpreter {
    return new ShellInterpreter(host, files);
  }

  result(exitCode: number): ShellRun {
    const end =
      this.forever || this.waiting || this.told || this.isCut
        ? undefined
        : { atUs: this.nowUs, exitCode: this.exitCode ?? (this.interrupted ? EXIT_CODE_SIGINT : exitCode) };
    if (this.load.spans.length + this.load.memory.length > 0) this.recordPlan(Infinity);
    if (this.backgroundJobs.length > 0) this.parts.sort((a, b) => a.atUs - b.atUs);
    // Drop output that background jobs would print after the shell exits.
    const parts = end && this.busyUntilUs > end.atUs ? this.parts.filter(({ atUs }) => atUs <= end.atUs) : this.parts;
    const loads = [this.load, ...this.jobLoads];
    return {
      end,
      steps: this.budget.spent,
      guessedArgs: end?.atUs === this.guessed?.untilUs ? this.guessed?.args : undefined,
      guesses: this.guesses,
      missing: missingFiles(this.files, this.guesses.program ?? this.host.unknownProgram),
      readsAssumedFile: this.files.readsAssumedFile,
      files: this.files.made,
      reads: this.files.reads,
      knownUntilUs: this.knownUntilUs,
      output: this.output,
      errors: this.errors,
      serving: this.serving,
      unsimulated: this.unsimulated,
      memory: loads.flatMap(({ memory }) => memory).sort((a, b) => a.fromUs - b.fromUs),
      busy: loads.flatMap(({ spans }) => spans),
      stopsMainUs: this.stopsMainUs,
      parts,
      wanted: this.nextDial(end?.atUs ?? Infinity),
      point: this.point,
      hasTurns: this.hasLooped || this.host.from !== undefined,
      doing: this.doing,
      trap: this.trap,
      taskPlans: this.taskPlans,
      firstProgram: this.firstProcess.program,
      isFullScreen: this.isFullScreen,
      lastExitCode: exitCode,
    };
  }

  /** Returns the earliest connection that the shell or a job waits for. Those that are open already come last. */
  private nextDial(endUs: number): PendingDial | undefined {
    const dials = [...(this.wanted ? [this.wanted] : []), ...this.jobDials.filter(({ atUs }) => atUs < endUs)].sort(
      (a, b) => a.atUs - b.atUs,
    );
    return dials.find(({ index }) => !this.host.pending?.includes(index)) ?? dials[0];
  }

  /**
   * Runs the SIGTERM trap after the foreground command ends, or immediately if that command is `wait`. Returns undefined if the shell does
   * not exit.
   */
  runTermTrap(atUs: number): TermTrapResult | undefined {
    const waits = this.doing.at(-1)?.[0] === 'wait';
    const beginsUs = waits || this.isInBusyLoop ? atUs : this.forever || this.waiting ? Infinity : this.nowUs;
    if (!this.trap || beginsUs === Infinity) return undefined;
    const { from: _, ...host } = this.host;
    const shell = this.fork({ ...host, startUs: beginsUs, nowUs: Infinity, record: { untilUs: Infinity } }, this.files);
    [shell.variables, shell.functions, shell.folder] = [this.inner ?? this.variables, this.functions, this.folder];
    shell.run(parseShell(this.trap));
    // An interrupted `wait` returns the signal's exit code, and is usually the last command.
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
      this.isCut ||
      this.brokenPipe !== undefined ||
      this.nowUs >= this.killUs ||
      this.nowUs > (this.host.record?.untilUs ?? Infinity)
    );
  }

  run(node: ShellNode): number {
    if (this.depth === DEPTH_MAX) this.exhaustMemory();
    if (this.over) return 0;
    this.depth++;
    const code = interpretSync(node, this);
    this.depth--;
    if (node.kind === 'pipe' || node.kind === 'not') this.lastCode = code;
    return code;
  }

  expandText(word: string): string {
    return expandText(word, this);
  }

  override beginLoop(loop: Loop): LoopControl {
    // Only bash has `for (( …; …; … ))`.
    if (loop.kind === 'for' && loop.variable === '(') this.fail('syntax error: bad for loop variable');
    return super.beginLoop(loop);
  }

  // ---- pipelines ----

  runPipe(nodes: readonly ShellNode[]): number {
    const last = nodes.at(-1);
    if (last?.kind === 'command' && last.background && this.hasConcurrentJobs) {
      const body: ShellNode = { kind: 'pipe', nodes: nodes.with(-1, { ...last, background: false }) };
      return this.startJob({ kind: 'command', words: [], redirects: NO_REDIRECTS, background: true, body });
    }

    const outer = this.plumbing;
    const pipeline = new Pipeline(nodes, this, outer);
    this.pipelines.push(pipeline);
    const code = pipeline.run();
    this.pipelines.pop();
    this.plumbing = outer;
    return this.has('-o pipefail') ? pipeline.lastFailure : code;
  }

  runStage(node: ShellNode, streams: StageStreams): number {
    this.plumbing = streams;
    // Each stage runs in a subshell, so its assignments are not visible afterwards.
    return node.kind === 'command' && node.words.length > 0 && node.words[0] !== 'read' ? this.run(node) : this.subshell(node);
  }

  feedStage(node: ShellNode, streams: StageStreams, scope: StageScope): number {
    const { plumbing, variables, folder, muted, lastCode } = this;
    Object.assign(this, scope, { plumbing: streams, muted: false });
    // The brackets of `( while read … )` are left out, so that its variables last from one part of the input to the next.
    const isSubshell = node.kind === 'command' && node.isSubshell;
    const code = this.frames.unsaved(() => this.run(isSubshell ? { ...node, isSubshell: false } : node));

    const exitCode = this.exitCode ?? code;
    Object.assign(this, { plumbing, variables, folder, muted, lastCode, exitCode: undefined });
    return exitCode;
  }

  protected flushPipes(): void {
    for (const pipeline of this.pipelines.toReversed()) pipeline.flush();
  }

  protected get nextPipedUs(): number {
    return this.pipelines.reduce((atUs, pipeline) => Math.min(atUs, pipeline.nextJobOutputUs), Infinity);
  }

  get pipeReading(): PipeReading | undefined {
    return this.pipelines.map((pipeline) => pipeline.readingOf(this.plumbing.output)).find((reading) => reading !== undefined);
  }

  protected override runTool(name: string, args: readonly string[]): number | undefined {
    const device = name === 'cat' ? args.find((word) => RANDOM_DEVICE.test(word)) : undefined;
    return (device === undefined ? undefined : this.catRandom(device)) ?? super.runTool(name, args);
  }

  /** `cat /dev/urandom | md5sum` is a common way to use a core. Returns undefined if cat is to run as usual. */
  protected catRandom(device: string): number | undefined {
    const readers = this.pipelines.flatMap((pipeline) => pipeline.readerNamesOf(this.plumbing.output));
    if (readers.length > 0 && readers.every((name) => BUSY_READER.test(name))) return this.burnCpu(['cat', device]);
    this.printNote(`${device}: Wheelhouse reads this device as an empty file. Use $RANDOM instead.`);
    return undefined;
  }

  // ---- checkpoints ----

  protected recordCheckpoint(): void {
    const jobs = this.runningJobs;
    if (jobs.some(({ isResumable }) => !isResumable)) return;
    this.checkpointSteps = this.budget.spent;
    this.points.push(this.checkpointAt(this.frames.save(), jobs));
  }

  protected loadAtCheckpoint(): ProcessLoad {
    return this.load.since(this.nowUs);
  }

  private checkpointAt(frames: ShellCheckpoint['frames'], jobs: readonly Job[]): ShellCheckpoint {
    return {
      frames,
      pace: this.pace,
      hostname: this.hostname,
      unsimulated: [...new Map(this.unsimulated.map((note) => [`${note.kind} ${note.name}`, note])).values()],
      guesses: this.guesses,
      jobCount: this.jobCount,
      atUs: this.nowUs,
      folder: this.folder,
      lastCode: this.lastCode,
      calls: this.calls,
      load: this.loadAtCheckpoint(),
      serving: this.serving,
      variables: this.variables.point,
      functions: this.functions,
      trap: this.trap,
      input: this.stdin.place,
      // Background jobs have been simulated ahead, so exclude their future output.
      parts: jobs.reduce((count, { printsUs }) => count - printsUs.length + countUntil(printsUs, this.nowUs), this.parts.length),
      jobs: jobs.flatMap(({ node, task, streams, pipe, limitUs, points }) => {
        const at = points.findLast(({ atUs }) => atUs <= this.nowUs);
        return at ? [{ node, task, streams: { ...streams, output: copyOf(streams.output) }, pipe, limitUs, at }] : [];
      }),
    };
  }

  private resumeFrom(from: ShellCheckpoint): void {
    this.nowUs = from.atUs;
    this.pace = from.pace;
    this.jobCount = from.jobCount;
    this.folder = from.folder;
    this.lastCode = from.lastCode;
    this.calls = from.calls;
    this.load = from.load.clone();
    this.serving = from.serving;
    this.variables = Variables.at(from.variables);
    this.functions = from.functions;
    this.trap = from.trap;
    this.stdin.rewind(from.input);
    this.unsimulated.push(...from.unsimulated);
    this.guesses = from.guesses;
    if (from.hostname !== this.hostname) this.adoptHostname(from.hostname);
  }

  // ---- background jobs ----

  protected get hasConcurrentJobs(): boolean {
    return true;
  }

  private get runningJobs(): readonly Job[] {
    if (this.backgroundJobs.length > 0) this.backgroundJobs = this.backgroundJobs.filter(({ untilUs }) => untilUs > this.nowUs);
    return this.backgroundJobs;
  }

  protected get hasLoopingJobs(): boolean {
    return this.runningJobs.some(({ hasLooped }) => hasLooped);
  }

  protected resumeJobs(): void {
    for (const { at, streams, ...job } of this.host.from?.jobs ?? [])
      this.runJob({ ...job, streams: { ...streams, output: copyOf(streams.output) } }, at, this.nowUs);
  }

  /** Only the jobs of the outermost shell number their own connections. */
  private get separatesCalls(): boolean {
    return this.hasConcurrentJobs && !this.isBackground;
  }

  private inBackground(node: Command, task: ShellJob | undefined): void {
    if (this.runningJobs.length >= this.limits.runningJobs) return this.giveUp();

    const { input, ...streams } = this.plumbing;
    const here = this.checkpointAt(undefined, []);
    const calls = this.separatesCalls ? firstCallOf(++this.jobCount) : this.calls;
    const start = { ...here, calls, load: new ProcessLoad(), unsimulated: [], pace: { ...here.pace, isFast: false, buffered: [] } };
    const depth = this.hasConcurrentJobs ? this.pipelines.findIndex((pipeline) => pipeline.isWriting(streams.output)) : -1;
    const pipe = depth < 0 ? undefined : { depth, stage: this.pipelines[depth]?.runningStage ?? 0 };
    this.runJob({ node, task, streams, pipe, limitUs: this.limitUs }, start, -1, input === this.stdin ? undefined : input);
  }

  /** Runs a job in a separate shell, from its start or a later checkpoint. Its effects up to `settledUs` are already recorded. */
  private runJob(started: StartedJob, from: ShellCheckpoint, settledUs: number, input = new InputReader(NO_INPUT)): void {
    const { node, task, streams, pipe, limitUs } = started;
    const job = this.fork({ ...this.host, from }, this.files);
    const output: Sink | undefined = pipe ? { text: '', timed: [] } : streams.output;
    Object.assign(job, { plumbing: { ...streams, input, output }, muted: this.muted, isBackground: true, limitUs });
    job.killAt(limitUs);
    job.horizonUs = Math.min(this.horizonUs, this.knownUntilUs ?? Infinity);
    job.budget = new StepBudget(Math.max(JOB_STEPS_MIN, this.budget.leftAhead * (this.hasConcurrentJobs ? JOB_SHARE : 1)));
    job.pace = from.pace;
    if (task) this.prepareTask(job, task);

    const outerSettledUs = this.files.settledUs;
    this.files.settledUs = Math.max(outerSettledUs, settledUs);
    job.runCommand({ ...node, background: false });
    this.files.reader = this;
    this.files.settledUs = outerSettledUs;
    this.files.resetLookAhead();

    const pipeline = pipe && this.pipelines[pipe.depth];
    if (pipeline?.runningStage === pipe?.stage) pipeline?.addJobOutput(output?.timed?.filter(({ atUs }) => atUs > settledUs) ?? []);
    const printsUs = this.mergeJob(job, settledUs, task);
    const untilUs = job.forever || job.waiting || job.isCut ? Infinity : job.nowUs;
    const isCaptured = !pipe && streams.output !== undefined && streams.output.path === undefined && !streams.output.isLost;
    const isResumable = !isCaptured && (this.separatesCalls || job.calls === from.calls);
    const hasLooped = job.hasLooped || from.frames !== undefined;
    this.busyUntilUs = Math.max(this.busyUntilUs, untilUs);
    this.backgroundJobs = [
      ...this.backgroundJobs,
      { ...started, points: [from, ...job.points], untilUs, hasLooped, isResumable, printsUs },
    ];

    const hasEnded = untilUs <= (this.host.record?.untilUs ?? -1) && !job.told;
    if (hasEnded && !task) this.doing.push([`[${programName(node.words[0] ?? 'sh')}]${ZOMBIE_SUFFIX}`]);
  }

  /** In a session, a job is a process of its own and does not read the terminal. */
  private startJob(node: Command): number {
    if (!this.isSession) {
      this.inBackground(node, undefined);
      return 0;
    }
    const words = node.words.flatMap((word) => (/\$\(|`/.test(word) ? word : this.expand(word)));
    const command = words.join(' ') || this.shellName;
    const pid = this.spawn({ call: 'spawn', command, isBackground: true });
    if (pid === undefined) return 1;
    const { kernel } = this;
    const process = kernel?.snapshot.processes.find((each) => each.pid === pid);
    const ownPid = (kernel && process && pidIn(kernel.self.namespaces.pid, process)) ?? pid;
    const number = (this.jobs.at(-1)?.number ?? 0) + 1;
    this.variables.set('!', String(ownPid));
    if (this.interactive && this.isOnMachine) this.emit(`[${number}] ${ownPid}\n`, 'err');
    this.inBackground(node, { number, pid, command, endsUs: Infinity });
    return 0;
  }

  private prepareTask(job: ShellInterpreter, { pid, command }: ShellJob): void {
    [job.taskPlans, job.roots] = [this.taskPlans, this.roots];
    job.becomeTask(pid, command, job.load);
  }

  /** Merges a background job's effects into this shell and returns the times of its output. */
  private mergeJob(job: ShellInterpreter, settledUs: number, task: ShellJob | undefined): readonly number[] {
    const parts = job.parts.filter(({ atUs }) => atUs > settledUs);
    for (const part of parts) this.parts.push(part);
    this.output += job.output;
    this.doing.push(...job.doing);
    this.hasLooped ||= job.hasLooped;
    this.budget.addJob(job.budget);
    this.mergeCalls(job);
    this.stopsMainUs ??= job.stopsMainUs;
    this.serving = job.serving ?? this.serving;
    for (const note of job.unsimulated) this.unsimulated.push(note);
    this.guesses = { ...this.guesses, ...job.guesses };
    this.knowUntil(job.knownUntilUs);
    if (job.limitUs < Infinity && !task) job.load.end(job.limitUs);
    if (task) {
      job.recordPlan();
      this.jobs = [...this.jobs, { ...task, endsUs: job.endsUs }];
      // Only one system call can be pending, so the shell has waited for those of the job.
      this.nowUs = Math.max(this.nowUs, job.lastCallUs);
    } else this.jobLoads.push(...[job.load, ...job.jobLoads].filter(({ spans, memory }) => spans.length + memory.length > 0));
    return parts.map(({ atUs }) => atUs).sort((a, b) => a - b);
  }

  /** The shell goes on while a job waits for the network, but not during a job's system call. */
  private mergeCalls({ calls, waiting, wanted }: ShellInterpreter): void {
    if (!this.separatesCalls) this.calls = Math.max(this.calls, calls);
    if (wanted && !wanted.dial.order && this.separatesCalls) this.jobDials.push(wanted);
    else if (waiting) [this.waiting, this.wanted] = [true, wanted];
  }

  // ---- commands ----

  runCommand(node: Command): number {
    const { redirects, background, body, isSubshell } = node;
    if (background) return this.startJob(node);
    const runBody = (): number => {
      if (!body) return this.runInShell(node);
      return isSubshell ? this.subshell(body) : this.run(body);
    };
    return redirects === NO_REDIRECTS ? runBody() : this.withRedirects(redirects, runBody);
  }

  private withRedirects(redirects: Redirects, work: () => number): number {
    let open: OpenFiles | undefined;
    const frame = this.frames.enter(REDIRECT_FRAME, () => ({
      input: open?.input?.point,
      output: copyOf(open?.output),
      errors: copyOf(open?.errors),
    }));
    if (frame.resumed) {
      const { input, output, errors } = frame.resumed;
      open = { input: input && new InputReader(input.source, input.place), output: copyOf(output), errors: copyOf(errors) };
    } else open = this.openRedirects(redirects);

    const outer = this.plumbing;
    this.plumbing = {
      input: open?.input ?? outer.input,
      output: open?.output ?? outer.output,
      errorsToOutput: redirects.errorsToOutput || outer.errorsToOutput,
      outputToErrors: redirects.outputToErrors || outer.outputToErrors,
    };
    const code = open ? work() : this.command(['false']);
    this.plumbing = outer;
    frame.leave();

    for (const sink of [open?.output, open?.errors]) closeSink(sink, this.files, this.nowUs);
    if (open?.output?.path !== undefined) noteNetworkSwitch(this, open.output.path);
    return code;
  }

  /** Prints an error and returns undefined if a file cannot be opened. */
  private openRedirects(redirects: Redirects): OpenFiles | undefined {
    const input = this.inputOf(redirects);
    const targets = [redirects.output, redirects.errors].map((target) => target && { ...target, name: expandText(target.path, this) });
    const refused = targets.map((target) => target && this.writeError(target.name)).find((problem) => problem !== undefined);
    if (refused !== undefined) this.printShellError(`can't create ${refused}`);
    if (refused !== undefined) this.hintAtCgroupVersion(targets.flatMap((target) => target?.name ?? []));
    if (!input || refused !== undefined) return undefined;

    const [output, errors] = targets.map((target) => target && this.openSink(target.name, target.append));
    return { input: input === this.plumbing.input ? undefined : input, output, errors };
  }

  protected readRedirected(path: string): string {
    return readFile(this, path);
  }

  protected openSink(name: string, adds: boolean): Sink {
    return sinkAt(noteIfIgnored(this, absolute(name, this.folder)) ? '/dev/null' : name, this.folder, adds, this.isNodeBash);
  }

  /** Returns why a path cannot be written. */
  private writeError(name: string): string | undefined {
    const { path } = sinkAt(name, this.folder, true);
    if (path === undefined) return undefined;
    if (!this.files.exists(absolute('..', path), this.nowUs)) return `${name}: nonexistent directory`;
    const problem = this.files.isFolder(path, this.nowUs) ? 'Is a directory' : this.files.writeError(path, this.nowUs);
    return problem && `${name}: ${problem}`;
  }

  private subshell(body: ShellNode): number {
    const code = this.inScope(
      () => Variables.at(this.variables.point),
      () => this.run(body),
      true,
    );
    const exitCode = this.exitCode ?? code;
    this.exitCode = undefined;
    return exitCode;
  }

  /** Returns a command's stdin. Prints an error and returns undefined if the redirected file is missing. */
  private inputOf({ input, inputText }: Redirects): InputReader | undefined {
    if (inputText !== undefined) return readerOf(`${expandText(inputText, this)}\n`, this.nowUs);
    if (input === undefined) return this.plumbing.input;
    const name = expandText(input, this);
    const path = absolute(name, this.folder);
    const isThere = this.files.exists(path, this.nowUs);
    if (isThere && this.files.mayRead(path, this.nowUs)) return readerOf(this.readRedirected(path), this.nowUs);
    this.emit(`sh: can't open ${name}: ${isThere ? 'Permission denied' : 'no such file'}\n`, 'err');
    return undefined;
  }
}
