// Path arguments of the simulated tools, and their errors for missing paths.
import { absolute } from '../../linux/files.ts';
import type { ToolProcess } from '../../linux/process.ts';

export const pathsOf = (args: readonly string[]): readonly string[] => args.filter((word) => !word.startsWith('-'));

/** Prints the message to stderr and returns exit code 1. Returns undefined if there is no message. */
export function printError(process: ToolProcess, message: string | undefined): number | undefined {
  if (message === undefined) return undefined;
  process.emit(`${process.reword?.(message) ?? message}\n`, 'err');
  return 1;
}

/** These tools do not open the file, so they need no read permission. */
const NO_READERS = new Set(['stat', 'chmod', 'chown', 'chgrp', 'mv', 'rm']);

/** Returns a tool's error for the first path that is missing or unreadable. */
export function unreadablePathError({ files, nowUs, folder }: ToolProcess, name: string, paths: readonly string[]): string | undefined {
  const isThere = (path: string): boolean => files.exists(absolute(path, folder), nowUs);
  const mayRead = (path: string): boolean => NO_READERS.has(name) || files.mayRead(absolute(path, folder), nowUs);
  const path = paths.find((each) => each !== '-' && !(isThere(each) && mayRead(each)));
  if (path === undefined) return undefined;
  const problem = isThere(path) ? 'Permission denied' : 'No such file or directory';
  return name === 'cat' || name === 'tail' || name === 'stat'
    ? `${name}: can't ${name === 'stat' ? 'stat' : 'open'} '${path}': ${problem}`
    : `${name}: ${path}: ${problem}`;
}
