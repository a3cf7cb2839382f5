// Runs a command in a container. A program that the real image lacks is not found. One that it has is simulated, or says that it is not.
import { clientOf } from '../clients/clients.ts';
import { SERVER_COMMANDS } from '../../../catalog/images/catalogue.ts';
import { onlyListens } from '../../node/process/server-start.ts';
import { BUILTINS } from '../shell/builtins.ts';
import { runProgram } from '../shell/programs.ts';
import { ACCOUNT_TOOLS } from './account-tools.ts';
import { runAppServer } from './app-servers.ts';
import { assumeCode, assumeProgram, markProgramsUnknown, refuse } from './assumptions.ts';
import { runCompiler } from './compilers.ts';
import { FILE_PROGRAMS } from './file-programs.ts';
import { failWith } from './image-shell.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';
import { baseOf, locate, plainName } from './locate.ts';
import type { Location } from './locate.ts';
import { NODE_PROGRAMS } from './nodejs.ts';
import { runPythonProgram } from './python.ts';
import { PACKAGE_MANAGERS } from './system-packages.ts';
import { dialectOf, errorPrefix } from './wording.ts';
import { resolveUser } from './accounts.ts';
import { decodeEscapes } from '../../../shell/programs/printf.ts';

const NOT_EXECUTABLE = 126;
const NOT_FOUND = 127;
const EXEC_FAILED = 255;
const SHELLS = /^(?:a|ba|da)?sh$/;
/** Without arguments, these programs prompt for code. */
const PROMPTS = /^(?:python3?|node|irb|perl|jshell)$/;
/** Scripts that projects carry, but that are too long to be worth running. An empty placeholder does for them. */
const PROJECT_SCRIPTS = /^(?:mvnw|gradlew|rails|django-admin)$/;

/** sudo, gosu and su-exec. The last two take the user as their first argument. */
const asUser: ImageProgram = (words, shell, name) => {
  const args = name === 'sudo' ? words : ['-u', ...words];
  const at = args.findIndex((word, i) => !word.startsWith('-') && args[i - 1] !== '-u');
  if (at < 0) return undefined;
  const user = resolveUser(args.slice(0, at).includes('-u') ? (args[args.indexOf('-u') + 1] ?? '') : 'root', shell);
  if (typeof user === 'string') return failWith(shell, 1, `${name}: ${user}`);
  if (user.uid !== shell.user.uid)
    shell.emit(`${name}: Wheelhouse cannot change the user here, and runs the command as the current one.\n`, 'err');
  return shell.command(args.slice(at));
};

const PROGRAMS: Readonly<Record<string, ImageProgram>> = {
  ...ACCOUNT_TOOLS,
  ...PACKAGE_MANAGERS,
  ...FILE_PROGRAMS,
  ...NODE_PROGRAMS,
  sudo: asUser,
  gosu: asUser,
  'su-exec': asUser,
  busybox: ([name, ...args], shell) => (name === undefined || name.startsWith('-') ? undefined : runByName(name, args, shell, true)),
};

const locateIn = (shell: ImageShell, program: string): Location => locate(program, shell.userland, shell, shell.variables.get('PATH'));

function shellError(program: string, shell: ImageShell, isDenied = false): number {
  const missing = dialectOf(shell) !== 'bash' ? 'not found' : program.includes('/') ? 'No such file or directory' : 'command not found';
  const text = `${errorPrefix(shell)}${program}: ${isDenied ? 'Permission denied' : missing}`;
  return failWith(shell, isDenied ? NOT_EXECUTABLE : NOT_FOUND, text);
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
    if (interpreter !== first) return failWith(shell, NOT_FOUND, `env: can't execute '${interpreter}': No such file or directory`);
    return shell.variables.isShell
      ? shellError(program, shell)
      : failWith(shell, EXEC_FAILED, `exec ${program}: no such file or directory`);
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
  return shell.variables.isShell ? shell.script(text, program, args) : failWith(shell, EXEC_FAILED, `exec ${program}: exec format error`);
}

/** A prompt stays open until its input ends, so that the container lives as long as the real one. */
function openPrompt(name: string, shell: ImageShell): number {
  const code = refuse(name, shell);
  if (shell.isWatched) return code;
  while (shell.chunk() !== undefined);
  return 0;
}

/** Runs the servers and clients that every cluster simulates. */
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
  const isClient = clientOf(name) !== undefined && !(name === 'mongosh' && shell.isWatched);
  const isKnown = isPi || isClient || name === 'ip' || name === 'httpd' || SERVER_COMMANDS.has(name);
  return isKnown ? runProgram(name, args, shell, shell.isWatched, true) : undefined;
}

function runByName(program: string, args: readonly string[], shell: ImageShell, isInstalled: boolean): number {
  const name = plainName(program);
  if (SHELLS.test(name)) return inShell(program, shell, () => shell.simulate(name, args) ?? 0);
  if (PROMPTS.test(name) && args.length === 0) return openPrompt(name, shell);
  if (name === 'docker-entrypoint.sh' && baseOf(shell.userland)?.name === 'node') return shell.command(args);
  return (
    (/^(?:python|pip)3?$/.test(name) ? runPythonProgram(args, shell, program) : undefined) ??
    (Object.hasOwn(PROGRAMS, name) ? PROGRAMS[name]?.(args, shell, name) : undefined) ??
    shell.simulate(name, args) ??
    (name === 'serve' && !isInstalled && !baseOf(shell.userland) ? undefined : runAppServer(args, shell, name)) ??
    runCompiler(args, shell, name) ??
    runNetworkProgram(name, args, shell) ??
    assumeProgram(name, args, shell, isInstalled)
  );
}

/** The echo of dash always decodes escapes, and prints `-e` like any other word. */
function dashEcho(args: readonly string[], shell: ImageShell): 0 {
  shell.emit(args[0] === '-n' ? decodeEscapes(args.slice(1).join(' ')) : `${decodeEscapes(args.join(' '))}\n`);
  return 0;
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

export const hasProgramInImage = (name: string, shell: ImageShell): boolean => /file|image|assumed/.test(locateIn(shell, name).is);

const PROCESS_TOOLS = /^(?:ps|top|pgrep|pidof|pkill|killall)$/;

/** Warns a user who has looked for the processes of a server that only listens, or has failed to remove one of its files. */
export function noteMissingServer(name: string, exitCode: number, shell: ImageShell): void {
  const isAffected = PROCESS_TOOLS.test(name) ? exitCode !== NOT_FOUND : name === 'rm' && exitCode !== 0;
  if (isAffected && shell.isWatched && onlyListens(shell.userland.image))
    shell.emit(`Wheelhouse only partly simulates ${shell.image}: its processes and files differ from the real ones.\n`, 'err');
}
