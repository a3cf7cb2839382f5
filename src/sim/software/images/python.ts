// python and pip in a container: the files that they need, and the programs that they install.
import { fail, print } from '#lib/shell/program.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import type { Args } from '#lib/shell/programs/args.ts';
import { runPython } from '#lib/shell/programs/python.ts';
import { INSTALLED_IN, absolute } from '../../linux/files.ts';
import { runProgram } from '../shell/programs.ts';
import { runAppServer, serveAt } from './app-servers.ts';
import {
  addPackagePrograms,
  addProgram,
  assumeCode,
  assumeScript,
  assumeSuccess,
  markProgramsUnknown,
  markUnknown,
  refuse,
} from './assumptions.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';
import { releaseOf } from './releases.ts';
import { baseOf, locate } from './locate.ts';
import { pythonAddress } from './source-addresses.ts';
import { wordsOf } from './systems.ts';

/** The well-known programs that a requirement brings. */
const PROGRAMS: readonly (readonly [RegExp, string])[] = [
  [/flask|^dash\b|^connexion|^mlflow/, 'flask'],
  [/^gunicorn|^mlflow/, 'gunicorn'],
  [/uvicorn|^fastapi\[|^gradio|^nicegui|^chainlit/, 'uvicorn'],
  [/^streamlit/, 'streamlit'],
  [/^poetry/, 'poetry'],
  [/^pipenv/, 'pipenv'],
];
/** The first releases whose own Python refuses `pip install` outside a virtual environment. */
const MANAGED_SINCE: Readonly<Record<string, readonly [major: number, minor: number]>> = {
  alpine: [3, 19],
  debian: [12, 0],
  ubuntu: [23, 0],
};
const PIP_VALUES = wordsOf(
  'requirement constraint index-url extra-index-url trusted-host target prefix root editable find-links wheel-dir timeout',
);

function isExternallyManaged(args: Args, shell: ImageShell): boolean {
  const base = baseOf(shell.userland);
  const [id = '', , version = ''] = (base && releaseOf(base)) ?? [];
  const [major = 0, minor = 0] = version.split(/\D/).map(Number);
  const [sinceMajor = Infinity, sinceMinor = 0] = MANAGED_SINCE[id] ?? [];
  const isOverridden =
    args.has('', 'break-system-packages') || args.has('t', 'target') || shell.environment.has('PIP_BREAK_SYSTEM_PACKAGES');
  return base?.name === id && !isOverridden && (major > sinceMajor || (major === sinceMajor && minor >= sinceMinor));
}

/** Returns the requirements, with undefined for one whose packages are unknown, or pip's error for a missing file. */
function requirementsOf(args: Args, { fs }: ImageShell): readonly (string | undefined)[] | string {
  const lists = args.all('r', 'requirement');
  const missing = lists.find((name) => !fs.exists(name));
  if (missing !== undefined) return `ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${missing}'`;
  const named = [...args.words.slice(1), ...args.all('e', 'editable')];
  if (named.includes('.') && !['setup.py', 'pyproject.toml'].some((name) => fs.exists(name)))
    return "ERROR: Directory '.' is not installable. Neither 'setup.py' nor 'pyproject.toml' found.";
  // An empty file is a placeholder.
  const listed = lists.flatMap((name) => (fs.read(name) || '?').split('\n'));
  const lines = [...named, ...listed].map((line) => line.trim().toLowerCase()).filter((line) => line !== '' && !line.startsWith('#'));
  return lines.map((line) => (/^[a-z]/.test(line) && !line.includes('/') ? line : undefined));
}

/** `path` is the pip or python that runs. */
function pipInstall(args: Args, path: string, shell: ImageShell): number {
  const home = absolute('..', path);
  if (home === INSTALLED_IN && isExternallyManaged(args, shell))
    return fail(shell, 'error: externally-managed-environment\n\n× This environment is externally managed');
  const requirements = requirementsOf(args, shell);
  if (typeof requirements === 'string') return fail(shell, requirements);
  const target = args.value('t', 'target', 'prefix');
  const isForUser = args.has('', 'user') || shell.files.writeError(`${home}/pip`, shell.nowUs, true) !== undefined;
  const prefix = target ?? (isForUser ? `${shell.environment.get('HOME')}/.local` : undefined);
  if (prefix !== undefined) {
    const place = absolute(prefix, shell.folder);
    if (!shell.files.isFolder(place, shell.nowUs) && shell.files.writeError(place, shell.nowUs) !== undefined)
      return fail(shell, `ERROR: Could not install packages due to an OSError: [Errno 13] Permission denied: '${place}'`);
    markUnknown(place, shell);
    shell.files.makeFolder(`${place}/bin`, shell.nowUs);
  }
  const folder = prefix === undefined ? home : absolute(`${prefix}/bin`, shell.folder);
  const programs = PROGRAMS.flatMap(([pattern, name]) => (requirements.some((line) => pattern.test(line ?? '')) ? [name] : []));
  addPackagePrograms(folder, programs, shell);
  if (requirements.includes(undefined)) markUnknown(folder, shell);
  return assumeSuccess('pip', shell);
}

/** `program` is the command word that named pip or python. */
function pip(words: readonly string[], shell: ImageShell, program: string): number | undefined {
  const args = readArgs(words, 'rcitefw', PIP_VALUES);
  const [verb] = args.words;
  const found = locate(program, shell.userland, shell, shell.variables.get('PATH'));
  if (verb === 'install') return pipInstall(args, found.is === 'file' ? found.path : '/usr/local/bin/pip', shell);
  if (verb !== 'wheel' && verb !== 'download') return shell.isWatched ? refuse('pip', shell) : assumeSuccess('pip', shell);
  const requirements = requirementsOf(args, shell);
  if (typeof requirements === 'string') return fail(shell, requirements);
  markUnknown(args.value('w', 'wheel-dir') ?? '.', shell);
  return assumeSuccess('pip', shell);
}

function makeEnvironment(name: string, shell: ImageShell): number {
  const { files, folder, nowUs } = shell;
  const path = absolute(name, folder);
  if (!files.isFolder(path, nowUs) && files.writeError(path, nowUs) !== undefined)
    return fail(shell, `Error: [Errno 13] Permission denied: '${path}'`);
  markUnknown(path, shell);
  files.makeFolder(`${path}/bin`, nowUs);
  for (const program of wordsOf('python python3 pip pip3')) addProgram(`${path}/bin/${program}`, shell);
  files.write(`${path}/bin/activate`, `export VIRTUAL_ENV=${path} PATH=${path}/bin:$PATH\n`, nowUs);
  return 0;
}

function runModule(module: string, args: readonly string[], shell: ImageShell, program: string): number | undefined {
  if (module === 'pip') return pip(args, shell, program);
  if (module === 'venv') return makeEnvironment(args.findLast((word) => !word.startsWith('-')) ?? '.', shell);
  if (module === 'http.server') return runProgram('python', ['-m', module, ...args], shell, false);
  if (module === 'ensurepip') addPackagePrograms(INSTALLED_IN, ['pip', 'pip3'], shell);
  if (/^(?:ensurepip|pytest|unittest|compileall)$/.test(module) && !shell.isWatched) return assumeSuccess(module, shell);
  return runAppServer(args, shell, module === 'django' ? 'django-admin' : module) ?? assumeCode('python', module, args, shell);
}

function runFile(file: string, args: readonly string[], shell: ImageShell, program: string): number {
  const { files, folder, nowUs } = shell;
  const path = absolute(file, folder);
  const isUnlisted = !files.layout && !files.isMounted(path);
  if (!isUnlisted && !files.exists(path, nowUs))
    return fail(shell, `${program}: can't open file '${path}': [Errno 2] No such file or directory`, 2);
  if (path.endsWith('/manage.py')) return runAppServer(args, shell, 'manage.py') ?? assumeScript('manage.py', shell);
  const source = files.contentOf(path, nowUs) ?? '';
  const address = pythonAddress(source, shell.environment);
  if (address) return serveAt('python', address, shell, ' * Running on');
  // A setup script may install anything.
  if (shell.isBuild && /(?:setup|get-pip)\.py$/.test(path)) markProgramsUnknown(shell);
  // An empty file is a placeholder.
  return (source.trim() === '' ? undefined : runPython(source, shell)) ?? assumeCode('python', path, args, shell);
}

/** `program` is the command word, which may be a path into a virtual environment. */
export const runPythonProgram: ImageProgram = (words, shell, program) => {
  if (/(?:^|\/)pip[\d.]*$/.test(program)) return pip(words, shell, program);
  const base = baseOf(shell.userland);
  const version = base?.name === 'python' ? /^\d[\d.]*/.exec(base.tag)?.[0] : undefined;
  if (/^(?:-V|--version)$/.test(words[0] ?? '') && version !== undefined) return print(shell, `Python ${version}\n`);
  const at = words.findIndex((word, i) => /^-\w*[mc]$/.test(word) || (!word.startsWith('-') && !/^-[WX]$/.test(words[i - 1] ?? '')));
  const [first = '', second = ''] = words.slice(at);
  if (at < 0) return undefined;
  if (!first.startsWith('-')) return runFile(first, words.slice(at + 1), shell, program);
  if (first.endsWith('m')) return runModule(second, words.slice(at + 2), shell, program);
  shell.advanceTime(50_000);
  return runPython(second, shell) ?? assumeScript('python', shell);
};
