// The line discipline of a pseudo terminal: echoes and edits typed input until a line is complete, and handles Control-C and Control-D.
// Models Linux's n_tty in canonical (cooked) mode.

/** The line that is being typed. */
export interface PendingLine {
  readonly pending: string;
  /** Text to echo to the terminal. */
  readonly echo: string;
  /** Finished lines, each with its line break, that the process may read. */
  readonly text: string;
  readonly interrupts: boolean;
  readonly ends: boolean;
}

/** Processes keys typed after the `pending` text. Keys that follow Control-C in the same chunk start a new line. */
export function typeKeys(pending: string, keys: string): PendingLine {
  let [line, echo, text, interrupts, ends] = [pending, '', '', false, false];
  for (const key of keys) {
    if (key === '\r' || key === '\n') {
      text += `${line}\n`;
      [line, echo] = ['', `${echo}\r\n`];
    } else if (key === '\x7f' || key === '\b') {
      if (line !== '') [line, echo] = [Array.from(line).slice(0, -1).join(''), `${echo}\b \b`];
    } else if (key === '\x03') {
      [line, text, interrupts, echo] = ['', '', true, `${echo}^C\r\n`];
    } else if (key === '\x04') {
      if (line === '') ends = true;
      text += line;
      line = '';
    } else if (key === '\x15') [line, echo] = ['', `${echo}${'\b \b'.repeat(Array.from(line).length)}`];
    else if (key >= ' ' || key === '\t') [line, echo] = [line + key, echo + key];
  }
  return { pending: line, echo, text, interrupts, ends };
}

/** Converts line breaks to CRLF for a terminal. */
export function toCrlf(text: string): string {
  return text.replaceAll(/\r?\n/g, '\r\n');
}
