// The output of a node's programs.
import type { ProgramProcess } from '../../linux/process.ts';

/** Prints a line, to stderr if the exit code is not 0, and returns the code. */
export function exitWith(process: ProgramProcess, line: string, code = 0): number {
  process.emit(`${line}\n`, code === 0 ? 'out' : 'err');
  return code;
}

export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** Prints a line to stderr, and returns the exit code of a program that succeeds all the same. */
export function warn(process: ProgramProcess, line: string): number {
  process.emit(`${line}\n`, 'err');
  return 0;
}

/** Returns the first option that is neither one of `letters` nor one of `longs`. */
export function unknownOption(given: readonly string[], letters: string, longs: readonly string[]): string | undefined {
  const isKnown = (word: string): boolean =>
    word.startsWith('--')
      ? longs.includes(word.slice(2).replace(/=.*/s, ''))
      : Array.from(word.slice(1)).every((letter) => letters.includes(letter));
  return given.find((word) => word.startsWith('-') && !isKnown(word));
}
