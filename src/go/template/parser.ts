// Parses Go templates in one pass over the tokens, with a stack of the blocks that are still open.
import type { Json } from '../../base/json.ts';
import { goQuote, goUnquote } from '../format.ts';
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
  /** The templates declared by `define` and `block`. */ readonly named: ReadonlyMap<string, readonly Node[]>;
}

/** A block whose `{{end}}` has not been parsed yet. */
interface OpenBlock {
  readonly type: 'if' | 'with' | 'range' | 'define';
  readonly body: Node[];
  readonly otherwise: Node[];
  readonly outerVariables: readonly string[];
  /** The template name declared by a `define` or `block`. */
  readonly name?: string;
  /** Opened by `{{else if}}` or `{{else with}}`, so it shares its parent's `{{end}}`. */
  readonly isChained?: boolean;
  hasElse?: boolean;
}

/** Parses a template. Throws TemplateError. */
export function parseTemplate(source: string, functions: ReadonlySet<string>): Template {
  return new Parser(source, functions).parse();
}

class Parser {
  private readonly nodes: Node[] = [];
  private readonly open: OpenBlock[] = [];
  private readonly named = new Map<string, readonly Node[]>();
  private readonly source: string;
  private readonly functions: ReadonlySet<string>;
  private readonly tokens: readonly Token[];
  private next = 0;
  private variables: readonly string[] = ['$'];

  constructor(source: string, functions: ReadonlySet<string>) {
    this.source = source;
    this.functions = functions;
    this.tokens = tokensOf(source);
  }

  private wrong(message: string): TemplateError {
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

  parse(): Template {
    for (let token = this.take(); token.type !== 'end'; token = this.take()) {
      if (token.type === 'text') this.add({ type: 'text', text: token.text });
      else if (this.peekWord().type === 'keyword' && this.peek().text !== 'nil') this.keyword(this.take().text);
      else this.add({ type: 'print', pipe: this.pipe('command', 'close') });
    }
    if (this.open.length > 0) throw this.wrong('unexpected EOF');
    return { source: this.source, nodes: this.nodes, named: this.named };
  }

  private add(node: Node): void {
    const block = this.open.at(-1);
    (block?.hasElse ? block.otherwise : (block?.body ?? this.nodes)).push(node);
  }

  private close(where: string): void {
    const token = this.takeWord();
    if (token.type !== 'close') throw this.unexpected(token, where);
  }

  private keyword(word: string): void {
    if (word === 'if' || word === 'with' || word === 'range') return this.push(word, false);
    if (word === 'else') return this.switchToElse();
    if (word === 'end') return this.pop();
    if (word !== 'break' && word !== 'continue') return this.namedTemplate(word);
    if (!this.open.some(({ type, hasElse }) => type === 'range' && !hasElse)) throw this.wrong(`{{${word}}} outside {{range}}`);
    this.close(`{{${word}}}`);
    this.add({ type: word });
  }

  private push(type: 'if' | 'with' | 'range', isChained: boolean): void {
    const block: OpenBlock = { type, body: [], otherwise: [], outerVariables: this.variables, isChained };
    this.add({ type, pipe: this.pipe(type, 'close'), body: block.body, otherwise: block.otherwise });
    this.open.push(block);
  }

  private switchToElse(): void {
    const block = this.open.at(-1);
    if (!block || block.type === 'define') throw this.wrong(`unexpected {{else}}${block ? ' in define clause' : ''}`);
    if (block.hasElse) throw this.wrong('expected end; found {{else}}');
    block.hasElse = true;
    if (block.type === 'range' || this.peekWord().text !== block.type) return this.close('else');
    this.next++;
    this.push(block.type, true);
  }

  private pop(): void {
    this.close('end');
    let block = this.open.pop();
    while (block?.isChained) block = this.open.pop();
    if (!block) throw this.wrong('unexpected {{end}}');
    this.variables = block.outerVariables;
    if (block.name !== undefined) this.named.set(block.name, block.body);
  }

  /** `template` calls a named template, `define` declares one, and `block` does both. */
  private namedTemplate(word: string): void {
    const where = `${word} clause`;
    const token = this.takeWord();
    if (token.type !== 'string') throw this.unexpected(token, where);
    const name = textOf(token.text) ?? '';
    const pipe = word === 'define' || this.peekWord().type === 'close' ? undefined : this.pipe(where, 'close');
    if (!pipe) this.close(where);
    if (word !== 'define') this.add({ type: 'template', name, pipe, at: token.at });
    if (word === 'template') return;
    this.open.push({ type: 'define', name, body: [], otherwise: [], outerVariables: this.variables });
    this.variables = ['$'];
  }

  /** Collects operands up to `end`. Each `|` starts another command. */
  private pipe(where: string, end: 'close' | ')'): Pipe {
    const { at } = this.peekWord();
    const { variables, assigns } = this.declared(where);
    const isEnd = ({ type, text }: Token): boolean => type === end || text === end;
    let operands: Operand[] = [];
    const commands = [operands];
    while (!isEnd(this.peekWord())) {
      if (this.peek().text === '|') {
        this.next++;
        if (operands.length === 0 && !isEnd(this.peekWord())) throw this.wrong('empty command');
        operands = [];
        commands.push(operands);
        continue;
      }
      operands.push(this.operand(where));
      const after = this.peek();
      if (after.type !== 'space' && after.text !== '|' && !isEnd(after)) throw this.unexpected(this.take(), 'operand');
    }
    if (operands.length === 0) throw this.wrong(`missing value for ${where}`);
    const text = this.source.slice(at, this.take().at).trim();
    if (!assigns) this.variables = [...this.variables, ...variables];
    return { at, text, variables, assigns, commands };
  }

  /** Parses a variable declaration or assignment: `$x :=`, `$i, $x :=` or `$x =`. */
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
