// The basic tools in every image that has a shell: they print, read, create, copy and archive files.
import { echoText } from '../../../shell/builtins.ts';
import { runPrintf } from '../../../shell/programs/printf.ts';
import { seq, filters } from '../../../shell/programs/filters.ts';
import { printError, pathsOf } from './arguments.ts';
import { absolute } from '../../linux/files.ts';
import { changePaths, FILE_TOOLS } from './file-tools.ts';
import { date } from './dates.ts';
import { cat, filter, follow, readAll } from './text.ts';
import { packTar, unpackTar } from '../../../base/tar.ts';
import type { TarEntry } from '../../../base/tar.ts';
import { ls, readlink, stat } from './listing.ts';
import { chmod, chown } from './owners.ts';
import type { Tool, ToolProcess } from '../../linux/process.ts';
import { noteUnknownContent, noteUnlisted } from './unknown-paths.ts';
import { expr, test } from './test-command.ts';
import { SYSTEM_TOOLS } from './system.ts';

const NOT_FOUND = 127;

const TOOLS: Readonly<Record<string, Tool>> = {
  ...SYSTEM_TOOLS,
  echo: (args, process) => print(process, echoText(args), ''),
  printf: (args, process) => print(process, runPrintf(args), ''),
  date,
  env: (_, process) => print(process, [...process.environment].map(([key, value]) => `${key}=${value}\n`).join(''), ''),
  printenv: (args, process) => printVariables(process, pathsOf(args)),
  test,
  '[': test,
  '[[': test,
  hostname,
  pwd: (_, process) => print(process, process.folder),
  seq: (args, process) => print(process, seq(pathsOf(args).map(Number)), ''),
  tar,
  expr,
  ...FILE_TOOLS,
  cat,
  ls,
  readlink,
  stat,
  chmod,
  chown,
  chgrp: chown,
  tail: (args, process, name) => (args.some((word) => /^-\w*[fF]/.test(word)) ? follow(process, args) : filtered(process, name, args)),
};

export function isTool(name: string): boolean {
  return Object.hasOwn(TOOLS, name) || Object.hasOwn(filters, name);
}

/** Runs a tool and returns its exit code, or undefined if there is no such tool. */
export function runTool(name: string, args: readonly string[], process: ToolProcess): number | undefined {
  if (Object.hasOwn(TOOLS, name)) return TOOLS[name]?.(args, process, name);
  return Object.hasOwn(filters, name) ? filtered(process, name, args) : undefined;
}

const filtered = (process: ToolProcess, name: string, args: readonly string[]): number =>
  filter(process, name, args, (path, text) =>
    changePaths(process, name, [path], (place) => process.files.write(place, text, process.nowUs)),
  );

/** Returns the host's own address and full name from /etc/hosts. */
function ownHostsEntry({ files, hostname, nowUs }: ToolProcess): readonly [string, string] {
  const lines = files.contentOf('/etc/hosts', nowUs)?.split('\n') ?? [];
  const [address = '127.0.0.1', name = hostname] = lines.map((line) => line.split('\t')).find((names) => names.includes(hostname)) ?? [];
  return [address, name];
}

function hostname(args: readonly string[], process: ToolProcess): number {
  const [wanted] = pathsOf(args);
  if (wanted !== undefined && !process.isCapable('SYS_ADMIN'))
    return printError(process, 'hostname: sethostname: Operation not permitted') ?? 1;
  const option = args.join('');
  const [address, name] = ownHostsEntry(process);
  const short = process.hostname.split('.')[0] ?? '';
  return print(process, /f/.test(option) ? name : /i/i.test(option) ? address : /s/.test(option) ? short : process.hostname);
}

function print(process: ToolProcess, text: string, end = '\n'): number {
  process.emit(text + end);
  return 0;
}

/** `printenv NAME` prints only the values, and exits with 1 if any is unset. */
function printVariables(process: ToolProcess, names: readonly string[]): number {
  if (names.length === 0) return runTool('env', names, process) ?? 0;
  const values = names.map((name) => process.environment.get(name));
  print(
    process,
    values
      .filter((value) => value !== undefined)
      .map((value) => `${value}\n`)
      .join(''),
    '',
  );
  return values.includes(undefined) ? 1 : 0;
}

// ---- archives ----

/** Supports `tar cf - PATH…` and `tar xf - [-C FOLDER]`, which kubectl cp runs, and a file in place of `-`. Nothing is compressed. */
export function tar(args: readonly string[], process: ToolProcess): number {
  if (!process.hasTar) {
    process.emit('sh: tar: not found\n', 'err');
    return NOT_FOUND;
  }
  const option = (args[0] ?? '').replace(/^-/, '');
  const change = args.indexOf('-C');
  const folder = change < 0 ? process.folder : absolute(args[change + 1] ?? '', process.folder);
  const archive = option.includes('f') && args[1] !== '-' ? args[1] : undefined;
  if (option.includes('x')) return unpack(process, folder, archive);
  const paths = args.slice(archive === undefined ? 1 : 2).filter((word, i, all) => word !== '-' && word !== '-C' && all[i - 1] !== '-C');
  return option.includes('c') ? pack(process, folder, paths, archive) : (printError(process, `tar: unsupported option ${option}`) ?? 1);
}

function unpack(process: ToolProcess, folder: string, archive: string | undefined): number {
  const { files, nowUs: beganUs } = process;
  const source = absolute(archive ?? '', process.folder);
  if (archive !== undefined && !files.exists(source, beganUs))
    return printError(process, `tar: can't open '${archive}': No such file or directory`) ?? 1;
  const text = archive === undefined ? readAll(process) : files.contentOf(source, beganUs);
  if (text === undefined) files.markUnknownContent(folder, beganUs);
  if (text === undefined || process.over) return 0;
  const entries = unpackTar(text);
  if (!entries) return printError(process, 'tar: invalid tar header checksum') ?? 1;
  const { nowUs } = process;
  const contents = new Map(entries.map(({ name, content }) => [absolute(name, folder), content]));
  return changePaths(process, 'tar', [...contents.keys()], (path) => {
    const content = contents.get(path);
    if (content === undefined) files.makeFolder(path, nowUs);
    else files.write(path, content, nowUs);
  });
}

/** Names what an archive of a path lacks: the entries and the contents that are not simulated. */
function noteOmissions(process: ToolProcess, path: string): void {
  const { files, nowUs } = process;
  if (files.isFolder(path, nowUs)) {
    noteUnlisted(process, path);
    for (const name of files.list(path, nowUs)) noteOmissions(process, absolute(name, path));
  } else if (files.contentOf(path, nowUs) === undefined) noteUnknownContent(process, path);
}

function pack(process: ToolProcess, folder: string, paths: readonly string[], archive: string | undefined): number {
  const { files, nowUs, startedUnixUs } = process;
  const entries: TarEntry[] = [];
  for (const path of paths) {
    const top = absolute(path, folder);
    if (!files.exists(top, nowUs))
      return printError(process, `tar: ${path}: No such file or directory\ntar: error exit delayed from previous errors`) ?? 1;
    const known = [top, ...files.below(top, nowUs)].filter((each) => files.isKnown(each, nowUs));
    if (known.length === 0) return printError(process, `tar: ${path}: Wheelhouse does not simulate the files in an image`) ?? 1;
    noteOmissions(process, top);
    // Like tar, keep names as given but strip leading slashes.
    for (const each of known)
      entries.push({
        name: `${path}${each.slice(top.length)}`.replace(/^\/+/, ''),
        content: files.isFolder(each, nowUs) ? undefined : (files.contentOf(each, nowUs) ?? ''),
      });
  }
  const text = packTar(entries, (startedUnixUs + nowUs) / 1_000_000);
  if (archive !== undefined) return changePaths(process, 'tar', [archive], (path) => files.write(path, text, nowUs));
  process.emit(text);
  return 0;
}
