// Makes one slip in a sound manifest or command, as people do when they type or paste.
import type { Json, JsonObject } from '#lib/base/json.ts';

/** Returns an integer from 0 up to, but not including, `count`. */
export type Draw = (count: number) => number;

export interface Mutation {
  readonly kind: string;
  readonly text: string;
  /** The first and the last changed line, counted from 1. */
  readonly lines: readonly [first: number, last: number];
}

type Change = (text: string) => string;

const fullWidth: Change = (text) => String.fromCodePoint((text.codePointAt(0) ?? 0) + 0xfee0);

/** Each returns the line as it was if the slip cannot be made there. */
const LINE_SLIPS: Readonly<Record<string, Change>> = {
  fullWidthColon: (line) => line.replace(/:(?: |$)/, '：'),
  fullWidthComma: (line) => line.replace(/(?<=\[[^ ]*), /, '，'),
  fullWidthDigit: (line) => line.replace(/\d/, fullWidth),
  curlyQuotes: (line) => line.replace(/(["'])(.*?)\1/, '“$2”'),
  longDash: (line) => line.replace('-', '–'),
  zeroWidth: (line) => line.replace(/\w\b/, '$&\u200b'),
  noBreakSpace: (line) => line.replace(' ', '\u00a0'),
  tab: (line) => line.replace(/^ {2}/, '\t'),
  oneLeft: (line) => line.replace(/^ /, ''),
  twoLeft: (line) => line.replace(/^ {2}/, ''),
  oneRight: (line) => line.replace(/^(?!---)/, ' '),
  twoRight: (line) => line.replace(/^(?!---)/, '  '),
  lostIndentation: (line) => line.trimStart(),
  extraDash: (line) => line.replace(/^( *) {2}(?=\w)/, '$1- '),
  insertedDash: (line) => line.replace(/^( +)(?=\w)/, '$1- '),
  missingDash: (line) => line.replace(/^( *)- /, '$1  '),
  deletedDash: (line) => line.replace(/^( *)- /, '$1'),
  missingSpace: (line) => line.replace(': ', ':'),
  emptyList: (line) => line.replace(/:$/, ': []'),
  emptyObject: (line) => line.replace(/:$/, ': {}'),
  star: (line) => line.replace(/(verbs|resources): \[.*\]/, '$1: [*]').replace(/["'](\*[^"']*)["']/, '$1'),
  oneStringCommand: (line) =>
    line.replace(/command: \[(.*,.*)\]/, (_, words: string) => `command: ["${words.replaceAll(/["',\\]/g, '')}"]`),
  milliMemory: (line) => line.replace(/(memory: \d+)Mi/, '$1m'),
  bareMemory: (line) => line.replace(/(memory: \d+)Mi/, '$1'),
  misspeltImage: (line) => line.replace(/(image: \w)(\w)(\w)(?=\w{2,}(?::|$))/, '$1$3$2'),
};

const FILE_SLIPS: Readonly<Record<string, Change>> = {
  flat: (text) => text.replaceAll(/^ +/gm, ''),
  lineNumbers: (text) =>
    text
      .split('\n')
      .map((line, index) => `${index + 1} ${line}`)
      .join('\n'),
  copyCode: (text) => `yaml\nCopy code\n${text}`,
  missingSeparator: (text) => text.replace(/\n---\n(?:#.*\n)*/, '\n'),
  dottedKey: (text) => text.replace(/^metadata:\n {2}(name: .*\n)(?! )/m, 'metadata.$1'),
  matchLabels: (text) => text.replace(/^( {2}selector:\n)( {4}app: .*\n)(?! {4})/m, '$1    matchLabels:\n  $2'),
  equalsSelector: (text) => text.replace(/^( {2}selector:)\n {4}app: (.*\n)(?! {4})/m, '$1 app=$2'),
};

const COMMAND_SLIPS: Readonly<Record<string, Change>> = {
  prompt: (line) => `$ ${line}`,
  rootPrompt: (line) => `[root@master ~]# ${line}`,
  longDash: (line) => line.replace(/ --?(?=[a-z])/, ' –'),
  fullWidthSign: (line) => line.replace(/[=:/]/, fullWidth),
  fullWidthDigit: (line) => line.replace(/\d/, fullWidth),
  curlyQuotes: (line) => line.replace(/'(.*?)'/, '‘$1’'),
  zeroWidth: (line) => line.replace(/ \w+/, '$&\u200b'),
};

function changedLines(before: readonly string[], after: readonly string[]): Mutation['lines'] {
  const first = after.findIndex((line, index) => line !== before[index]) + 1;
  const last = after.findLastIndex((line, index) => line !== before[index - after.length + before.length]) + 1;
  return [first, Math.max(first, last)];
}

/** Draws the kind first and then the place, so that rare kinds are tried as often as common ones. */
function choose(text: string, kinds: readonly (readonly [string, readonly string[]])[], draw: Draw): Mutation {
  const possible = kinds.filter(([, texts]) => texts.some((each) => each !== text));
  const [kind = '', texts = []] = possible[draw(possible.length)] ?? [];
  const mutated = texts[draw(texts.length)] ?? text;
  return { kind, text: mutated, lines: changedLines(text.split('\n'), mutated.split('\n')) };
}

export function mutateFile(text: string, draw: Draw): Mutation {
  const lines = text.split('\n');
  const everywhere = (change: Change): readonly string[] =>
    lines.flatMap((line, index) => (/^\s*(?:#|$)/.test(line) || change(line) === line ? [] : lines.with(index, change(line)).join('\n')));
  const inLines = Object.entries(LINE_SLIPS).map(([kind, change]) => [kind, everywhere(change)] as const);
  const inFile = Object.entries(FILE_SLIPS).map(([kind, change]) => [kind, [change(text)]] as const);
  return choose(text, [...inLines, ...inFile], draw);
}

export function mutateCommand(line: string, draw: Draw): Mutation {
  return choose(
    line,
    Object.entries(COMMAND_SLIPS).map(([kind, change]) => [kind, [change(line)]]),
    draw,
  );
}

const FORMS: readonly Json[] = [null, 1, true, '*', [], ['a'], {}, { a: 'b' }];

/** Lists the copies of a document in which one value has another form. */
export function withOtherForms(json: Json): readonly Json[] {
  if (json === null || typeof json !== 'object') return FORMS;

  const replace = (key: string, value: Json): Json =>
    Array.isArray(json) ? json.with(Number(key), value) : { ...(json as JsonObject), [key]: value };
  return [...FORMS, ...Object.entries(json).flatMap(([key, value]) => withOtherForms(value ?? null).map((other) => replace(key, other)))];
}
