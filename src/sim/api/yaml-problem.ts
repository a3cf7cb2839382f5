// Formats YAML syntax errors as kubectl does, and detects the few errors that kubectl reports but the `yaml` library does not.
import type { ErrorCode } from 'yaml';
import { closesFlow, isMarker, isUnclosedQuote, opensFlow } from './yaml-tokens.ts';
import type { Token } from './yaml-tokens.ts';

export interface YamlProblem {
  readonly offset: number;
  readonly message: string;
  /** The amount that kubectl adds to the 0-based line of `offset` in its message. Undefined if it names no line. */
  readonly lineBase?: 0 | 1;
}

export interface LibraryError {
  readonly offset: number;
  readonly code: ErrorCode;
  readonly message: string;
}

const lexical = (offset: number, message: string): YamlProblem => ({ offset, message, lineBase: 1 });
const expected = (offset: number, what: string): YamlProblem => ({ offset, message: `did not find expected ${what}`, lineBase: 0 });

const BAD_START = 'found character that cannot start any token';
const UNKNOWN_ESCAPE = 'found unknown escape character';
const MISPLACED_COLON = 'mapping values are not allowed in this context';

/** Formats a syntax error. kubectl omits the line number for errors on the first line. */
export function formatProblem(text: string, { offset, message, lineBase }: YamlProblem): string {
  const line = text.slice(0, offset).split('\n').length - 1;
  return lineBase === undefined || line === 0 ? `yaml: ${message}` : `yaml: line ${line + lineBase}: ${message}`;
}

const isContent = ({ type, source }: Token): boolean =>
  !isMarker(type) && type !== 'space' && type !== 'newline' && type !== 'comment' && type !== 'byte-order-mark' && source !== '';

/** The text between the start of the line and `offset`. */
const linePrefix = (text: string, offset: number): string => text.slice(offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1, offset);
/** The column of the key on the line of `offset`, after any dashes. */
const keyColumn = (text: string, offset: number): number => linePrefix(text, offset).search(/[^- ]|-[^ ]|$/);

/** Answers layout queries about a document's tokens, ignoring spaces and comments. */
class Layout {
  readonly text: string;
  readonly tokens: readonly Token[];
  readonly end: number;

  constructor(text: string, tokens: readonly Token[]) {
    this.text = text;
    this.tokens = tokens.filter(isContent);
    const last = tokens.findLast(({ type }) => !isMarker(type));
    this.end = last ? last.offset + last.source.length : 0;
  }

  /** The index of the first token that ends after `offset`. */
  indexAt(offset: number): number {
    const index = this.tokens.findIndex((token) => token.offset + token.source.length > offset);
    return index < 0 ? this.tokens.length : index;
  }

  offsetOf(index: number): number {
    return this.tokens[index]?.offset ?? this.end;
  }

  /** The innermost bracket that is open before a token. */
  openBracket(index: number): string | undefined {
    const open: string[] = [];
    for (const { type, source } of this.tokens.slice(0, index)) {
      if (opensFlow(type)) open.push(source);
      else if (closesFlow(type)) open.pop();
    }
    return open.at(-1);
  }

  /**
   * Finds the block collection that a token at `offset` belongs to. A list that is not indented under its key counts as part of the key's
   * map.
   */
  enclosingBlock(offset: number): { readonly column: number; readonly isList: boolean } | undefined {
    const prefix = linePrefix(this.text, offset);
    let limit = prefix.trim() === '' ? prefix.length : Infinity;
    let found: ReturnType<Layout['enclosingBlock']>;
    for (let i = this.indexAt(offset) - 1; i >= 0; i--) {
      const { type, inFlow } = this.tokens[i] as Token;
      if (inFlow || (type !== 'seq-item-ind' && type !== 'map-value-ind')) continue;
      const isList = type === 'seq-item-ind';
      const column = isList ? linePrefix(this.text, this.offsetOf(i)).length : keyColumn(this.text, this.offsetOf(i));
      if (column > limit) continue;
      if (found && column < found.column) break;
      found = { column, isList };
      if (!isList) break;
      limit = column;
    }
    return found;
  }
}

/** The context before a token. */
interface Context {
  readonly text: string;
  readonly isJson: boolean;
  readonly layout: () => Layout;
  /** The last token that is not white space. */
  previous?: Token;
  /**
   * `isMidLine`: `previous` is on the same line. `isAfterKey`: a key's colon is on the same line. A multi-line value counts as one line.
   */
  isMidLine: boolean;
  isAfterKey: boolean;
  hasExplicitKey: boolean;
  /** `previous`, if it is a plain scalar that the next line could continue. */
  plainScalar?: { readonly offset: number; keyColumn?: number } | undefined;
}

/** The first syntax problem of a document, given its tokens and the library's first error. */
export function findProblem(text: string, tokens: readonly Token[], error: LibraryError | undefined): YamlProblem | undefined {
  let layout: Layout | undefined;
  const context: Context = {
    text,
    isJson: /^\s*\{/.test(text),
    layout: () => (layout ??= new Layout(text, tokens)),
    isMidLine: false,
    isAfterKey: false,
    hasExplicitKey: false,
  };
  const translated = error && translate(context.layout(), error);
  for (const token of tokens) {
    const { type, offset, inFlow } = token;
    if (translated && offset > translated.offset) break;
    const isBlockBody = type === 'text' && context.previous?.type === 'block-scalar-header';
    const check = isBlockBody ? blockBodyProblem : type === 'space' ? tabProblem : isContent(token) ? contentProblem : undefined;
    const problem = check?.(token, context);
    if (problem && problem.offset <= (translated?.offset ?? Infinity) + token.source.length) return problem;
    if (type !== 'space' && type !== 'newline') context.plainScalar = type === 'text' && !isBlockBody ? { offset } : undefined;
    if (isBlockBody || isContent(token)) [context.previous, context.isMidLine] = [token, true];
    if (isBlockBody || (type === 'newline' && !inFlow)) context.isMidLine = context.isAfterKey = false;
    if (type === 'map-value-ind' && !inFlow && !context.hasExplicitKey) context.isAfterKey = true;
    if (type === 'explicit-key-ind') context.hasExplicitKey = true;
  }
  return translated;
}

/** Tabs may not indent a line or follow a dash, even on a line that is otherwise empty. */
function tabProblem({ source, offset, inFlow }: Token, { text, previous, isMidLine, plainScalar }: Context): YamlProblem | undefined {
  if (inFlow || !source.includes('\t')) return undefined;
  const tab = offset + source.indexOf('\t');
  if (isMidLine) return previous?.type === 'seq-item-ind' ? lexical(tab, BAD_START) : undefined;
  if (!plainScalar) return lexical(tab, BAD_START);
  // After a plain scalar, a tab beyond the indentation is white space within that scalar.
  plainScalar.keyColumn ??= keyColumn(text, plainScalar.offset);
  const isBeyond = linePrefix(text, tab).length > plainScalar.keyColumn;
  return isBeyond ? undefined : lexical(tab, 'found a tab character that violates indentation');
}

/** Looks for a tab in the indentation of a block scalar, or of the line that ends it. */
function blockBodyProblem({ source, offset }: Token, { text, previous }: Context): YamlProblem | undefined {
  const body = source + (/^ *\t/.exec(text.slice(offset + source.length))?.[0] ?? '');
  if (!body.includes('\t') || /\d/.test(previous?.source ?? '')) return undefined;
  const [, spaces = '', first] = /^( *)([^ \r\n])/m.exec(body) ?? [];
  const at = body.search(first === '\t' ? /\t/ : new RegExp(`^ {0,${Math.max(0, spaces.length - 1)}}\t`, 'm'));
  return at < 0 ? undefined : lexical(offset + at, 'found a tab character where an indentation space is expected');
}

function contentProblem(token: Token, context: Context): YamlProblem | undefined {
  const { type, source, offset, inFlow } = token;
  if (isUnclosedQuote(token)) {
    const end = offset + source.length;
    return end < context.text.length
      ? lexical(end + 1, 'found unexpected document indicator')
      : lexical(end, 'found unexpected end of stream');
  }
  const problem = inFlow ? problemInFlow(token, context) : problemInBlock(token, context);
  if (problem) return problem;
  if (type === 'anchor' || type === 'alias') {
    const after = /^.[\w-]+(.?)/.exec(source)?.[1];
    if (after !== '') return lexical(offset, after === ':' ? MISPLACED_COLON : 'did not find expected alphabetic or numeric character');
  }
  // Escaped slashes and surrogate halves are only allowed if the whole text is JSON.
  if (type !== 'double-quoted-scalar' || !source.includes('\\') || context.isJson) return undefined;
  for (const { 0: escape, index } of source.matchAll(/\\(?:u[dD][89a-fA-F]|.)/g)) {
    if (escape === '\\/') return lexical(offset + index, UNKNOWN_ESCAPE);
    if (escape.length > 2) return lexical(offset + index, 'found invalid Unicode character escape code');
  }
  return undefined;
}

/** Inside brackets, a question mark ends a plain scalar, as in `[curl, http://web/?page=2]`, and a colon cannot start one. */
function problemInFlow({ type, source, offset }: Token, { text, isJson, previous, layout }: Context): YamlProblem | undefined {
  if (
    type === 'map-value-ind' &&
    /text|quoted/.test(previous?.type ?? '') &&
    text.slice(previous?.offset, offset).includes('\n') &&
    !isJson
  )
    return flowProblem(layout(), layout().indexAt(offset), offset);
  const startsItem = previous?.type === 'comma' || opensFlow(previous?.type ?? null);
  if (source.startsWith(':') && (startsItem || type === 'text')) return expected(offset, 'node content');
  if (type === 'text' && /^[|>@`%]/.test(source)) return lexical(offset, BAD_START);
  if (type !== 'text' || !source.includes('?')) return undefined;
  return source.startsWith('?') && startsItem ? undefined : flowProblem(layout(), layout().indexAt(offset), offset + source.indexOf('?'));
}

function problemInBlock({ type, source, offset }: Token, context: Context): YamlProblem | undefined {
  const { previous, isMidLine, isAfterKey, hasExplicitKey, layout } = context;
  if (type === 'text' && /^[@`%]/.test(source)) return lexical(offset, BAD_START);
  if (type === 'block-scalar-header' && /^[ \t]*[^\s#]/.test(context.text.slice(offset + source.length)))
    return lexical(offset, 'did not find expected comment or line break');
  if (isAfterKey && type === 'map-value-ind') return lexical(offset, MISPLACED_COLON);
  if (isAfterKey && type === 'seq-item-ind') return lexical(offset, 'block sequence entries are not allowed in this context');
  if (isAfterKey && type === 'explicit-key-ind') return lexical(offset, 'mapping keys are not allowed in this context');
  const followsValue = isMidLine && /quoted|flow-...-end/.test(previous?.type ?? '');
  const lacksKey = !hasExplicitKey && (!isMidLine || previous?.type === 'seq-item-ind');
  if (type === 'map-value-ind' ? lacksKey : followsValue && isAfterKey) return blockProblem(layout(), offset);
  return undefined;
}

function blockProblem(layout: Layout, offset: number): YamlProblem {
  const block = layout.enclosingBlock(offset);
  return expected(offset, block === undefined ? '<document start>' : block.isList ? "'-' indicator" : 'key');
}

function flowProblem(layout: Layout, index: number, offset: number): YamlProblem {
  return expected(offset, layout.openBracket(index) === '{' ? "',' or '}'" : "',' or ']'");
}

function translate(layout: Layout, { offset, code, message }: LibraryError): YamlProblem {
  if (code === 'BAD_DQ_ESCAPE')
    return lexical(offset, /\\[xuU]/.test(message) ? 'did not find expected hexdecimal number' : UNKNOWN_ESCAPE);
  if (code === 'TAB_AS_INDENT') return lexical(offset, BAD_START);
  if (message.startsWith('Block scalar header')) return lexical(offset, 'did not find expected comment or line break');
  if (code === 'TAG_RESOLVE_FAILED') return { offset, message: 'found undefined tag handle', lineBase: 0 };
  const index = layout.indexAt(offset);
  return layout.openBracket(index) === undefined ? translateInBlock(layout, index) : translateInFlow(layout, index);
}

function translateInFlow(layout: Layout, index: number): YamlProblem {
  const { tokens } = layout;
  const isValueDue = (at: number): boolean => opensFlow(tokens[at - 1]?.type ?? null) || [',', ':'].includes(tokens[at - 1]?.source ?? '');
  // The library may blame a valid scalar, whereas kubectl reports the token after it.
  const at = isValueDue(index) && /text|quoted/.test(tokens[index]?.type ?? '') ? index + 1 : index;
  const isEmptyValue = tokens[at - 1]?.source === ':' && closesFlow(tokens[at]?.type ?? null);
  return isValueDue(at) && !isEmptyValue ? expected(layout.offsetOf(at), 'node content') : flowProblem(layout, at, layout.offsetOf(at));
}

function translateInBlock(layout: Layout, index: number): YamlProblem {
  const { text, tokens } = layout;
  const [token, next] = [tokens[index], tokens[index + 1]];
  const offset = layout.offsetOf(index);
  const prefix = linePrefix(text, offset);
  const startsLine = prefix.trim() === '';
  const blockColumn = layout.enclosingBlock(offset)?.column ?? -1;
  const isScalar = /text|quoted/.test(token?.type ?? '') && !/^[,\]}]/.test(token?.source ?? '');
  const isKey = next?.type === 'map-value-ind' && !text.slice(offset, next.offset).includes('\n');
  if (startsLine && isScalar && !isKey && blockColumn === prefix.length) {
    // kubectl notices the missing colon at the next line that is not indented deeper.
    const dedent = text.slice(offset).search(new RegExp(`(?<=\n) {0,${blockColumn}}[^ \r\n]`));
    return lexical(Math.min(layout.offsetOf(index + 1), dedent < 0 ? Infinity : offset + dedent), "could not find expected ':'");
  }
  const isValueDue =
    /map-value-ind|seq-item-ind|anchor|tag/.test(tokens[index - 1]?.type ?? '') &&
    (!startsLine || prefix.length > keyColumn(text, layout.offsetOf(index - 1)));
  if (!isValueDue) return blockProblem(layout, offset);
  if (/^[,\]}]/.test(token?.source ?? '')) return expected(offset, 'node content');
  // A value has run into the next key.
  const colon = tokens.find(({ type, inFlow }, i) => i >= index && type === 'map-value-ind' && !inFlow);
  return colon ? lexical(colon.offset, MISPLACED_COLON) : blockProblem(layout, offset);
}
