// What awk works with: each value is a text and a number, and remembers as which of them it is compared.

import { general } from './printf.ts';

/** The program cannot be read, or does what cannot be done. */
export class AwkError extends Error {}

export interface Value {
  readonly text: string;
  readonly number: number;
  readonly isNumber: boolean;
}

/** What has never been set. */
export const NOTHING: Value = { text: '', number: 0, isNumber: true };

const textOfNumber = (number: number): string => (Number.isInteger(number) ? String(number) : general(number, 6));

export const fromNumber = (number: number): Value => ({ text: textOfNumber(number), number, isNumber: true });
export const fromText = (text: string): Value => ({ text, number: Number.parseFloat(text) || 0, isNumber: false });
export const fromTruth = (isTrue: boolean): Value => fromNumber(Number(isTrue));
/** What was read is a number if it looks like one. */
export const fromInput = (text: string): Value => ({
  text,
  number: Number.parseFloat(text) || 0,
  isNumber: /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*$/.test(text),
});

export const isTrue = ({ text, number, isNumber }: Value): boolean => (isNumber ? number !== 0 : text !== '');

/** Below 0, 0 or above it, as for a sort. */
export function compare(a: Value, b: Value): number {
  if (a.isNumber && b.isNumber) return a.number - b.number;
  return a.text < b.text ? -1 : Number(a.text > b.text);
}

function divisor(number: number): number {
  if (number === 0) throw new AwkError('Division by zero');
  return number;
}

export const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '^': (a, b) => a ** b,
  '/': (a, b) => a / divisor(b),
  '%': (a, b) => a % divisor(b),
};
export const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};
