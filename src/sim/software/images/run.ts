// Runs a command in a container. A program that the real image lacks is not found. One that it has is simulated, or says that it is not.
import { NOT_EXECUTABLE, NOT_FOUND, fail, print } from '#lib/shell/program.ts';
import { SERVER_COMMANDS } from '#lib/catalog/images/catalogue.ts';
import { onlyListens } from '../../node/process/server-start.ts';
import { BUILTINS } from '../shell/builtins.ts';
import { runProgram } from '../shell/programs.ts';
import { runAppServer } from './app-servers.ts';
import { assumeCode, assumeProgram, markProgramsUnknown, refuse } from './assumptions.ts';
import type { ImageShell } from './image-shell.ts';
import { baseOf, plainName } from './locate.ts';
import { locateProgram } from './userland.ts';
import { partlySimulated } from '../shell/unknown-paths.ts';
import type { Location } from './locate.ts';
import { runPythonProgram } from './python.ts';
import { dialectOf, errorPrefix } from './wording.ts';
import { decodeEscapes } from '#lib/shell/programs/printf.ts';

const EXEC_FAILED = 255;
const SHELLS = /^(?:a|ba|da)?sh$/;
/** Without arguments, these programs prompt for code. */
const PROMPTS = /^(?:python3?|node|irb|perl|jshell)$/;
/** Scripts that projects carry, but that are too long to be worth running. An empty placeholder does for them. */
const PROJECT_SCRIPTS = /^(?:mvnw|gradlew|rails|django-admin)$/;

const locateIn = (shell: ImageShell, program: string): Location =>
  locateProgram(program, shell.userland, shell, shell.variables.get('PATH'));

function shellError(program: string, shell: ImageShell, isDenied = false): number {
  const missing = dialectOf(shell) !== 'bash' ? 'not found' : program.includes('/') ? 'No such file or directory' : 'command not found';
  const text = `${errorPrefix(shell)}${program}: ${isDenied ? 'Permission denied' : missing}`;
  return fail(shell, text, isDenied ? NOT_EXECUTABLE : NOT_FOUND);
}

function inShell(program: string, shell: ImageShell, run: () => number): number {
  const outer = shell.shellProgram;
  shell.shellProgram = program;
  const code = run();
  shell.shellProgram = outer;
  return code;
}

/** The kernel reports a missing interpreter as if the script were missing. */
function runScript(program: string, path: string, text: string, args: readonly string[], shell: ImageShell): number {
  const [first = '', ...options] = (text.slice('#!'.length).split('\n')[0] ?? '').split(' ').filter((word) => word !== '');
  const interpreter = first.endsWith('/env') ? (options.find((word) => !word.startsWith('-')) ?? '') : first;
  if (locateIn(shell, interpreter).is === 'missing') {
    if (interpreter !== first) return fail(shell, `env: can't execute '${interpreter}': No such file or directory`, NOT_FOUND);
    return shell.variables.isShell ? shellError(program, shell) : fail(shell, `exec ${program}: no such file or directory`, EXEC_FAILED);
  }
  if (!SHELLS.test(plainName(interpreter))) return shell.command([interpreter, path, ...args]);
  const settings = options.filter((word) => /^-[a-z]+$/.test(word)).map((word) => `set ${word}; `);
  return inShell(interpreter, shell, () => shell.script(settings.join('') + text, program, args));
}

function runFile(program: string, path: string, args: readonly string[], shell: ImageShell): number {
  const { files, nowUs } = shell;
  const text = files.contentOf(path, nowUs);
  const name = plainName(path);
  if (PROJECT_SCRIPTS.test(name) || (text === undefined && /\/\.?s?bin\//.test(path))) return runByName(program, args, shell, true);
  if (text?.startsWith('#!')) return runScript(program, path, text, args, shell);
  // The editor holds only text, so a file of the image that is not a script stands for a binary.
  const isBinary = !files.isMounted(path) && files.statOf(path, nowUs).unixUs === undefined && !/\.(?:sh|py)$/.test(path);
  if (text === undefined || isBinary) {
    if (shell.isBuild) markProgramsUnknown(shell);
    return assumeCode(name, path, args, shell);
  }
  // Only a shell runs a file without a shebang as a script.
  return shell.variables.isShell ? shell.script(text, program, args) : fail(shell, `exec ${program}: exec format error`, EXEC_FAILED);
}

/** A prompt stays open until its input ends, so that the container lives as long as the real one. */
function openPrompt(name: string, shell: ImageShell): number {
  const code = refuse(name, shell);
  if (shell.isWatched) return code;
  while (shell.chunk() !== undefined);
  return 0;
}

/** Runs the servers that every cluster simulates. */
function runNetworkProgram(name: string, args: readonly string[], shell: ImageShell): number | undefined {
  const { image } = shell.userland;
  if (name === 'httpd' && args.some((word) => word.endsWith('FOREGROUND'))) return runProgram('httpd-foreground', [], shell, false);
  const settings = (): string => `${args.join(' ')} ${shell.files.contentOf('/etc/nginx/nginx.conf', shell.nowUs)}`;
  const isStart = !args.some((word) => /^-[stvV]$/.test(word));
  if (name === 'nginx' && baseOf(shell.userland) && !image.isOfficialNginx && isStart && !/daemon\s+off/.test(settings())) {
    shell.serve([80], undefined, true);
    return 0;
  }
  const isPi = name === 'perl' && /\bbpi\(/.test(args.join(' '));
  const isKnown = isPi || name === 'ip' || name === 'httpd' || SERVER_COMMANDS.has(name);
  return isKnown ? runProgram(name, args, shell, shell.isWatched, true) : undefined;
}

function runByName(program: string, args: readonly string[], shell: ImageShell, isInstalled: boolean): number {
  const name = plainName(program);
  if (SHELLS.test(name)) return inShell(program, shell, () => shell.simulate(name, args) ?? 0);
  const [applet = '-', ...rest] = args;
  if (name === 'busybox' && !applet.startsWith('-')) return runByName(applet, rest, shell, true);
  // The simulated mongosh only checks the connection, which is of use to a probe but not to a user.
  if (name === 'mongosh' && shell.isWatched) return refuse(name, shell, isInstalled);
  if (PROMPTS.test(name) && args.length === 0) return openPrompt(name, shell);
  if (name === 'docker-entrypoint.sh' && baseOf(shell.userland)?.name === 'node') return shell.command(args);
  return (
    (/^(?:python|pip)3?$/.test(name) ? runPythonProgram(args, shell, program) : undefined) ??
    (name === 'serve' && !isInstalled && !baseOf(shell.userland) ? undefined : runAppServer(args, shell, name)) ??
    shell.simulate(name, args) ??
    runNetworkProgram(name, args, shell) ??
    assumeProgram(name, args, shell, isInstalled)
  );
}

/** The echo of dash always decodes escapes, and prints `-e` like any other word. */
function dashEcho(args: readonly string[], shell: ImageShell): 0 {
  return print(shell, args[0] === '-n' ? decodeEscapes(args.slice(1).join(' ')) : `${decodeEscapes(args.join(' '))}\n`);
}

export function runInImage(program: string, args: readonly string[], shell: ImageShell): number {
  const isInDash = (): boolean => shell.shellProgram !== undefined && dialectOf(shell) === 'dash';
  if ((program === 'source' || program === '[[') && isInDash()) return shellError(program, shell);
  if (program === 'echo' && isInDash()) return dashEcho(args, shell);
  if (BUILTINS.has(program)) return shell.simulate(program, args) ?? assumeProgram(program, [], shell, true);
  const exitCode = shell.userland.programs?.get(plainName(program))?.(args, shell, plainName(program));
  if (exitCode !== undefined) return exitCode;
  const found = locateIn(shell, program);
  switch (found.is) {
    case 'file':
      return runFile(program, found.path, args, shell);
    case 'image':
    case 'assumed':
      return runByName(program, args, shell, found.is === 'image');
    default:
      return shellError(program, shell, found.is !== 'missing');
  }
}

/** Implements `sh FILE` for a script whose text is not known, such as the entrypoint of an image. */
export function runUnknownScript(path: string, args: readonly string[], shell: ImageShell): number {
  return runByName(path, args, shell, true);
}

export const hasProgramInImage = (name: string, shell: ImageShell): boolean => /file|image|assumed/.test(locateIn(shell, name).is);

const PROCESS_TOOLS = /^(?:ps|top|pgrep|pidof|pkill|killall)$/;

/** Warns a user who has looked for the processes of a server that only listens, or has failed to remove one of its files. */
export function noteMissingServer(name: string, exitCode: number, shell: ImageShell): void {
  const isAffected = PROCESS_TOOLS.test(name) ? exitCode !== NOT_FOUND : name === 'rm' && exitCode !== 0;
  if (isAffected && shell.isWatched && onlyListens(shell.userland.image)) shell.note(partlySimulated(shell.image));
}
