// Splits a script into operators and words. A newline becomes `;`, and a here-document becomes a here-string.
import { perDialect } from './dialect.ts';
import type { Dialect } from './dialect.ts';
import { singleQuoted } from './quote.ts';
import { ShellSyntaxError } from './syntax.ts';

const OPERATOR = /\n|;;|;|&&|\|\||\||&(?!>)|\(|\)|\{(?=\s)|\}(?=\s|;|$)/.source;
const REDIRECT = /\d?>&\d|\d?>>?|<<<|</.source;

const PATTERNS = perDialect((substitution, dialect) => {
  const notSubstitution = dialect === 'bash' ? '(?!\\$\\(|`)' : '';
  const doubleQuoted = `"(?:\\\\.|${substitution}|${notSubstitution}[^"\\\\])*"`;
  const word = `(?:${substitution}|\\$\\{[^}]*\\}|\\\\.|'[^']*'|${doubleQuoted}|[^\\s;&|<>()'"\\\\\`])+`;
  return {
    token:
      dialect === 'bash'
        ? new RegExp(`(?:[^\\S\\n]|\\\\\\n)*(?:(#[^\\n]*)|(${OPERATOR})|(&>>?|<<(?!<)-?|${REDIRECT})|(${word}))`, 'ys')
        : new RegExp(`[^\\S\\n]*(?:(#[^\\n]*)|(${OPERATOR}|&)|(${REDIRECT})|(${word}))`, 'y'),
    conditionWord: new RegExp(`(?:${substitution}|\\\\.|'[^']*'|${doubleQuoted}|[^\\s'"\\\\\`])+`, 'g'),
    documentSyntax: new RegExp(`\\\\.|${substitution}|"`, 'gs'),
  };
});

/** `[[ … ]]`, in which operators are ordinary characters. */
const CONDITION = /[^\S\n]*\[\[[ \t]+(.*?)[ \t]+\]\](?=\s|;|$)/y;

/** `(( … ))`, with up to two levels of brackets inside. */
const ARITHMETIC = /[^\S\n]*(\(\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)\))/y;
/** The tokens after which a command begins. */
const BEFORE_COMMAND = new Set('; & && || | ! { ( for while until if then elif else do'.split(' '));

function conditionTokens(text: string, dialect: Dialect): readonly string[] {
  const words = text.match(PATTERNS[dialect].conditionWord) ?? [];
  return ['[[', ...words.flatMap((word) => (word === '&&' || word === '||' ? [']]', word, '[['] : [word])), ']]'];
}

const HERE_DOCUMENT = /<<-?[ \t]*(['"]?)(\w+)\1([^\n]*)\n((?:[^\n]*\n)*?)[ \t]*\2(?=\n|$)/g;

/** The container dialect rewrites here-documents before it reads tokens. A quoted delimiter turns expansion off. */
function withHereStrings(script: string): string {
  return script.replaceAll(HERE_DOCUMENT, (_, quotes: string, _delimiter, rest: string, body: string) => {
    const text = body.replace(/\n$/, '');
    return `<<< ${quotes === '' ? `"${text.replaceAll('"', '\\"')}"` : singleQuoted(text)}${rest}`;
  });
}

const QUOTED = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=^|\s)#[^\n]*/gs;
/** The keywords that open (captured) or close a compound command, where a command may begin. */
const COMPOUND =
  /(?<=(?:^|[\n;&|(){!]|\b(?:do|then|else|elif|if|while|until))\s*)(?:(for|while|until|if|case|\{)|done|fi|esac|\})(?=[\s;&|)]|$)/g;

/** Whether a container's shell needs more input, because a here-document, quote or loop is open or the text ends with an operator. */
export function isUnfinished(text: string): boolean {
  const bare = withHereStrings(text).replaceAll(QUOTED, ' ');
  if (text.endsWith('\\\n') || /['"]|(?<![<\d])<<(?!<)|(?:&&|\|)\s*$/.test(bare)) return true;
  return [...bare.matchAll(COMPOUND)].reduce((depth, [, opens]) => depth + (opens === undefined ? -1 : 1), 0) > 0;
}

/** Removes line continuations, except in single quotes. */
function joinLines(word: string): string {
  return word.replaceAll(/'[^']*'|"(?:\\.|[^"\\])*"|\\./gs, (part) =>
    part.startsWith("'") ? part : part.replaceAll(/\\./gs, (escape) => (escape === '\\\n' ? '' : escape)),
  );
}

/** The escapes needed to put a here-document in double quotes. */
const IN_DOUBLE_QUOTES: Readonly<Record<string, string>> = { '"': '\\"', '\\"': '\\\\\\"', '\\\n': '' };

class Tokenizer {
  private readonly tokens: string[] = [];
  private at = 0;
  /** The indexes of the `<<` tokens whose documents begin on the next line. */
  private pendingDocuments: number[] = [];
  private readonly text: string;
  private readonly dialect: Dialect;
  private readonly hasArithmetic: boolean;

  constructor(script: string, dialect: Dialect, hasArithmetic: boolean) {
    this.hasArithmetic = hasArithmetic;
    this.text = dialect === 'bash' ? script : withHereStrings(script).replaceAll('\\\n', ' ').trimEnd();
    this.dialect = dialect;
  }

  readAll(): readonly string[] {
    while (this.at < this.text.length && this.readToken());
    if (this.pendingDocuments.length > 0) this.readDocuments();
    return this.tokens;
  }

  private match(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const match = pattern.exec(this.text) ?? undefined;
    if (match) this.at = pattern.lastIndex;
    return match;
  }

  /** Returns false if no token is left. */
  private readToken(): boolean {
    const { text, tokens, dialect } = this;
    const condition = this.match(CONDITION);
    if (condition) return tokens.push(...conditionTokens(condition[1] ?? '', dialect)) > 0;
    const arithmetic = this.hasArithmetic && BEFORE_COMMAND.has(tokens.at(-1) ?? ';') && this.match(ARITHMETIC);
    if (arithmetic) return tokens.push(arithmetic[1] ?? '') > 0;
    const match = this.match(PATTERNS[dialect].token);
    if (!match) {
      if ((dialect === 'bash' ? /\S/ : /^\s*['"]/).test(text.slice(this.at))) throw new ShellSyntaxError('unterminated quoted string');
      return false;
    }
    const [, , operator, redirect, word] = match;
    if (word !== undefined) this.addWord(word);
    else if (redirect === '<<' || redirect === '<<-') this.pendingDocuments.push(tokens.push(redirect) - 1);
    else if (redirect !== undefined) tokens.push(redirect);
    else if (operator !== undefined) tokens.push(operator === '\n' ? ';' : operator);
    if (operator === '\n') this.readDocuments();
    return true;
  }

  private addWord(word: string): void {
    const { text, at } = this;
    const isBash = this.dialect === 'bash';
    if (word.endsWith('$') && text[at] === '(' && (isBash || !text.includes(')', at)))
      throw new ShellSyntaxError('unexpected end of file (expecting ")")');
    if (/^[^'"]*\$\{[^}]*$/.test(word)) throw new ShellSyntaxError("missing '}'");
    const joined = isBash && word.includes('\\\n') ? joinLines(word) : word;
    if (joined !== '') this.tokens.push(joined);
  }

  /** Replaces each pending `<<` and its delimiter with a here-string. */
  private readDocuments(): void {
    const { tokens } = this;
    for (const index of this.pendingDocuments) {
      const word = tokens[index + 1] ?? ';';
      if (/^[;&|<>()]/.test(word)) throw new ShellSyntaxError('missing delimiter', '<<');
      const delimiter = word.replaceAll(/['"\\]/g, '');
      const lines = this.linesUntil(delimiter, tokens[index] === '<<-');
      const text = lines.join('\n');
      const doubleQuoted = (): string => `"${text.replaceAll(PATTERNS.bash.documentSyntax, (part) => IN_DOUBLE_QUOTES[part] ?? part)}"`;
      if (lines.length === 0) tokens.splice(index, 2, '<', '/dev/null');
      else tokens.splice(index, 2, '<<<', word === delimiter ? doubleQuoted() : singleQuoted(text));
    }
    this.pendingDocuments = [];
  }

  private linesUntil(delimiter: string, stripsTabs: boolean): readonly string[] {
    const lines: string[] = [];
    while (this.at < this.text.length) {
      const [, raw = ''] = this.match(/([^\n]*)\n?/y) ?? [];
      const line = stripsTabs ? raw.replace(/^\t+/, '') : raw;
      if (line === delimiter) return lines;
      lines.push(line);
    }
    throw new ShellSyntaxError(`missing ${delimiter}`);
  }
}

/** Splits a script into tokens. With `hasArithmetic`, `(( … ))` is one token. Throws ShellSyntaxError. */
export function tokenize(script: string, dialect: Dialect, hasArithmetic: boolean): readonly string[] {
  return new Tokenizer(script, dialect, hasArithmetic).readAll();
}
