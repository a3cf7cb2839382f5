// JSONPath for kubectl templates, printer columns and selectable fields. Keeps the quirks of client-go/util/jsonpath: a quoted key is
// parsed as a path, `..` finds collections and strings, and only values of the same type can be compared.
import { isObject } from '../../base/is-object.ts';
import type { Json } from './generated/types.ts';
import { goUnquote, goValue } from '../../go/format.ts';

export type Path = readonly Step[];
export type Step =
  /** A string or number literal. */
  | { readonly kind: 'value'; readonly value: Json }
  /** A keyword: `range` or `end`. */
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'all' | 'descend' }
  | {
      readonly kind: 'slice';
      readonly from: number;
      readonly to: number | undefined;
      readonly by: number | undefined;
      /** A single index such as `[-1]`, whose range may end at the end of the list. */ readonly isIndex: boolean;
    }
  | { readonly kind: 'union'; readonly paths: readonly Path[] }
  | { readonly kind: 'filter'; readonly left: Path; readonly operator: string; readonly right: Path };

/** A JSONPath error with client-go's message. */
export class JsonPathError extends Error {}

/** Finds the values that a path leads to. */
export type JsonPath = (root: Json) => readonly Json[];

/** Parses a path without braces, such as `.spec.ports[0].port`; undefined if invalid. Evaluation errors give an empty result. */
export function parseJsonPath(text: string): JsonPath | undefined {
  const parts = attempt(() => parseJsonTemplate(`{${text}}`));
  return parts && ((root) => attempt(() => evaluatePath([root], parts[0] ?? [], true)) ?? []);
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof JsonPathError) return undefined;
    throw error;
  }
}

// ---- parsing ----

/** Parses a template into literal text and paths in braces. Throws JsonPathError. */
export function parseJsonTemplate(text: string): readonly Path[] {
  const parts: Path[] = [];
  for (let at = 0; at < text.length;) {
    const open = text.indexOf('{', at);
    const end = open < 0 ? text.length : open;
    if (end > at) parts.push([{ kind: 'value', value: text.slice(at, end) }]);
    if (open < 0) break;
    const reader = new Reader(text, open + 1);
    parts.push(reader.path());
    at = reader.at;
  }
  return parts;
}

const END_OF_NAME = /[ \t\r\n.,[\]$@{}]/;

class Reader {
  at: number;
  private readonly text: string;

  constructor(text: string, at: number) {
    this.text = text;
    this.at = at;
  }

  /** Parses a path and consumes its closing brace. */
  path(): Path {
    const steps: Step[] = [];
    while (!this.take('}')) steps.push(...this.step(steps.at(-1)));
    return steps;
  }

  private take(token: string): boolean {
    const found = this.text.startsWith(token, this.at);
    if (found) this.at += token.length;
    return found;
  }

  private step(last: Step | undefined): Path {
    if (this.take('[?(')) return [this.filter()];
    if (this.take('..')) {
      if (last?.kind === 'descend') throw new JsonPathError('invalid multiple recursive descent');
      return [{ kind: 'descend' }, ...(/[\p{L}\p{Nd}_]/u.test(this.text.charAt(this.at)) ? [this.field()] : [])];
    }
    const character = String.fromCodePoint(this.text.codePointAt(this.at) ?? 10);
    if (character === '\n' || character === '\r') throw new JsonPathError('unclosed action');
    if (/[+\-\p{Nd}]/u.test(character)) return [this.number()];
    if (/[\p{L}_]/u.test(character)) return [this.word()];
    this.at += character.length;
    switch (character) {
      case ' ':
      case '@':
      case '$':
        return [];
      case '[':
        return this.bracket();
      case '"':
      case "'":
        return [this.quotedKey(character)];
      case '.':
        return [this.field()];
      default:
        throw new JsonPathError(
          `unrecognized character in action: U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')} '${character}'`,
        );
    }
  }

  private name(): string {
    const from = this.at;
    while (this.at < this.text.length && !END_OF_NAME.test(this.text.charAt(this.at)))
      this.at += this.text.charAt(this.at) === '\\' ? 2 : 1;
    return this.text.slice(from, this.at);
  }

  private field(): Step {
    const name = this.name();
    return name === '*' ? { kind: 'all' } : { kind: 'field', name: name.replaceAll('\\', '') };
  }

  private word(): Step {
    const word = this.name();
    return word === 'true' || word === 'false' ? { kind: 'value', value: word === 'true' } : { kind: 'word', word };
  }

  private number(): Step {
    const [text = ''] = /^[+-]?[\d.]*/.exec(this.text.slice(this.at)) ?? [];
    this.at += text.length;
    const value = /\d/.test(text) ? Number(text) : NaN;
    if (Number.isNaN(value)) throw new JsonPathError(`cannot parse number ${text}`);
    return { kind: 'value', value };
  }

  private quotedKey(quote: string): Step {
    const from = this.at - 1;
    for (;;) {
      const character = this.text.charAt(this.at);
      if (character === '' || character === '\n') throw new JsonPathError('unterminated quoted string');
      this.at++;
      if (character === quote && this.text.charAt(this.at - 2) !== '\\') break;
    }
    const value = goUnquote(this.text.slice(from + 1, this.at - 1), quote);
    if (value === undefined) throw new JsonPathError(`unquote string ${this.text.slice(from, this.at)} error invalid syntax`);
    return { kind: 'value', value };
  }

  private filter(): Step {
    const from = this.at;
    for (let quote = ''; ; this.at++) {
      const character = this.text.charAt(this.at);
      if (character === '' || character === '\n') throw new JsonPathError('unterminated filter');
      if (quote === '' && character === ')') break;
      if (quote === '' && (character === '"' || character === "'")) quote = character;
      else if (character === quote && this.text.charAt(this.at - 1) !== '\\') quote = '';
    }
    const inner = this.text.slice(from, this.at++);
    if (!this.take(']')) throw new JsonPathError('unclosed array expect ]');
    const [, left = inner, operator = 'exists', right] = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(inner) ?? [];
    return { kind: 'filter', left: pathOf(left), operator, right: right === undefined ? [] : pathOf(right) };
  }

  private bracket(): Path {
    const end = this.text.slice(this.at).search(/[\]\n]/);
    if (end < 0 || this.text.charAt(this.at + end) === '\n') throw new JsonPathError('unterminated array');
    const inner = this.text.slice(this.at, this.at + end);
    this.at += end + 1;
    if (inner.includes(',')) return [{ kind: 'union', paths: inner.split(',').map((each) => pathOf(`[${each.trim()}]`)) }];
    const key = /^'([^']*)'$/.exec(inner)?.[1];
    return key === undefined ? [sliceStep(inner === '*' ? ':' : inner)] : pathOf(`.${key}`);
  }
}

const pathOf = (text: string): Path => new Reader(`${text}}`, 0).path();

function sliceStep(text: string): Step {
  const match = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text);
  if (!match) throw new JsonPathError(`invalid array index ${text}`);
  const [from, to, by] = [match[1], match[2]?.slice(1), match[3]?.slice(1)].map((part) => {
    if (part === '-') throw new JsonPathError('array index - is not a number');
    return part === undefined || part === '' ? undefined : Number(part);
  });
  const isIndex = match[2] === undefined;
  return { kind: 'slice', from: from ?? 0, to: isIndex ? (from ?? 0) + 1 : to, by, isIndex };
}

// ---- evaluation ----

/** Evaluates a path. Throws JsonPathError if a step does not apply to its value. */
export function evaluatePath(values: readonly Json[], path: Path, allowsMissing: boolean): readonly Json[] {
  return path.reduce((found, step) => take(found, step, allowsMissing), values);
}

function take(values: readonly Json[], step: Step, allowsMissing: boolean): readonly Json[] {
  switch (step.kind) {
    case 'value':
      return typeof step.value === 'string' ? [step.value] : values.map(() => step.value);
    case 'word':
      throw new JsonPathError(`unrecognized identifier ${step.word}`);
    case 'all':
      return values.flatMap(childrenOf);
    case 'descend':
      return values.flatMap(containersIn);
    case 'union':
      return step.paths.flatMap((path) => evaluatePath(values, path, allowsMissing));
    case 'slice':
      return values.flatMap((value) => sliceOf(value, step));
    case 'filter':
      return values.flatMap((value) => applyFilter(value, step, allowsMissing));
    case 'field': {
      const members = values
        .map((value) => (isObject(value) && Object.hasOwn(value, step.name) ? value[step.name] : undefined))
        .filter((member) => member !== undefined);
      if (members.length === 0 && values.length > 0 && !allowsMissing) throw new JsonPathError(`${step.name} is not found`);
      return members;
    }
  }
}

function childrenOf(value: Json): readonly Json[] {
  if (Array.isArray(value)) return value as readonly Json[];
  return isObject(value) ? Object.values(value).filter((member) => member !== undefined) : [];
}

function containersIn(value: Json): readonly Json[] {
  const children = childrenOf(value);
  return children.length > 0 || (typeof value === 'string' && value !== '') ? [value, ...children.flatMap(containersIn)] : [];
}

function typeOf(value: Json): string {
  if (isObject(value)) return 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'number' ? (Number.isInteger(value) ? 'int64' : 'float64') : 'string';
}

function sliceOf(value: Json, { from: first, to: last, by = 1, isIndex }: Step & { readonly kind: 'slice' }): readonly Json[] {
  if (value === null) return [];
  if (!Array.isArray(value)) throw new JsonPathError(`${typeOf(value)} is not array or slice`);
  const list = value as readonly Json[];
  const from = first < 0 ? first + list.length : first;
  const to = last === undefined ? list.length : last < 0 || (last === 0 && isIndex) ? last + list.length : last;
  const outOfBounds = (index: number): JsonPathError =>
    new JsonPathError(`array index out of bounds: index ${index}, length ${list.length}`);
  if (from === to) return [];
  if (from >= list.length || from < 0) throw outOfBounds(from);
  if (to > list.length || to < 0) throw outOfBounds(to - 1);
  if (from > to) throw new JsonPathError(`starting index ${from} is greater than ending index ${to}`);
  if (by <= 0) throw new JsonPathError('step must be > 0');
  return list.slice(from, to).filter((_, i) => i % by === 0);
}

function applyFilter(value: Json, { left, operator, right }: Step & { readonly kind: 'filter' }, allowsMissing: boolean): readonly Json[] {
  if (!Array.isArray(value)) throw new JsonPathError(`${goValue(value)} is not array or slice and cannot be filtered`);
  return (value as readonly Json[]).filter((each) => {
    if (operator === 'exists') return (attempt(() => evaluatePath([each], left, allowsMissing)) ?? []).length > 0;
    const [a, b] = [left, right].map((path) => {
      const found = evaluatePath([each], path, allowsMissing);
      if (found.length > 1) throw new JsonPathError('can only compare one element at a time');
      return found[0];
    });
    return a !== undefined && b !== undefined && compareValues(a, operator, b);
  });
}

function compareValues(a: Json, operator: string, b: Json): boolean {
  for (const value of [a, b]) if (typeof value === 'object') throw new JsonPathError('invalid type for comparison');
  if (typeOf(a) !== typeOf(b)) throw new JsonPathError('incompatible types for comparison');
  if (operator !== '==' && operator !== '!=' && typeof a === 'boolean') throw new JsonPathError('invalid type for comparison');
  const [first, second] = [a as string, b as string];
  switch (operator) {
    case '==':
      return a === b;
    case '!=':
      return a !== b;
    case '<':
      return first < second;
    case '<=':
      return first <= second;
    case '>':
      return first > second;
    case '>=':
      return first >= second;
    default:
      throw new JsonPathError(`unrecognized filter operator ${operator}`);
  }
}
