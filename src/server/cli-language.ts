// The `--lang` flag of the commands.
import { LANGUAGES, type Language, closestLanguage } from '#lib/base/languages.ts';
import { UsageError } from './users.ts';

export const LANG_USAGE = `--lang ${LANGUAGES.join('|')}`;

/** Reads the flag's value. Without one, the shell's locale decides, such as `LANG=zh_CN.UTF-8`. */
export function chosenLanguage(flag: string | undefined, locale = process.env['LANG'] ?? ''): Language {
  if (flag === undefined) return closestLanguage(locale.replace(/[.@].*/, '').replace('_', '-'));

  const language = LANGUAGES.find((each) => each === flag);
  if (!language) throw new UsageError(`--lang ${flag}: expected ${LANGUAGES.join(' or ')}`);
  return language;
}
