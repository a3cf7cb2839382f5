// `test` and `expr`: what they say of their words is the exit code, or a line.
import { COMPARISONS } from '../../../base/programs/comparisons.ts';
import { expressionSource } from '../../../base/programs/sed.ts';
import { absolute } from './files.ts';
import type { Tool, ToolProcess } from './process.ts';

/** The words make no sense. */
class Mistake extends Error {}
const MISTAKE = 2;

const OF_FILES = /^-[efdrswxL]$/;

function ofFile(operator: string, path: string, { files, folder, nowUs }: ToolProcess): boolean {
  const place = absolute(path, folder);
  const isFolder = files.isFolder(place, nowUs);
  if (operator === '-d') return isFolder;
  if (operator === '-L') return files.linkOf(place, nowUs) !== undefined;
  if (operator === '-s' && files.isKnown(place, nowUs) && files.contentOf(place, nowUs) === '') return isFolder;
  if (!files.exists(place, nowUs)) return false;
  if (operator === '-r') return files.mayRead(place, nowUs);
  if (operator === '-w') return files.refusal(place, nowUs) === undefined;
  if (operator === '-x') return files.isExecutable(place, nowUs);
  return !(operator === '-f' && isFolder);
}

function compared(first: string, operator: string, second: string | undefined): boolean {
  const compare = Object.hasOwn(COMPARISONS, operator) ? COMPARISONS[operator] : undefined;
  if (!compare) throw new Mistake(`${operator}: unknown operand`);
  if (second === undefined) throw new Mistake(`${operator}: argument expected`);
  const wrong = operator.startsWith('-') ? [first, second].find((word) => !/^\s*[-+]?\d+\s*$/.test(word)) : undefined;
  if (wrong !== undefined) throw new Mistake(`${wrong}: bad number`);
  return compare(first, second);
}

/** `A -o B`, `A -a B`, `! A`, `( A )`, and what can be said of one word or two. */
class Condition {
  private at = 0;
  private readonly words: readonly string[];
  private readonly process: ToolProcess;

  constructor(words: readonly string[], process: ToolProcess) {
    this.words = words;
    this.process = process;
  }

  holds(): boolean {
    if (this.words.length === 0) return false;
    const holds = this.either();
    const rest = this.words[this.at];
    if (rest !== undefined) throw new Mistake(`${rest}: unknown operand`);
    return holds;
  }

  private either(): boolean {
    let holds = this.both();
    while (this.take('-o')) holds = this.both() || holds;
    return holds;
  }

  private both(): boolean {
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
      const holds = this.either();
      if (!this.take(')')) throw new Mistake('closing paren expected');
      return holds;
    }
    if (isCompared) {
      this.at += 3;
      return compared(first, second, third);
    }
    if (second !== undefined && /^-[nz]$/.test(first)) {
      this.at += 2;
      return (second === '') === (first === '-z');
    }
    if (second !== undefined && OF_FILES.test(first)) {
      this.at += 2;
      return ofFile(first, second, this.process);
    }
    this.at++;
    return first !== '';
  }
}

export const test: Tool = (args, process, name) => {
  const closer = name === '[' ? ']' : name === '[[' ? ']]' : undefined;
  try {
    if (closer !== undefined && args.at(-1) !== closer) throw new Mistake(`missing ${closer}`);
    return new Condition(closer === undefined ? args : args.slice(0, -1), process).holds() ? 0 : 1;
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    process.emit(`sh: ${error.message}\n`, 'err');
    return MISTAKE;
  }
};

const LEVELS: readonly (readonly string[])[] = [['|'], ['&'], ['=', '==', '!=', '<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%'], [':']];

const isNothing = (value: string): boolean => value === '' || value === '0';

function numberOf(word: string): number {
  if (!/^-?\d+$/.test(word)) throw new Mistake('non-numeric argument');
  return Number(word);
}

function matched(text: string, pattern: string): string {
  const found = new RegExp(`^(?:${expressionSource(pattern, false)})`).exec(text);
  return found && found.length > 1 ? (found[1] ?? '') : String(found?.[0].length ?? (/\\\(/.test(pattern) ? '' : 0));
}

function calculated(a: string, operator: string, b: string): string {
  if (operator === ':') return matched(a, b);
  if (operator === '|') return isNothing(a) ? b : a;
  if (operator === '&') return isNothing(a) || isNothing(b) ? '0' : a;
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
  if (y === 0) throw new Mistake('division by zero');
  return String(operator === '/' ? Math.trunc(x / y) : x % y);
}

/** `expr 2 \* 3 + 1`: each sign is a word. */
export const expr: Tool = (args, process) => {
  let at = 0;
  const operand = (): string => {
    const word = args[at++];
    if (word === undefined) throw new Mistake(args.length === 0 ? 'too few arguments' : 'syntax error');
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
    while (operators.includes(args[at] ?? '')) value = calculated(value, args[at++] ?? '', level(rank + 1));
    return value;
  };
  try {
    const value = level(0);
    if (at < args.length) throw new Mistake('syntax error');
    process.emit(`${value}\n`);
    return isNothing(value) ? 1 : 0;
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    process.emit(`expr: ${error.message}\n`, 'err');
    return MISTAKE;
  }
};
