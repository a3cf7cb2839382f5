// The `yaml` library's tokens, with kubectl's tolerance: brackets and quoted strings may continue at any indentation.
import { CST, Lexer } from 'yaml';

export interface Token {
  /** `text` is a plain scalar or the body of a block scalar. */
  readonly type: ReturnType<typeof CST.tokenType> | 'text';
  readonly source: string;
  readonly offset: number;
  /** Whether the token is inside brackets. */
  readonly inFlow: boolean;
}

/** Tokens that signal something to the parser and are not part of the text. */
export const isMarker = (type: Token['type']): boolean => type === 'scalar' || type === 'doc-mode' || type === 'flow-error-end';
export const opensFlow = (type: Token['type']): boolean => type === 'flow-map-start' || type === 'flow-seq-start';
export const closesFlow = (type: Token['type']): boolean => type === 'flow-map-end' || type === 'flow-seq-end';

export function isUnclosedQuote({ type, source }: Token): boolean {
  if (type !== 'single-quoted-scalar' && type !== 'double-quoted-scalar') return false;
  const quote = source.charAt(0);
  if (source.length < 2 || !source.endsWith(quote)) return true;
  let escapes = 0;
  for (let at = source.length - 2; at > 0 && source[at] === (quote === '"' ? '\\' : "'"); at--) escapes++;
  return escapes % 2 === 1;
}

/** Takes the next token, and returns false to stop. */
type Accept = (token: Token) => boolean;

/** Brackets nested deeper than this are not buffered, so that the parser's depth limit can stop them early. */
const MAX_HELD_DEPTH = 10_000;

/**
 * Tokenizes YAML. The library truncates a node at an under-indented line, so a new lexer is started at that node; it treats the node as the
 * root, which needs no indentation. To allow this restart, tokens inside brackets are buffered until the outermost bracket closes.
 */
export function tokenize(text: string, accept: Accept): void {
  let restart = tokenizeFrom(text, undefined, accept);
  while (restart !== undefined) restart = tokenizeFrom(text, restart, accept);
}

/** Returns the offset of a node that was cut off, or undefined at the end of the text. */
function tokenizeFrom(text: string, restart: number | undefined, accept: Accept): number | undefined {
  let offset = restart ?? 0;
  let depth = 0;
  let held: Token[] = [];
  let type: Token['type'] = null;
  for (const source of new Lexer().lex(text.slice(offset))) {
    type = type === 'scalar' ? 'text' : CST.tokenType(source);
    if (type === 'doc-mode' && offset === restart) continue;
    const token = { type, source, offset, inFlow: depth > 0 };
    const nodeStart = held[0]?.offset ?? offset;
    if ((type === 'flow-error-end' || isUnclosedQuote(token)) && nodeStart !== restart) return nodeStart;
    if (depth > 0 && /^[-:][,\]}]/.test(text.slice(offset, offset + 2)) && source.length === 1) holdBeforeBracket(held, token);
    // The lexer adds an empty value after a colon. Drop it if the colon was reclassified as text.
    else if (source === '' && held.at(-2)?.type === 'text') held.pop();
    else held.push(token);
    if (!isMarker(type)) offset += source.length;
    if (opensFlow(type)) depth++;
    else if (closesFlow(type) && depth > 0) depth--;
    else if (type === 'flow-error-end') depth = 0;
    if (depth > 0 && depth < MAX_HELD_DEPTH) continue;
    if (!held.every(accept)) return undefined;
    held = [];
  }
  for (const token of held) if (!accept(token)) break;
  return undefined;
}

/** kubectl treats a dash or colon right before a comma or closing bracket as text: `[cat, -]`, `[chown, root:]`. */
function holdBeforeBracket(held: Token[], token: Token): void {
  const last = held.at(-1);
  if (token.type === 'seq-item-ind') held.push({ ...token, type: 'scalar', source: CST.SCALAR }, { ...token, type: 'text' });
  else if (token.type === 'map-value-ind' && last?.type === 'text') held[held.length - 1] = { ...last, source: `${last.source}:` };
  else held.push(token);
}
