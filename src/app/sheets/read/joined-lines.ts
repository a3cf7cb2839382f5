// Reads a command that goes on over several lines: after a backslash, in a here-document, or in a loop or a quoted text.
import { parseLine } from '#lib/shell/parser.ts';
import { withoutRemark } from './command-lines.ts';

/** Captures the word that ends a here-document. */
const HERE_DOCUMENT = /(?<!<)<<-?\s*\\?["']?([A-Za-z_]\w*)/;
/** A backslash, PowerShell's backtick or cmd's caret. */
const CONTINUES = /\\$| [`^]$/;
/** A shell shows `> ` before each further line, and PowerShell `>> `. */
const FURTHER_PROMPT = /^>{1,2}(?: |$)/;
/** The most lines of a loop or of a quoted text. */
const SCRIPT_LINES_MAX = 60;
/** The most times that a block's lines are joined in vain. That keeps the reading linear. */
const MISSES_MAX = 3;

function isUnfinished(text: string): boolean {
  try {
    return parseLine(text).kind === 'unfinished';
  } catch {
    // The line is nested too deeply, which the terminal reports when it is run.
    return false;
  }
}

export class LineJoiner {
  private readonly lines: readonly string[];
  private misses = 0;

  constructor(lines: readonly string[]) {
    this.lines = lines;
  }

  /** Returns the command's lines, one for each line of the block from `start` on. `first` is the first without its prompt. */
  commandAt(start: number, first: string, hasPrompt: boolean): readonly string[] {
    const head = this.continuedLines(start, first, hasPrompt);
    const delimiter = HERE_DOCUMENT.exec(head.join('\n'))?.[1];
    if (delimiter !== undefined) return [...head, ...this.hereDocument(start + head.length, delimiter)];

    const text = withoutRemark(head.join('\n'));
    return [...text.split('\n'), ...this.restOfScript(start + head.length, text)];
  }

  private continuedLines(start: number, first: string, hasPrompt: boolean): readonly string[] {
    const lines = [first.trimEnd()];
    while (CONTINUES.test(lines.at(-1) ?? '') && start + lines.length < this.lines.length) {
      const next = (this.lines[start + lines.length] ?? '').trimEnd();
      // Without a prompt, `> out.yaml` is a redirection.
      const isPrompted = /^>{1,2} +-/.test(next) || (hasPrompt && !/^>{1,2} +\S+\.\w+$/.test(next));
      lines.push(`${lines.pop()?.slice(0, -1)}\\`, isPrompted ? next.replace(FURTHER_PROMPT, '  ') : next);
    }
    return lines;
  }

  /** A document that the block does not end is ended for it. */
  private hereDocument(start: number, delimiter: string): readonly string[] {
    const isEchoed = this.lines[start]?.startsWith('>') ?? false;
    const body: string[] = [];
    for (let index = start; index < this.lines.length; index++) {
      const written = this.lines[index] ?? '';
      const line = isEchoed ? written.replace(/^> ?/, '') : written;
      if (line.trim() === delimiter) break;
      body.push(line);
    }
    return [...body, delimiter];
  }

  private restOfScript(start: number, head: string): readonly string[] {
    if (this.misses >= MISSES_MAX || !isUnfinished(head)) return [];

    const rest: string[] = [];
    for (const line of this.lines.slice(start, start + SCRIPT_LINES_MAX)) {
      rest.push(line.replace(FURTHER_PROMPT, ''));
      if (!isUnfinished([head, ...rest].join('\n'))) return rest;
    }
    this.misses++;
    return [];
  }
}
