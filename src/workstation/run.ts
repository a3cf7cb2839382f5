// Runs a command of kubectl or helm.
//
// A checkpoint may copy the workstation between a request and its response. Commands such as `drain` would be unreadable as state machines,
// so a command is a generator, and a copy resumes it by replaying the recorded responses. A command must therefore depend only on its
// arguments, files, kubeconfig, start time and responses.
import { PatchError } from '#sim/api/patch/error.ts';
import type { HelmBehavior } from '#workstation/helm/behavior.ts';
import type { HelmSettings } from '#workstation/helm/settings.ts';
import { helmModule } from './lazy-helm.ts';
import { allKubectlCommands } from './lazy-kubectl.ts';
import { runLocalProgram } from './local-programs.ts';
import { GLOBAL_FLAGS, findCommand, flagsOf, type Command } from '#workstation/kubectl/command.ts';
import type { FoundCommand } from '#workstation/kubectl/command.ts';
import { changedFiles } from '#workstation/kubectl/commands/config/file.ts';
import { APPLY_COMMANDS } from '#workstation/kubectl/commands/apply/index.ts';
import type { KubectlCall } from '#sim/wire/setup.ts';
import { DEFAULT_CONFIG, inClusterConfig, serversOf } from '#workstation/kubectl/default-config.ts';
import type { KubeConfig } from '#workstation/kubectl/default-config.ts';
import { KubectlError, finalText } from '#workstation/kubectl/errors.ts';
import { parseFlags } from '#workstation/kubectl/flags.ts';
import type { ParsedLine } from '#workstation/kubectl/flags.ts';
import { helpOf, rootHelp, rootUsage } from '#workstation/kubectl/help.ts';
import { kubeconfigOf, withWritten } from '#workstation/kubectl/kubeconfig.ts';
import type { KubeconfigSource } from '#workstation/kubectl/kubeconfig.ts';
import type { RunCommand, RunOutput } from '#workstation/kubectl/messages.ts';
import type { EffectResult, Effect, StreamEvent, EffectEvent, Task } from '#workstation/kubectl/program.ts';
import { Shell } from '#workstation/kubectl/shell.ts';
import { ssh } from './ssh.ts';
import { docker } from './docker.ts';
import { loadImages } from './image-load.ts';
import { type KubernetesVersion, currentKubernetes } from '#lib/kubernetes/version.ts';

const EMPTY_OUTPUT: RunOutput = { stdout: '', stderr: '', exitCode: undefined, problems: [], diffs: [] };
/** The shell's exit code for a program ended by Ctrl-C. */
const EXIT_CODE_INTERRUPTED = 130;

/** The other end of a stream. */
export type End = Pick<Stream, 'requestId' | 'machine' | 'ports'>;
interface Stream {
  readonly requestId: number;
  /** The remote machine; '' for the API server. */
  readonly machine: string;
  /** Set for a listener, which has no peer: the local ports that it listens on. */
  readonly ports?: readonly number[];
  readonly waiting: readonly StreamEvent[];
  readonly isOpen: boolean;
}

/**
 * A running command. Its generator cannot be cloned, so a run records the responses that it received, and a clone replays them to rebuild
 * the generator when it has to continue.
 */
export class Run {
  /** The parts of kubectl that a subclass can replace. */
  static readonly Shell = Shell;
  static readonly readConfig = kubeconfigOf;
  static readonly writeConfig = withWritten;

  /** The parts of helm that a subclass replaces. */
  readonly helmBehavior: Partial<HelmBehavior> | undefined = undefined;
  readonly id: number;
  output = EMPTY_OUTPUT;
  /** The kubeconfig that the command wrote. Undefined if the command only read it, to avoid overwriting another command's change. */
  config: KubeConfig | undefined;
  /** The chart repositories when the command began. */
  repositories: HelmSettings['repositories'] = [];
  /** The cluster's version, which is also that of kubectl. */
  kubernetes: KubernetesVersion = currentKubernetes();
  /** Set for helm, which may change them. */
  private helmSettings: HelmSettings | undefined;
  readonly command: RunCommand;
  private readonly before: KubeConfig;
  readonly startUs: number;
  private readonly servers: readonly string[];
  /** The --kubeconfig value, and the configuration that was read from it. */
  private kubeconfig = '';
  private read: KubeConfig | undefined;
  private answers: EffectResult[] = [];
  private streams: ReadonlyMap<number, Stream> = new Map();
  private program: Task | undefined;
  private shell: Shell | undefined;
  private asked: Effect | undefined;
  private help = rootHelp;

  constructor(id: number, command: RunCommand, config: KubeConfig, startUs: number, servers = serversOf(config)) {
    this.servers = servers;
    this.id = id;
    this.command = command;
    this.before = config;
    this.startUs = startUs;
  }

  /** Returns the run of a command in a pod, or on a bare machine that has already checked that its kubeconfig is the administrator's. */
  static onMachine(id: number, { args, files, server, namespace, token }: KubectlCall, startUs: number): Run {
    const contexts = Object.fromEntries(
      Object.entries(DEFAULT_CONFIG.contexts).map(([name, context]) => [name, { ...context, namespace }]),
    );
    const config = { ...DEFAULT_CONFIG, clusters: { kubernetes: { server } }, contexts };
    const given = token === undefined ? config : inClusterConfig(server, namespace, token);
    return new this(id, { type: 'kubectl-run', args, files }, given, startUs);
  }

  private get ownClass(): typeof Run {
    return this.constructor as typeof Run;
  }

  protected start(command: Command, shell: Shell): ReturnType<Command['run']> {
    return command.run(shell);
  }

  /** The number of responses received so far. */
  get step(): number {
    return this.answers.length;
  }

  /** The chart repositories that the command left, if it changed them. */
  get changedRepositories(): HelmSettings['repositories'] | undefined {
    const left = this.helmSettings?.repositories;
    return left === this.repositories ? undefined : left;
  }

  private get source(): KubeconfigSource {
    return { own: this.before, named: this.kubeconfig, files: this.command.files };
  }

  /** Runs until the first wait; undefined if the command has ended. */
  begin(): Effect | undefined {
    try {
      const { program: beside } = this.command;
      if (beside === 'helm') return this.beginHelm();
      if (beside) {
        this.shell = this.newShell(parseFlags([], GLOBAL_FLAGS, ''), this.before);
        const { args } = this.command;
        if (beside === 'docker') this.program = docker(args, this.shell);
        else if (beside === 'minikube' || beside === 'kind') this.program = loadImages(beside, args, this.shell);
        else this.program = beside === 'ssh' ? ssh(args, this.shell) : runLocalProgram(beside, args, this.shell);
        return this.advance(undefined);
      }
      const known = this.command.args[0] === 'apply' ? APPLY_COMMANDS : allKubectlCommands.get().COMMANDS;
      const { command, args } = commandOf(known, this.command.args);
      this.help = () => (command ? helpOf(command, known) : rootHelp());
      const line = parseFlags(args, command ? flagsOf(command) : GLOBAL_FLAGS, command?.name ?? '');
      if (!command || line.flags.on('help')) return this.end(this.help(), [], this.before);
      const missing = line.flags.requiredFlagsError();
      if (missing) throw missing;
      const shell = this.openShell(line);
      const program = this.start(command, shell);
      if (!program) return this.end(shell.stdout, shell.errors, shell.config);
      this.program = program;
    } catch (error) {
      return this.end(this.shell?.stdout ?? '', [...(this.shell?.errors ?? []), asError(error)], this.before);
    }
    return this.advance(undefined);
  }

  private openShell(line: ParsedLine): Shell {
    this.kubeconfig = line.flags.text('kubeconfig');
    this.read = this.ownClass.readConfig(this.source);
    this.shell = this.newShell(line, this.read);
    return this.shell;
  }

  private newShell(line: ParsedLine, config: KubeConfig): Shell {
    const shell = new this.ownClass.Shell(line, this.command, config, this.startUs, this.servers);
    shell.kubernetes = this.kubernetes;
    return shell;
  }

  private beginHelm(): Effect | undefined {
    const { connectionArguments, helm } = helmModule.get();
    const { args } = this.command;
    const shell = this.openShell(parseFlags(connectionArguments(args), GLOBAL_FLAGS, ''));
    this.helmSettings = { repositories: this.repositories };
    this.program = helm(args, shell, this.helmSettings, this.helmBehavior);
    return this.advance(undefined);
  }

  /** Resumes the command with a response. */
  deliver(happening: EffectEvent | StreamEvent, unixUs: number): Effect | undefined {
    if (!this.program) this.resume();
    const answer = { ...happening, unixUs };
    this.answers.push(answer);
    return this.advance(answer);
  }

  interrupt(): void {
    this.output = { ...this.output, exitCode: EXIT_CODE_INTERRUPTED };
    this.forget();
  }

  clone(): Run {
    if (this.output.exitCode !== undefined) return this;
    const copy = new this.ownClass(this.id, this.command, this.before, this.startUs, this.servers);
    copy.output = this.output;
    copy.repositories = this.repositories;
    copy.kubernetes = this.kubernetes;
    copy.answers = [...this.answers];
    copy.streams = this.streams;
    copy.asked = this.asked;
    return copy;
  }

  // ---- streams ----

  /** Opens a stream; returns its request id. */
  open(stream: number, machine = ''): number {
    const requestId = -(this.id * STREAMS_PER_RUN + stream);
    this.streams = new Map(this.streams).set(stream, { requestId, machine, waiting: [], isOpen: true });
    return requestId;
  }

  listen(stream: number, ports: readonly number[]): void {
    this.streams = new Map(this.streams).set(stream, { requestId: 0, machine: '', ports, waiting: [], isOpen: true });
  }

  /** The stream that accepts connections on `port`, or on any port if it is omitted. Undefined if there is none. */
  listenerAt(port?: number): number | undefined {
    if (this.output.exitCode !== undefined) return undefined;
    for (const [stream, { ports, isOpen }] of this.streams)
      if (isOpen && ports && (port === undefined || ports.includes(port))) return stream;
    return undefined;
  }

  /** Closes a stream and returns its peer; undefined if it was already closed. */
  close(stream: number): End | undefined {
    const found = this.streams.get(stream);
    if (!found?.isOpen) return undefined;
    this.streams = new Map(this.streams).set(stream, { ...found, isOpen: false });
    return found;
  }

  openStreams(): readonly number[] {
    return [...this.streams].filter(([, { isOpen }]) => isOpen).map(([stream]) => stream);
  }

  streamOf(requestId: number): number | undefined {
    for (const [stream, each] of this.streams) if (each.isOpen && each.requestId === requestId) return stream;
    return undefined;
  }

  /** Returns the stream that receives typed text, which is the newest open one. */
  inputStream(): End | undefined {
    return this.endOf(this.openStreams().at(-1) ?? 0);
  }

  endOf(stream: number): End | undefined {
    return this.streams.get(stream);
  }

  /** The result to deliver when the current wait times out. */
  timedOut(): EffectEvent {
    const { asked } = this;
    if (asked?.type !== 'dial') return { type: 'time' };
    const { host: name } = asked.dial;
    return { type: 'dialled', dialled: { outcome: 'timeout', name, addresses: [], missing: '', secure: false, text: '' } };
  }

  /** Whether the command will resume on a timer, regardless of what happens in the cluster. */
  get hasDeadline(): boolean {
    const { asked } = this;
    return (
      this.output.exitCode === undefined &&
      (asked?.type === 'sleep' || asked?.type === 'dial' || (asked?.type === 'next' && Number.isFinite(asked.withinUs)))
    );
  }

  isWaitingOn(stream: number): boolean {
    return this.asked?.type === 'next' && (this.asked.stream === 0 || this.asked.stream === stream);
  }

  bufferEvent(brought: StreamEvent): void {
    const found = this.streams.get(brought.stream);
    if (found) this.streams = new Map(this.streams).set(brought.stream, { ...found, waiting: [...found.waiting, brought] });
  }

  takeBufferedEvent(asked: number): StreamEvent | undefined {
    const stream = asked === 0 ? ([...this.streams].find(([, { waiting }]) => waiting.length > 0)?.[0] ?? 0) : asked;
    const found = this.streams.get(stream);
    const [next, ...waiting] = found?.waiting ?? [];
    if (found && next) this.streams = new Map(this.streams).set(stream, { ...found, waiting });
    return next;
  }

  // ---- the program ----

  /** Replays the recorded responses to rebuild a cloned run's generator. */
  private resume(): void {
    const answers = this.answers;
    this.answers = [];
    this.begin();
    for (const answer of answers) {
      this.answers.push(answer);
      this.advance(answer);
    }
  }

  private advance(answer: EffectResult | undefined): Effect | undefined {
    const { program, shell } = this;
    if (!program || !shell) return undefined;
    if (answer) shell.unixUs = answer.unixUs;
    try {
      // The first call takes no value.
      const next = answer ? program.next(answer) : (program as Iterator<Effect, void, undefined>).next();
      if (next.done) return this.end(shell.stdout, [...shell.errors, ...warningsAsErrors(shell)], shell.config);
      this.asked = next.value;
      this.output = shell.partialOutput();
      return this.asked;
    } catch (error) {
      return this.end(shell.stdout, [...shell.errors, asError(error)], shell.config);
    }
  }

  private end(printed: string, errors: readonly KubectlError[], config: KubeConfig): undefined {
    const helped = errors[0]?.help;
    const stdout = printed + (helped === 'stdout' ? this.help() : '');
    const stderr =
      (this.shell?.stderr ?? '') + (helped === 'stderr' ? this.help() : '') + finalText(errors.filter(({ message }) => message !== ''));
    this.config = config === this.read || config === this.before ? undefined : this.ownClass.writeConfig(this.source, config);
    const written = [...(this.shell?.saved ?? []), ...(this.config ? changedFiles(this.before, this.config) : [])];
    this.output = {
      stdout,
      stderr,
      exitCode: errors[0]?.exitCode ?? 0,
      problems: errors.flatMap(({ problems }) => problems),
      diffs: this.shell?.diffs ?? [],
      ...this.shell?.order,
      ...(errors.length > 0 && this.shell?.hasSimulatorLimit && { hasSimulatorLimit: true }),
      ...(written.length > 0 && { written }),
    };
    this.forget();
    return undefined;
  }

  private forget(): void {
    this.answers = [];
    this.asked = undefined;
    this.program = undefined;
    this.shell = undefined;
  }
}

const STREAMS_PER_RUN = 1000;

/** --warnings-as-errors only affects a command that otherwise succeeded. */
function warningsAsErrors({ flags, errors, warnings }: Shell): readonly KubectlError[] {
  if (!flags.on('warnings-as-errors') || errors.length > 0 || warnings === 0) return [];
  return [new KubectlError(`${warnings} warning${warnings === 1 ? '' : 's'} received`)];
}

/** `help get` is `get --help`. */
function commandOf(known: readonly Command[], args: readonly string[]): FoundCommand {
  if (args[0] !== 'help') return findCommand(known, args);
  const topic = args.slice(1);
  try {
    return { ...findCommand(known, topic), args: ['--help'] };
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    throw new KubectlError(`Unknown help topic [${topic.map((word) => `\`${word}\``).join(' ')}]\n\n${rootUsage()}`, {
      exitCode: 0,
      isPlain: true,
    });
  }
}

/** Converts an expected exception to a KubectlError. Any other exception is a bug and is rethrown. */
function asError(error: unknown): KubectlError {
  if (error instanceof KubectlError) return error;
  if (error instanceof PatchError) return new KubectlError(error.message);
  throw error;
}
