// Recognises a prompt by its shape: a few words that say who and where the user is, and then a sign.
import { isProgram, readsAsCommand } from './command-lines.ts';

export interface PromptedLine {
  /** Empty if the line has none. */
  readonly prompt: string;
  readonly rest: string;
}

const PROMPT_LENGTH_MAX = 160;
/** The most words before the sign, not counting those in brackets. */
const WORDS_MAX = 4;

/** A sign ends a prompt before a space, at the line's end, or directly before a program's name. */
const SIGN = /[$#%>❯›λ»▶](?= |$|[a-z])/gu;
const BRACKETED = /\[[^\]]*\]+|\([^)]*\)/g;
/** A user at a host, a folder, or a shell's version: the things that a prompt shows and a sentence does not end with. */
const PLACE = /\w@[\w.-]|(?:^|[ :])[~/]|^(?:ba|z)?sh-\d/;
const WINDOWS_PROMPT = /^(?:\(\S+\) )?(?:PS )?[A-Z]:\\[^>]*>|^PS ?[^\s>]*>/;
/** `mysql>`, `127.0.0.1:6379>`, `MariaDB [shop]>` and `postgres=#`. */
const CLIENT_PROMPT = /^\w[\w.:-]*(?: \[[^\]]*\])?(?:>|=#)$/;
/** The names of a Python environment or a kubectl context, which stand before any theme's prompt. */
const ENVIRONMENT = /^(?:\(\S+\) ){1,3}(?!\()/;
/** Some themes begin with an arrow or a corner, and end with no sign. */
const LEADING_SYMBOL = /^[\p{So}\p{Sm}](?<![ -~])\s/u;

/** Whether a text that ends with a sign is a prompt whatever follows it. Other texts are prompts only before a known program. */
function isDistinctive(prompt: string): boolean {
  const before = prompt.slice(0, -1);
  // A lone `#` may begin a comment, and a lone `>` a quote.
  if (before === '') return prompt !== '#' && prompt !== '>';
  if (prompt.endsWith('>') || prompt.endsWith('=#')) return CLIENT_PROMPT.test(prompt) || /\w@[\w.-]+ [~/]\S*>$/.test(prompt);
  // `/etc/hosts  # names` is a path with a comment.
  if (/ {2}#$/.test(prompt)) return false;
  return PLACE.test(before) || /^(?:\(\S+\) |[\w.-]+ |[└╰]─+)[$❯]$/.test(prompt);
}

function mayBePrompt(before: string): boolean {
  const outside = before.replaceAll(BRACKETED, '');
  const words = outside.split(' ').filter((word) => word !== '');
  const isCommand = isProgram(words[0] ?? '') && before !== words[0];
  return words.length <= WORDS_MAX && !isCommand && !/^\.{1,2}\/|["'`|<,;#{}*]|=.| -|: |[[(]/.test(outside);
}

function promptWithSign(text: string): string | undefined {
  for (const { index } of text.slice(0, PROMPT_LENGTH_MAX).matchAll(SIGN)) {
    const [prompt, rest] = [text.slice(0, index + 1), text.slice(index + 1)];
    if (!mayBePrompt(prompt.slice(0, -1)) || prompt === '#') continue;

    const isSetApart = !/^[a-z]/.test(rest) || prompt.at(-2) === ']';
    if (readsAsCommand(rest) || (isSetApart && isDistinctive(prompt))) return prompt;
  }
  return undefined;
}

/** Takes the words before the first known program, as in `➜  lab git:(main) ✗ kubectl get pods`. A folder may have a program's name. */
function promptWithoutSign(text: string): string | undefined {
  const environment = ENVIRONMENT.exec(text)?.[0];
  if (environment !== undefined) {
    const prompt = promptWithoutSign(text.slice(environment.length));
    return prompt === undefined ? undefined : environment + prompt;
  }
  if (!LEADING_SYMBOL.test(text)) return undefined;

  const starts = [...text.slice(0, PROMPT_LENGTH_MAX).matchAll(/(?<=\s)\S/g)].slice(0, WORDS_MAX).map(({ index }) => index);
  const isArrow = text.startsWith('➜');
  // Oh My Zsh puts two spaces and the folder after its arrow.
  const candidates = text.startsWith('➜  ') && starts.length > 1 ? [...starts.slice(1), ...starts.slice(0, 1)] : starts;
  const start = candidates.find(
    (index) => readsAsCommand(text.slice(index)) && (isArrow || /^(?:kubectl|k|helm) /.test(text.slice(index))),
  );
  return start === undefined ? undefined : text.slice(0, start);
}

/** Splits `(base) anna@laptop:~$ kubectl get pods` into its prompt and its command. A lone `#` may begin a comment, and is left alone. */
export function splitPrompt(line: string): PromptedLine {
  const text = line.trimStart();
  const prompt = WINDOWS_PROMPT.exec(text)?.[0] ?? promptWithSign(text) ?? promptWithoutSign(text) ?? '';
  return { prompt: prompt.trimEnd(), rest: text.slice(prompt.length).trimStart() };
}

/** Returns the cluster command at the end of a line whose beginning may be a prompt of an unknown shape. */
export function commandAfterUnknownPrompt(line: string): string | undefined {
  const start = line.slice(0, PROMPT_LENGTH_MAX).search(/(?<=\S\s+)(?:kubectl|helm|minikube) /);
  const command = start < 0 ? '' : line.slice(start);
  return readsAsCommand(command) && !readsAsCommand(line) ? command : undefined;
}

/** Returns the `anna@laptop` of a prompt, or else the whole prompt. Its folder changes from line to line. */
export const hostOfPrompt = (prompt: string): string => /[\w.-]+@[\w.-]+/.exec(prompt)?.[0] ?? prompt;

/** Whether a prompt looks like that of a shell in a container, or of a database's client. */
export function isInnerPrompt(prompt: string): boolean {
  // `/ #`, `/usr/share $`, `bash-5.2#` and `[ root@curl:/ ]$`
  const isSmallShell = /^(?:\/[\w./-]*|~) [#$]$|^(?:ba)?sh-\d|^\[ \w+@/.test(prompt);
  // `root@web-5d9f8-x2k4j:/#`. A machine's prompt mostly has its home directory there.
  const isOutsideHome = /^\w+@[\w.-]+:\/(?!home|root|opt|etc\/kubernetes)/.test(prompt);
  return isSmallShell || isOutsideHome || (CLIENT_PROMPT.test(prompt) && !WINDOWS_PROMPT.test(prompt));
}
