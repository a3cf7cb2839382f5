// The programs that list, make, copy and remove files and folders.
import { byteLength } from '../base/base64.ts';
import { type Args, readArgs } from '../shell/programs/args.ts';
import { type Directory, HOME, baseName, pathBelow } from './directory.ts';
import { noSuchFile } from './missing-programs.ts';
import { NO_OUTPUT, type ProgramResult, failed, out } from './output.ts';
import { type Process, type TerminalProgram, optionsIn, readAll, refuseOptions } from './process.ts';
import { merged } from './transcript.ts';

/** Options that change only what a program prints. They are accepted with a remark. */
const COSMETIC: Readonly<Record<string, RegExp>> = { ls: /^-(?:[trSFpi]|-color)$/ };
const VERBOSE = /^-(?:v|-verbose)$/;

/** Makes a program that has the given options and requires at least `required` operands. */
const program =
  (name: string, options: string, required: number, run: (args: Args, process: Process) => ReturnType<TerminalProgram>): TerminalProgram =>
  async (words, process) => {
    const args = readArgs(
      words.filter((word) => word !== '--'),
      '',
      [],
    );
    const isShort = args.words.length < required;
    const isCosmetic = (option: string): boolean => (COSMETIC[name] ?? VERBOSE).test(option);
    const given = optionsIn(words);
    const refusal = refuseOptions(
      name,
      given.filter((option) => !isCosmetic(option)),
      options,
      process,
    );
    const result = refusal ?? (isShort ? failed(`${name}: missing operand`) : await run(args, process));
    const remarks = given.filter(isCosmetic).map((option) => failed(process.around.say('noEffect', { name, option }), 0));
    return refusal || remarks.length === 0 ? result : { ...merged([...remarks, result]), exitCode: result.exitCode };
  };

/** Handles each path, and fails if any of them fails. */
function forEach(paths: readonly string[], handle: (path: string) => ProgramResult | void): ProgramResult {
  const results = paths.map((path) => handle(path) ?? NO_OUTPUT);
  return { ...merged(results), exitCode: Math.max(0, ...results.map(({ exitCode }) => exitCode)) };
}

const isRecursive = (args: Args): boolean => args.has('r', 'recursive') || args.has('R');

function longEntry(files: Directory, path: string, name: string): string {
  const text = files.read(path);
  const mode = text === undefined ? 'drwxr-xr-x' : files.attributes.executables.has(files.absolute(path)) ? '-rwxr-xr-x' : '-rw-r--r--';
  return `${mode} 1 student student ${String(text === undefined ? 4096 : byteLength(text)).padStart(5)} ${name}`;
}

function ls(args: Args, process: Process): ProgramResult {
  const { files } = process;
  const entry = (path: string, name: string): string => `${args.has('l') ? longEntry(files, path, name) : name}\n`;
  const sections = (folder: string): readonly string[] => {
    const names = files.namesIn(folder).filter((name) => args.has('a') || args.has('A') || !name.startsWith('.'));
    const pathOf = (name: string): string => `${folder.replace(/\/$/, '')}/${name}`;
    const title = args.has('R') || args.words.length > 1 ? `${folder}:\n` : '';
    const below = args.has('R') ? names.map(pathOf).filter((path) => files.isFolder(path)) : [];
    return [title + names.map((name) => entry(pathOf(name), name)).join(''), ...below.flatMap(sections)];
  };
  return forEach(args.words.length > 0 ? args.words : ['.'], (path) => {
    if (!files.exists(path)) return { ...noSuchFile(`ls: cannot access '${path}'`, path, process), exitCode: 2 };
    return out(files.isFolder(path) ? sections(path).join('\n') : entry(path, path));
  });
}

function cd({ words }: Args, process: Process): ProgramResult {
  const { files, variables } = process;
  const [given = HOME] = words;
  const path = given === '-' ? (variables.get('OLDPWD') ?? files.path) : given;
  if (words.length > 1) return failed('cd: too many arguments');
  if (!files.exists(path)) return noSuchFile(`cd: ${path}`, path, process);
  if (!files.isFolder(path)) return failed(`cd: ${path}: Not a directory`);
  variables.set('OLDPWD', files.path);
  process.changeDirectory(files.absolute(path));
  return out(given === '-' ? `${path}\n` : '');
}

function mkdir(args: Args, process: Process): ProgramResult {
  const { files } = process;
  const makesParents = args.has('p', 'parents');
  return forEach(args.words, (path) => {
    const problem = `mkdir: cannot create directory '${path}'`;
    if (makesParents ? files.read(path) !== undefined : files.exists(path)) return failed(`${problem}: File exists`);
    if (!makesParents && !files.isFolder(`${path}/..`)) return noSuchFile(problem, path, process);
    files.attributes.folders.add(files.absolute(path));
    return NO_OUTPUT;
  });
}

function rm(args: Args, process: Process): ProgramResult {
  const { files } = process;
  return forEach(args.words, (path) => {
    if (!files.exists(path)) return args.has('f', 'force') ? NO_OUTPUT : noSuchFile(`rm: cannot remove '${path}'`, path, process);
    if (files.read(path) === undefined && !isRecursive(args)) return failed(`rm: cannot remove '${path}': Is a directory`);
    if (/^\.\.?$/.test(baseName(path))) return failed(`rm: refusing to remove '.' or '..' directory: skipping '${path}'`);
    return files.remove(path);
  });
}

const rmdir = ({ words }: Args, { files }: Process): ProgramResult =>
  forEach(words, (path) => {
    if (!files.isFolder(path)) return failed(`rmdir: failed to remove '${path}': No such file or directory`);
    return files.namesIn(path).length > 0 ? failed(`rmdir: failed to remove '${path}': Directory not empty`) : files.remove(path);
  });

function copyTree(files: Directory, from: string, to: string): void {
  const { folders, executables } = files.attributes;
  const text = files.read(from);
  if (text === undefined) {
    folders.add(files.absolute(to));
    for (const name of files.namesIn(from)) copyTree(files, `${from}/${name}`, `${to}/${name}`);
  } else files.write(to, text);
  if (executables.has(files.absolute(from))) executables.add(files.absolute(to));
}

function copyOrMove(name: 'cp' | 'mv', args: Args, process: Process): ProgramResult {
  const { files } = process;
  const [sources, target] = [args.words.slice(0, -1), args.words.at(-1) ?? ''];
  const isInto = files.isFolder(target) || target.endsWith('/');
  if (sources.length > 1 && !isInto) return failed(`${name}: target '${target}' is not a directory`);
  return forEach(sources, (from) => {
    const to = isInto ? `${target.replace(/\/$/, '')}/${baseName(from)}` : target;
    const isFolder = files.read(from) === undefined;
    if (!files.exists(from)) return noSuchFile(`${name}: cannot stat '${from}'`, from, process);
    if (isFolder && name === 'cp' && !isRecursive(args) && !args.has('a'))
      return failed(`cp: -r not specified; omitting directory '${from}'`);
    if (files.absolute(from) === files.absolute(to)) return failed(`${name}: '${from}' and '${to}' are the same file`);
    if (pathBelow(files.absolute(from), files.absolute(to)) !== undefined)
      return failed(`${name}: cannot ${name === 'cp' ? 'copy' : 'move'} a directory, '${from}', into itself, '${to}'`);
    if (isFolder && files.read(to) !== undefined) return failed(`${name}: cannot overwrite non-directory '${to}' with directory '${from}'`);
    // -i would ask before it overwrites a file.
    if (args.has('i') && files.exists(to)) return refuseOptions(name, ['-i'], '-f', process);
    if (args.has('n') && files.exists(to)) return NO_OUTPUT;
    copyTree(files, from, to);
    return name === 'mv' ? files.remove(from) : NO_OUTPUT;
  });
}

const MODE = /^(?:[0-7]{3,4}|[ugoa]*[-+=][rwxX]*(?:,[ugoa]*[-+=][rwxX]*)*)$/;

/** Applies a mode such as `755` or `u+x` to the owner's permissions, which are written as letters. */
function ownerPermissions(mode: string, before: string): string {
  if (/^\d/.test(mode)) return ['', 'x', 'w', 'wx', 'r', 'rx', 'rw', 'rwx'][Number(mode.at(-3))] ?? '';
  let letters = before;
  for (const [, who = '', operator, given = ''] of mode.matchAll(/([ugoa]*)([-+=])([rwxX]*)/g)) {
    if (/^[go]+$/.test(who)) continue;
    letters =
      operator === '='
        ? given
        : operator === '+'
          ? letters + given
          : letters.replaceAll(/./g, (each) => (given.includes(each) ? '' : each));
  }
  return letters;
}

/** A mode such as `-x` looks like an option, so chmod reads its arguments itself. */
const chmod: TerminalProgram = (args, process) => {
  const { files, around } = process;
  const [mode = '', ...paths] = args.filter((arg) => arg !== '-R');
  if (paths.length === 0) return failed('chmod: missing operand');
  if (!MODE.test(mode)) return refuseOptions('chmod', [mode], '-R', process) ?? failed(`chmod: invalid mode: '${mode}'`);
  const { executables } = files.attributes;
  return forEach(paths, (path) => {
    if (!files.exists(path)) return noSuchFile(`chmod: cannot access '${path}'`, path, process);
    const below = args.includes('-R') ? files.filesBelow(path).map(({ name }) => `${path}/${name}`) : [];
    for (const each of [path, ...below].map((file) => files.absolute(file)))
      if (ownerPermissions(mode, executables.has(each) ? 'x' : '').includes('x')) executables.add(each);
      else executables.delete(each);
    const letters = ownerPermissions(mode, 'rw');
    return letters.includes('r') && letters.includes('w') ? NO_OUTPUT : { ...NO_OUTPUT, stderr: `${around.say('modes')}\n` };
  });
};

function tee(args: Args, process: Process): ProgramResult {
  const { files } = process;
  const input = readAll(process);
  for (const path of args.words)
    if (!path.startsWith('/dev/')) files.write(path, (args.has('a', 'append') ? (files.read(path) ?? '') : '') + input);
  return out(input);
}

export const FILE_PROGRAMS: Readonly<Record<string, TerminalProgram>> = {
  cd: program('cd', '', 0, cd),
  chmod,
  cp: program('cp', '-r -R --recursive -a -f -i -n -p', 2, (args, process) => copyOrMove('cp', args, process)),
  diff: program('diff', '-u --unified -q --brief -r --recursive -s', 2, async (args, process) =>
    (await import('./diff.ts')).diff(args, process),
  ),
  ls: program('ls', '-l -a -A -R -1 -h', 0, ls),
  mkdir: program('mkdir', '-p --parents', 1, mkdir),
  mv: program('mv', '-f -i -n', 2, (args, process) => copyOrMove('mv', args, process)),
  pwd: (_, { files }) => out(`${files.path}\n`),
  rm: program('rm', '-r -R --recursive -f --force', 1, rm),
  rmdir: program('rmdir', '', 1, rmdir),
  tee: program('tee', '-a --append', 0, tee),
  tree: async (args, process) => (await import('./tree.ts')).tree(args, process),
  touch: program('touch', '', 1, ({ words }, { files }) =>
    forEach(words, (path) => (files.exists(path) ? NO_OUTPUT : files.write(path, ''))),
  ),
};
