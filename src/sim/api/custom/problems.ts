// Validation errors for values of custom resources.
import type { Json } from '../generated/types.ts';

export interface ValueProblem {
  readonly code: 'required' | 'enum' | 'tooLong' | 'tooMany' | 'type' | 'other';
  /** The field path, such as `spec.size`; undefined if the error is not about one field. */
  readonly name?: string;
  readonly text: string;
  readonly value?: Json;
  readonly limit?: number;
  /** The allowed values of an enum. */
  readonly values?: readonly Json[];
}

export function problem(text: string): ValueProblem {
  return { code: 'other', text };
}

export function problemAt(name: string, code: ValueProblem['code'], text: string, value?: Json): ValueProblem {
  return value === undefined ? { code, name, text: `${name} in body ${text}` } : { code, name, text: `${name} in body ${text}`, value };
}

/** Deduplicated errors and the number of checks run, which is used to rank alternatives. */
export class Result {
  readonly problems: ValueProblem[] = [];
  matches = 0;

  static of(found: ValueProblem): Result {
    const result = new Result();
    result.add(found);
    return result;
  }

  static singleMatch(): Result {
    const result = new Result();
    result.matches = 1;
    return result;
  }

  get valid(): boolean {
    return this.problems.length === 0;
  }

  add(found: ValueProblem): void {
    if (!this.problems.some(({ text }) => text === found.text)) this.problems.push(found);
  }

  merge(other: Result): void {
    for (const found of other.problems) this.add(found);
    this.matches += other.matches;
  }

  /** Returns a result with the same check count and no errors. */
  asWarnings(): Result {
    const result = new Result();
    result.matches = this.matches;
    return result;
  }
}
