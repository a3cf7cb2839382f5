// kubectl's error messages for invalid YAML (models the errors of go-yaml, whose grammar is libyaml's).
import { YamlFault, YamlScanner } from './yaml-scanner.ts';
import type { TokenType } from './yaml-scanner.ts';

/** `line 3: mapping values are not allowed in this context`; undefined if kubectl sees nothing wrong with it. */
export function yamlProblem(text: string, tokens = new YamlScanner(text)): string | undefined {
  try {
    checkStream(tokens);
    return undefined;
  } catch (error) {
    if (!(error instanceof YamlFault)) throw error;
    // Parser errors have 0-based line numbers and scanner errors 1-based ones. The first line is never named.
    return error.line === 0 ? error.message : `line ${error.line + Number(error.isScanned)}: ${error.message}`;
  }
}

/**
 * Indents the continuation lines of quoted strings: kubectl accepts any indentation there, but the `yaml` library does not. Returns
 * undefined if there are none, or if kubectl also rejects the text.
 */
export function withQuotesIndented(text: string): string | undefined {
  const tokens = new YamlScanner(text);
  if (yamlProblem(text, tokens) !== undefined || tokens.continued.length === 0) return undefined;
  let [result, from] = ['', 0];
  for (const { at, column } of tokens.continued) {
    result += text.slice(from, at) + ' '.repeat(column);
    from = at;
  }
  return result + text.slice(from);
}

const unexpected = (tokens: YamlScanner, message: string): YamlFault => new YamlFault(message, tokens.peek().line, false);

function checkStream(tokens: YamlScanner): void {
  for (let isFirst = true; tokens.peek().type !== 'stream-end'; isFirst = false) {
    if (tokens.peek().type === 'document') tokens.take();
    else if (!isFirst) throw unexpected(tokens, 'did not find expected <document start>');
    if (tokens.peek().type !== 'document' && tokens.peek().type !== 'stream-end') checkNode(tokens, true, false);
  }
}

/** Whether one of these comes next. */
const isNext = (tokens: YamlScanner, ...types: readonly TokenType[]): boolean => types.includes(tokens.peek().type);

function checkNode(tokens: YamlScanner, isBlock: boolean, canBeFlat: boolean): void {
  const properties: TokenType[] = [];
  while (isNext(tokens, 'anchor', 'tag') && !properties.includes(tokens.peek().type)) properties.push(tokens.take().type);
  const { type } = tokens.peek();
  if (type === '-' && canBeFlat) return checkFlatSequence(tokens);
  if (type === 'scalar' || (type === 'alias' && properties.length === 0)) return void tokens.take();
  if (type === '[') return checkFlow(tokens, ']');
  if (type === '{') return checkFlow(tokens, '}');
  if (isBlock && type === 'sequence') return checkSequence(tokens);
  if (isBlock && type === 'mapping') return checkMapping(tokens);
  if (properties.length === 0) throw unexpected(tokens, 'did not find expected node content');
}

/** Checks a sequence at the same indentation as its parent key. */
function checkFlatSequence(tokens: YamlScanner): void {
  while (tokens.peek().type === '-') {
    tokens.take();
    if (!isNext(tokens, '-', '?', ':', 'end')) checkNode(tokens, true, false);
  }
}

function checkSequence(tokens: YamlScanner): void {
  tokens.take();
  while (tokens.peek().type === '-') {
    tokens.take();
    if (!isNext(tokens, '-', 'end')) checkNode(tokens, true, false);
  }
  if (tokens.peek().type !== 'end') throw unexpected(tokens, "did not find expected '-' indicator");
  tokens.take();
}

function checkMapping(tokens: YamlScanner): void {
  tokens.take();
  while (isNext(tokens, '?', ':')) {
    if (tokens.peek().type === '?') {
      tokens.take();
      if (!isNext(tokens, '?', ':', 'end')) checkNode(tokens, true, true);
    }
    if (tokens.peek().type !== ':') continue;
    tokens.take();
    if (!isNext(tokens, '?', ':', 'end')) checkNode(tokens, true, true);
  }
  if (tokens.peek().type !== 'end') throw unexpected(tokens, 'did not find expected key');
  tokens.take();
}

/** Checks a flow collection, `[…]` or `{…}`. Both may contain key-value pairs. */
function checkFlow(tokens: YamlScanner, end: ']' | '}'): void {
  tokens.take();
  for (let isFirst = true; tokens.peek().type !== end; isFirst = false) {
    if (!isFirst) {
      if (tokens.peek().type !== ',') throw unexpected(tokens, `did not find expected ',' or '${end}'`);
      tokens.take();
    }
    if (tokens.peek().type === '?') {
      tokens.take();
      if (!isNext(tokens, ':', ',', end)) checkNode(tokens, false, false);
      if (tokens.peek().type !== ':') continue;
      tokens.take();
      if (!isNext(tokens, ',', end)) checkNode(tokens, false, false);
    } else if (tokens.peek().type !== end) checkNode(tokens, false, false);
  }
  tokens.take();
}
