// Compatibility code: a part of the reader of release 1.4.0. Do not change what it finds; see parse.ts.
// Reads a code block as a terminal's transcript: commands, with the comments and the printed output between them.
import { parseLine } from '#lib/shell/parser.ts';
import type { Command, Listing } from './parts.ts';
import { type CodeBlock, indentOf } from './blocks.ts';
import { isClusterCommand, mayBeCommand, readsAsCommand, splitPrompt, withoutListMarks, withoutRemark } from './command-lines.ts';

const SHELL = /^(?:bash|sh|shell|zsh|console|terminal|shell-?session|sh-session|powershell|ps1?|cmd|bat|linux|kubectl|command)$/;
const PLAIN = /^(?:text|txt|plain|plaintext|none|)$/;
const OUTPUT = /^(?:output|out|log|logs|stdout|result)$/;
/** Captures the word that ends a here-document. */
const HERE_DOCUMENT = /(?<!<)<<-?\s*\\?["']?([A-Za-z_]\w*)/;
const COMMENT = /^\s*(?:#|\/\/|\p{Script=Han}|\d+[.、)] ?\p{Script=Han})/u;
/** The most lines of a loop or of a quoted text. */
const SCRIPT_LINES_MAX = 60;

export const languageOf = ({ info }: CodeBlock): string => /^\{?\.?([\w-]*)(?![\w=-])/.exec(info)?.[1]?.toLowerCase() ?? '';

/**
 * - `prompts`: only the lines after a prompt are commands.
 * - `rootPrompts`: the same, with a lone `#` for a prompt.
 * - `script`: the lines are commands, unless they look like output.
 * - `plain`: the block says nothing about itself, so only known programs count.
 */
type Style = 'prompts' | 'rootPrompts' | 'script' | 'plain';

function afterRootPrompt(line: string): string | undefined {
  const rest = /^[#>] ?(\S.*)/.exec(line)?.[1];
  // `# kubectl 常用命令` is a comment.
  return rest !== undefined && readsAsCommand(rest) && !/^\S+ \p{Script=Han}/u.test(rest) ? rest : undefined;
}

/** Returns undefined if the block has no commands. */
function styleOf(block: CodeBlock, isAnnouncedAsOutput: boolean): Style | undefined {
  const language = languageOf(block);
  const lines = block.lines.filter((line) => line.trim() !== '');
  const first = lines.find((line) => !COMMENT.test(line)) ?? '';
  const isShell = SHELL.test(language) || block.isMarked;
  const mayHaveCommands = isShell || PLAIN.test(language);
  if (OUTPUT.test(language)) return undefined;

  const beginsWithCommand = isShell ? mayBeCommand(first) : readsAsCommand(first) && (mayHaveCommands || isClusterCommand(first));
  // Indented prompts stand in the examples that a program prints.
  const hasPrompt = (line: string): boolean => splitPrompt(line).prompt !== '' && (line === first || indentOf(line) < 2);
  if (mayHaveCommands ? lines.some(hasPrompt) && !(beginsWithCommand && isClusterCommand(first)) : hasPrompt(first)) return 'prompts';
  if (beginsWithCommand || block.isMarked) return isShell ? 'script' : 'plain';

  const rootLine = lines.findIndex((line) => afterRootPrompt(line) !== undefined);
  if (rootLine >= 0 && (first === '' || rootLine <= lines.indexOf(first))) return 'rootPrompts';
  return isShell && !isAnnouncedAsOutput && !/^[A-Z]{4}|^[\w-]+:/.test(first) ? 'plain' : undefined;
}

function isUnfinished(text: string): boolean {
  try {
    return parseLine(text).kind === 'unfinished';
  } catch {
    // The line is nested too deeply, which the terminal reports when it is run.
    return false;
  }
}

class TranscriptReader {
  readonly parts: (Command | Listing)[] = [];
  private readonly block: CodeBlock;
  private readonly style: Style;
  private at = 0;
  private listing: { readonly role: Listing['role']; readonly lines: string[] } | undefined;
  /** After one script that never ends, the block's further lines stand alone. That keeps the reading linear. */
  private joinsScripts = true;

  constructor(block: CodeBlock, style: Style) {
    this.block = block;
    this.style = style;
  }

  read(): void {
    while (this.at < this.block.lines.length) {
      const line = this.block.lines[this.at] ?? '';
      const start = this.commandIn(line);
      if (start) this.readCommand(start.prompt, start.rest);
      else this.readListing(line);
    }
    this.endListing();
  }

  private commandIn(line: string): { readonly prompt: string; readonly rest: string } | undefined {
    const isInOutput = this.listing?.role === 'output';
    if (isInOutput && indentOf(line) > 1) return undefined;

    const split = splitPrompt(line);
    if (split.prompt !== '') return split;
    if (this.style === 'rootPrompts') {
      const rest = afterRootPrompt(line);
      return rest === undefined ? undefined : { prompt: '#', rest };
    }
    if (COMMENT.test(line) || line.trim() === '') return undefined;

    // An author may forget a prompt, but a program's output may also suggest a command.
    if (this.style === 'prompts') return !isInOutput && line.startsWith('kubectl ') && readsAsCommand(line) ? split : undefined;
    if (isInOutput) {
      const isSetApart = this.listing?.lines.at(-1)?.trim() === '';
      return readsAsCommand(line) && (isSetApart || isClusterCommand(line)) ? split : undefined;
    }
    return this.block.isMarked || (this.style === 'script' ? mayBeCommand(line) : readsAsCommand(line)) ? split : undefined;
  }

  private readListing(line: string): void {
    const { listing } = this;
    const followsGap = listing?.role !== 'output' || listing.lines.at(-1)?.trim() === '';
    // `cat` prints the comments of a file too.
    const isInFile = this.parts.at(-1)?.kind === 'command' && /^\s*(?:apiVersion|kind):/.test(this.block.lines[this.at + 1] ?? '');
    const role = COMMENT.test(line) && followsGap && !isInFile && indentOf(line) < 2 ? 'comment' : 'output';

    if (line.trim() === '' || listing?.role === role) listing?.lines.push(line);
    else {
      this.endListing();
      this.listing = { role, lines: [line] };
    }
    this.at++;
  }

  private endListing(): void {
    if (this.listing) this.parts.push({ kind: 'listing', role: this.listing.role, text: this.listing.lines.join('\n').trimEnd() });
    this.listing = undefined;
  }

  private readCommand(prompt: string, first: string): void {
    this.endListing();
    const line = this.block.line + this.at;
    this.at++;

    const head = this.withContinuedLines(first);
    const delimiter = HERE_DOCUMENT.exec(head)?.[1];
    const text = delimiter === undefined ? this.withRestOfScript(withoutRemark(head)) : this.withHereDocument(head, delimiter);
    if (text.startsWith('#')) this.parts.push({ kind: 'listing', role: 'comment', text });
    else if (text !== '' && text !== '^C') this.parts.push({ kind: 'command', line, text, prompt, printed: '' });
  }

  /** Joins the lines that end with a backslash, or with PowerShell's backtick. A shell shows `> ` before each further line. */
  private withContinuedLines(first: string): string {
    const lines = [first.trimEnd()];
    while (/\\$| [`^]$/.test(lines.at(-1) ?? '') && this.at < this.block.lines.length) {
      lines.push(`${lines.pop()?.slice(0, -1)}\\`, (this.block.lines[this.at] ?? '').replace(/^> (?=\s*-)/, '  ').trimEnd());
      this.at++;
    }
    return lines.join('\n');
  }

  private withHereDocument(head: string, delimiter: string): string {
    const { lines } = this.block;
    const isEchoed = lines[this.at]?.startsWith('>') ?? false;
    const body: string[] = [];
    while (this.at < lines.length) {
      const line = (lines[this.at++] ?? '').replace(isEchoed ? /^> ?/ : /^$/, '');
      if (line.trim() === delimiter) break;
      body.push(line);
    }
    return [head, ...body, delimiter].join('\n');
  }

  /** Adds the further lines of a loop, a pipeline or a quoted text. */
  private withRestOfScript(head: string): string {
    if (!this.joinsScripts || !isUnfinished(head)) return head;

    let text = head;
    for (const [index, line] of this.block.lines.slice(this.at, this.at + SCRIPT_LINES_MAX).entries()) {
      text += `\n${line.replace(/^> /, '')}`;
      if (isUnfinished(text)) continue;
      this.at += index + 1;
      return text;
    }
    this.joinsScripts = false;
    return head;
  }
}

/** Returns undefined if the block has no command. */
export function transcriptOf(written: CodeBlock, isAnnouncedAsOutput: boolean): readonly (Command | Listing)[] | undefined {
  // The lines of a here-document are data.
  const block = written.lines.some((line) => line.includes('<<')) ? written : { ...written, lines: written.lines.map(withoutListMarks) };
  const style = styleOf(block, isAnnouncedAsOutput);
  if (!style) return undefined;

  const reader = new TranscriptReader(block, style);
  reader.read();
  return reader.parts.some(({ kind }) => kind === 'command') ? reader.parts : undefined;
}
