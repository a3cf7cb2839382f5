// Parses the part of Lucene's query syntax that log searches use: terms, phrases, fields, ranges, AND, OR, NOT and parentheses.

export class QueryError extends Error {}

export interface Bound {
  readonly text: string;
  readonly isInclusive: boolean;
}

export type QueryNode =
  /** In an unquoted term, `*` matches any characters. */
  | { readonly kind: 'term'; readonly field: string; readonly text: string; readonly isQuoted: boolean }
  | { readonly kind: 'range'; readonly field: string; readonly from?: Bound; readonly to?: Bound }
  /** `should` counts only if `must` is empty. */
  | {
      readonly kind: 'bool';
      readonly must: readonly QueryNode[];
      readonly should: readonly QueryNode[];
      readonly not: readonly QueryNode[];
    };

export const DEFAULT_FIELD = 'log';
const LENGTH_MAX = 2000;
const DEPTH_MAX = 20;
const FIELD = /^((?:\\.|[^\s\\:()"[{])+):\s*/;
const PHRASE = /^"((?:\\.|[^\\"])*)"/;
const RANGE = /^([[{])\s*(\S+)\s+TO\s+([^\s\]}]+)\s*([\]}])/;
const COMPARISON = /^([<>])(=?)("[^"]*"|[^\s)]+)/;
const TERM = /^(?:\\.|[^\s\\:()"[\]{}^~?/])+(?=[\s()]|$)/;

const unescaped = (text: string): string => text.replaceAll(/\\(.)/g, '$1');
const bound = (text = '', isInclusive = false): Bound | undefined =>
  text === '*' ? undefined : { text: unescaped(text).replaceAll('"', ''), isInclusive };

interface Clause {
  readonly node: QueryNode;
  occur: 'must' | 'should' | 'not';
}

class Parser {
  private rest: string;
  private readonly defaultOperator: string;

  constructor(text: string, defaultOperator: string) {
    this.rest = text.trim();
    this.defaultOperator = defaultOperator;
  }

  parse(): QueryNode {
    const node = this.group(DEFAULT_FIELD, 0);
    return this.rest === '' ? node : this.fail('a ")" has no "("');
  }

  private fail(problem: string): never {
    throw new QueryError(`${problem}, at ${this.rest === '' ? 'the end' : `[${this.rest.slice(0, 30)}]`}`);
  }

  private take(pattern: RegExp): RegExpExecArray | undefined {
    const match = pattern.exec(this.rest) ?? undefined;
    if (match) this.rest = this.rest.slice(match[0].length).trimStart();
    return match;
  }

  /** As in Lucene, AND and OR have no precedence: each one only says whether its two neighbours are required. */
  private group(field: string, depth: number): QueryNode {
    if (depth > DEPTH_MAX) this.fail('the parentheses are nested too deeply');
    const clauses: Clause[] = [];
    do {
      const previous = clauses.at(-1);
      const written = this.take(/^(?:AND|OR)(?=[\s(]|$)|^&&|^\|\|/)?.[0];
      if (written !== undefined && !previous) this.fail(`${written} needs a term before it`);
      const operator = written?.replace('&&', 'AND').replace('||', 'OR') ?? this.defaultOperator;
      if (previous?.occur === 'should' && written !== undefined && operator === 'AND') previous.occur = 'must';
      if (previous?.occur === 'must' && operator === 'OR' && this.defaultOperator === 'AND') previous.occur = 'should';
      const prefix = this.take(/^NOT(?=[\s(]|$)|^[-+!]/)?.[0];
      const plain = operator === 'AND' ? 'must' : 'should';
      clauses.push({ node: this.clause(field, depth), occur: prefix === undefined ? plain : prefix === '+' ? 'must' : 'not' });
    } while (this.rest !== '' && !this.rest.startsWith(')'));
    const nodes = (occur: Clause['occur']): readonly QueryNode[] => clauses.filter((each) => each.occur === occur).map(({ node }) => node);
    return { kind: 'bool', must: nodes('must'), should: nodes('should'), not: nodes('not') };
  }

  private clause(outerField: string, depth: number): QueryNode {
    const field = unescaped(this.take(FIELD)?.[1] ?? outerField);
    if (this.take(/^\(/)) {
      const node = this.group(field, depth + 1);
      return this.take(/^\)/) ? node : this.fail('a "(" is not closed');
    }
    const phrase = this.take(PHRASE);
    if (phrase) return { kind: 'term', field, text: unescaped(phrase[1] ?? ''), isQuoted: true };
    const range = this.take(RANGE);
    if (range) return { kind: 'range', field, from: bound(range[2], range[1] === '['), to: bound(range[3], range[4] === ']') };
    const comparison = this.take(COMPARISON);
    if (comparison) return { kind: 'range', field, [comparison[1] === '>' ? 'from' : 'to']: bound(comparison[3], comparison[2] === '=') };
    const term = this.take(TERM);
    if (term) return { kind: 'term', field, text: unescaped(term[0]), isQuoted: false };
    if (this.rest === '' || this.rest.startsWith(')')) return this.fail('a term is missing');
    return this.fail(this.rest.startsWith('"') ? 'a quotation mark is not closed' : 'put text with special characters in quotation marks');
  }
}

/** Throws a QueryError if the syntax is wrong. */
export function parseQueryString(text: string, defaultOperator: 'AND' | 'OR'): QueryNode {
  if (text.length > LENGTH_MAX) throw new QueryError(`the query is longer than ${LENGTH_MAX} characters`);
  return new Parser(text.trim() === '' ? '*' : text, defaultOperator).parse();
}
