// Lower and upper bounds of costs and sizes (models cel-go's CostEstimate and SizeEstimate).
export interface Range {
  readonly min: number;
  readonly max: number;
}

export const ZERO_RANGE: Range = { min: 0, max: 0 };
export const ONCE: Range = { min: 1, max: 1 };
export const UNKNOWN: Range = { min: 0, max: Number.POSITIVE_INFINITY };
/** Cost of scanning one character. */
const PER_CHARACTER = 0.1;

export function exactly(value: number): Range {
  return { min: value, max: value };
}

export function plus(a: Range, b: Range): Range {
  return { min: a.min + b.min, max: a.max + b.max };
}

const product = (a: number, b: number): number => (a === 0 || b === 0 ? 0 : a * b);

export function times(a: Range, b: Range): Range {
  return { min: product(a.min, b.min), max: product(a.max, b.max) };
}

/** Multiplies a size range by a per-unit cost, rounding up. */
export function scaleRange({ min, max }: Range, factor: number = PER_CHARACTER): Range {
  return { min: Math.ceil(min * factor), max: Math.ceil(max * factor) };
}

export function union(a: Range, b: Range): Range {
  return { min: Math.min(a.min, b.min), max: Math.max(a.max, b.max) };
}
