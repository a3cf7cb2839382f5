// Compatibility code: a part of the reader of release 1.4.0. Do not change what it finds; see parse.ts.
// Tidies a sheet's prose, and finds the commands that stand in it.
import type { Command, Prose } from './parts.ts';
import { type Block, RUN_MARK, indentOf } from './blocks.ts';
import { isClusterCommand, readsAsCommand, splitPrompt, withoutRemark } from './command-lines.ts';

const TAG_NAMES =
  'a b big blockquote br center code dd details div dl dt em embed figcaption figure font h[1-6] hr i iframe img kbd li mark object ol p ' +
  'section small source span strong sub summary sup svg table tbody td th thead tr u ul video';
/** Other words in angle brackets, such as `<pod-name>`, are text. */
const TAG = new RegExp(String.raw`</?(?:${TAG_NAMES.replaceAll(' ', '|')})(?:\s[^<>]*)?/?>|<!--[^<>]*-->`, 'gi');
/** The components of a slide tool, such as `<v-click>`, `<Arrow />` and `<note kind="tip">`, and any closing tag. */
const COMPONENT = /<v-[^<>]*>|<\/[\w-]+>|<[\w-]+ *\/>|<[\w-]+ [\w:-]+="[^<>]*>/g;
/** The marks of site generators and slide tools: `{{copy}}`, `{{< note >}}`, `{% raw %}`, `.lab[`, a lone `]`, `???` and `:::tip`. */
const DIRECTIVE = /(?<=`)\{\{[^{}]*\}\}|\{\{[<%][^{}]*\}\}|\{%[^{}]*%\}|^\.[a-z-]+\[|^(?:\]|\?{3}|:{3}.*)$/g;
const INLINE_CODE = /(`+)([^`]+)\1(\{\{[^{}]*\}\})?/g;
/** The words before a command that the reader is to run. */
const INVITATION = /(?:\b(?:run|execute|type|enter|try)(?: the command)?|(?:执行|运行|输入)(?:命令)?)\s*$|[:：]\s*$/i;
const LINE_START = /^[\s>]*(?:(?:[-*+]|\d+[.)、])\s*)?/;
const INLINE_LENGTH_MAX = 2_000;

/** Code in backticks keeps its tags. */
export function withoutTags(text: string): string {
  const pieces = text
    .split(/(`[^`]*`)/)
    .map((piece, index) => (index % 2 === 1 ? piece : piece.replaceAll(TAG, '').replaceAll(COMPONENT, '')));
  return pieces.join('').replaceAll(DIRECTIVE, '');
}

/** Returns Markdown's words without its marks, for a title or a quoted sentence. */
export function plainWords(markdown: string): string {
  return withoutTags(markdown.slice(0, INLINE_LENGTH_MAX))
    .replaceAll(/!?\[([^[\]]*)\]\([^()]*\)/g, '$1')
    .replaceAll(/\*+|`+|\{#[\w-]+\}| #+$|\\(?=\W)/g, '')
    .trim();
}

/** Lists the commands in backticks that are meant to be run. A mention such as "`kubectl get` lists objects" is not. */
function inlineCommands(line: string): readonly { readonly text: string; readonly isAlone: boolean }[] {
  if (line.length > INLINE_LENGTH_MAX || line.trimStart().startsWith('|')) return [];

  return [...line.matchAll(INLINE_CODE)].flatMap(({ 0: whole, 2: code = '', 3: mark = '', index }) => {
    const text = splitPrompt(code.trim()).rest;
    const before = line.slice(0, index).replace(LINE_START, '').replaceAll('*', '');
    const isAlone = before === '' && /^[\s*]*$/.test(withoutTags(line.slice(index + whole.length)));
    const isWhole = isClusterCommand(text) && text.split(' ').length > 2;
    const isMeant = readsAsCommand(text) && (isAlone ? text.includes(' ') : isWhole && INVITATION.test(before));
    return RUN_MARK.test(mark) || isMeant ? { text, isAlone } : [];
  });
}

/** Returns the command of a line that has nothing else, and lacks any mark of code. */
function bareCommand(line: string): Pick<Command, 'prompt' | 'text'> | undefined {
  const { prompt, rest } = splitPrompt(withoutTags(line).replace(/^\s*> /, ''));
  const text = withoutRemark(rest);
  const isSentence = /[,，。：:]$|[a-z]\.$|`|\p{Script=Han}|\b(?:is|to|the|will|command)\b /u.test(text);
  return readsAsCommand(text) && (prompt !== '' || (text.startsWith('kubectl ') && !isSentence)) ? { prompt, text } : undefined;
}

/** The text after a code block in a list is still indented, which alone would make it code. */
function withoutListIndent(lines: readonly string[]): readonly string[] {
  const first = lines.find((line) => line.trim() !== '') ?? '';
  return lines.map((line) => line.slice(Math.min(indentOf(first), indentOf(line))));
}

/** A command within a sentence follows its paragraph. One that is alone on its line takes the line's place. */
export function proseParts({ line: firstLine, lines }: Extract<Block, { readonly kind: 'prose' }>): readonly (Prose | Command)[] {
  const parts: (Prose | Command)[] = [];
  let text: string[] = [];
  let commands: Command[] = [];

  function flush(): void {
    const markdown = withoutListIndent(text).join('\n').trim();
    if (markdown !== '') parts.push({ kind: 'prose', markdown });
    parts.push(...commands);
    [text, commands] = [[], []];
  }

  for (const [index, line] of lines.entries()) {
    const startsParagraph = line.trim() === '' || /^\s*(?:[-*+]|\d+[.)])\s/.test(line);
    if (startsParagraph && commands.length > 0) flush();

    const bare = bareCommand(line);
    const found = bare ? [{ ...bare, isAlone: true }] : inlineCommands(line).map((each) => ({ ...each, prompt: '' }));
    for (const { text: command, prompt } of found)
      commands.push({ kind: 'command', line: firstLine + index, text: command, prompt, printed: '' });

    if (found[0]?.isAlone) flush();
    else text.push(withoutTags(line));
  }
  flush();
  return parts;
}
