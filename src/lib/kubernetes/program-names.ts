// Judges the name of a program without knowing its image.

/** Why no image has a program of some name. `shellWord` includes operators, and assignments such as `PORT=80`. */
export type ImpossibleName = 'option' | 'commandLine' | 'shellWord' | 'curlyQuotes';

/** Unlike `test`, `echo` and `kill`, these words of the shell have no program of the same name. */
const SHELL_WORDS: ReadonlySet<string> = new Set(
  '. : [[ ! { && || | ; case cd eval exec exit export for if return set source trap unset until while'.split(' '),
);
const ASSIGNMENT = /^[A-Za-z_]\w*=/;
/** A path such as `/opt/Team Server/run` has a space, and may still exist. */
const FOLDER_WITH_SPACE = /^\/\S*(?: [A-Z]\w*)+\/\S+$/;

export function impossibleName(program: string): ImpossibleName | undefined {
  if (/^[“”‘’]/.test(program)) return 'curlyQuotes';
  if (program.startsWith('-')) return 'option';
  if (/\s/.test(program)) return FOLDER_WITH_SPACE.test(program) ? undefined : 'commandLine';
  return SHELL_WORDS.has(program) || ASSIGNMENT.test(program) ? 'shellWord' : undefined;
}
