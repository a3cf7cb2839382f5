// Sets aside the commands that only show a pattern, such as `kubectl delete pods -l KEY=VALUE`.
//
// A placeholder for an object, such as `<pod-name>` or `POD_NAME`, makes no pattern, because fit/placeholders.ts fills it in.
import { ownWords } from '#app/terminal/verbs.ts';
import { hasPlaceholder } from '../fit/placeholders.ts';
import { type Draft, leadOf, offered } from './drafts.ts';
import { SHOWS_SYNTAX } from './phrases.ts';

const GENERIC_WORDS: ReadonlySet<string> = new Set(
  (
    'KEY VALUE VAL LABEL LABELS SELECTOR NAME TYPE KIND RESOURCE OBJECT NAMESPACE FILE FILENAME PATH DIR DIRECTORY IMAGE TAG PORT COUNT ' +
    'NUMBER REPLICAS COMMAND VERB FLAGS OPTIONS CONTEXT RELEASE CHART EFFECT FIELD FORMAT YOUR'
  ).split(' '),
);
const SELECTOR_FLAG = /^(?:-l|--selector|--labels|--field-selector)$/;
/** The flags whose values are the user's own data, and may be any word: `--from-literal=KEY=VALUE`. */
const DATA_FLAG = /^(?:--from-literal|--env|--set|-p|--patch|--overrides|-L|--sort-by|--template)$/;
/** Dots that stand for further items, as in `(FIRST,SECOND,...)` or `a=b ... c=d`. Those in `web-...` stand for a generated name. */
const FURTHER_ITEMS = /(?:^|[,( ])(?:\.{3}|…)(?:$|[,) ])/;
/** A selector of generic words in lower case: `key=value` or `label-key=label-value`. */
const GENERIC_SELECTOR = /^(?:label|(?:label[-_]?)?key)\d?!?==?(?:label[-_]?)?value\d?$/i;
const JUDGED_LENGTH_MAX = 2_000;

/** An argument, and the flag directly before it if there is one. */
interface Argument {
  readonly flag: string;
  readonly value: string;
}

/** Splits a script into the words of its simple commands. The body of a here-document and a comment are left out. */
function simpleCommandsOf(script: string): readonly (readonly string[])[] {
  const head = script.slice(0, JUDGED_LENGTH_MAX).replaceAll('\\\n', ' ').split('<<', 1).join();
  const commands: string[][] = [[]];

  for (const word of head.match(/#.*|[\n;|]|&&|(?:'[^']*'|"[^"]*"|[^\s;|])+/g) ?? []) {
    if (/^(?:[#\n;|>]|&&)/.test(word)) commands.push([]);
    else commands.at(-1)?.push(word);
  }
  return commands;
}

/** Lists the arguments of a cluster command, and none of any other: `-l 'a=b'` and `--selector=a=b` both have the value `a=b`. */
function argumentsOf(words: readonly string[]): readonly Argument[] {
  const program = words.findIndex((word) => /(?:^|\()(?:kubectl(?:\.exe)?|k|helm|minikube)$/.test(word));
  if (program < 0) return [];

  return ownWords(words.slice(program + 1)).map((word, index, all) => {
    const [, flag, value = word] = /^(--?[\w-]+)=(.*)$/.exec(word) ?? [];
    const previous = all[index - 1] ?? '';
    return { flag: flag ?? (/^-[\w-]+$/.test(previous) ? previous : ''), value: value.replaceAll(/["']/g, '') };
  });
}

/** Whether a word is in capitals and names a sort of thing: `KEY`, `LABEL_VALUE` or `NAME1`, but not `PROD` or `$NAME`. */
function isGenericWord(word: string): boolean {
  return /^[A-Z][A-Z\d_-]*$/.test(word) && word.split(/[\d_-]+/).some((part) => GENERIC_WORDS.has(part));
}

/** `DB_NAME=shop` and `DB_NAME-` set and remove a real variable, so only what follows `=` counts. */
function hasGenericValue(text: string): boolean {
  const values = text.split(',').map((item) => item.slice(item.indexOf('=') + 1));
  return values.flatMap((value) => value.split(/[\s/:()!=]+/)).some((word) => isGenericWord(word) && !word.endsWith('-'));
}

function isPatternArgument({ flag, value }: Argument, isLabelSet: (label: string) => boolean): boolean {
  if (DATA_FLAG.test(flag) || /^(?:custom-columns|jsonpath|go-template)|^[{[]/.test(value)) return false;
  if (FURTHER_ITEMS.test(value)) return true;
  if (!SELECTOR_FLAG.test(flag)) return hasGenericValue(value) && !hasPlaceholder(` ${value}`);

  const hasOpenKey = /^[<[{]/.test(value) || /<[\w -]*(?:key|value|label)[\w -]*>/i.test(value);
  const hasGenericLabel = value.split(',').some((label) => GENERIC_SELECTOR.test(label) && !isLabelSet(label));
  return hasOpenKey || hasGenericValue(value) || hasGenericLabel;
}

export function withoutPatterns(parts: readonly Draft[]): readonly Draft[] {
  // Some authors do give their objects the label `key=value`.
  const settings = parts
    .flatMap((part) => (part.kind === 'code' || (part.kind === 'command' && /\s(?:label|run)\s|<</.test(part.text)) ? part.text : []))
    .join('\n');
  const isLabelSet = (label: string): boolean => settings.includes(label) || settings.includes(label.replace('=', ': '));

  return parts.map((part, index) => {
    if (part.kind !== 'command') return part;

    const given = simpleCommandsOf(part.text).flatMap(argumentsOf);
    const isShownAsSyntax = SHOWS_SYNTAX.test(leadOf(parts, index)) && given.some(({ value }) => hasPlaceholder(` ${value}`));
    return isShownAsSyntax || given.some((each) => isPatternArgument(each, isLabelSet)) ? offered(part, 'synopsis') : part;
  });
}
