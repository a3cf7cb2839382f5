// Tokenizes a Go template (models text/template/parse's lexer).

export type TokenType =
  | 'text'
  | 'open'
  | 'close'
  | 'space'
  | 'field'
  | 'variable'
  | 'word'
  | 'keyword'
  | 'string'
  | 'number'
  | 'char'
  | 'mark'
  | 'end';
export interface Token {
  readonly type: TokenType;
  readonly text: string;
  readonly at: number;
}

/** A template error with its position, worded as in Go's template package. */
export class TemplateError extends Error {
  /** The output written before the error occurred. */
  readonly written: string;
  constructor(message: string, written = '') {
    super(message);
    this.written = written;
  }
}

export const lineAt = (template: string, at: number): number => template.slice(0, at).split('\n').length;
export const parseError = (template: string, at: number, message: string): TemplateError =>
  new TemplateError(`template: output:${lineAt(template, at)}: ${message}`);

const KEYWORDS = new Set(['break', 'continue', 'define', 'else', 'end', 'if', 'range', 'nil', 'template', 'with', 'block']);
const TRIMMED_BEFORE = /^\{\{-(?=\s)/;
const TRIMMED_AFTER = /^\s-\}\}/;

const PATTERNS: readonly (readonly [TokenType, RegExp])[] = [
  ['space', /^\s+/],
  ['string', /^"(?:\\.|[^"\\\n])*"|^`[^`]*`/],
  ['char', /^'(?:\\.|[^'\\\n])+'/],
  ['number', /^[+-]?(?:\d|\.\d)[\w.]*(?:(?<=[eE])[+-]\d+)?/],
  ['field', /^\.[\p{L}\p{Nd}_]+/u],
  ['variable', /^\$[\p{L}\p{Nd}_]*/u],
  ['word', /^[\p{L}_][\p{L}\p{Nd}_]*/u],
  ['mark', /^(?::=|[=|,().])/],
];

/** Tokenizes a template. The last token has type 'end'. Throws TemplateError. */
export function tokensOf(template: string): readonly Token[] {
  const tokens: Token[] = [];
  let isTrimmed = false;
  for (let at = 0; at < template.length;) {
    const open = template.indexOf('{{', at);
    const before = template.slice(at, open < 0 ? template.length : open);
    const trimsBefore = open >= 0 && TRIMMED_BEFORE.test(template.slice(open));
    const text = trimsBefore ? before.trimEnd() : before;
    const shown = isTrimmed ? text.trimStart() : text;
    if (shown !== '') tokens.push({ type: 'text', text: shown, at });
    if (open < 0) break;
    const inside = open + (trimsBefore ? 3 : 2);
    const comment = /^\s*\/\*/.test(template.slice(inside)) ? commentEnd(template, inside) : undefined;
    const end = comment ?? actionTokens(template, open, inside, tokens);
    at = end.at;
    isTrimmed = end.isTrimmed;
  }
  tokens.push({ type: 'end', text: 'EOF', at: template.length });
  return tokens;
}

interface End {
  readonly at: number;
  /** True for ` -}}`, which trims the whitespace that follows. */ readonly isTrimmed: boolean;
}

function commentEnd(template: string, from: number): End {
  const end = template.indexOf('*/', from);
  if (end < 0) throw parseError(template, from, 'unclosed comment');
  const close = /^(\s-)?\}\}/.exec(template.slice(end + 2));
  if (!close) throw parseError(template, from, 'comment ends before closing delimiter');
  return { at: end + 2 + close[0].length, isTrimmed: close[1] !== undefined };
}

function actionTokens(template: string, open: number, from: number, tokens: Token[]): End {
  tokens.push({ type: 'open', text: '{{', at: open });
  let parentheses = 0;
  for (let at = from; at < template.length;) {
    const rest = template.slice(at);
    const isTrimmed = TRIMMED_AFTER.test(rest);
    if (isTrimmed || rest.startsWith('}}')) {
      if (parentheses > 0) throw parseError(template, at, 'unclosed left paren');
      tokens.push({ type: 'close', text: '}}', at });
      return { at: at + (isTrimmed ? 4 : 2), isTrimmed };
    }
    const token = tokenAt(template, rest, at);
    parentheses += Number(token.text === '(') - Number(token.text === ')');
    if (parentheses < 0) throw parseError(template, at, 'unexpected right paren');
    tokens.push(token);
    at += token.text.length;
  }
  throw parseError(template, template.length, 'unclosed action');
}

function tokenAt(template: string, rest: string, at: number): Token {
  for (const [type, pattern] of PATTERNS) {
    const text = pattern.exec(rest)?.[0];
    if (text !== undefined) return { type: type === 'word' && KEYWORDS.has(text) ? 'keyword' : type, text, at };
  }
  const character = String.fromCodePoint(rest.codePointAt(0) ?? 0);
  const unterminated: Readonly<Record<string, string>> = {
    '"': 'unterminated quoted string',
    "'": 'unterminated character constant',
    '`': 'unterminated raw quoted string',
  };
  throw parseError(
    template,
    at,
    unterminated[character] ??
      `unrecognized character in action: U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')} '${character}'`,
  );
}
