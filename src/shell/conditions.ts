// `test` and `expr`.
import { COMPARISONS } from './programs/comparisons.ts';
import type { FilterResult } from './programs/filters.ts';
import { expressionSource } from './programs/sed.ts';

class UsageError extends Error {}
const EXIT_CODE_USAGE = 2;

/** Evaluates a file test such as `-f PATH` on the host's files. */
type FileTest = (operator: string, path: string) => boolean;

const OF_FILES = /^-[efdrswxL]$/;

function compareOperands(first: string, operator: string, second: string | undefined): boolean {
  const compare = Object.hasOwn(COMPARISONS, operator) ? COMPARISONS[operator] : undefined;
  if (!compare) throw new UsageError(`${operator}: unknown operand`);
  if (second === undefined) throw new UsageError(`${operator}: argument expected`);
  const wrong = operator.startsWith('-') ? [first, second].find((word) => !/^\s*[-+]?\d+\s*$/.test(word)) : undefined;
  if (wrong !== undefined) throw new UsageError(`${wrong}: bad number`);
  return compare(first, second);
}

/** Evaluates `A -o B`, `A -a B`, `! A`, `( A )`, and the unary and binary tests. */
class Condition {
  private at = 0;
  private readonly words: readonly string[];
  private readonly testFile: FileTest;

  constructor(words: readonly string[], testFile: FileTest) {
    this.words = words;
    this.testFile = testFile;
  }

  evaluate(): boolean {
    if (this.words.length === 0) return false;
    const holds = this.parseOr();
    const rest = this.words[this.at];
    if (rest !== undefined) throw new UsageError(`${rest}: unknown operand`);
    return holds;
  }

  private parseOr(): boolean {
    let holds = this.parseAnd();
    while (this.take('-o')) holds = this.parseAnd() || holds;
    return holds;
  }

  private parseAnd(): boolean {
    let holds = this.single();
    while (this.take('-a')) holds = this.single() && holds;
    return holds;
  }

  private take(word: string): boolean {
    if (this.words[this.at] !== word) return false;
    this.at++;
    return true;
  }

  private single(): boolean {
    const [first = '', second, third] = this.words.slice(this.at);
    const isCompared = second !== undefined && Object.hasOwn(COMPARISONS, second);
    if (!isCompared && first === '!' && second !== undefined) {
      this.at++;
      return !this.single();
    }
    if (!isCompared && first === '(' && second !== undefined) {
      this.at++;
      const holds = this.parseOr();
      if (!this.take(')')) throw new UsageError('closing paren expected');
      return holds;
    }
    if (isCompared) {
      this.at += 3;
      return compareOperands(first, second, third);
    }
    if (second !== undefined && /^-[nz]$/.test(first)) {
      this.at += 2;
      return (second === '') === (first === '-z');
    }
    if (second !== undefined && OF_FILES.test(first)) {
      this.at += 2;
      return this.testFile(first, second);
    }
    this.at++;
    return first !== '';
  }
}

/** `name` is `test`, `[` or `[[`. */
export function evaluateTest(name: string, args: readonly string[], testFile: FileTest): FilterResult {
  const closer = name === '[' ? ']' : name === '[[' ? ']]' : undefined;
  try {
    if (closer !== undefined && args.at(-1) !== closer) throw new UsageError(`missing ${closer}`);
    return { text: '', exitCode: new Condition(closer === undefined ? args : args.slice(0, -1), testFile).evaluate() ? 0 : 1 };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { text: '', exitCode: EXIT_CODE_USAGE, error: `sh: ${error.message}` };
  }
}

const LEVELS: readonly (readonly string[])[] = [['|'], ['&'], ['=', '==', '!=', '<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%'], [':']];

const isNullOrZero = (value: string): boolean => value === '' || value === '0';

function numberOf(word: string): number {
  if (!/^-?\d+$/.test(word)) throw new UsageError('non-numeric argument');
  return Number(word);
}

function matchAnchored(text: string, pattern: string): string {
  const found = new RegExp(`^(?:${expressionSource(pattern, false)})`).exec(text);
  return found && found.length > 1 ? (found[1] ?? '') : String(found?.[0].length ?? (/\\\(/.test(pattern) ? '' : 0));
}

function applyOperator(a: string, operator: string, b: string): string {
  if (operator === ':') return matchAnchored(a, b);
  if (operator === '|') return isNullOrZero(a) ? b : a;
  if (operator === '&') return isNullOrZero(a) || isNullOrZero(b) ? '0' : a;
  if (/[=<>]/.test(operator)) {
    const isNumber = /^-?\d+$/.test(a) && /^-?\d+$/.test(b);
    const order = isNumber ? Number(a) - Number(b) : a < b ? -1 : Number(a > b);
    const isTrue = order === 0 ? /^(?:==?|[<>]=)$/.test(operator) : operator === '!=' || operator.startsWith(order < 0 ? '<' : '>');
    return String(Number(isTrue));
  }
  const [x, y] = [numberOf(a), numberOf(b)];
  if (operator === '+') return String(x + y);
  if (operator === '-') return String(x - y);
  if (operator === '*') return String(x * y);
  if (y === 0) throw new UsageError('division by zero');
  return String(operator === '/' ? Math.trunc(x / y) : x % y);
}

/** Evaluates `expr 2 \* 3 + 1`. Each operator is a separate argument. */
export function evaluateExpr(args: readonly string[]): FilterResult {
  let at = 0;
  const operand = (): string => {
    const word = args[at++];
    if (word === undefined) throw new UsageError(args.length === 0 ? 'too few arguments' : 'syntax error');
    if (word === '(') {
      const value = level(0);
      at++;
      return value;
    }
    if (word === 'length' && at < args.length) return String(operand().length);
    if (word === 'index' && at < args.length) {
      const [text, letters] = [operand(), operand()];
      return String(Array.from(text).findIndex((letter) => letters.includes(letter)) + 1);
    }
    if (word !== 'substr' || at >= args.length) return word;
    const [text, from, length] = [operand(), numberOf(operand()), numberOf(operand())];
    return text.slice(from - 1, from - 1 + length);
  };
  const level = (rank: number): string => {
    const operators = LEVELS[rank];
    if (!operators) return operand();
    let value = level(rank + 1);
    while (operators.includes(args[at] ?? '')) value = applyOperator(value, args[at++] ?? '', level(rank + 1));
    return value;
  };
  try {
    const value = level(0);
    if (at < args.length) throw new UsageError('syntax error');
    return { text: `${value}\n`, exitCode: isNullOrZero(value) ? 1 : 0 };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { text: '', exitCode: EXIT_CODE_USAGE, error: `expr: ${error.message}` };
  }
}
