// Tools that create, copy, move and remove files, and their error messages.
import { readArgs } from '../../../shell/programs/args.ts';
import { printError, pathsOf } from './arguments.ts';
import { absolute } from '../../linux/files.ts';
import { readAll } from './text.ts';
import type { Tool, ToolProcess } from '../../linux/process.ts';
import { noteIfIgnored, noteNetworkSwitch } from './unknown-paths.ts';
import { CGROUP_MOUNT } from '../../linux/paths.ts';

/** Each tool's error text for a path that cannot be changed. */
const ERROR_TEXTS: Readonly<Record<string, (path: string) => string>> = {
  mkdir: (path) => `can't create directory '${path}'`,
  rm: (path) => `can't remove '${path}'`,
  cp: (path) => `can't create '${path}'`,
  mv: (path) => `can't create '${path}'`,
  tar: (path) => `can't open '${path}'`,
  sed: (path) => `can't create temp file '${path}XXXXXX'`,
};

/** Prints the error `what` for a path and returns exit code 1. */
export function printPathError(process: ToolProcess, name: string, path: string, what: string): number {
  return printError(process, `${name}: ${ERROR_TEXTS[name]?.(path) ?? path}: ${what}`) ?? 1;
}

/** Applies an action to each path, unless the path is not writable or its parent directory is missing. */
export function changePaths(
  process: ToolProcess,
  name: string,
  paths: readonly string[],
  act: (path: string) => unknown,
  removes = name === 'rm',
): number {
  const { files, folder, nowUs } = process;
  let code = 0;
  for (const path of paths) {
    const place = absolute(path, folder);
    const isLost = name !== 'tar' && !files.exists(absolute('..', place), nowUs);
    const problem = isLost ? 'No such file or directory' : files.writeError(place, nowUs, removes);
    if (problem === undefined) act(place);
    else code = printError(process, `${name}: ${ERROR_TEXTS[removes ? 'rm' : name]?.(path) ?? path}: ${problem}`) ?? 1;
  }
  return code;
}

/** A path that only may exist does not stand in the way. With `-p` it becomes a directory that may hold anything. */
function isTaken(process: ToolProcess, path: string): boolean {
  const { files, nowUs } = process;
  return files.isKnown(path, nowUs) || files.isFolder(path, nowUs) || files.layout?.kindAt(path.slice(1)) === 'file';
}

/** With `-p`, creates parent directories and accepts an existing one. */
const mkdir: Tool = (args, process, name) => {
  const { files, folder, nowUs } = process;
  const options = readArgs(args, 'm', ['mode']);
  let code = 0;
  for (const path of options.words) {
    const place = absolute(path, folder);
    if (options.has('p', 'parents')) {
      const folders = Array.from(path.matchAll(/[^/]+\/*/g), (part) => path.slice(0, part.index + part[0].length));
      const missing = folders.filter((each) => !isTaken(process, absolute(each, folder)));
      const make = (made: string): void => (files.exists(made, nowUs) ? files.assumeFolder(made, nowUs) : files.makeFolder(made, nowUs));
      if (missing.some((each) => changePaths(process, name, [each], make) !== 0)) code = 1;
    } else if (isTaken(process, place)) code = printPathError(process, name, path, 'File exists');
    else code ||= changePaths(process, name, [path], (each) => files.makeFolder(each, nowUs));
  }
  return code;
};

const rmdir: Tool = (args, process, name) => {
  const { files, folder, nowUs } = process;
  let code = 0;
  for (const path of pathsOf(args)) {
    const place = absolute(path, folder);
    const problem = !files.exists(place, nowUs)
      ? 'No such file or directory'
      : files.isFolder(place, nowUs)
        ? !place.startsWith(`${CGROUP_MOUNT}/`) && files.list(place, nowUs).length > 0 && 'Directory not empty'
        : 'Not a directory';
    // The kernel checks the permission before it looks at what the path holds.
    const refusal = (files.exists(place, nowUs) && files.writeError(place, nowUs, true)) || problem || undefined;
    if (refusal === undefined) files.remove(place, nowUs);
    else code = printError(process, `${name}: '${path}': ${refusal}`) ?? 1;
  }
  return code;
};

const rm: Tool = (args, process, name) => {
  const { files, folder, nowUs } = process;
  const options = readArgs(args, '', []);
  const isForced = options.has('f', 'force');
  let code = 0;
  for (const path of options.words) {
    const place = absolute(path, folder);
    if (!files.exists(place, nowUs)) code = isForced ? code : printPathError(process, name, path, 'No such file or directory');
    else if (files.isFolder(place, nowUs) && !options.has('r', 'recursive') && !options.has('R'))
      code = printError(process, `rm: '${path}' is a directory`) ?? 1;
    else code = changePaths(process, name, [path], (each) => files.remove(each, nowUs)) || code;
  }
  return code;
};

const touch: Tool = (args, process, name) =>
  changePaths(
    process,
    name,
    pathsOf(args),
    (path) => process.files.isKnown(path, process.nowUs) || process.files.write(path, '', process.nowUs),
  );

const tee: Tool = (args, process, name) => {
  const text = readAll(process);
  if (process.over) return 0;
  process.emit(text);
  const adds = args.includes('-a') || args.includes('--append');
  return changePaths(process, name, pathsOf(args), (path) => {
    if (noteIfIgnored(process, path)) return;
    process.files.write(path, text, process.nowUs, adds);
    noteNetworkSwitch(process, path);
  });
};

/** mv keeps the owner. A new copy gets its source's mode, masked by the default umask. */
function copyOne({ files, nowUs, hasImageContents }: ToolProcess, name: 'cp' | 'mv', from: string, to: string): void {
  const isNewFile = !files.isKnown(to, nowUs) && !files.isFolder(from, nowUs);
  // Unknown files that an unsimulated program left in a directory come along.
  if (hasImageContents && from.includes('*')) return files.assumeFolder(absolute('..', to), nowUs);
  if (hasImageContents && files.isFolder(from, nowUs) && files.exists(`${from}/any file`, nowUs)) files.assumeFolder(to, nowUs);
  else if (files.isFolder(from, nowUs)) files.makeFolder(to, nowUs);
  else files.write(to, files.contentOf(from, nowUs), nowUs);
  const [source, copy] = [files.accessOf(from, nowUs), files.accessOf(to, nowUs)];
  const access = name === 'mv' ? source : isNewFile ? { ...copy, mode: source.mode & 0o755 } : copy;
  if (access.mode !== copy.mode || access.uid !== copy.uid || access.gid !== copy.gid) files.change(to, access, nowUs);
}

const MISSING_SOURCE = { cp: "can't stat", mv: "can't rename" };

/** `cp -r FROM… TO`: copies into TO if it is an existing directory, otherwise to that name. */
function copy(process: ToolProcess, name: 'cp' | 'mv', args: readonly string[]): number {
  const { files, nowUs, folder } = process;
  const paths = pathsOf(args);
  const target = absolute(paths.at(-1) ?? '', folder);
  const isInto =
    files.isFolder(target, nowUs) || (process.hasImageContents && !!paths.at(-1)?.endsWith('/') && files.exists(target, nowUs));
  const isDeep = name === 'mv' || args.some((word) => /^-\w*[raR]/.test(word));
  let code = 0;
  for (const from of paths.slice(0, -1)) {
    const source = absolute(from, folder);
    const place = isInto && !from.endsWith('/.') ? absolute(source.slice(source.lastIndexOf('/') + 1), target) : target;
    const problem = !files.exists(source, nowUs)
      ? `${MISSING_SOURCE[name]} '${from}': No such file or directory`
      : files.isFolder(source, nowUs) && !isDeep
        ? `omitting directory '${from}'`
        : name === 'mv' && files.isSameMount(source, place)
          ? (files.writeError(source, nowUs, true) ?? files.writeError(place, nowUs, true))?.replace(/^/, `can't rename '${from}': `)
          : undefined;
    if (problem !== undefined) {
      code = printError(process, `${name}: ${problem}`) ?? 1;
      continue;
    }
    let failed = 0;
    for (const each of [source, ...files.below(source, nowUs)]) {
      failed ||= changePaths(process, name, [place + each.slice(source.length)], (path) => copyOne(process, name, each, path));
    }
    // A server's clients stay available without their files.
    if (name === 'mv' && process.hasImageContents && /^\/(?:usr\/)?s?bin\/./.test(source) && !files.isUserProvided(source, nowUs))
      process.emit(`Wheelhouse only partly simulates ${process.image}: its processes and files differ from the real ones.\n`, 'err');
    if (failed === 0 && name === 'mv') failed = changePaths(process, name, [from], (path) => files.remove(path, nowUs), true);
    code ||= failed;
  }
  return code;
}

/** Creates a temporary file, or a directory with `-d`, and prints its name. */
const mktemp: Tool = (args, process) => {
  const { files, nowUs } = process;
  const letters = (Math.imul(nowUs % 2 ** 31, 1_103_515_245) >>> 0).toString(36).padStart(6, 'x').slice(-6);
  const path = (pathsOf(args)[0] ?? '/tmp/tmp.XXXXXX').replace(/X{6}$/, letters);
  const place = absolute(path, process.folder);
  if (args.includes('-d')) files.makeFolder(place, nowUs);
  else files.write(place, '', nowUs);
  process.emit(`${path}\n`);
  return 0;
};

export const FILE_TOOLS: Readonly<Record<string, Tool>> = {
  mktemp,
  mkdir,
  rmdir,
  rm,
  touch,
  tee,
  cp: (args, process) => copy(process, 'cp', args),
  mv: (args, process) => copy(process, 'mv', args),
};
