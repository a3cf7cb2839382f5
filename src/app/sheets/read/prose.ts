// Tidies a sheet's prose, and finds the code that stands in it without a fence.
import type { Command, Unused } from '../sheet.ts';
import { type Block, type ProseBlock, codeBlockOf } from './blocks.ts';
import { isClusterCommand, isSynopsis, looksPrinted, mightBeCommand, readsAsCommand, withoutRemark } from './command-lines.ts';
import { RUN_MARK } from './dialects/killercoda.ts';
import { type Passage, type Sentence, commandAt, offered } from './drafts.ts';
import { linksIn, plainWords, withoutTags } from './markup.ts';
import { splitPrompt } from './prompts.ts';
import { type Source, type SourceLine, findLine, indentOf, isBlank, shifted } from './source.ts';

/** Finds the commands within a paragraph. `nextCode` has the lines of the code block that follows its prose, if one does. */
export type InlineReader = (paragraph: Source, nextCode: readonly string[]) => readonly (Command | Unused)[];

/** Captures inline code, and a mark such as {{exec}} after it. */
const INLINE_CODE = /(?<!`)(`{1,3})([^`]+)\1(\{\{[^{}]*\}\})?/g;
export const LINE_START = /^[\s>]*(?:(?:[-*+]\s|\d+[.)、])\s*)?/;
const LIST_ITEM = /^[\s>]*(?:[-*+]|\d+[.)])\s/;
const SENTENCE_END = /(?<=[.!?]\*{0,2})(?=\s+[A-Z`*[])|(?<=[。！？；])/;
const YAML_LINE = /^\s*(?:[\w."'/-]+:(?: |$)|- |#)|^\s{2}/;
export const LINE_LENGTH_MAX = 2_000;

/** Whether a line belongs to a sentence that runs over several lines. */
function isWithinSentence(lines: Source, index: number): boolean {
  const [before = '', own = '', after = ''] = [-1, 0, 1].map((offset) => lines[index + offset]?.text ?? '');
  const isLedInto = !LIST_ITEM.test(own) && /\b(?:a|the|with|using|use|like|as|of|and|or|not run|,)$/i.test(before.trimEnd());
  const isContinued = /^\s*(?:[,.，。]|(?:to|and|or|which|that|if|is|will|command|instead|for|in)\b(?!.*;))/.test(after);
  return isLedInto || isContinued;
}

/** Returns the code of a line that has nothing but code in backticks, such as `ls` for "1. **`ls`**". Empty for any other line. */
export function loneCodeOf(text: string): string {
  const bare = withoutTags(text).replace(LINE_START, '').trimEnd();
  return /^\*{0,2}(`{1,3})([^`]+)\1\*{0,2}$/.exec(bare)?.[2]?.trim() ?? '';
}

/** Returns the code of a line that has nothing but a command in backticks. */
function loneInlineCode(text: string): string | undefined {
  const code = loneCodeOf(text);
  const { rest } = splitPrompt(code);
  const isMention = !rest.includes(' ') || (rest.startsWith('kubectl ') && !isWholeCommand(rest));
  return readsAsCommand(rest) && !isMention ? code : undefined;
}

/** Whether a line is a command that lacks any mark of code. */
export function isBareCommand(text: string): boolean {
  const { prompt, rest } = splitPrompt(text.replace(/^\s*> /, ''));
  const command = withoutRemark(rest);
  const isSentence = /[,，。：:]$|[a-z]\.$|`|\p{Script=Han}|\b(?:is|to|the|will|command)\b /u.test(command.replace(/\s#.*/, ''));
  if (!readsAsCommand(command)) return false;
  return prompt !== '' || (!isSentence && (isClusterCommand(command) || indentOf(text) >= 4));
}

/** Returns the number of lines of code that begin at a line: a command with its further lines and its output, or a manifest. */
function bareCodeLength(lines: Source, start: number): number {
  const first = lines[start]?.text ?? '';
  if (/^\s*apiVersion: \S+\s*$/.test(first)) {
    const isYaml = (text: string): boolean => indentOf(text) >= indentOf(first) && YAML_LINE.test(text.slice(indentOf(first)));
    return findLine(lines, start, ({ text }) => !isBlank(text) && !isYaml(text)) - start;
  }
  if (!isBareCommand(first) || isWithinSentence(lines, start)) return 0;

  const hasPrompt = splitPrompt(first).prompt !== '';
  const isCode = (text: string): boolean => hasPrompt || first.includes('<<') || looksPrinted(text) || readsAsCommand(text);
  let end = start + 1;
  while (!isBlank(lines[end]?.text) && (lines[end - 1]?.text.endsWith('\\') || isCode(lines[end]?.text ?? ''))) end++;
  return end - start;
}

/** Splits prose at the code that has lines of its own. */
export function withUnfencedCode({ lines }: ProseBlock): readonly Block[] {
  const blocks: Block[] = [];
  let proseStart = 0;

  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] as SourceLine;
    if (line.text.length > LINE_LENGTH_MAX || isBlank(line.text)) continue;

    const inline = line.text.includes('`') || line.text.includes('<code>') ? loneInlineCode(line.text) : undefined;
    const isAlone = inline !== undefined && !isWithinSentence(lines, index);
    const bare = lines.slice(index, index + bareCodeLength(lines, index));
    const code = isAlone ? [{ ...line, text: inline }] : bare.map((each) => ({ ...each, text: each.text.replace(/^\s*> /, '') }));
    if (code.length === 0) continue;

    blocks.push({ kind: 'prose', lines: lines.slice(proseStart, index) }, ...codeBlockOf(code, '', RUN_MARK.test(line.text)));
    proseStart = index + code.length;
    index = proseStart - 1;
  }
  return [...blocks, { kind: 'prose', lines: lines.slice(proseStart) }];
}

/** "`kubectl get` lists objects" and "`helm install`" only name a command. */
function isWholeCommand(text: string): boolean {
  const words = text.split(/\s+/);
  if (/ -[fk]$/.test(text)) return false;
  if (/^(?:kubectl|k) (?:version|cluster-info|api-\w+|proxy|events)$|^minikube \w+$|^helm (?:list|ls)$/.test(text)) return true;
  if (/^(?:kubectl|k) (?:rollout|set|config|create|auth) [a-z-]+$/.test(text)) return /config (?:view|get-|current-)/.test(text);
  return words.length > (/^(?:kubectl|k|helm|docker|git|kubeadm) /.test(text) ? 2 : 1);
}

/** A command within a sentence is only offered, unless the author has marked it to be run. */
export function inlineCommands(paragraph: Source): readonly (Command | Unused)[] {
  return paragraph.flatMap(({ text: written, line, aside }) => {
    const markdown = written.length > LINE_LENGTH_MAX ? '' : written.replaceAll(/<code>([^<>`]+)<\/code>/g, '`$1`');
    const bare = markdown.replace(LINE_START, '').trim();
    const isLooseCommand = !/[`:：]|\p{Script=Han}/u.test(bare.replaceAll(/\S:\S/g, '')) && readsAsCommand(bare) && mightBeCommand(bare);
    if (isLooseCommand) return [offered(commandAt(line, bare), 'unclear')];

    return [...markdown.matchAll(INLINE_CODE)].flatMap(({ 2: code = '', 3: mark = '' }): readonly (Command | Unused)[] => {
      const { prompt, rest } = splitPrompt(code.trim());
      const command = commandAt(line, rest, prompt);
      if (RUN_MARK.test(mark)) return [aside ? offered(command, aside) : command];
      return readsAsCommand(rest) && isWholeCommand(rest) && !isSynopsis(rest) ? [offered(command, 'inSentence')] : [];
    });
  });
}

function paragraphsOf(lines: Source): readonly Source[] {
  const paragraphs: SourceLine[][] = [];
  for (const [index, line] of lines.entries()) {
    const previous = lines[index - 1];
    const begins = !isBlank(line.text) && (isBlank(previous?.text) || LIST_ITEM.test(line.text));
    if (begins || !previous) paragraphs.push([]);
    paragraphs.at(-1)?.push(line);
  }
  return paragraphs;
}

function sentencesOf(paragraph: Source): readonly Sentence[] {
  // The rows of a table are no sentences.
  const markdown = paragraph.map(({ text }) => (/^\s*\|/.test(text) ? '' : text.replace(LINE_START, ''))).join('\n');
  let row = 0;
  return markdown.split(SENTENCE_END).flatMap((written) => {
    const line = paragraph[row + Number(/^ *\n/.test(written))]?.line ?? 0;
    row += written.split('\n').length - 1;
    const text = plainWords(written);
    return text === '' ? [] : { line, text, links: linksIn(written) };
  });
}

/** The text after a code block in a list is still indented, which alone would make it code. */
function passageOf(paragraphs: readonly Source[]): readonly Passage[] {
  const lines = paragraphs.flat();
  const first = lines.find(({ text }) => !isBlank(text));
  const markdown = lines.map(({ text }) => shifted(withoutTags(text), -indentOf(first?.text ?? ''))).join('\n');
  if (/^[\s>]*$/.test(markdown)) return [];
  return [{ kind: 'prose', markdown: markdown.trim(), sentences: paragraphs.flatMap(sentencesOf), aside: first?.aside }];
}

/** The commands within a paragraph follow it. */
export function proseParts(
  { lines }: ProseBlock,
  next: Block | undefined,
  commandsIn: InlineReader,
): readonly (Passage | Command | Unused)[] {
  const parts: (readonly (Passage | Command | Unused)[])[] = [];
  let pending: Source[] = [];
  const flush = (): void => {
    parts.push(passageOf(pending));
    pending = [];
  };

  for (const paragraph of paragraphsOf(lines)) {
    if (paragraph[0]?.aside !== pending[0]?.[0]?.aside) flush();
    pending.push(paragraph);

    const commands = commandsIn(paragraph, next?.kind === 'code' ? next.lines : []);
    if (commands.length > 0) flush();
    parts.push(commands);
  }
  flush();
  return parts.flat();
}
