// Executes Go templates on JSON values (models text/template as cli-runtime's GoTemplatePrinter uses it).
import type { JsonObject } from '../../base/json.ts';
import { goQuote, goValue } from '../format.ts';
import { CallError, FUNCTIONS, isTrue } from './functions.ts';
import type { TemplateFunctions } from './functions.ts';
import { TemplateError, lineAt } from './lexer.ts';
import { parseTemplate } from './parser.ts';
import type { Node, Operand, Pipe, Template } from './parser.ts';
import { goType } from './printf.ts';
import type { Value } from './printf.ts';

export { TemplateError } from './lexer.ts';
export type GoTemplate = (value: Value) => string;

const MAX_DEPTH = 1000;

/** Parses a template, which may also call the `extra` functions. Both this and the returned function throw TemplateError. */
export function goTemplate(source: string, allowsMissing: boolean, extra: TemplateFunctions = {}): GoTemplate {
  const functions = { ...FUNCTIONS, ...extra };
  const template = parseTemplate(source, new Set(['and', 'or', ...Object.keys(functions)]));
  return (value) => new Execution(template, functions, allowsMissing, value).run();
}

interface Variable {
  readonly name: string;
  value: Value;
}
type Jump = 'break' | 'continue' | undefined;

class Execution {
  private out = '';
  private variables: readonly Variable[];
  private depth = 0;
  private readonly template: Template;
  private readonly functions: TemplateFunctions;
  private readonly allowsMissing: boolean;
  private readonly data: Value;

  constructor(template: Template, functions: TemplateFunctions, allowsMissing: boolean, data: Value) {
    this.functions = functions;
    this.template = template;
    this.allowsMissing = allowsMissing;
    this.data = data;
    this.variables = [{ name: '$', value: data }];
  }

  run(): string {
    this.walk(this.template.nodes, this.data);
    return this.out;
  }

  private fail({ at, text }: { readonly at: number; readonly text: string }, message: string): TemplateError {
    const { source } = this.template;
    const column = at - (source.lastIndexOf('\n', at - 1) + 1);
    return new TemplateError(`template: output:${lineAt(source, at)}:${column}: executing "output" at <${text}>: ${message}`, this.out);
  }

  private walk(nodes: readonly Node[], dot: Value): Jump {
    for (const node of nodes) {
      const jump = this.node(node, dot);
      if (jump) return jump;
    }
    return undefined;
  }

  private node(node: Node, dot: Value): Jump {
    switch (node.type) {
      case 'text':
        this.out += node.text;
        return undefined;
      case 'print': {
        const value = this.pipe(node.pipe, dot);
        if (node.pipe.variables.length === 0) this.out += value === null || value === undefined ? '<no value>' : goValue(value);
        return undefined;
      }
      case 'break':
      case 'continue':
        return node.type;
      case 'template':
        return this.call(node, dot);
      default: {
        const before = this.variables;
        const jump = node.type === 'range' ? this.range(node, dot) : this.branch(node, dot);
        this.variables = before;
        return jump;
      }
    }
  }

  private call({ name, pipe, at }: Node & { readonly type: 'template' }, dot: Value): Jump {
    const nodes = this.template.named.get(name);
    const place = { at, text: `{{template ${goQuote(name)}}}` };
    if (!nodes) throw this.fail(place, `template ${goQuote(name)} not defined`);
    if (++this.depth > MAX_DEPTH) throw this.fail(place, 'exceeded maximum template depth (100000)');
    const value = pipe && this.pipe(pipe, dot);
    const before = this.variables;
    this.variables = [{ name: '$', value }];
    this.walk(nodes, value);
    this.variables = before;
    this.depth--;
    return undefined;
  }

  private branch({ type, pipe, body, otherwise }: Node & { readonly type: 'if' | 'with' | 'range' }, dot: Value): Jump {
    const value = this.pipe(pipe, dot);
    return isTrue(value) ? this.walk(body, type === 'with' ? value : dot) : this.walk(otherwise, dot);
  }

  private range({ pipe, body, otherwise }: Node & { readonly type: 'if' | 'with' | 'range' }, dot: Value): Jump {
    const { variables, assigns } = pipe;
    const items = this.itemsOf(pipe, this.pipe({ ...pipe, variables: [] }, dot));
    const before = this.variables;
    for (const [key, value] of items) {
      this.variables = before;
      if (variables.length > 0) this.set(variables.at(-1) ?? '', value, assigns);
      if (variables.length > 1) this.set(variables[0] ?? '', key, assigns);
      if (this.walk(body, value) === 'break') break;
    }
    this.variables = before;
    return items.length === 0 ? this.walk(otherwise, dot) : undefined;
  }

  private itemsOf(pipe: Pipe, value: Value): readonly (readonly [Value, Value])[] {
    if (value === null || value === undefined) return [];
    if (typeof value === 'number' && Number.isInteger(value)) return Array.from({ length: Math.max(0, value) }, (_, i) => [i, i]);
    if (Array.isArray(value)) return (value as readonly Value[]).map((each, i) => [i, each]);
    if (typeof value === 'object')
      return Object.keys(value)
        .sort()
        .map((key) => [key, (value as JsonObject)[key]]);
    throw this.fail(pipe, `range can't iterate over ${goValue(value)}`);
  }

  private set(name: string, value: Value, assigns: boolean): void {
    const found = assigns ? this.variables.findLast((each) => each.name === name) : undefined;
    if (found) found.value = value;
    else this.variables = [...this.variables, { name, value }];
  }

  private pipe({ commands, variables, assigns }: Pipe, dot: Value): Value {
    let value: Value;
    commands.forEach((command, i) => {
      value = this.command(command, dot, i === 0 ? [] : [value]);
    });
    for (const name of variables) this.set(name, value, assigns);
    return value;
  }

  /** `last` holds the result of the previous command in the pipeline, if any. */
  private command([first, ...rest]: readonly Operand[], dot: Value, last: readonly Value[]): Value {
    if (!first) return undefined;
    if (first.kind === 'function') return this.apply(first, rest, dot, last);
    if (rest.length > 0 || last.length > 0) {
      throw this.fail(
        first,
        first.kind === 'fields'
          ? `${first.names.at(-1) ?? ''} is not a method but has arguments`
          : `can't give argument to non-function ${first.text}`,
      );
    }
    if (first.kind === 'nil') throw this.fail(first, 'nil is not a command');
    return this.value(first, dot);
  }

  private apply(at: Operand & { readonly kind: 'function' }, operands: readonly Operand[], dot: Value, last: readonly Value[]): Value {
    const { name } = at;
    if (name === 'and' || name === 'or') return this.shortCircuit(name === 'or', at, operands, dot, last);
    const { least, most = Infinity, run } = this.functions[name] ?? { least: 0, run: () => undefined };
    const count = operands.length + last.length;
    if (count < least || count > most)
      throw this.fail(at, `wrong number of args for ${name}: want ${most === Infinity ? `at least ${least}` : least} got ${count}`);
    const values = [...operands.map((operand) => this.value(operand, dot)), ...last];
    if (name === 'base64decode' && (values[0] === undefined || values[0] === null))
      throw this.fail(operands[0] ?? at, 'invalid value; expected string');
    try {
      return run(values);
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      throw this.fail({ at: at.at, text: [at, ...operands].map(({ text }) => text).join(' ') }, `error calling ${name}: ${error.message}`);
    }
  }

  /** Short-circuit evaluation for `and` and `or`. */
  private shortCircuit(truth: boolean, at: Operand, operands: readonly Operand[], dot: Value, last: readonly Value[]): Value {
    if (operands.length + last.length === 0) throw this.fail(at, `wrong number of args for ${at.text}: want at least 1 got 0`);
    let value: Value;
    for (const operand of operands) {
      value = this.value(operand, dot);
      if (isTrue(value) === truth) return value;
    }
    return last.length > 0 ? last[0] : value;
  }

  private value(operand: Operand, dot: Value): Value {
    switch (operand.kind) {
      case 'value':
        return operand.value;
      case 'dot':
        return dot;
      case 'nil':
        return null;
      case 'variable':
        return this.variables.findLast(({ name }) => name === operand.name)?.value;
      case 'function':
        return this.apply(operand, [], dot, []);
      case 'pipe':
        return this.pipe(operand.pipe, dot);
      case 'fields':
        return operand.names.reduce((of, name) => this.field(operand, of, name), this.value(operand.of, dot));
    }
  }

  private field(at: Operand, of: Value, name: string): Value {
    if (of === undefined) {
      if (!this.allowsMissing) throw this.fail(at, `nil data; no entry for key ${goQuote(name)}`);
      return undefined;
    }
    if (of === null) throw this.fail(at, `nil pointer evaluating interface {}.${name}`);
    if (typeof of !== 'object' || Array.isArray(of))
      throw this.fail(at, `can't evaluate field ${name} in type ${of === this.data ? goType(of) : 'interface {}'}`);
    const found = Object.hasOwn(of, name) ? (of as JsonObject)[name] : undefined;
    if (found === undefined && !this.allowsMissing) throw this.fail(at, `map has no entry for key ${goQuote(name)}`);
    return found;
  }
}
