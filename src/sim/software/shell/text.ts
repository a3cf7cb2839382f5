// Text tools that read files or stdin and print all or part of them.
import { filesOf, filters, isInPlace, type Filter } from '../../../shell/programs/filters.ts';
import type { FilterResult } from '../../../shell/programs/filters.ts';
import { printError, unreadablePathError, pathsOf } from './arguments.ts';
import { absolute } from '../../linux/files.ts';
import { KernelFiles } from '../../linux/kernel-files.ts';
import type { ToolProcess } from '../../linux/process.ts';
import { notePartialFiles, noteUnknownContent } from './unknown-paths.ts';

/** Reads all of stdin. */
export function readAll(process: ToolProcess): string {
  let text = '';
  for (let part = process.chunk(); part !== undefined; part = process.chunk()) text += part;
  return text;
}

/** Reads a file, or stdin for '-'. */
export function readFileOrStdin(process: ToolProcess, path: string): string {
  if (path === '-') return readAll(process);
  const place = absolute(path, process.folder);
  const text = process.files.contentOf(place, process.nowUs) ?? readProcFile(place, process);
  if (text === undefined) noteUnknownContent(process, place);
  return text ?? '';
}

/** Returns commonly read /proc files: process command lines and machine information. */
function readProcFile(path: string, { machine }: ToolProcess): string | undefined {
  const [, pid, file] = /^\/proc\/(\d+)\/(cmdline|comm)$/.exec(path) ?? [];
  const command = (pid === undefined ? [] : machine.processes()).find((each) => String(each.pid) === pid)?.command.split(' ');
  if (command) return file === 'comm' ? `${command[0]?.split('/').at(-1)}\n` : command.map((word) => `${word}\0`).join('');
  if (path === '/proc/cpuinfo') return Array.from({ length: machine.cores }, (_, i) => `processor\t: ${i}\n\n`).join('');
  if (path !== '/proc/meminfo') return undefined;
  const sizes = {
    MemTotal: machine.memoryBytes,
    MemFree: machine.memoryBytes - machine.usedBytes * 1.5,
    MemAvailable: machine.memoryBytes - machine.usedBytes,
  };
  return Object.entries(sizes)
    .map(([name, bytes]) => `${`${name}:`.padEnd(16)}${String(Math.round(bytes / 1024)).padStart(8)} kB\n`)
    .join('');
}

/** Returns the readable paths and prints an error for each of the others. */
export function readable(process: ToolProcess, name: string, paths: readonly string[]): readonly string[] {
  return paths.filter((path) => {
    const place = absolute(path, process.folder);
    const isFolder = path !== '-' && process.files.isFolder(place, process.nowUs);
    return (
      printError(
        process,
        unreadablePathError(process, name, [path]) ?? (isFolder && name === 'cat' ? 'cat: read error: Is a directory' : undefined),
      ) === undefined
    );
  });
}

export function cat(args: readonly string[], process: ToolProcess): number {
  const paths = pathsOf(args);
  const found = readable(process, 'cat', paths);
  for (const path of found) process.emit(readFileOrStdin(process, path));
  notePartialFiles(process, found);
  if (paths.length > 0) return found.length < paths.length ? 1 : 0;
  for (let part = process.chunk(); part !== undefined; part = process.chunk()) process.emit(part);
  return 0;
}

/** These buffer their input until EOF, so `tail /dev/zero` exhausts memory. */
const BUFFERING_TOOLS = new Set(['tail', 'sort']);
const ENDLESS_FILE = /^\/dev\/(?:zero|u?random|full)$/;
/** These tools treat a missing file as a usage error. */
const USAGE_ERROR_TOOLS = new Set(['grep', 'egrep', 'sort']);
/** These tools process each file separately instead of concatenating them. */
const PER_FILE_TOOLS = /^(?:e?grep|wc|head|tail|sha256sum)$/;

type Change = (path: string, text: string) => number;

/** Separates `-ie` into its options. */
const withPatterns = (args: readonly string[]): readonly string[] =>
  args.flatMap((word) => (/^-[a-df-zA-Z]+e$/.test(word) ? [word.slice(0, -1), '-e'] : word));

/** `sed -i`. An invalid script leaves the file alone, and `-i.bak` keeps a copy. */
function editInPlace(process: ToolProcess, args: readonly string[], path: string, change: Change): number {
  const before = readFileOrStdin(process, path);
  const { text = '', error } = filters['sed']?.(args, before) ?? {};
  const suffix = args.map((word) => /^-(?:[nEr]*i|-in-place=)(.+)/.exec(word)?.[1]).find(Boolean);
  return printError(process, error) ?? ((suffix ? change(path + suffix, before) : 0) || change(path, text));
}

const GREP = /^e?grep$/;

export function filter(process: ToolProcess, name: string, given: readonly string[], change: Change): number {
  const args = GREP.test(name) && given.includes('-e') ? withPatterns(given) : given;
  if (!isInPlace(name, args)) return printFiltered(process, name, args, filters[name]);
  const paths = filesOf(name, args);
  const found = readable(process, name, paths);
  return found.reduce((code, path) => editInPlace(process, args, path, change) || code, found.length < paths.length ? 1 : 0);
}

/** Applies a filter to the files that its arguments name, or to stdin. */
export function printFiltered(process: ToolProcess, name: string, args: readonly string[], apply: Filter | undefined): number {
  const isGrep = GREP.test(name);
  const isDeep = isGrep && args.some((word) => /^-[a-zA-Z]*[rR]/.test(word));
  const named = filesOf(name, args);
  if (BUFFERING_TOOLS.has(name) && named.some((path) => ENDLESS_FILE.test(path))) {
    process.exhaustMemory();
    return 0;
  }
  const paths = isDeep ? (named.length > 0 ? named : ['.']).flatMap((path) => filesBelow(process, path)) : named;
  const found = readable(process, name, paths);
  const failed = found.length < paths.length ? (USAGE_ERROR_TOOLS.has(name) ? 2 : 1) : 0;
  if (failed > 0 && found.length === 0) {
    if (name === 'tail' && !process.hasGnuTools) printError(process, 'tail: no files');
    return failed;
  }
  const result =
    PER_FILE_TOOLS.test(name) && paths.length > 0
      ? filterEachFile(process, name, args, found, paths.length > 1 || (isDeep && paths[0] !== named[0]), apply)
      : filterConcatenated(process, apply, args, found);
  if (!result) return 0;
  process.emit(result.text);
  printError(process, result.error);
  if (!isGrep || result.exitCode !== 0) notePartialFiles(process, found);
  return failed || result.exitCode;
}

function filterConcatenated(
  process: ToolProcess,
  apply: Filter | undefined,
  args: readonly string[],
  paths: readonly string[],
): FilterResult | undefined {
  const text = paths.length > 0 ? paths.map((path) => readFileOrStdin(process, path)).join('') : readAll(process);
  return process.over ? undefined : apply?.(args, text);
}

const EMPTY_RESULT: FilterResult = { text: '', exitCode: 0 };
const WC_WIDTH = 9;

/** Runs the filter on each file and labels the output with the file's name. */
function filterEachFile(
  process: ToolProcess,
  name: string,
  args: readonly string[],
  paths: readonly string[],
  hasNames: boolean,
  apply: Filter | undefined,
): FilterResult {
  const texts = paths.map((path) => readFileOrStdin(process, path));
  const results = texts.map((text) => apply?.(args, text) ?? EMPTY_RESULT);
  const parts = results.map((result, i) => withFileHeader(name, args, paths[i] ?? '', result, hasNames));
  if (name === 'wc' && paths.length > 1)
    parts.push(withFileHeader(name, args, 'total', filters[name]?.(args, texts.join('')) ?? EMPTY_RESULT, true));
  const failed = results.find(({ error }) => error !== undefined);
  if (failed) return failed;
  const isHead = name === 'head' || name === 'tail';
  return { text: parts.join(isHead && hasNames ? '\n' : ''), exitCode: Math.min(...results.map(({ exitCode }) => exitCode)) };
}

function withFileHeader(name: string, args: readonly string[], path: string, { text, exitCode }: FilterResult, hasNames: boolean): string {
  const has = (letter: string): boolean => args.some((word) => /^-[a-zA-Z]+$/.test(word) && word.includes(letter));
  if (name === 'wc') return `${text.trimEnd().padStart(hasNames ? WC_WIDTH : 0)} ${path}\n`;
  if (name === 'sha256sum') return text.replace(/-\n$/, `${path}\n`);
  if (name === 'head' || name === 'tail') return hasNames ? `==> ${path} <==\n${text}` : text;
  if (has('l')) return exitCode === 0 ? `${path}\n` : '';
  return hasNames && !has('h') ? text.replaceAll(/[^\n]*\n/g, (line) => `${path}:${line}`) : text;
}

function filesBelow({ files, folder, nowUs }: ToolProcess, path: string): readonly string[] {
  const top = absolute(path, folder);
  if (!files.isFolder(top, nowUs)) return [path];
  return files
    .below(top, nowUs)
    .filter((each) => !files.isFolder(each, nowUs))
    .map((each) => `${path.replace(/\/$/, '')}${each.slice(top === '/' ? 0 : top.length)}`);
}

/** Prints data as it is appended. With -F, also waits for the file to appear. */
export function follow(process: ToolProcess, args: readonly string[]): number {
  const paths = filesOf('tail', args);
  const absent = unreadablePathError(process, 'tail', paths);
  const failed = printError(process, absent);
  if (failed !== undefined && !args.some((word) => /^-\w*F/.test(word))) return printError(process, 'tail: no files') ?? failed;
  const { files } = process;
  if (absent === undefined) process.emit(filters['tail']?.(args, paths.map((path) => readFileOrStdin(process, path)).join('')).text ?? '');
  if (files instanceof KernelFiles && paths.some((path) => files.isContainerLog(absolute(path, process.folder)))) {
    process.emit('tail: Wheelhouse cannot follow a container log file. Use kubectl logs -f instead.\n', 'err');
    return 1;
  }
  const changes = paths
    .flatMap((path) => files.changesAfter(absolute(path, process.folder), process.nowUs))
    .sort((a, b) => a.atUs - b.atUs);
  for (const [i, { atUs, change }] of changes.entries()) {
    process.advanceTime(atUs - process.nowUs);
    if (process.over) return 0;
    if (i === 0 && absent !== undefined) process.emit(`tail: ${paths.join(' ')} has appeared; following end of new file\n`, 'err');
    if (change.is === 'file') process.emit(change.content ?? '');
  }
  process.runForever();
  return 0;
}
