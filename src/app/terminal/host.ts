// Hosts the shell in the page: commands are asynchronous, their output grows on screen, and files are the editor's tabs.
import '#lib/go/with-re2.ts';
import { hasBraces } from '#lib/shell/braces.ts';
import { interpretAsync } from '#lib/shell/interpreter.ts';
import type { InterpreterHost } from '#lib/shell/interpreter.ts';
import { parseShell } from '#lib/shell/parser.ts';
import { absolute } from '#lib/shell/paths.ts';
import { filters } from '#lib/shell/programs/filters.ts';
import type { NodeOf, Redirects, ShellNode } from '#lib/shell/syntax.ts';
import { ASSIGNMENT, Variables } from '#lib/shell/variables.ts';
import { expandText, expandWord, runLet } from '#lib/shell/words.ts';
import { Directory, FileAttributes, FileError, HOME } from './directory.ts';
import { ExpansionError, expandAsync, expandPattern, isFilePattern, withBracesExpanded } from './expansion.ts';
import type { AsyncScope } from './expansion.ts';
import { DEPTH_MAX, JOBS_MAX, LimitError, TimeSlice, withinLimit } from './limits.ts';
import { isProgram, runProgram } from './programs.ts';
import type { Process, Stdin, TerminalEnvironment } from './process.ts';
import { PIPEFAIL } from './scripts.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramResult, type ProgramOutput, NO_OUTPUT, failed } from './output.ts';
import { Transcript, merged } from './transcript.ts';
import { isKubectlLine } from './verbs.ts';

/** Where a new shell begins. */
export interface ShellStart {
  /** A folder of the editor; empty for the home directory. */
  readonly folder: string;
  readonly isRootAtHome: boolean;
}

/** The shell state that persists between command lines. */
export class ShellState {
  variables = Variables.at({ environment: [], own: [], arguments: [] });
  functions: ReadonlyMap<string, ShellNode> = new Map();
  readonly aliases = new Map<string, string>();
  lastCode = 0;
  directory = HOME;
  readonly attributes = new FileAttributes();

  static at({ folder, isRootAtHome }: ShellStart): ShellState {
    const state = new ShellState();
    state.directory = absolute(folder || '.', HOME);
    state.attributes.isRootAtHome = isRootAtHome;
    return state;
  }

  copy(): ShellState {
    return Object.assign(new ShellState(), this, { variables: Variables.at(this.variables.point) });
  }

  /** The state of a shell that this one starts. */
  child(): ShellState {
    const { directory, attributes } = this;
    return Object.assign(new ShellState(), { directory, attributes, variables: Variables.at({ ...this.variables.point, own: [] }) });
  }
}

type OutputListener = (said: ProgramOutput) => void;

/** State shared by all commands of one running line. */
interface Line {
  readonly around: TerminalEnvironment;
  readonly signal: AbortSignal;
  readonly slice: TimeSlice;
  /** How many background jobs are running. */
  readonly jobs: { count: number };
  readonly state: ShellState;
}

const EXIT_CODE_SYNTAX = 2;
const RANDOM_VALUES = 32_768;
/** These programs process input line by line. The others wait for the end of their input. */
const LINE_BUFFERED = ['grep', 'egrep', 'cut', 'sed', 'tr', 'rev'] as const;
/** After this many updates, the command line is probably a loop, so redraws are throttled. */
const IMMEDIATE_UPDATES = 100;
const REDRAW_MS = 100;

/**
 * Runs a script until it ends or `signal` aborts. `show` receives all output so far, and `onDetached` is called if only background jobs are
 * left. Throws LimitError.
 */
export async function runScript(
  script: ShellNode,
  { around, state, signal }: Pick<Line, 'around' | 'state' | 'signal'>,
  show: (outputs: readonly ProgramOutput[]) => void,
  onDetached?: () => void,
): Promise<void> {
  let updates = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const redraw = (): void => {
    clearTimeout(timer);
    timer = undefined;
    show(transcript.outputs);
  };
  const transcript = new Transcript('screen', () => {
    if (++updates <= IMMEDIATE_UPDATES) redraw();
    else timer ??= setTimeout(redraw, REDRAW_MS);
  });
  // An error in one part of the line must also end its background jobs.
  const ended = new AbortController();
  const abort = (): void => ended.abort();
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  try {
    const line: Line = { around, state, signal: ended.signal, slice: new TimeSlice(), jobs: { count: 0 } };
    await new Frame(line, transcript, undefined, 0).runWithJobs(script, onDetached);
    if (signal.aborted) state.lastCode = EXIT_CODE_INTERRUPTED;
  } finally {
    abort();
    if (timer !== undefined) redraw();
  }
}

/** Runs commands that share one input and one output. */
class Frame implements InterpreterHost, AsyncScope {
  exitCode: number | undefined;
  leaving: InterpreterHost['leaving'];
  conditionDepth = 0;
  returnCode: number | undefined;
  private readonly jobs = new Set<Promise<void>>();
  private jobError: unknown;
  private readonly line: Line;
  private readonly transcript: Transcript;
  private readonly stdin: Stdin | undefined;
  private readonly depth: number;

  constructor(line: Line, transcript: Transcript, stdin: Stdin | undefined, depth: number) {
    if (depth > DEPTH_MAX) throw new LimitError('depth');
    this.line = line;
    this.transcript = transcript;
    this.stdin = stdin;
    this.depth = depth;
  }

  get variables(): Variables {
    return this.line.state.variables;
  }

  get functions(): ReadonlyMap<string, ShellNode> {
    return this.line.state.functions;
  }

  set functions(functions: ReadonlyMap<string, ShellNode>) {
    this.line.state.functions = functions;
  }

  private get files(): Directory {
    const { around, state } = this.line;
    return new Directory(around.files, state.directory, state.attributes);
  }

  get over(): boolean {
    return this.line.signal.aborted || this.leaving !== undefined || this.exitCode !== undefined || this.jobError !== undefined;
  }

  async runWithJobs(node: ShellNode, onDetached?: () => void): Promise<number> {
    const code = await this.run(node);
    if (this.jobs.size > 0) onDetached?.();
    await Promise.all(this.jobs);
    if (this.jobError !== undefined) throw this.jobError;
    return this.exitCode ?? code;
  }

  async run(node: ShellNode): Promise<number> {
    await this.line.slice.yieldIfUsedUp();
    if (this.over) return 0;
    try {
      this.line.state.lastCode = await interpretAsync(node, this);
    } catch (error) {
      if (error instanceof FileError) this.line.state.lastCode = this.report(error);
      else if (error instanceof ExpansionError) {
        this.line.state.lastCode = this.fail(error.message);
        if (this.has('-u')) this.exitCode = 1;
      } else throw error;
    }
    return this.line.state.lastCode;
  }

  fail(message: string): number {
    this.transcript.open().finish(failed(`sh: ${message}`, EXIT_CODE_SYNTAX));
    return EXIT_CODE_SYNTAX;
  }

  /** Set-up guides write the kubeconfig. kubectl is already configured here, so the commands after that one still run. */
  private report({ reason, message }: FileError): number {
    if (reason === 'isFolder') return this.fail(`${message}: Is a directory`);
    this.transcript.open().finish(failed(`${message}: ${this.line.around.say('kubeconfigFile')}`, 0));
    return 0;
  }

  // ---- words ----

  has(option: string): boolean {
    return this.variables.get(option) !== undefined;
  }

  private get isInFunction(): boolean {
    return this.variables.get('0') !== undefined || this.variables.arguments.length > 0;
  }

  variable(name: string): string | undefined {
    if (name === '?') return String(this.line.state.lastCode);
    if (name === 'PWD') return this.line.state.directory;
    // The session records the commands with their values, so a replay does not draw again.
    if (name === 'RANDOM') return String(Math.floor(Math.random() * RANDOM_VALUES));
    // A typed line has no positional arguments, so leave the `$1` in `awk "{print $1}"` or in a pasted rewrite rule unexpanded.
    if (!/^[A-Za-z_]/.test(name) && !this.isInFunction) return `$${name}`;
    return this.variables.get(name) ?? (name === 'HOME' ? '~' : undefined);
  }

  assign(name: string, value: string): void {
    if (this.has('-a')) this.variables.export(name, value);
    else this.variables.set(name, value);
  }

  async outputOf(script: string): Promise<string> {
    const outer = this.line.around;
    const around: TerminalEnvironment = { ...outer, kubectl: (line, hear, signal) => outer.kubectl(line, hear, signal, true) };
    const { said } = await this.capture(parseShell(script, 'bash'), this.stdin, () => undefined, { ...this.line, around });
    if (said.stderr !== '') this.transcript.open().finish({ ...NO_OUTPUT, stderr: said.stderr });
    return said.stdout.replace(/\n+$/, '');
  }

  async expand(word: string, command?: string): Promise<readonly string[]> {
    if (word === '"$@"' && this.isInFunction) return this.variables.arguments;
    if (isFilePattern(word, command)) return expandPattern(word, this.files);
    // The value in `export NAME=$value` is not split.
    const words = ASSIGNMENT.test(word) ? [await this.expandText(word)] : await expandAsync((scope) => expandWord(word, scope), this);
    return hasBraces(word) ? words.flatMap(withBracesExpanded) : words;
  }

  expandText(word: string): Promise<string> {
    return expandAsync((scope) => expandText(word, scope), this);
  }

  private async expandAll(words: readonly string[]): Promise<readonly string[]> {
    const fields: (readonly string[])[] = [];
    for (const word of words) fields.push(words[0] === '[[' ? [await this.expandText(word)] : await this.expand(word, words[0]));
    return fields.flat();
  }

  // ---- pipelines ----

  runCommand(node: NodeOf<'command'>): Promise<number> {
    return this.runPipe([node]);
  }

  async runPipe(nodes: readonly ShellNode[]): Promise<number> {
    const last = nodes.at(-1);
    if (last?.kind !== 'command' || !last.background) return this.pipeline(nodes);
    if (this.line.jobs.count >= JOBS_MAX) throw new LimitError('jobs');
    const job: Promise<void> = this.runJob(nodes).finally(() => this.jobs.delete(job));
    this.jobs.add(job);
    return 0;
  }

  private async runJob(nodes: readonly ShellNode[]): Promise<void> {
    this.line.jobs.count++;
    try {
      await new Frame(this.line, this.transcript, undefined, this.depth + 1).pipeline(nodes);
    } catch (error) {
      this.jobError = error;
    }
    this.line.jobs.count--;
  }

  /** Each stage reads everything that the previous one printed. */
  private async pipeline(nodes: readonly ShellNode[]): Promise<number> {
    const trace = this.has('-x') ? this.transcript.open() : undefined;
    const slots = nodes.map(() => this.transcript.open());
    let output: ProgramResult = NO_OUTPUT;
    let lastFailure = 0;
    try {
      const stages: Stage[] = [];
      for (const node of nodes) stages.push({ node, words: node.kind === 'command' ? await this.commandWords(node) : [] });
      const traced = stages.flatMap(({ words }) => (words.length > 0 ? [`+ ${words.join(' ')}\n`] : []));
      trace?.finish({ ...NO_OUTPUT, stderr: traced.join('') });
      for (const [i, stage] of stages.entries()) {
        const rest = stages.slice(i + 1);
        const onOutput: OutputListener = (said) =>
          slots[0]?.update(rest.length === 0 ? said : { ...said, stdout: filtered(said.stdout, rest) });
        output = await this.stage(stage, i === 0 ? this.stdin : { text: output.stdout, isOwn: true }, onOutput);
        lastFailure = output.exitCode || lastFailure;
        const errors = output.stderr === '' ? undefined : { ...output, stdout: '' };
        slots.shift()?.finish(rest.length === 0 ? output : errors);
      }
    } finally {
      for (const slot of slots) slot.finish();
    }
    return this.has(PIPEFAIL) ? lastFailure : output.exitCode;
  }

  /** Expands the words that follow the assignments. */
  private commandWords({ words }: NodeOf<'command'>): Promise<readonly string[]> {
    const first = words.findIndex((word) => !ASSIGNMENT.test(word));
    return this.expandAll(first < 0 ? [] : words.slice(first));
  }

  private async stage({ node, words }: Stage, piped: Stdin | undefined, onOutput: OutputListener): Promise<ProgramResult> {
    if (node.kind !== 'command') return this.subshell(node, piped, onOutput);
    const { input, inputText } = node.redirects;
    const path = input === undefined ? undefined : await this.expandText(input);
    const fileText = path === '/dev/null' ? '' : path === undefined ? undefined : this.files.read(path);
    if (path !== undefined && fileText === undefined) return failed(`sh: ${path}: No such file or directory`);
    const text = inputText === undefined ? fileText : `${await this.expandText(inputText)}\n`;
    const stdin = text === undefined ? piped : { text, isOwn: true };
    const redirects = await this.expandTargets(node.redirects);
    const listen: OutputListener = (said) => onOutput(this.redirected(said, redirects, false));
    const output = await (node.body ? this.compound(node, node.body, stdin, listen) : this.simple(node.words, words, stdin, listen));
    return this.redirected(output, redirects, true);
  }

  private async expandTargets(redirects: Redirects): Promise<Redirects> {
    const expanded = async (target: Redirects['output']): Promise<Redirects['output']> =>
      target && { ...target, path: await this.expandText(target.path) };
    return { ...redirects, output: await expanded(redirects.output), errors: await expanded(redirects.errors) };
  }

  /** Applies the redirections to stdout and stderr. Files are written only after the command has ended. */
  private redirected<S extends ProgramOutput>(said: S, redirects: Redirects, hasEnded: boolean): S {
    const { output, errors, errorsToOutput, outputToErrors, duplicatesFirst } = redirects;
    const { files } = this;
    const screen = { stdout: { text: '' }, stderr: { text: '' } };
    const [outputFile, errorsFile] = [output, errors].map((target) => target && { ...target, text: '' });
    const ownStdout = outputFile ?? screen.stdout;
    const ownStderr = errorsFile ?? screen.stderr;
    (outputToErrors ? (duplicatesFirst ? screen.stderr : ownStderr) : ownStdout).text += said.stdout;
    (errorsToOutput ? (duplicatesFirst ? screen.stdout : ownStdout) : ownStderr).text += said.stderr;
    for (const file of [outputFile, errorsFile]) if (hasEnded && file) files.writeOutput(file.path, file.text, file.append);
    return { ...said, stdout: screen.stdout.text, stderr: screen.stderr.text };
  }

  // ---- nested scripts ----

  /** Runs a syntax node in a new frame, and returns its merged output. */
  private async capture(
    node: ShellNode,
    stdin: Stdin | undefined,
    onOutput: OutputListener,
    line = this.line,
  ): Promise<{ readonly said: ProgramResult; readonly frame: Frame }> {
    const transcript = new Transcript('pipe', () => onOutput(merged(transcript.outputs)));
    if (stdin) stdin.isOwn = false;
    const frame = new Frame(line, transcript, stdin, this.depth + 1);
    const exitCode = await frame.runWithJobs(node);
    const said = merged(transcript.outputs);
    withinLimit(said.stdout);
    return { said: { ...said, exitCode }, frame };
  }

  private async subshell(node: ShellNode, stdin: Stdin | undefined, onOutput: OutputListener, line = this.line): Promise<ProgramResult> {
    return (await this.capture(node, stdin, onOutput, line)).said;
  }

  private async compound(
    { isSubshell }: NodeOf<'command'>,
    body: ShellNode,
    stdin: Stdin | undefined,
    onOutput: OutputListener,
  ): Promise<ProgramResult> {
    if (isSubshell) {
      const state = this.line.state.copy();
      return this.subshell(body, stdin, onOutput, { ...this.line, state });
    }
    return this.inThisShell(body, stdin, onOutput);
  }

  private async inThisShell(body: ShellNode, stdin: Stdin | undefined, onOutput: OutputListener): Promise<ProgramResult> {
    const { said, frame } = await this.capture(body, stdin, onOutput);
    [this.leaving, this.exitCode, this.returnCode] = [frame.leaving, frame.exitCode, frame.returnCode];
    return said;
  }

  private async callFunction(
    body: ShellNode,
    [name = '', ...args]: readonly string[],
    stdin: Stdin | undefined,
    onOutput: OutputListener,
  ): Promise<ProgramResult> {
    const { variables } = this;
    const [outerName, outerArgs] = [variables.get('0'), variables.arguments];
    variables.set('0', name);
    variables.arguments = args;
    try {
      const { said, frame } = await this.capture(body, stdin, onOutput);
      this.exitCode = frame.exitCode;
      return { ...said, exitCode: frame.returnCode ?? said.exitCode };
    } finally {
      variables.arguments = outerArgs;
      if (outerName === undefined) variables.delete('0');
      else variables.set('0', outerName);
    }
  }

  // ---- simple commands ----

  /** Assignments before a command last only while it runs. */
  private async simple(
    written: readonly string[],
    words: readonly string[],
    stdin: Stdin | undefined,
    onOutput: OutputListener,
  ): Promise<ProgramResult> {
    const { variables } = this;
    const [, array] = /^(\w+)=\($/.exec(written[0] ?? '') ?? [];
    if (array !== undefined) return { ...NO_OUTPUT, exitCode: variables.setItems(array, words) };
    const previous = new Map<string, { readonly value: string | undefined; readonly isExported: boolean }>();
    try {
      for (const word of written) {
        const [, name, value = ''] = ASSIGNMENT.exec(word) ?? [];
        if (name === undefined) break;
        const text = await this.expandText(value);
        if (words.length === 0) this.assign(name, text);
        else {
          previous.set(name, { value: variables.get(name), isExported: variables.environment.has(name) });
          variables.export(name, text);
        }
      }
      return words.length === 0 ? NO_OUTPUT : await this.command(words, stdin, onOutput, 0);
    } finally {
      for (const [name, { value, isExported }] of previous) {
        if (!isExported) variables.delete(name);
        if (value !== undefined) variables.set(name, value);
      }
    }
  }

  private async command(
    words: readonly string[],
    stdin: Stdin | undefined,
    onOutput: OutputListener,
    depth: number,
  ): Promise<ProgramResult> {
    if (depth > DEPTH_MAX) throw new LimitError('depth');
    const { around, signal, slice, state } = this.line;
    await slice.yieldIfUsedUp();
    const [name = '', code] = words;
    const body = this.functions.get(name);
    if (body) return this.callFunction(body, words, stdin, onOutput);
    if (name === 'break' || name === 'continue' || name === 'return') {
      this.leaving = name;
      if (name === 'return') this.returnCode = Number(code ?? state.lastCode) || 0;
      return NO_OUTPUT;
    }
    if (name === 'let') return { ...NO_OUTPUT, exitCode: await expandAsync((scope) => runLet(words.slice(1), scope), this) };
    if (name === 'exit') {
      this.exitCode = Number(code ?? state.lastCode) || 0;
      return { ...NO_OUTPUT, exitCode: this.exitCode };
    }
    if (name === 'wait' && !isKubectlLine(words)) {
      await Promise.all(this.jobs);
      return NO_OUTPUT;
    }
    if (name === 'exec' && !isKubectlLine(words)) {
      const result = await this.command(words.slice(1), stdin, onOutput, depth + 1);
      if (words.length > 1) this.exitCode = result.exitCode;
      return result;
    }
    const process: Process = {
      around,
      files: this.files,
      signal,
      stdin,
      hear: onOutput,
      variables: state.variables,
      aliases: state.aliases,
      run: (other, input, listen) => this.command(other, input, listen, depth + 1),
      runScript: (script, elsewhere) => this.subshell(script, undefined, () => undefined, { ...this.line, around: elsewhere }),
      hasProgram: (other) => this.functions.has(other) || state.aliases.has(other) || isProgram(other),
      evaluate: (script) => this.inThisShell(script, stdin, onOutput),
      changeDirectory: (path) => {
        state.directory = path;
      },
      source: (script, [path = '', ...args]) =>
        this.callFunction(script, [path, ...(args.length > 0 ? args : state.variables.arguments)], stdin, onOutput),
      runShell: (script, [path = '', ...args], prepare) => {
        const child = state.child();
        child.variables.set('0', path);
        child.variables.setItems('BASH_SOURCE', [path]);
        child.variables.arguments = args;
        prepare(child.variables);
        return this.subshell(script, stdin, onOutput, { ...this.line, state: child });
      },
    };
    return runProgram(words, process);
  }
}

interface Stage {
  readonly node: ShellNode;
  /** The expanded words of a simple command. */
  readonly words: readonly string[];
}

/** Passes partial output through the remaining stages of a pipeline, and returns the text that can already be shown. */
function filtered(text: string, rest: readonly Stage[]): string {
  let shown = text;
  for (const { node, words } of rest) {
    const [name = '', ...args] = words;
    const filter = LINE_BUFFERED.find((each) => each === name);
    if (!filter || node.kind !== 'command' || node.redirects.output) return '';
    shown = filters[filter](args, shown).text;
  }
  return shown;
}
