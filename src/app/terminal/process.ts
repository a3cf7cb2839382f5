// The context in which a program of the page's terminal runs.
import type en from '#app/i18n/en/terminal.ts';
import type { SkippedStep } from '#lib/kubernetes/skipped-step.ts';
import type { CommandLine } from '#protocol/index.ts';
import type { MachineSpec } from '#sim/wire/machine.ts';
import type { ShellNode } from '#lib/shell/syntax.ts';
import type { Variables } from '#lib/shell/variables.ts';
import type { Directory } from './directory.ts';
import type { Files } from './files.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramOutput, type ProgramResult, failed } from './output.ts';
import type { Web } from './web/requests.ts';
import type { ClusterOptions } from '#lib/base/compat/versions.ts';
import { type Args, unknownOptions } from '#lib/shell/programs/args.ts';
import type { Host, Program } from '#lib/shell/program.ts';

type Texts = typeof en;
export type TextKey = { [K in keyof Texts]: Texts[K] extends string ? K : `${K}.${keyof Texts[K] & string}` }[keyof Texts];

/** The page, as the terminal's programs see it. */
export interface TerminalEnvironment {
  /** `hear` gets the output as it grows. `isSubstituted`: the line is inside `$(…)`. Rejects with a message for the user. */
  kubectl(
    line: CommandLine,
    hear: (programOutput: ProgramOutput) => void,
    signal: AbortSignal,
    isSubstituted?: boolean,
  ): Promise<ProgramOutput>;
  /** The editor's tabs. Programs use `Process.files`, which follows the current directory. */
  readonly files: Files;
  /** Without it, a URL refers to the file of the same name. */
  readonly web?: Web | undefined;
  /** Runs a read-only command on a copy of the cluster, without showing its requests. `atPlayhead` reads the moment on screen. */
  runReadOnly(line: CommandLine & { readonly atPlayhead?: true }): Promise<ProgramOutput>;
  /** Adds a step that did not run to the session. */
  recordSkipped?(step: SkippedStep): Promise<void>;
  /** Adds a machine to the cluster. Absent if a lesson does not allow that. */
  readonly addNode?: ((node: MachineSpec) => Promise<void>) | undefined;
  clusterOptions?(): ClusterOptions;
  /** The machine that hints about ssh name, and that the prompt may be on. */
  firstNode?(): string | undefined;
  clear(): void;
  /** Returns one of the terminal's texts. `node` in a text is the cluster's first node. */
  say(key: TextKey, values?: Readonly<Record<string, string>>): string;
}

export interface Stdin {
  /** The part that has not been read. */
  text: string;
  /** False if the input belongs to an enclosing loop or function. */
  isOwn: boolean;
}

export interface Process {
  readonly around: TerminalEnvironment;
  readonly files: Directory;
  readonly signal: AbortSignal;
  readonly stdin: Stdin | undefined;
  readonly variables: Variables;
  readonly aliases: Map<string, string>;
  readonly hear: (programOutput: ProgramOutput) => void;
  /** Whether a name is that of a function, an alias or a simulated program. */
  hasProgram(name: string): boolean;
  /** Sets the shell's directory to an absolute path. */
  changeDirectory(path: string): void;
  run(words: readonly string[], stdin: Stdin | undefined, hear: (programOutput: ProgramOutput) => void): Promise<ProgramResult>;
  runScript(script: ShellNode, around: TerminalEnvironment): Promise<ProgramResult>;
  /** Runs commands in this shell, as if they stood in the place of the current one. */
  evaluate(script: ShellNode): Promise<ProgramResult>;
  /** Runs a script in this shell. `words` are its name and arguments. */
  source(script: ShellNode, words: readonly string[]): Promise<ProgramResult>;
  /** Runs a script in a new shell, which has only the exported variables. `prepare` sets its options. */
  runShell(script: ShellNode, words: readonly string[], prepare: (variables: Variables) => void): Promise<ProgramResult>;
}

export interface PromptHost extends Host, Process {}

/** A program that waits for the cluster or for other commands returns its whole output in place of an exit code. */
export type TerminalProgram = Program<PromptHost, number | ProgramResult | Promise<ProgramResult> | undefined>;

export const asResult = (programOutput: ProgramOutput): ProgramResult => ({
  ...programOutput,
  exitCode: programOutput.exitCode ?? EXIT_CODE_INTERRUPTED,
});

export function readAll({ stdin }: Process): string {
  const text = stdin?.text ?? '';
  if (stdin) stdin.text = '';
  return text;
}

/** A command inside `… | while read` must not use up the loop's input, unless it asks for `-`. */
export function stdinFile(args: readonly string[], process: Process): CommandLine['files'] {
  const { stdin } = process;
  return stdin && (stdin.isOwn || args.includes('-')) ? [{ name: '-', text: readAll(process) }] : [];
}

/** Fails with one of the terminal's texts. */
export const refuse = (text: string, exitCode = 1): ProgramResult => ({ ...failed(text, exitCode), isProse: true, isSkipped: true });

/** `known` has the program's options, written as `-r --recursive`. */
export const refuseOption = (name: string, option: string, known: string, { around }: Process): ProgramResult =>
  refuse(around.say(known === '' ? 'noOptions' : 'option', { name, option, known }), 2);

/** Refuses the first option that is not among `known`. */
export function refuseOptions(name: string, args: Args, known: string, process: Process): ProgramResult | undefined {
  const [option] = unknownOptions(args, known);
  return option === undefined ? undefined : refuseOption(name, option, known, process);
}
