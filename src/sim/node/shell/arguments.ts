// The paths that small programs are given, and what they say of those that are not there.
import { absolute } from './files.ts';
import type { ToolProcess } from './process.ts';

export const pathsOf = (args: readonly string[]): readonly string[] => args.filter((word) => !word.startsWith('-'));

/** 1 with a message on the error stream; undefined if there is nothing to complain of. */
export function complain(process: ToolProcess, message: string | undefined): number | undefined {
  if (message === undefined) return undefined;
  process.emit(`${message}\n`, 'err');
  return 1;
}

/** They look at a file without opening it. */
const NO_READERS = new Set(['stat', 'chmod', 'chown', 'chgrp', 'mv', 'rm']);

/** What a program says of the first path that is not there, or that it may not read. */
export function missing({ files, nowUs, folder }: ToolProcess, name: string, paths: readonly string[]): string | undefined {
  const isThere = (path: string): boolean => files.exists(absolute(path, folder), nowUs);
  const mayRead = (path: string): boolean => NO_READERS.has(name) || files.mayRead(absolute(path, folder), nowUs);
  const path = paths.find((each) => each !== '-' && !(isThere(each) && mayRead(each)));
  if (path === undefined) return undefined;
  const problem = isThere(path) ? 'Permission denied' : 'No such file or directory';
  return name === 'cat' || name === 'tail' || name === 'stat'
    ? `${name}: can't ${name === 'stat' ? 'stat' : 'open'} '${path}': ${problem}`
    : `${name}: ${path}: ${problem}`;
}
