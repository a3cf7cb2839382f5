// Go templates as trees (models text/template/parse).
import type { Json } from '../../sim/api/generated/types.ts';
import { goQuote, goUnquote } from '../../go/format.ts';
import { parseError, tokensOf } from './lexer.ts';
import type { TemplateError, Token } from './lexer.ts';

/** An operand's position and text, for error messages. */
interface Placed {
  readonly at: number;
  readonly text: string;
}
export type Operand = Placed &
  (
    | { readonly kind: 'value'; readonly value: Json }
    | { readonly kind: 'dot' | 'nil' }
    | { readonly kind: 'variable'; readonly name: string }
    | { readonly kind: 'function'; readonly name: string }
    | { readonly kind: 'pipe'; readonly pipe: Pipe }
    | { readonly kind: 'fields'; readonly of: Operand; readonly names: readonly string[] }
  );

export interface Pipe extends Placed {
  readonly variables: readonly string[];
  /** True for `=`, which assigns to existing variables; `:=` declares new ones. */
  readonly assigns: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export type Node =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'print'; readonly pipe: Pipe }
  | { readonly type: 'if' | 'with' | 'range'; readonly pipe: Pipe; readonly body: readonly Node[]; readonly otherwise: readonly Node[] }
  | { readonly type: 'template'; readonly name: string; readonly pipe: Pipe | undefined; readonly at: number }
  | { readonly type: 'break' | 'continue' };

export interface Template {
  readonly source: string;
  readonly nodes: readonly Node[];
  /** What `define` and `block` name. */ readonly named: ReadonlyMap<string, readonly Node[]>;
}

interface Body {
  readonly nodes: readonly Node[];
  /** `end` or `else`. */ readonly ended: string;
}

/** Throws TemplateError. */
export function parseTemplate(source: string, functions: ReadonlySet<string>): Template {
  const parser = new Parser(source, functions);
  const { nodes, ended } = parser.body();
  if (ended !== 'EOF') throw parser.wrong(`unexpected {{${ended}}}`);
  return { source, nodes, named: parser.named };
}

class Parser {
  readonly named = new Map<string, readonly Node[]>();
  private readonly source: string;
  private readonly functions: ReadonlySet<string>;
  private readonly tokens: readonly Token[];
  private next = 0;
  private variables: readonly string[] = ['$'];
  private ranges = 0;

  constructor(source: string, functions: ReadonlySet<string>) {
    this.source = source;
    this.functions = functions;
    this.tokens = tokensOf(source);
  }

  wrong(message: string): TemplateError {
    return parseError(this.source, this.tokens[Math.max(0, this.next - 1)]?.at ?? 0, message);
  }

  private unexpected({ type, text }: Token, where: string): TemplateError {
    const shown =
      type === 'end' ? 'EOF' : type === 'keyword' ? `<${text}>` : text.length > 10 ? `${goQuote(text.slice(0, 10))}...` : goQuote(text);
    return this.wrong(`unexpected ${shown} in ${where}`);
  }

  private take(): Token {
    return this.tokens[this.next++] ?? { type: 'end', text: 'EOF', at: this.source.length };
  }

  private peek(): Token {
    return this.tokens[this.next] ?? { type: 'end', text: 'EOF', at: this.source.length };
  }

  private takeWord(): Token {
    while (this.peek().type === 'space') this.next++;
    return this.take();
  }

  private peekWord(): Token {
    while (this.peek().type === 'space') this.next++;
    return this.peek();
  }

  /** Up to `end` or `else`, or the template's end. */
  body(): Body {
    const nodes: Node[] = [];
    for (;;) {
      const token = this.take();
      if (token.type === 'end') return { nodes, ended: 'EOF' };
      if (token.type === 'text') {
        nodes.push({ type: 'text', text: token.text });
        continue;
      }
      const word = this.peekWord();
      if (word.type === 'keyword' && (word.text === 'end' || word.text === 'else')) {
        this.next++;
        if (word.text === 'end') this.close('end');
        return { nodes, ended: word.text };
      }
      const node = word.type === 'keyword' && word.text !== 'nil' ? this.statement(this.take()) : this.printed();
      if (node) nodes.push(node);
    }
  }

  private close(where: string): void {
    const token = this.takeWord();
    if (token.type !== 'close') throw this.unexpected(token, where);
  }

  private printed(): Node {
    const pipe = this.pipe('command', 'close');
    return { type: 'print', pipe };
  }

  private statement({ text }: Token): Node | undefined {
    switch (text) {
      case 'if':
      case 'with':
      case 'range':
        return this.block(text);
      case 'break':
      case 'continue':
        if (this.ranges === 0) throw this.wrong(`{{${text}}} outside {{range}}`);
        this.close(`{{${text}}}`);
        return { type: text };
      case 'define':
        return this.definition();
      default:
        return this.call(text);
    }
  }

  private block(type: 'if' | 'with' | 'range'): Node {
    const before = this.variables;
    const pipe = this.pipe(type, 'close');
    if (type === 'range') this.ranges++;
    const { nodes, ended } = this.body();
    if (type === 'range') this.ranges--;
    if (ended === 'EOF') throw this.wrong('unexpected EOF');
    const otherwise = ended === 'else' ? this.alternative(type) : [];
    this.variables = before;
    return { type, pipe, body: nodes, otherwise };
  }

  private alternative(type: string): readonly Node[] {
    const word = this.peekWord();
    if (word.type === 'keyword' && word.text === type && (type === 'if' || type === 'with')) {
      this.next++;
      return [this.block(type)];
    }
    this.close('else');
    const { nodes, ended } = this.body();
    if (ended === 'EOF') throw this.wrong('unexpected EOF');
    if (ended === 'else') throw this.wrong('expected end; found {{else}}');
    return nodes;
  }

  private templateName(where: string): string {
    const token = this.takeWord();
    if (token.type !== 'string') throw this.unexpected(token, where);
    return textOf(token.text) ?? '';
  }

  private definition(): undefined {
    const name = this.templateName('define clause');
    this.close('define clause');
    this.named.set(name, this.inner());
  }

  private inner(): readonly Node[] {
    const before = this.variables;
    this.variables = ['$'];
    const { nodes, ended } = this.body();
    if (ended !== 'end') throw this.wrong(ended === 'EOF' ? 'unexpected EOF' : `unexpected {{${ended}}} in define clause`);
    this.variables = before;
    return nodes;
  }

  /** `template` and `block`. */
  private call(word: string): Node {
    const { at } = this.peekWord();
    const name = this.templateName(`${word} clause`);
    const pipe = this.peekWord().type === 'close' ? undefined : this.pipe(`${word} clause`, 'close');
    if (!pipe) this.next++;
    if (word === 'block') this.named.set(name, this.inner());
    return { type: 'template', name, pipe, at };
  }

  private pipe(where: string, end: 'close' | ')'): Pipe {
    const { at } = this.peekWord();
    const { variables, assigns } = this.declared(where);
    const commands: (readonly Operand[])[] = [];
    for (;;) {
      const token = this.peekWord();
      if (token.type === end || token.text === end) break;
      commands.push(this.command(where, end));
    }
    if (commands.length === 0) throw this.wrong(`missing value for ${where}`);
    const close = this.take();
    this.variables = [...this.variables, ...(assigns ? [] : variables)];
    return { at, text: this.source.slice(at, close.at).trim(), variables, assigns, commands };
  }

  /** `$x :=`, `$i, $x :=` and `$x =`. */
  private declared(where: string): Pick<Pipe, 'variables' | 'assigns'> {
    const from = this.next;
    const variables: string[] = [];
    while (this.peekWord().type === 'variable') {
      variables.push(this.take().text);
      const { text } = this.takeWord();
      if (text === ':=' || text === '=') {
        const unknown = text === '=' ? variables.find((name) => !this.variables.includes(name)) : undefined;
        if (unknown !== undefined) throw this.wrong(`undefined variable ${goQuote(unknown)}`);
        if (variables.length > (where === 'range' ? 2 : 1)) throw this.wrong(`too many declarations in ${where}`);
        return { variables, assigns: text === '=' };
      }
      if (text !== ',' || where !== 'range') break;
    }
    this.next = from;
    return { variables: [], assigns: false };
  }

  private command(where: string, end: string): readonly Operand[] {
    const operands: Operand[] = [];
    for (;;) {
      const token = this.peekWord();
      if (token.type === end || token.text === end) break;
      if (token.text === '|') {
        this.next++;
        const after = this.peekWord();
        if (after.type === end || after.text === end) throw this.wrong(`missing value for ${where}`);
        break;
      }
      operands.push(this.operand(where));
      const { type, text } = this.peek();
      if (type !== 'space' && type !== end && text !== end && text !== '|') throw this.unexpected(this.take(), 'operand');
    }
    if (operands.length === 0) throw this.wrong('empty command');
    return operands;
  }

  private operand(where: string): Operand {
    const first = this.term(where);
    const names: string[] = [];
    const { at } = this.peek();
    while (this.peek().type === 'field') names.push(this.take().text.slice(1));
    if (names.length === 0) return first;
    if (first.kind === 'value' || first.kind === 'nil') throw this.wrong(`unexpected . after term ${goQuote(first.text)}`);
    const text = `${first.kind === 'pipe' ? `(${first.text})` : first.text}.${names.join('.')}`;
    return first.kind === 'fields'
      ? { ...first, names: [...first.names, ...names], at, text }
      : { kind: 'fields', of: first, names, at, text };
  }

  private term(where: string): Operand {
    const token = this.takeWord();
    const { at, text } = token;
    switch (token.type) {
      case 'field':
        return { kind: 'fields', of: { kind: 'dot', at, text: '.' }, names: [text.slice(1)], at, text };
      case 'variable':
        if (!this.variables.includes(text)) throw this.wrong(`undefined variable ${goQuote(text)}`);
        return { kind: 'variable', name: text, at, text };
      case 'word':
        if (text === 'true' || text === 'false') return { kind: 'value', value: text === 'true', at, text };
        if (!this.functions.has(text)) throw this.wrong(`function ${goQuote(text)} not defined`);
        return { kind: 'function', name: text, at, text };
      case 'string':
      case 'char':
      case 'number':
        return { kind: 'value', value: this.constant(token), at, text };
      default:
    }
    if (text === '.') return { kind: 'dot', at, text };
    if (text === 'nil') return { kind: 'nil', at, text };
    if (text === '(') {
      const pipe = this.pipe('parenthesized pipeline', ')');
      return { kind: 'pipe', pipe, at, text: pipe.text };
    }
    throw this.unexpected(token, where === 'command' ? 'command' : where);
  }

  private constant({ type, text }: Token): Json {
    if (type === 'number') {
      const value = Number(text.replaceAll('_', ''));
      if (Number.isNaN(value)) throw this.wrong(`bad number syntax: ${goQuote(text)}`);
      return value;
    }
    const value = textOf(text);
    if (value === undefined) throw this.wrong('invalid syntax');
    return type === 'char' ? (value.codePointAt(0) ?? 0) : value;
  }
}

const textOf = (literal: string): string | undefined =>
  literal.startsWith('`') ? literal.slice(1, -1) : goUnquote(literal.slice(1, -1), literal.charAt(0));
