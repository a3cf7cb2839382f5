// The programs of the page's terminal: kubectl, the text tools, and the built-ins that need files or input.
import { changeVariables, echoText, matchPattern } from '../../../shell/builtins.ts';
import { evaluateExpr, evaluateTest } from '../../../shell/conditions.ts';
import { parseLine } from '../../../shell/parser.ts';
import { seq, filesOf, filters, isInPlace } from '../../../shell/programs/filters.ts';
import type { FilterResult } from '../../../shell/programs/filters.ts';
import { runPrintf } from '../../../shell/programs/printf.ts';
import { EXIT_CODE_XARGS_FAILED, xargsCommands } from '../../../shell/programs/xargs.ts';
import type { ShellNode } from '../../../shell/syntax.ts';
import type { Variables } from '../../../shell/variables.ts';
import type { CommandLine } from '../../../protocol/index.ts';
import { type Files, fileName, fileProgram, isAt, readFileText, withTabs } from './files.ts';
import { jq, readJq } from './jq.ts';
import { type MinikubeText, minikube } from './minikube.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramResult, type ProgramOutput, NO_OUTPUT, failed, out } from './output.ts';
import { merged } from './transcript.ts';
import { isVerb } from './verbs.ts';
import { docker } from './docker.ts';
import { fileTypeOf } from '../files/file-type.ts';

/** The page, as the terminal's programs see it. */
export interface TerminalEnvironment {
  /** `hear` gets the output as it grows. Rejects with a message for the user. */
  kubectl(line: CommandLine, hear: (programOutput: ProgramOutput) => void, signal: AbortSignal): Promise<ProgramOutput>;
  readonly files: Files;
  /** Runs a read-only command on a copy of the cluster, without showing its requests. */
  runReadOnly(line: CommandLine): Promise<ProgramOutput>;
  clear(): void;
  help(): string;
  /** The message for a program that the terminal does not have. */
  unknown(name: string): string;
  minikube(text: MinikubeText): string;
}

export interface Stdin {
  /** The part that has not been read. */
  text: string;
  /** False if the input belongs to an enclosing loop or function. */
  isOwn: boolean;
}

export interface Process {
  readonly around: TerminalEnvironment;
  readonly signal: AbortSignal;
  readonly stdin: Stdin | undefined;
  readonly variables: Variables;
  readonly aliases: Map<string, string>;
  readonly hear: (programOutput: ProgramOutput) => void;
  run(words: readonly string[], stdin: Stdin | undefined, hear: (programOutput: ProgramOutput) => void): Promise<ProgramResult>;
  runScript(script: ShellNode, around: TerminalEnvironment): Promise<ProgramResult>;
}

const EXIT_CODE_NOT_FOUND = 127;
const EDITORS = new Set(['vi', 'vim', 'nvim', 'nano', 'emacs', 'code']);
const WATCH_MS = 2_000;

const asResult = (programOutput: ProgramOutput): ProgramResult => ({
  ...programOutput,
  exitCode: programOutput.exitCode ?? EXIT_CODE_INTERRUPTED,
});
const printed = ({ text, exitCode, error }: FilterResult): ProgramResult => ({
  stdout: text,
  stderr: error === undefined ? '' : `${error}\n`,
  exitCode,
});

function readAll({ stdin }: Process): string {
  const text = stdin?.text ?? '';
  if (stdin) stdin.text = '';
  return text;
}

export function runProgram(words: readonly string[], process: Process): ProgramResult | Promise<ProgramResult> {
  const [name = '', ...args] = words;
  const { around } = process;
  if (name === 'kubectl' || name === 'k') return kubectl(args, process);
  const alias = process.aliases.get(name);
  if (alias !== undefined && !alias.startsWith(`${name} `)) return process.run([...alias.split(' '), ...args], process.stdin, process.hear);
  return (
    fileProgram(around.files, name, args, name === 'tee' ? readAll(process) : '') ??
    external(name, args, process) ??
    builtin(name, args, process) ??
    filter(name, args, process) ??
    (isVerb(name) ? kubectl(words, process) : failed(around.unknown(name), EXIT_CODE_NOT_FOUND))
  );
}

/** Runs the asynchronous programs, which wait for the cluster, a download or other commands. */
function external(name: string, args: readonly string[], process: Process): ProgramResult | Promise<ProgramResult> | undefined {
  const { around, hear, signal } = process;
  switch (name) {
    case 'curl':
    case 'sleep':
    case 'date':
      return around.kubectl({ program: name, args, files: [] }, hear, signal).then(asResult);
    case 'ssh':
      return around.kubectl({ program: name, args, files: stdinFile(args, process) }, hear, signal).then(asResult);
    case 'docker':
      return docker(args, around.files, (words, files) =>
        around.kubectl({ program: name, args: words, files: [...files, ...stdinFile([], process)] }, hear, signal).then(asResult),
      );
    // Tutorials on security create their cluster with kind.
    case 'minikube':
    case 'kind':
      return minikube(args, {
        kubectl: (words) => kubectl(words, process),
        ssh: (words) => around.kubectl({ program: 'ssh', args: words, files: [] }, hear, signal).then(asResult),
        say: (text) => around.minikube(text),
      });
    case 'jq': {
      const asked = readJq(args);
      const input = concatenate(name, asked.paths, process);
      return input.exitCode === 0 ? jq(asked, input.stdout) : input;
    }
    case 'watch':
      return watch(args, process);
    case 'xargs':
      return xargs(args, process);
    default:
      return undefined;
  }
}

function builtin(name: string, args: readonly string[], process: Process): ProgramResult | undefined {
  const { around, variables } = process;
  if (changeVariables(name, args, variables)) return NO_OUTPUT;
  if (EDITORS.has(name)) {
    for (const path of args) if (!path.startsWith('-')) around.files.open(fileName(path));
    return NO_OUTPUT;
  }
  switch (name) {
    case '':
    case 'true':
    case ':':
      return NO_OUTPUT;
    case 'false':
      return out('', 1);
    case 'echo':
      return out(echoText(args));
    case 'printf':
      return out(runPrintf(args[0] === '--' ? args.slice(1) : args));
    case 'seq':
      return out(seq(args.map(Number)));
    case 'expr':
      return printed(evaluateExpr(args));
    // Editor file names are relative, so print `.` to make $(pwd)/FILE refer to an editor file.
    case 'pwd':
      return out('.\n');
    case 'cd':
      return /^(?:\.|~|-|\/)?\/?$/.test(args[0] ?? '.') ? NO_OUTPUT : failed(around.unknown(name));
    case 'help':
      return { ...out(around.help()), isProse: true };
    case 'clear':
      around.clear();
      return NO_OUTPUT;
    case 'alias':
      return defineAliases(args, process.aliases);
    case 'test':
    case '[':
    case '[[': {
      const matched = name === '[[' ? matchPattern(args.slice(0, -1), variables) : undefined;
      return matched === undefined
        ? printed(evaluateTest(name, args, (test, path) => testFile(test, path, around.files)))
        : out('', matched);
    }
    case 'read':
      return readLine(args, process);
    case 'cat':
      return concatenate(name, args, process);
    default:
      return undefined;
  }
}

function testFile(test: string, path: string, files: Files): boolean {
  const text = readFileText(files, path);
  const isFolder = text === undefined && path !== '' && files.all().some((file) => isAt(path, file));
  if (test === '-d') return isFolder;
  if (test === '-s') return Boolean(text);
  return text !== undefined || (test === '-e' && isFolder);
}

/** Defines aliases, as in `alias k=kubectl`. Lists them if there are no arguments. */
function defineAliases(args: readonly string[], aliases: Map<string, string>): ProgramResult {
  for (const word of args) {
    const [, name, value = ''] = /^([\w-]+)=(.*)$/s.exec(word) ?? [];
    if (name !== undefined) aliases.set(name, value);
  }
  return out(args.length > 0 ? '' : [...aliases].map(([name, value]) => `alias ${name}='${value}'\n`).join(''));
}

/** Assigns the words of the next line to the named variables; the last one gets the rest. */
function readLine(args: readonly string[], { stdin, around, variables }: Process): ProgramResult {
  if (!stdin) return failed(around.unknown('read'));
  const isAtEnd = stdin.text === '';
  const [line = ''] = stdin.text.split('\n', 1);
  stdin.text = stdin.text.slice(line.length + 1);
  const names = args.filter((arg) => !arg.startsWith('-'));
  let rest = line.trim();
  for (const name of names.slice(0, -1)) {
    const [, word = '', after = ''] = /^(\S*)\s*(.*)$/.exec(rest) ?? [];
    variables.set(name, word);
    rest = after;
  }
  variables.set(names.at(-1) ?? 'REPLY', rest);
  return out('', isAtEnd ? 1 : 0);
}

/** Prints the named files, or standard input if there are none. */
function concatenate(name: string, paths: readonly string[], process: Process): ProgramResult {
  const texts = (paths.length > 0 ? paths : ['-']).map((path) =>
    path === '-' ? readAll(process) : readFileText(process.around.files, path),
  );
  const missing = texts.indexOf(undefined);
  return missing >= 0 ? failed(`${name}: ${paths[missing] ?? ''}: No such file or directory`) : out(texts.join(''));
}

function filter(name: string, args: readonly string[], process: Process): ProgramResult | undefined {
  const tool = Object.hasOwn(filters, name) ? filters[name] : undefined;
  if (!tool) return undefined;
  const apply = (paths: readonly string[]): ProgramResult => {
    const input = concatenate(name, paths, process);
    return input.exitCode === 0 ? printed(tool(args, input.stdout)) : input;
  };
  const paths = filesOf(name, args);
  if (!isInPlace(name, args)) return apply(paths);
  const results = paths.map((path) => {
    const result = apply([path]);
    if (result.exitCode === 0) process.around.files.write(fileName(path), result.stdout);
    return { ...result, stdout: '' };
  });
  return results.find(({ exitCode }) => exitCode !== 0) ?? NO_OUTPUT;
}

async function xargs(args: readonly string[], process: Process): Promise<ProgramResult> {
  const lines = readAll(process)
    .split('\n')
    .filter((line) => line.trim() !== '');
  let all = NO_OUTPUT;
  for (const words of xargsCommands(args, lines)) {
    if (process.signal.aborted) break;
    const before = all;
    const result = await process.run(words, undefined, (programOutput) => process.hear(merged([before, programOutput])));
    all = { ...merged([before, result]), exitCode: result.exitCode === 0 ? before.exitCode : EXIT_CODE_XARGS_FAILED };
  }
  return all;
}

/** Repeats a command, and replaces its previous output each time. */
async function watch(words: readonly string[], process: Process): Promise<ProgramResult> {
  const { around, signal } = process;
  const text = words.slice(words.findIndex((word, i) => !word.startsWith('-') && words[i - 1] !== '-n')).join(' ');
  const parsed = parseLine(text);
  if (parsed.kind !== 'script' || text.trim() === '') return failed('Usage:\n watch [options] command');
  const header = `Every ${(WATCH_MS / 1000).toFixed(1)}s: ${text}\n\n`;
  let last: ProgramOutput = NO_OUTPUT;
  while (!signal.aborted) {
    const { stdout, stderr } = await process.runScript(parsed.script, { ...around, kubectl: (line) => around.runReadOnly(line) });
    last = { stdout: header + stdout, stderr, exitCode: undefined, follows: true, isFullScreen: true };
    process.hear(last);
    await pause(WATCH_MS, signal);
  }
  return { ...last, exitCode: EXIT_CODE_INTERRUPTED };
}

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal.aborted ? 0 : ms);
    signal.addEventListener('abort', end);
  });
}

// ---- kubectl ----

/** A command inside `… | while read` must not use up the loop's input, unless it asks for `-`. */
function stdinFile(args: readonly string[], process: Process): CommandLine['files'] {
  const { stdin } = process;
  return stdin && (stdin.isOwn || args.includes('-')) ? [{ name: '-', text: readAll(process) }] : [];
}

/** Passes kubectl the files that its arguments name. `.` stands for all of the editor's manifests. */
async function kubectl(words: readonly string[], process: Process): Promise<ProgramResult> {
  const { around } = process;
  const tabs = withTabs(around.files, withKubeconfig(words, process.variables));
  if ('exitCode' in tabs) return tabs;
  const all = around.files.all();
  const manifests = all.map(({ name }) => name).filter((name) => fileTypeOf(name) === 'manifest');
  const args = tabs.map((word, i) =>
    tabs[i - 1] === '-f' && /^\.\/?$/.test(word) ? manifests.join(',') : word.replace(/^(-f|.*=)?\.\/(?=.)/, '$1'),
  );
  const named = args.flatMap((arg) => [...arg.split(/[=,:]/), arg.replace(/^-f/, '')]).filter((path) => !/^(?:-.*|\.?\/?)$/.test(path));
  // A kustomization can refer to other files indirectly, so its arguments do not name every file that it needs.
  const isBuilt = args[0] === 'kustomize' || args.some((arg) => /^(?:-k|--kustomize)/.test(arg));
  const files = [...all.filter((file) => isBuilt || named.some((path) => isAt(path, file))), ...stdinFile(args, process)];
  const result = asResult(await around.kubectl({ args, files }, process.hear, process.signal));
  if (args[0] === 'config') await saveKubeconfig(args, around);
  return result;
}

/** Applies the KUBECONFIG variable unless the command has its own flag. */
function withKubeconfig([verb = '', ...rest]: readonly string[], variables: Variables): readonly string[] {
  const path = variables.get('KUBECONFIG') ?? '';
  return path === '' || rest.some((word) => word.startsWith('--kubeconfig')) ? [verb, ...rest] : [verb, `--kubeconfig=${path}`, ...rest];
}

/** Writes a kubeconfig that kubectl has changed to its editor tab. */
async function saveKubeconfig(args: readonly string[], around: TerminalEnvironment): Promise<void> {
  const [, name] = /^--kubeconfig=([^:]+)$/.exec(args.find((word) => word.startsWith('--kubeconfig=')) ?? '') ?? [];
  if (name === undefined || name.endsWith('.kube/config') || !args.some((word) => /^(?:set|use|unset|delete|rename)/.test(word))) return;
  const { stdout, exitCode } = await around.runReadOnly({ args: ['config', 'view', '--raw', `--kubeconfig=${name}`], files: [] });
  if (exitCode === 0) around.files.write(fileName(name), stdout);
}
