import { readFileSync } from 'node:fs';
import { decodeCharacters } from '#lib/base/decode-text.ts';
import { UsageError } from './users.ts';

/**
 * Reads a user's file, or with 0 the standard input, in any encoding that the page reads. Line ends stay, because they may be data.
 * A guessed encoding is reported on the standard error. Throws UsageError if the file is no text.
 */
export function readTextFile(file: string | 0): string {
  const name = file === 0 ? 'the standard input' : file;
  const decoded = decodeCharacters(readFileSync(file));
  if (!decoded) throw new UsageError(`${name} is not a text file. Save it as plain text in UTF-8.`);

  if (decoded.guessed !== undefined) console.error(`Wheelhouse read ${name} as ${decoded.guessed}. If it looks wrong, save it as UTF-8.`);
  return decoded.text;
}
