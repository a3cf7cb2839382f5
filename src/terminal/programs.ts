// The programs of the page's terminal: kubectl, the text tools, and the built-ins that need files or input.
import '../go/with-re2.ts';
import { changeVariables, echoText, matchPattern } from '../shell/builtins.ts';
import { evaluateExpr, evaluateTest } from '../shell/conditions.ts';
import { parseLine } from '../shell/parser.ts';
import { readArgs } from '../shell/programs/args.ts';
import { seq, filesOf, filters, isInPlace } from '../shell/programs/filters.ts';
import type { FilterResult } from '../shell/programs/filters.ts';
import { runPrintf } from '../shell/programs/printf.ts';
import { EXIT_CODE_XARGS_FAILED, xargsCommands } from '../shell/programs/xargs.ts';
import { type Directory, KUBECONFIG_FILE, baseName } from './directory.ts';
import { dockerArguments } from '../shell/programs/docker-line.ts';
import { docker } from './docker.ts';
import { FILE_PROGRAMS } from './file-programs.ts';
import { jq, readJq } from './jq.ts';
import { kubectl } from './kubectl.ts';
import { kind, minikube } from './minikube.ts';
import { noSuchFile, notSimulated } from './missing-programs.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramResult, type ProgramOutput, NO_OUTPUT, failed, out } from './output.ts';
import { type Process, asResult, readAll, refuse, stdinFile } from './process.ts';
import { SCRIPT_PROGRAMS, runPath } from './scripts.ts';
import { merged } from './transcript.ts';
import { isKubectlLine } from './verbs.ts';
import { isDownload } from './web/requests.ts';

const EDITORS = new Set(['vi', 'vim', 'nvim', 'nano', 'emacs', 'code']);
const WATCH_MS = 2_000;

const printed = ({ text, exitCode, error }: FilterResult): ProgramResult => ({
  stdout: text,
  stderr: error === undefined ? '' : `${error}\n`,
  exitCode,
});

const PROGRAMS = new Map(Object.entries({ ...FILE_PROGRAMS, ...SCRIPT_PROGRAMS, kubectl, k: kubectl, kind, minikube }));

export async function runProgram(words: readonly string[], given: Process): Promise<ProgramResult> {
  const [name = '', ...args] = words;
  const alias = name === 'kubectl' || name === 'k' ? undefined : given.aliases.get(name);
  if (alias !== undefined && !alias.startsWith(`${name} `)) return given.run([...alias.split(' '), ...args], given.stdin, given.hear);
  if (name === 'kustomize' && /^(?:build|create|edit|version)$/.test(args[0] ?? '') && !given.files.isFolder(args[0] ?? ''))
    return args[0] === 'build' ? kubectl(words.toSpliced(1, 1), given) : refuse(given.around.say('kustomize'));
  if (isKubectlLine(words)) return kubectl(words, given);
  const process = await withKubeconfigFile(args, given);
  return (
    PROGRAMS.get(name)?.(args, process, name) ??
    external(name, args, process) ??
    builtin(name, args, process) ??
    filter(name, args, process) ??
    (name.includes('/') ? runPath(name, args, process) : notSimulated(name, process))
  );
}

/** Lets a command that names the default kubeconfig read it. */
async function withKubeconfigFile(args: readonly string[], process: Process): Promise<Process> {
  const { files, around } = process;
  if (!args.some((arg) => arg.endsWith('config') && files.absolute(arg) === KUBECONFIG_FILE)) return process;
  const { stdout } = await around.runReadOnly({ args: ['config', 'view', '--raw'], files: [] });
  return { ...process, files: files.withKubeconfig(stdout) };
}

/** Matches an option that sends a file. Captures the letters before `d` or the long name, and the path. */
const FILE_BODY = /^(?:(-[sSkfivL]*)d ?@|--(data|data-binary|json) @|--(post-file)[ =])(.+)$/s;

/** Replaces the name of a file to send with its text, because curl and wget run in the cluster's session, which has no tabs. */
function withBodies(args: readonly string[], process: Process): readonly string[] {
  const words = [...args];
  for (let i = 0; i < words.length; i++) {
    const [word = '', next = ''] = words.slice(i);
    const count = FILE_BODY.test(word) ? 1 : 2;
    const [, letters, long, post, path] = FILE_BODY.exec(count === 1 ? word : `${word} ${next}`) ?? [];
    const text = path === undefined ? undefined : path === '-' ? readAll(process) : process.files.read(path);
    if (text === undefined) continue;
    const option = post ? '--post-data' : long === 'json' ? '--json' : '--data-raw';
    const others = letters === undefined || letters === '-' ? [] : [letters];
    words.splice(i, count, ...others, option, letters !== undefined || long === 'data' ? text.replaceAll(/[\r\n]/g, '') : text);
    i += others.length + 1;
  }
  return words;
}

/** Runs curl or wget outside the cluster, and saves what it has downloaded. */
async function request(program: 'curl' | 'wget', words: readonly string[], process: Process): Promise<ProgramResult> {
  const { around, files, hear, signal } = process;
  const given = withBodies(words, process);
  // -O names the file after the URL.
  const options = readArgs(given, 'oDHXdmuwAbFE', []);
  const args = program === 'curl' && options.has('O', 'remote-name') ? [...given, '-o', baseName(options.words.at(-1) ?? '')] : given;
  const result = asResult(await around.kubectl({ program, args, files: [] }, hear, signal));
  for (const { name, text } of result.written ?? []) files.write(name, text);
  return result;
}

/** Runs the asynchronous programs, which wait for the cluster, a download or other commands. */
function external(name: string, args: readonly string[], process: Process): ProgramResult | Promise<ProgramResult> | undefined {
  const { around, hear, signal } = process;
  switch (name) {
    case 'curl':
    case 'wget':
      return isDownload(args)
        ? import('./web/downloads.ts').then(({ download }) => download(name, args, process))
        : request(name, args, process);
    case 'sleep':
    case 'date':
      return around.kubectl({ program: name, args, files: [] }, hear, signal).then(asResult);
    case 'ssh':
      return around.kubectl({ program: name, args, files: stdinFile(args, process) }, hear, signal).then(asResult);
    case 'docker':
    case 'podman':
    case 'docker-compose':
      return docker(dockerArguments(name, args), process, (words, files) =>
        around.kubectl({ program: 'docker', args: words, files: [...files, ...stdinFile([], process)] }, hear, signal).then(asResult),
      );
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
  const { around, files, variables } = process;
  if (changeVariables(name, args, variables)) return NO_OUTPUT;
  if (EDITORS.has(name)) {
    for (const path of args) if (!path.startsWith('-')) files.open(path);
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
    case 'help':
      return { ...out(around.say('help')), isProse: true };
    case 'clear':
      around.clear();
      return NO_OUTPUT;
    case 'alias':
      return defineAliases(args, process.aliases);
    case 'test':
    case '[':
    case '[[': {
      const matched = name === '[[' ? matchPattern(args.slice(0, -1), variables) : undefined;
      return matched === undefined ? printed(evaluateTest(name, args, (test, path) => testFile(test, path, files))) : out('', matched);
    }
    case 'read':
      return readLine(args, process);
    case 'cat':
      return concatenate(name, args, process);
    default:
      return undefined;
  }
}

function testFile(test: string, path: string, files: Directory): boolean {
  if (test === '-d') return files.isFolder(path);
  if (test === '-s') return Boolean(files.read(path));
  if (test === '-x') return files.isFolder(path) || files.attributes.executables.has(files.absolute(path));
  return test === '-f' ? files.read(path) !== undefined : files.exists(path);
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
  if (!stdin) return failed(around.say('nothingToRead', { name: 'read' }));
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
  const texts = (paths.length > 0 ? paths : ['-']).map((path) => (path === '-' ? readAll(process) : process.files.read(path)));
  const missing = paths[texts.indexOf(undefined)];
  if (missing === undefined) return out(texts.join(''));
  return process.files.isFolder(missing)
    ? failed(`${name}: ${missing}: Is a directory`)
    : noSuchFile(`${name}: ${missing}`, missing, process);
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
    if (result.exitCode === 0) process.files.write(path, result.stdout);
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
