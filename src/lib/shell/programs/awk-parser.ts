// Compiles an awk program into closures.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import type { AwkMemory } from './awk-memory.ts';
import { sprintf, FUNCTIONS, substitute, splitInto } from './awk-functions.ts';
import { tokensOf } from './awk-tokens.ts';
import { ARITHMETIC, AwkError, compare, COMPARISONS, fromNumber, fromText, fromTruth, isTrue } from './awk-values.ts';
import type { Value } from './awk-values.ts';
import { linearPattern } from './linear-pattern.ts';
import { decodeEscapes } from './printf.ts';

type Expression = (memory: AwkMemory) => Value;
/** The control-flow jump that a statement requests, if any. */
type Jump = 'next' | 'exit' | 'break' | 'continue' | undefined;
type Statement = (memory: AwkMemory) => Jump;
/** An assignable expression (lvalue). */
interface LValue {
  readonly get: Expression;
  readonly set: (memory: AwkMemory, value: Value) => void;
}

interface Program {
  readonly begin: readonly Statement[];
  readonly main: readonly Statement[];
  readonly end: readonly Statement[];
}

/** Tokens that can start an operand of an implicit concatenation. */
const OPERAND_START = /^(?:[\w.$("]|\/.+\/)/;
const NAME = /^[A-Za-z_]\w*$/;
const KEYWORD = /^(?:in|if|else|while|for|do|print|printf|next|exit|break|continue|delete|getline|function)$/;
const UNKNOWN = /^(?:getline|function|func)$/;
const STATEMENT_END = /^[;\n}]?$/;

class Parser {
  private at = 0;
  private readonly tokens: readonly string[];
  /** Inside `print`, `>` is a redirection rather than a comparison. */
  private isPrinting = false;
  private readonly names = new WeakMap<Expression, string>();
  private readonly places = new WeakMap<Expression, LValue>();
  private readonly patterns = new WeakMap<Expression, RegExp>();

  constructor(tokens: readonly string[]) {
    this.tokens = tokens;
  }

  private get next(): string {
    return this.tokens[this.at] ?? '';
  }

  private take(token: string): boolean {
    if (this.next !== token || this.at >= this.tokens.length) return false;
    this.at++;
    return true;
  }

  private expect(token: string): void {
    if (!this.take(token)) throw new AwkError('Unexpected token');
  }

  private skipLines(): void {
    while (this.next === '\n' || this.next === ';') this.at++;
  }

  program(): Program {
    const program = { begin: [] as Statement[], main: [] as Statement[], end: [] as Statement[] };
    for (this.skipLines(); this.at < this.tokens.length; this.skipLines()) {
      if (this.take('BEGIN')) program.begin.push(this.block());
      else if (this.take('END')) program.end.push(this.block());
      else program.main.push(this.rule());
    }
    return program;
  }

  /** Parses `PATTERN { … }`. Two comma-separated patterns form a range. */
  private rule(): Statement {
    const from = this.next === '{' ? undefined : this.expression();
    const to = this.take(',') ? this.expression() : undefined;
    const action = this.next === '{' ? this.block() : (memory: AwkMemory): Jump => this.print([], memory);
    if (!from) return action;
    let isWithin = false;
    return (memory) => {
      const isMeant = isWithin || isTrue(from(memory));
      if (to) isWithin = isMeant && !isTrue(to(memory));
      return isMeant ? action(memory) : undefined;
    };
  }

  // ---- statements ----

  private block(): Statement {
    this.expect('{');
    const statements: Statement[] = [];
    for (this.skipLines(); !this.take('}'); this.skipLines()) statements.push(this.statement());
    return (memory) => {
      for (const run of statements) {
        const left = run(memory);
        if (left !== undefined) return left;
      }
      return undefined;
    };
  }

  private statement(): Statement {
    if (this.next === '{') return this.block();
    if (this.take('if')) return this.condition();
    if (this.take('while')) return this.whileLoop();
    if (this.take('for')) return this.forLoop();
    const run = this.simple();
    if (this.next !== '}' && this.at < this.tokens.length && !this.take(';')) this.expect('\n');
    return run;
  }

  private simple(): Statement {
    const word = this.next;
    switch (word) {
      case 'next':
      case 'break':
      case 'continue':
        this.at++;
        return () => word;
      case 'exit': {
        this.at++;
        const code = STATEMENT_END.test(this.next) ? undefined : this.expression();
        return (memory) => {
          memory.exitCode = code?.(memory).number ?? 0;
          return word;
        };
      }
      case 'print':
      case 'printf': {
        this.at++;
        const values = this.printArguments();
        return word === 'print'
          ? (memory) => this.print(values, memory)
          : (memory) => {
              memory.output += sprintf(values.map((value) => value(memory)));
              return undefined;
            };
      }
      case 'delete': {
        const name = this.tokens[this.at + 1] ?? '';
        this.at += 2;
        const key = this.take('[') ? this.key() : undefined;
        return (memory) => {
          if (key) memory.array(name).delete(key(memory));
          else memory.array(name).clear();
          return undefined;
        };
      }
      default: {
        const value = this.expression();
        return (memory) => {
          value(memory);
          return undefined;
        };
      }
    }
  }

  private print(values: readonly Expression[], memory: AwkMemory): undefined {
    const texts = values.length === 0 ? [memory.field(0).text] : values.map((value) => value(memory).text);
    memory.output += texts.join(memory.get('OFS').text) + memory.get('ORS').text;
  }

  /** Parses the arguments of `print`, with or without parentheses. */
  private printArguments(): readonly Expression[] {
    this.isPrinting = true;
    const start = this.at;
    let values = this.take('(') ? this.list(')') : [];
    // In `print (a) b`, the parentheses do not enclose the whole argument list.
    if (start === this.at || !STATEMENT_END.test(this.next)) {
      this.at = start;
      values = STATEMENT_END.test(this.next) ? [] : this.values();
    }
    this.isPrinting = false;
    if (/^(?:>|>>|\|)$/.test(this.next)) throw new AwkError(`${DOES_NOT_SIMULATE} output redirection in print`);
    return values;
  }

  private condition(): Statement {
    this.expect('(');
    const holds = this.expression();
    this.expect(')');
    this.skipLines();
    const then = this.statement();
    const after = this.at;
    this.skipLines();
    let otherwise: Statement | undefined;
    if (this.take('else')) {
      this.skipLines();
      otherwise = this.statement();
    } else this.at = after;
    return (memory) => (isTrue(holds(memory)) ? then(memory) : otherwise?.(memory));
  }

  private whileLoop(): Statement {
    this.expect('(');
    const holds = this.expression();
    this.expect(')');
    return this.loopBody(holds, undefined);
  }

  /** Parses a loop's body and builds the loop. */
  private loopBody(holds: Expression | undefined, after: Statement | undefined): Statement {
    this.skipLines();
    const body = this.statement();
    return (memory) => {
      for (; !holds || isTrue(holds(memory)); after?.(memory)) {
        memory.step();
        const left = body(memory);
        if (left === 'break') return undefined;
        if (left !== undefined && left !== 'continue') return left;
      }
      return undefined;
    };
  }

  private forLoop(): Statement {
    this.expect('(');
    const [name = '', word, array = ''] = this.tokens.slice(this.at);
    if (word === 'in' && this.tokens[this.at + 3] === ')') {
      this.at += 4;
      this.skipLines();
      const body = this.statement();
      return (memory) => {
        for (const key of memory.array(array).keys()) {
          memory.set(name, fromText(key));
          const left = body(memory);
          if (left === 'break') return undefined;
          if (left !== undefined && left !== 'continue') return left;
        }
        return undefined;
      };
    }
    const first = this.next === ';' ? undefined : this.simple();
    this.expect(';');
    const holds = this.next === ';' ? undefined : this.expression();
    this.expect(';');
    const after = this.next === ')' ? undefined : this.simple();
    this.expect(')');
    const loop = this.loopBody(holds, after);
    return (memory) => first?.(memory) ?? loop(memory);
  }

  // ---- expressions ----

  private values(): readonly Expression[] {
    const values = [this.expression()];
    while (this.take(',')) values.push(this.expression());
    return values;
  }

  private list(end: string): readonly Expression[] {
    if (this.take(end)) return [];
    const outer = this.isPrinting;
    this.isPrinting = false;
    const values = this.values();
    this.isPrinting = outer;
    this.expect(end);
    return values;
  }

  private key(): (memory: AwkMemory) => string {
    const keys = this.list(']');
    return (memory) => keys.map((key) => key(memory).text).join(memory.get('SUBSEP').text);
  }

  private expression(): Expression {
    const left = this.logicalOr();
    if (this.take('?')) {
      const then = this.expression();
      this.expect(':');
      const otherwise = this.expression();
      return (memory) => (isTrue(left(memory)) ? then(memory) : otherwise(memory));
    }
    const operator = this.next;
    const place = this.places.get(left);
    if (!place || !/^[-+*/%^]?=$/.test(operator)) return left;
    this.at++;
    const right = this.expression();
    const change = ARITHMETIC[operator.slice(0, -1)];
    return (memory) => {
      const value = right(memory);
      const result = change ? fromNumber(change(place.get(memory).number, value.number)) : value;
      place.set(memory, result);
      return result;
    };
  }

  private logicalOr(): Expression {
    let left = this.logicalAnd();
    while (this.take('||')) {
      const [a, b] = [left, this.logicalAnd()];
      left = (memory) => fromTruth(isTrue(a(memory)) || isTrue(b(memory)));
    }
    return left;
  }

  private logicalAnd(): Expression {
    let left = this.membership();
    while (this.take('&&')) {
      const [a, b] = [left, this.membership()];
      left = (memory) => fromTruth(isTrue(a(memory)) && isTrue(b(memory)));
    }
    return left;
  }

  private membership(): Expression {
    const left = this.match();
    if (!this.take('in')) return left;
    const name = this.tokens[this.at++] ?? '';
    return (memory) => fromTruth(memory.array(name).has(left(memory).text));
  }

  private match(): Expression {
    const left = this.comparison();
    const operator = this.next;
    if (operator !== '~' && operator !== '!~') return left;
    this.at++;
    const right = this.comparison();
    return (memory) => fromTruth(this.patternOf(right, memory).test(left(memory).text) === (operator === '~'));
  }

  private patternOf(expression: Expression, memory: AwkMemory): RegExp {
    return this.patterns.get(expression) ?? linearPattern(expression(memory).text);
  }

  private comparison(): Expression {
    const left = this.concatenation();
    const holds = this.isPrinting && this.next === '>' ? undefined : COMPARISONS[this.next];
    if (!holds) return left;
    this.at++;
    const right = this.concatenation();
    return (memory) => fromTruth(holds(compare(left(memory), right(memory))));
  }

  /** Parses the concatenation of adjacent values. */
  private concatenation(): Expression {
    let left = this.binary(0);
    while (OPERAND_START.test(this.next) && !KEYWORD.test(this.next)) {
      const [a, b] = [left, this.binary(0)];
      left = (memory) => fromText(a(memory).text + b(memory).text);
    }
    return left;
  }

  private binary(rank: 0 | 1): Expression {
    const operand = (): Expression => (rank === 0 ? this.binary(1) : this.unary());
    let left = operand();
    while ((rank === 0 ? /^[-+]$/ : /^[*/%]$/).test(this.next)) {
      const act = ARITHMETIC[this.next];
      this.at++;
      const [a, b] = [left, operand()];
      left = (memory) => fromNumber(act?.(a(memory).number, b(memory).number) ?? 0);
    }
    return left;
  }

  private unary(): Expression {
    if (this.take('!')) {
      const value = this.unary();
      return (memory) => fromTruth(!isTrue(value(memory)));
    }
    if (this.take('-')) {
      const value = this.unary();
      return (memory) => fromNumber(-value(memory).number);
    }
    if (this.take('+')) return this.unary();
    const value = this.increment();
    if (!this.take('^')) return value;
    const power = this.unary();
    return (memory) => fromNumber(value(memory).number ** power(memory).number);
  }

  /** Parses `i++` and `--i`. */
  private increment(): Expression {
    const isBefore = this.next === '++' || this.next === '--';
    const sign = isBefore ? this.tokens[this.at++] : undefined;
    const value = this.operand();
    const place = this.places.get(value);
    const after = !isBefore && place && /^(?:\+\+|--)$/.test(this.next) ? this.tokens[this.at++] : undefined;
    if (!place || (sign ?? after) === undefined) return value;
    const by = (sign ?? after) === '++' ? 1 : -1;
    return (memory) => {
      const { number } = place.get(memory);
      place.set(memory, fromNumber(number + by));
      return fromNumber(isBefore ? number + by : number);
    };
  }

  private registerLValue(place: LValue): Expression {
    const get: Expression = (memory) => place.get(memory);
    this.places.set(get, place);
    return get;
  }

  private operand(): Expression {
    const token = this.next;
    this.at++;
    if (/^[\d.]/.test(token)) return () => fromNumber(Number(token));
    if (token.startsWith('"')) {
      const text = fromText(
        decodeEscapes(
          token
            .slice(1, -1)
            .replaceAll(String.raw`\"`, '"')
            .replaceAll(String.raw`\/`, '/'),
        ),
      );
      return () => text;
    }
    if (token.startsWith('/') && token.length > 1) {
      const pattern = linearPattern(token.slice(1, -1));
      const matches: Expression = (memory) => fromTruth(pattern.test(memory.field(0).text));
      this.patterns.set(matches, pattern);
      return matches;
    }
    if (token === '$') {
      const number = this.increment();
      return this.registerLValue({
        get: (memory) => memory.field(number(memory).number),
        set: (memory, { text }) => memory.setField(number(memory).number, text),
      });
    }
    if (token === '(') return this.bracket();
    if (!NAME.test(token) || KEYWORD.test(token)) {
      this.at--;
      if (UNKNOWN.test(token)) throw new AwkError(`${DOES_NOT_SIMULATE} ${token}`);
      throw new AwkError('Unexpected token');
    }
    return this.identifier(token);
  }

  private bracket(): Expression {
    const [value = () => fromNumber(0), ...more] = this.list(')');
    // `(a, b) in array`
    return more.length === 0
      ? (memory) => value(memory)
      : (memory) => fromText([value, ...more].map((each) => each(memory).text).join(memory.get('SUBSEP').text));
  }

  private identifier(name: string): Expression {
    if (this.take('[')) {
      const key = this.key();
      return this.registerLValue({
        get: (memory) => memory.array(name).get(key(memory)) ?? fromNumber(0),
        set: (memory, value) => memory.array(name).set(key(memory), value),
      });
    }
    const call = FUNCTIONS[name];
    if (call) {
      const values = this.take('(') ? this.list(')') : [];
      return (memory) =>
        call(
          values.map((value) => value(memory)),
          memory,
        );
    }
    if (this.next === '(') return this.onText(name);
    const variable = this.registerLValue({ get: (memory) => memory.get(name), set: (memory, value) => memory.set(name, value) });
    this.names.set(variable, name);
    return variable;
  }

  /** Parses `split`, `sub`, `gsub` and `match`, which have side effects. */
  private onText(name: string): Expression {
    this.at++;
    const [first, second, third] = this.list(')');
    const array = second && this.names.get(second);
    if (name === 'split' && first && array !== undefined)
      return (memory) => splitInto(memory.array(array), first(memory).text, third?.(memory).text, memory);
    if (name === 'match' && first && second) return (memory) => fromNumber(first(memory).text.search(this.patternOf(second, memory)) + 1);
    if ((name !== 'sub' && name !== 'gsub') || !first || !second) throw new AwkError('Call to undefined function');
    const place = third ? this.places.get(third) : undefined;
    return (memory) => {
      const before = (place?.get ?? third)?.(memory).text ?? memory.field(0).text;
      const [text, count] = substitute(before, this.patternOf(first, memory), second(memory).text, name === 'gsub');
      if (count > 0 && place) place.set(memory, fromText(text));
      else if (count > 0 && !third) memory.setField(0, text);
      return fromNumber(count);
    };
  }
}

/** Parses a program. Throws AwkError on a syntax error. */
export const parseProgram = (program: string): Program => new Parser(tokensOf(program)).program();
