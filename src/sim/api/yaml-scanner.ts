// Tokenizes YAML as libyaml does, from which kubectl's parser descends. It extracts no values; it only reports syntax errors with kubectl's
// wording and positions.

/** `line` counts from 0, as libyaml's marks do. */
export class YamlFault extends Error {
  readonly line: number;
  /** True for scanner errors, false for parser errors. */
  readonly isScanned: boolean;

  constructor(message: string, line: number, isScanned: boolean) {
    super(message);
    this.line = line;
    this.isScanned = isScanned;
  }
}

export type TokenType =
  | 'sequence'
  | 'mapping'
  | 'end'
  | '['
  | ']'
  | '{'
  | '}'
  | '-'
  | ','
  | '?'
  | ':'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar'
  | 'document'
  | 'stream-end';
export interface Token {
  readonly type: TokenType;
  readonly line: number;
}

/** A possible simple key, confirmed if a colon follows on the same line. */
interface MaybeKey {
  readonly token: number;
  readonly line: number;
  readonly column: number;
  readonly at: number;
  readonly isRequired: boolean;
}

const BLANK = /[ \t]/;
const MAX_KEY_LENGTH = 1024;
const ESCAPES = '0abt\tnvfre "/\'\\N_LP';
const DIGITS: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 };

export class YamlScanner {
  /** The offset of each continuation line of a quoted string, and the column at which the string began. */
  readonly continued: { readonly at: number; readonly column: number }[] = [];
  private readonly text: string;
  private at = 0;
  private line = 0;
  private lineStart = 0;
  private readonly tokens: Token[] = [];
  /** How many tokens were taken. */
  private taken = 0;
  private indent = -1;
  private readonly indents: number[] = [];
  /** One entry for the block context, and one per open bracket. */
  private readonly keys: (MaybeKey | undefined)[] = [undefined];
  private canBeKey = true;
  private hasEnded = false;

  constructor(text: string) {
    this.text = text;
  }

  /** Returns the next token without consuming it. Throws YamlFault. */
  peek(): Token {
    for (;;) {
      this.dropStaleKeys();
      const isUnsure = this.keys.some((key) => key?.token === this.taken);
      const next = this.tokens[this.taken];
      if (next && !isUnsure) return next;
      if (this.hasEnded) return next ?? { type: 'stream-end', line: this.line };
      this.fetch();
    }
  }

  take(): Token {
    const token = this.peek();
    this.taken++;
    return token;
  }

  private get column(): number {
    return this.at - this.lineStart;
  }

  private get isInFlow(): boolean {
    return this.keys.length > 1;
  }

  private char(offset = 0): string {
    return this.text.charAt(this.at + offset);
  }

  private endsWord(offset = 1): boolean {
    const char = this.char(offset);
    return char === '' || char === '\n' || char === '\r' || BLANK.test(char);
  }

  private fault(message: string): YamlFault {
    return new YamlFault(message, this.line, true);
  }

  private add(type: TokenType, length = 0): void {
    this.tokens.push({ type, line: this.line });
    this.at += length;
  }

  private newLine(): void {
    this.at += this.char() === '\r' && this.char(1) === '\n' ? 2 : 1;
    this.line++;
    this.lineStart = this.at;
  }

  private get isAtBreak(): boolean {
    return this.char() === '\n' || this.char() === '\r';
  }

  // ---- keys and indentation ----

  private dropStaleKeys(): void {
    this.keys.forEach((key, i) => {
      if (!key || (key.line === this.line && this.at - key.at <= MAX_KEY_LENGTH)) return;
      if (key.isRequired) throw this.fault("could not find expected ':'");
      this.keys[i] = undefined;
    });
  }

  private saveKey(): void {
    if (!this.canBeKey) return;
    this.dropKey();
    this.keys[this.keys.length - 1] = {
      token: this.tokens.length,
      line: this.line,
      column: this.column,
      at: this.at,
      isRequired: !this.isInFlow && this.indent === this.column,
    };
  }

  private dropKey(): void {
    if (this.keys.at(-1)?.isRequired) throw this.fault("could not find expected ':'");
    this.keys[this.keys.length - 1] = undefined;
  }

  /** Deeper indentation starts a block collection. */
  private roll(column: number, type: 'sequence' | 'mapping', token = this.tokens.length, line = this.line): void {
    if (this.isInFlow || this.indent >= column) return;
    this.indents.push(this.indent);
    this.indent = column;
    this.tokens.splice(token, 0, { type, line });
  }

  private unroll(column: number): void {
    while (!this.isInFlow && this.indent > column) {
      this.add('end');
      this.indent = this.indents.pop() ?? -1;
    }
  }

  // ---- tokens ----

  private skipToToken(): void {
    for (;;) {
      while (this.char() === ' ' || (this.char() === '\t' && (this.isInFlow || !this.canBeKey))) this.at++;
      if (this.char() === '#') while (this.char() !== '' && !this.isAtBreak) this.at++;
      if (!this.isAtBreak) return;
      this.newLine();
      if (!this.isInFlow) this.canBeKey = true;
    }
  }

  private fetch(): void {
    this.skipToToken();
    this.dropStaleKeys();
    this.unroll(this.column);
    const char = this.char();
    if (char === '') return this.end();
    if (this.column === 0 && char === '%') return this.directive();
    if (this.column === 0 && /^(?:---|\.\.\.)(?=\s|$)/.test(this.text.slice(this.at, this.at + 4))) return this.documentMark();
    switch (char) {
      case '[':
      case '{':
        return this.open(char);
      case ']':
      case '}':
        return this.close(char);
      case ',':
        return this.entry(',', true);
      case '*':
      case '&':
        return this.anchor(char);
      case '!':
        return this.tag();
      case '"':
      case "'":
        return this.quoted(char);
      default:
    }
    if (char === '-' && this.endsWord()) return this.blockEntry();
    if (char === '?' && (this.isInFlow || this.endsWord())) return this.key();
    if (char === ':' && (this.isInFlow || this.endsWord())) return this.value();
    if ((char === '|' || char === '>') && !this.isInFlow) return this.block();
    if (/[\s,[\]{}#&*!|>'"%@`]/.test(char)) throw this.fault('found character that cannot start any token');
    return this.plain();
  }

  private end(): void {
    this.unroll(-1);
    this.dropKey();
    this.add('stream-end');
    this.hasEnded = true;
  }

  private directive(): void {
    this.unroll(-1);
    this.dropKey();
    const [, name = '', rest = ''] = /^%(\S*)[ \t]*([^\r\n]*)/.exec(this.text.slice(this.at, this.at + MAX_KEY_LENGTH)) ?? [];
    if (name === 'YAML' && !/^1\.[12]\b/.test(rest)) throw new YamlFault('found incompatible YAML document', this.line, false);
    if (name !== 'YAML' && name !== 'TAG') throw this.fault('found unknown directive name');
    while (this.char() !== '' && !this.isAtBreak) this.at++;
  }

  private documentMark(): void {
    this.unroll(-1);
    this.dropKey();
    this.canBeKey = false;
    this.add('document', 3);
  }

  private open(char: '[' | '{'): void {
    this.saveKey();
    this.keys.push(undefined);
    this.canBeKey = true;
    this.add(char, 1);
  }

  private close(char: ']' | '}'): void {
    this.dropKey();
    if (this.isInFlow) this.keys.pop();
    this.canBeKey = false;
    this.add(char, 1);
  }

  private entry(type: ',' | '-' | '?', canBeKey: boolean): void {
    this.dropKey();
    this.canBeKey = canBeKey;
    this.add(type, 1);
  }

  private blockEntry(): void {
    if (!this.isInFlow) {
      if (!this.canBeKey) throw this.fault('block sequence entries are not allowed in this context');
      this.roll(this.column, 'sequence');
    }
    this.entry('-', true);
  }

  private key(): void {
    if (!this.isInFlow) {
      if (!this.canBeKey) throw this.fault('mapping keys are not allowed in this context');
      this.roll(this.column, 'mapping');
    }
    this.entry('?', !this.isInFlow);
  }

  private value(): void {
    const key = this.keys.at(-1);
    if (key) {
      this.tokens.splice(key.token, 0, { type: '?', line: key.line });
      this.roll(key.column, 'mapping', key.token, key.line);
      this.keys[this.keys.length - 1] = undefined;
      this.canBeKey = false;
    } else {
      if (!this.isInFlow) {
        if (!this.canBeKey) throw this.fault('mapping values are not allowed in this context');
        this.roll(this.column, 'mapping');
      }
      this.canBeKey = !this.isInFlow;
    }
    this.add(':', 1);
  }

  private anchor(char: string): void {
    this.saveKey();
    this.canBeKey = false;
    const [name = ''] = /^[\w-]*/.exec(this.text.slice(this.at + 1, this.at + MAX_KEY_LENGTH)) ?? [];
    const next = this.char(1 + name.length);
    if (name === '' || !(next === '' || /[\s?:,\]}%@`]/.test(next)))
      throw this.fault('did not find expected alphabetic or numeric character');
    this.add(char === '*' ? 'alias' : 'anchor', 1 + name.length);
  }

  private tag(): void {
    this.saveKey();
    this.canBeKey = false;
    const [found = ''] = /^![^\s,[\]{}]*/.exec(this.text.slice(this.at, this.at + MAX_KEY_LENGTH)) ?? [];
    if (found.startsWith('!<') && !found.endsWith('>')) throw this.fault("did not find the expected '>'");
    const [, handle] = /^!([\w-]+)!/.exec(found) ?? [];
    if (handle !== undefined) throw new YamlFault('found undefined tag handle', this.line, false);
    this.add('tag', found.length);
  }

  private quoted(quote: string): void {
    this.saveKey();
    this.canBeKey = false;
    const { column } = this;
    this.add('scalar', 1);
    for (;;) {
      const char = this.char();
      if (this.column === 0) this.continued.push({ at: this.at, column });
      if (char === '') throw this.fault('found unexpected end of stream');
      if (this.column === 0 && /^(?:---|\.\.\.)\s/.test(this.text.slice(this.at, this.at + 4)))
        throw this.fault('found unexpected document indicator');
      if (this.isAtBreak) this.newLine();
      else if (char === quote && quote === "'" && this.char(1) === "'") this.at += 2;
      else if (char === quote) break;
      else if (char === '\\' && quote === '"') this.escape();
      else this.at++;
    }
    this.at++;
  }

  private escape(): void {
    this.at++;
    if (this.isAtBreak) return this.newLine();
    const length = DIGITS[this.char()];
    if (length === undefined && !ESCAPES.includes(this.char() || '?')) throw this.fault('found unknown escape character');
    const digits = this.text.slice(this.at + 1, this.at + 1 + (length ?? 0));
    if (!/^[\da-f]*$/i.test(digits) || digits.length < (length ?? 0)) throw this.fault('did not find expected hexdecimal number');
    this.at += 1 + digits.length;
  }

  /** Scans a block scalar (`|` or `>`): the lines indented deeper than its parent. */
  private block(): void {
    this.dropKey();
    this.canBeKey = true;
    this.add('scalar');
    const [header = ''] =
      /^[|>](?:[+-]?[1-9]?|[1-9][+-])[ \t]*(?:(?<=[ \t])#[^\r\n]*)?/.exec(this.text.slice(this.at, this.at + MAX_KEY_LENGTH)) ?? [];
    this.at += header.length;
    if (this.char() !== '' && !this.isAtBreak) throw this.fault('did not find expected comment or line break');
    let indent =
      Number(/[1-9]/.exec(header.split('#')[0] ?? '')?.[0] ?? 0) +
      Math.max(this.indent, 0) * Number(/[1-9]/.test(header.split('#')[0] ?? ''));
    while (this.isAtBreak) {
      this.newLine();
      const [spaces = ''] = /^ */.exec(this.text.slice(this.at, this.at + MAX_KEY_LENGTH)) ?? [];
      const first = this.char(spaces.length);
      if (first === '\n' || first === '\r') {
        this.at += spaces.length;
        continue;
      }
      if (indent === 0) indent = Math.max(spaces.length, this.indent + 1, 1);
      if (first === '\t' && spaces.length < indent) throw this.fault('found a tab character where an indentation space is expected');
      if (spaces.length < indent || first === '') return;
      while (this.char() !== '' && !this.isAtBreak) this.at++;
    }
  }

  /** Scans a plain scalar up to a colon or comment, continuing over more deeply indented lines. */
  private plain(): void {
    this.saveKey();
    this.canBeKey = false;
    this.add('scalar');
    let isOnNewLine = false;
    while (!(this.column === 0 && /^(?:---|\.\.\.)(?:\s|$)/.test(this.text.slice(this.at, this.at + 4))) && this.char() !== '#') {
      const start = this.at;
      while (!this.endsWord(0) && !this.endsPlain()) this.at++;
      if (this.at > start) isOnNewLine = false;
      if (!BLANK.test(this.char()) && !this.isAtBreak) break;
      while (BLANK.test(this.char()) || this.isAtBreak) {
        if (isOnNewLine && this.char() === '\t' && this.column < this.indent + 1)
          throw this.fault('found a tab character that violates indentation');
        if (this.isAtBreak) {
          isOnNewLine = true;
          this.newLine();
        } else this.at++;
      }
      if (!this.isInFlow && this.column < this.indent + 1) break;
    }
    if (isOnNewLine) this.canBeKey = true;
  }

  private endsPlain(): boolean {
    const char = this.char();
    return (
      (char === ':' && (this.endsWord() || (this.isInFlow && /[,?[\]{}]/.test(this.char(1))))) || (this.isInFlow && /[,?[\]{}]/.test(char))
    );
  }
}
