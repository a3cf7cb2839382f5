// Parses a script into a tree of lists, pipelines, loops, conditions and simple commands.
//
// The shell is our own, because no small library parses quotes, here-documents and `$( )` and also detects incomplete input.
import { NO_REDIRECTS, arithmeticCommand, arithmeticLoop, isArithmeticToken } from './arithmetic-commands.ts';
import type { Dialect } from './dialect.ts';
import { withoutDollarQuotes } from './dollar-quotes.ts';
import { ShellSyntaxError } from './syntax.ts';
import type { Redirects, ShellNode } from './syntax.ts';
import { isUnfinished, tokenize } from './tokens.ts';

const EMPTY_SEQUENCE: ShellNode = { kind: 'sequence', items: [] };

const CLOSERS = new Set(['do', 'done', 'then', 'else', 'elif', 'fi', 'esac', ';;', ')', '}']);
const SEPARATORS = new Set([';', '&', '&&', '||', '|']);
const ENDS = new Set([...SEPARATORS, ';;', ')']);
const JOINING = new Set(['&&', '||', '|']);
/** How an error message names an unexpected token. */
const nameOf = (token: string): string => (CLOSERS.has(token) || SEPARATORS.has(token) ? `"${token}"` : 'word');
const ARRAY = /^[A-Za-z_]\w*\+?=$/;
const REDIRECT = /^(?:[\d&]?>|<)/;

class Parser {
  private at = 0;
  private readonly tokens: readonly string[];
  private readonly isBash: boolean;

  constructor(script: string, dialect: Dialect, hasArithmetic: boolean) {
    this.tokens = tokenize(script, dialect, hasArithmetic);
    this.isBash = dialect === 'bash';
  }

  script(): ShellNode {
    const node = this.sequence();
    if (this.at < this.tokens.length) this.failUnexpected();
    return node;
  }

  private sequence(): ShellNode {
    const items: { when: 'always' | 'ok' | 'failed'; node: ShellNode }[] = [];
    let when: 'always' | 'ok' | 'failed' = 'always';
    // `&&` and `||` need a command on each side; the second may be on the next line.
    let hasCommand = false;
    while (this.at < this.tokens.length && !CLOSERS.has(this.peek())) {
      const token = this.peek();
      if (SEPARATORS.has(token)) {
        const joins = JOINING.has(token);
        if (joins && !hasCommand) this.failUnexpected();
        this.at++;
        if (joins) when = token === '&&' ? 'ok' : 'failed';
        hasCommand = false;
        continue;
      }
      items.push({ when, node: this.pipeline() });
      when = 'always';
      hasCommand = true;
    }
    if (when !== 'always') this.failUnexpected();
    return { kind: 'sequence', items };
  }

  private pipeline(): ShellNode {
    const first = this.statement();
    if (this.peek() !== '|') return first;
    const nodes = [first];
    while (this.peek() === '|') {
      this.at++;
      this.skip(';');
      if (this.at >= this.tokens.length || ENDS.has(this.peek())) this.failUnexpected();
      nodes.push(this.statement());
    }
    return { kind: 'pipe', nodes };
  }

  private statement(): ShellNode {
    switch (this.peek()) {
      case '!':
        this.at++;
        return { kind: 'not', node: this.isBash ? this.pipeline() : this.statement() };
      case 'while':
        return this.withRedirects(this.loop(false));
      case 'until':
        return this.withRedirects(this.loop(true));
      case 'for':
        return this.withRedirects(this.forLoop());
      case 'if':
        return this.withRedirects(this.condition());
      case 'case':
        return this.withRedirects(this.choice());
      case '(':
        return this.withRedirects(this.group(), true);
      case '{':
        return this.withRedirects(this.group());
      default:
        if (isArithmeticToken(this.peek())) return this.withRedirects(arithmeticCommand(this.tokens[this.at++] ?? ''));
        if (ARRAY.test(this.peek()) && this.tokens[this.at + 1] === '(') return this.array();
        return this.tokens[this.at + 1] === '(' && this.tokens[this.at + 2] === ')' ? this.definition() : this.command();
    }
  }

  private withRedirects(body: ShellNode, isSubshell = false): ShellNode {
    let redirects = NO_REDIRECTS;
    for (; REDIRECT.test(this.peek()); this.at++) redirects = this.redirect(this.peek(), redirects);
    const background = this.peek() === '&';
    if (redirects === NO_REDIRECTS && !background && !isSubshell) return body;
    return { kind: 'command', words: [], redirects, background, body, ...(isSubshell && { isSubshell }) };
  }

  private loop(until: boolean): ShellNode {
    this.at++;
    const condition = this.sequence();
    this.expect('do');
    const body = this.sequence();
    this.expect('done');
    return { kind: 'while', until, condition, body };
  }

  private forLoop(): ShellNode {
    const variable = this.tokens[++this.at] ?? '';
    if (isArithmeticToken(variable)) return this.arithmeticFor(variable);
    const words: string[] = [];
    const end = this.isBash ? ';' : 'do';
    for (this.at++; this.at < this.tokens.length && this.peek() !== end; this.at++) if (this.peek() !== ';') words.push(this.peek());
    this.skip(';');
    this.expect('do');
    const body = this.sequence();
    this.expect('done');
    // Without `in`, the loop iterates over the script's arguments.
    return { kind: 'for', variable, words: words[0] === 'in' ? words.slice(1) : ['$@'], body };
  }

  private arithmeticFor(token: string): ShellNode {
    this.at++;
    this.skip(';');
    this.expect('do');
    const loop = arithmeticLoop(token, this.sequence());
    this.expect('done');
    if (!loop) throw new ShellSyntaxError('arithmetic expression required', token);
    return loop;
  }

  private condition(): ShellNode {
    this.at++;
    const condition = this.sequence();
    this.expect('then');
    const body = this.sequence();
    let otherwise: ShellNode | undefined;
    if (this.peek() === 'elif') return { kind: 'if', condition, body, otherwise: this.condition() };
    if (this.peek() === 'else') {
      this.at++;
      otherwise = this.sequence();
    }
    this.expect('fi');
    return { kind: 'if', condition, body, otherwise };
  }

  /** Parses `case WORD in a|b) …;; esac`. */
  private choice(): ShellNode {
    const word = this.tokens[this.at + 1] ?? '';
    this.at += 2;
    const branches: { patterns: readonly string[]; body: ShellNode }[] = [];
    this.skip(';');
    this.expect('in');
    for (this.skip(';'); this.at < this.tokens.length && this.peek() !== 'esac'; this.skip(';', ';;')) {
      const end = this.tokens.indexOf(')', this.at);
      const patterns = this.tokens.slice(this.at, end < 0 ? undefined : end).filter((token) => token !== '|' && token !== '(');
      this.at = end < 0 ? this.tokens.length : end + 1;
      branches.push({ patterns, body: this.sequence() });
    }
    this.expect('esac');
    return { kind: 'case', word, branches };
  }

  /** Parses a function definition: `name() { …; }`. */
  private definition(): ShellNode {
    const name = this.peek();
    this.at += 3;
    this.skip(';');
    return { kind: 'function', name, body: this.statement() };
  }

  private skip(...tokens: readonly string[]): void {
    while (this.at < this.tokens.length && tokens.includes(this.peek())) this.at++;
  }

  private group(): ShellNode {
    const close = this.peek() === '(' ? ')' : '}';
    this.at++;
    const node = this.sequence();
    this.expect(close);
    return node;
  }

  /** `name=(a b c)` becomes a command whose first word is `name=(`. */
  private array(): ShellNode {
    const name = this.peek();
    const end = this.tokens.indexOf(')', this.at);
    const items = this.tokens.slice(this.at + 2, end < 0 ? undefined : end).filter((token) => token !== ';');
    this.at = end < 0 ? this.tokens.length : end;
    this.expect(')');
    return { kind: 'command', words: [`${name}(`, ...items], redirects: NO_REDIRECTS, background: false };
  }

  private command(): ShellNode {
    const words: string[] = [];
    let redirects = NO_REDIRECTS;
    for (; this.at < this.tokens.length && !ENDS.has(this.peek()); this.at++) {
      const token = this.peek();
      if (this.isBash && token === '(') this.failUnexpected();
      if (REDIRECT.test(token)) redirects = this.redirect(token, redirects);
      else words.push(token);
    }
    if (words.length === 0 && redirects === NO_REDIRECTS) return EMPTY_SEQUENCE;
    return { kind: 'command', words, redirects, background: this.peek() === '&' };
  }

  private redirect(token: string, redirects: Redirects): Redirects {
    const [, from = '', , to] = /^(\d?)(>>|>|<)&?(\d?)$/.exec(token) ?? [];
    const duplicatesFirst = !redirects.output && !redirects.errors;
    if (to === '1' && from === '2') return { ...redirects, errorsToOutput: true, duplicatesFirst };
    if (to === '2' && from !== '2') return { ...redirects, outputToErrors: true, duplicatesFirst };
    if (to !== undefined && to !== '') return redirects;
    const path = this.tokens[++this.at] ?? '';
    if (this.isBash && (path === '' || ENDS.has(path) || REDIRECT.test(path)))
      throw new ShellSyntaxError('missing file name', path || 'newline');
    if (token === '<') return { ...redirects, input: path };
    if (token === '<<<') return { ...redirects, inputText: path };
    if (path === '/dev/stdout') return { ...redirects, errorsToOutput: redirects.errorsToOutput || from === '2' };
    if (path === '/dev/stderr') return { ...redirects, outputToErrors: redirects.outputToErrors || from !== '2' };
    const target = { path, append: token.endsWith('>>') };
    if (token.startsWith('&')) return { ...redirects, output: target, errorsToOutput: true };
    return from === '2' ? { ...redirects, errors: target } : { ...redirects, output: target };
  }

  private peek(): string {
    return this.tokens[this.at] ?? '';
  }

  private failUnexpected(expected = ''): never {
    const token = this.tokens[this.at];
    throw new ShellSyntaxError(`unexpected ${token === undefined ? 'end of file' : nameOf(token)}${expected}`, token);
  }

  private expect(token: string): void {
    if (this.peek() !== token) this.failUnexpected(` (expecting "${token}")`);
    this.at++;
  }
}

/** Parses up to the first syntax error. Earlier lines stay in the tree, because a real shell runs them. */
function parseUntilError(script: string, dialect: Dialect, hasArithmetic: boolean): ShellNode {
  try {
    return new Parser(script, dialect, hasArithmetic).script();
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    const failure: ShellNode = { kind: 'syntaxError', message: `syntax error: ${error.message}` };
    const lines = script.split('\n');
    for (let count = lines.length - 1; count > 0; count--) {
      const before = lines.slice(0, count).join('\n');
      if (isUnfinished(before)) continue;
      const node = parseUntilError(before, dialect, hasArithmetic);
      if (node.kind !== 'syntaxError') return { kind: 'sequence', items: [node, failure].map((each) => ({ when: 'always', node: each })) };
    }
    return failure;
  }
}

const CACHED_MAX = 1_000;
const caches = new Map<string, Map<string, ShellNode>>();

/** Parses a complete script. `hasArithmetic` adds bash's `(( … ))`. Results are cached by script text. */
export function parseShell(script: string, dialect: Dialect = 'container', hasArithmetic = dialect === 'bash'): ShellNode {
  const syntax = `${dialect} ${hasArithmetic}`;
  const cache = caches.get(syntax) ?? new Map<string, ShellNode>();
  let node = cache.get(script);
  if (!node) {
    if (cache.size > CACHED_MAX) cache.clear();
    caches.set(syntax, cache);
    node = parseUntilError(script, dialect, hasArithmetic);
    cache.set(script, node);
  }
  return node;
}

/** `unfinished`: a quote, here-document, pipeline or loop is still open, so more lines belong to it. */
export type ParsedLine =
  | { readonly kind: 'script'; readonly script: ShellNode }
  | { readonly kind: 'unfinished' }
  | { readonly kind: 'invalid'; readonly near: string };

/** Parses the text typed into the page's terminal. */
export function parseLine(text: string): ParsedLine {
  try {
    return { kind: 'script', script: new Parser(withoutDollarQuotes(text), 'bash', true).script() };
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return error.token === undefined ? { kind: 'unfinished' } : { kind: 'invalid', near: error.token };
  }
}
