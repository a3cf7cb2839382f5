// Runs validation rules. A rule is a check, a list of rules, or a table from field names to rules. rules.ts has the common checks.
// Errors come in the order of the rules, so a field whose errors the real server reports at two times appears in two tables. A rule is
// skipped for an absent field, unless it is about absence, as `required` is.
//
// Rules are tables so that the real messages come in the real order, each rule is easy to find, and the compiler can check the field names
// against the API types.
import { Errors, Path } from './field.ts';

/** Reports the problems of a value. `C` is the type of the context, and `P` that of the enclosing object. */
export type Check<T, C = unknown, P = unknown> = (value: T, at: Place<T, C, P>) => void;

export type Rules<T, C = unknown, P = unknown> = Check<T, C, P> | RuleList<T, C, P> | Table<T, C>;

/** Not an array type, whose methods would be confused with fields such as `values`. */
interface RuleList<T, C, P> {
  readonly [index: number]: Rules<T, C, P>;
  readonly length: number;
}

export type Table<T, C = unknown> = [T] extends [readonly unknown[]]
  ? never
  : [T] extends [object]
    ? string extends keyof T
      ? never
      : { readonly [K in keyof T]?: Rules<NonNullable<T[K]>, C, T> }
    : never;

/** The findings of one validation. */
interface Findings {
  readonly errors: Errors;
  readonly warnings: string[];
}

/** A step of a path: a field name, a list index or a map key. */
export type Step = string | number | { readonly key: string };

/** Where a value is. Its path is built only when a problem is reported. */
export class Place<out T = unknown, out C = unknown, out P = unknown> {
  readonly findings: Findings;
  readonly above: Place | undefined;
  /** The step from `above`. The outermost place has a whole path. */
  readonly step: Step | Path;
  /** The same field of the stored object. */
  readonly old: T | undefined;
  /** The object that has this field, or that has the list or map with this element. */
  readonly parent: P;
  readonly context: C;
  private seen: Map<object, Set<unknown>> | undefined;

  constructor(findings: Findings, above: Place | undefined, step: Step | Path, old: T | undefined, parent: P, context: C) {
    this.findings = findings;
    this.above = above;
    this.step = step;
    this.old = old;
    this.parent = parent;
    this.context = context;
  }

  get errors(): Errors {
    return this.findings.errors;
  }

  get path(): Path {
    const { step } = this;
    if (step instanceof Path) return step;
    return typeof step === 'object' ? new Path(step.key, this.above?.path, true) : new Path(step, this.above?.path);
  }

  /** The index in the nearest enclosing list, or -1. */
  get index(): number {
    return typeof this.step === 'number' ? this.step : (this.above?.index ?? -1);
  }

  /** The key in the nearest enclosing map, or ''. */
  get key(): string {
    return typeof this.step === 'object' && !(this.step instanceof Path) ? this.step.key : (this.above?.key ?? '');
  }

  /** The values that `rule` has noted in the nearest enclosing list. */
  seenInList(rule: object): Set<unknown> {
    const { above } = this;
    if (above === undefined) return new Set();
    if (typeof this.step !== 'number') return above.seenInList(rule);
    const seen = (above.seen ??= new Map()).get(rule) ?? new Set<unknown>();
    above.seen.set(rule, seen);
    return seen;
  }

  below<U, Q>(step: Step, old: U | undefined, parent: Q): Place<U, C, Q> {
    return new Place(this.findings, this, step, old, parent, this.context);
  }

  /** The same path, with another old value or context. */
  with<U, D>(old: U | undefined, context: D): Place<U, D, P> {
    return new Place(this.findings, this.above, this.step, old, this.parent, context);
  }
}

const absenceChecks = new WeakSet<object>();

/** Marks a check that also runs for a field that is absent. All other checks are skipped then. */
export function evenIfAbsent<T, C, P>(check: (value: T | undefined, at: Place<T, C, P>) => void): Check<T, C, P> {
  absenceChecks.add(check);
  return check;
}

export function seesAbsent<T, C, P>(check: Check<T, C, P>): boolean {
  return absenceChecks.has(check);
}

/** Marks `check` as seeing absent fields if one of the checks that it runs does. */
export function wrapping<T, C, P>(inner: readonly object[], check: Check<T, C, P>): Check<T, C, P> {
  if (inner.some((each) => absenceChecks.has(each))) absenceChecks.add(check);
  return check;
}

/** Runs checks in order. With `untilError`, it stops after the first check that reports an error. */
export function sequence<T, C, P>(checks: readonly Check<T, C, P>[], untilError = false): Check<T, C, P> {
  if (checks.length === 1 && checks[0]) return checks[0];
  const forAbsent = checks.filter(seesAbsent);
  return wrapping(checks, (value, at) => {
    const { list } = at.errors;
    const before = list.length;
    const due = value === undefined ? forAbsent : checks;
    for (let i = 0; i < due.length; i++) {
      due[i]?.(value, at);
      if (untilError && list.length > before) return;
    }
  });
}

type Fields = Readonly<Record<string, unknown>>;

/** The bits of a small integer, one for each row. */
const ROWS_PER_MASK = 30;

const lowestBitIndex = (mask: number): number => 31 - Math.clz32(mask & -mask);
const withoutLowestBit = (mask: number): number => mask & (mask - 1);

/**
 * Finds the rows to run from the object's own fields, because looking up the many that are absent is slow. A mask with one bit for each row
 * keeps them in the table's order.
 *
 * Example: the rows are name, image, ports and env, and name is required. `{ env, image }` gives the mask 0b1011, so the checks of name,
 * image and env run in that order.
 */
function compileRows(table: readonly (readonly [string, Rules<unknown>])[]): Check<Fields | null> {
  const rows = table.map(([name, rules]) => {
    const check = compile(rules);
    return { name, check, always: seesAbsent(check) };
  });
  const bits = new Map(rows.map(({ name }, index) => [name, 1 << index]));
  const alwaysRows = rows.reduce((mask, { always }, index) => mask | (Number(always) << index), 0);
  const visitsEveryRow = rows.length <= 3;
  return (object, at) => {
    let pendingRows = visitsEveryRow ? (1 << rows.length) - 1 : alwaysRows;
    if (!visitsEveryRow) for (const name in object) pendingRows |= bits.get(name) ?? 0;
    for (; pendingRows !== 0; pendingRows = withoutLowestBit(pendingRows)) {
      const { name, check, always } = rows[lowestBitIndex(pendingRows)] as (typeof rows)[number];
      const value = object?.[name] ?? undefined;
      if (always || value !== undefined) check(value, at.below(name, at.old?.[name] ?? undefined, object));
    }
  };
}

function compileTable(table: Readonly<Record<string, Rules<unknown>>>): Check<Fields | null> {
  const rows = Object.entries(table);
  const parts = [rows.splice(0, ROWS_PER_MASK)];
  while (rows.length > 0) parts.push(rows.splice(0, ROWS_PER_MASK));
  return sequence(parts.map(compileRows));
}

const compiled = new WeakMap<object, unknown>();

/** Turns rules into one check. The casts are safe because `Rules` has matched each table to the type of its value. */
export function compile<T, C, P>(rules: Rules<T, C, P>): Check<T, C, P> {
  if (typeof rules === 'function') return rules as Check<T, C, P>;
  if (!compiled.has(rules))
    compiled.set(
      rules,
      Array.isArray(rules) ? sequence((rules as Rules<T, C, P>[]).map(compile)) : compileTable(rules as Record<string, Rules<unknown>>),
    );
  return compiled.get(rules) as Check<T, C, P>;
}

/** Where validation starts. The context may be left out only if the rules need none. */
interface Start<T, C> {
  readonly path?: Path;
  readonly old?: NoInfer<T>;
  readonly context?: C;
}

const rootPath = new Path('');

/** Adds the errors that the rules find, in the order of the rules, and returns their warnings. */
export function validate<T, C = unknown>(
  rules: NoInfer<Rules<T, C>>,
  value: T | undefined,
  errors: Errors,
  start?: Start<T, C>,
): readonly string[] {
  const findings: Findings = { errors, warnings: [] };
  const check = compile<T, C, unknown>(rules);
  if (value !== undefined || seesAbsent(check))
    check(value as T, new Place(findings, undefined, start?.path ?? rootPath, start?.old, undefined, start?.context as C));
  return findings.warnings;
}

export function warningsOf<T, C = unknown>(rules: NoInfer<Rules<T, C>>, value: T | undefined, start?: Start<T, C>): readonly string[] {
  return validate<T, C>(rules, value, new Errors(), start);
}

/** Wraps rules for a caller that has a path and a list of errors. */
export function asFunction<T>(rules: NoInfer<Rules<T>>): (value: T | undefined, path: Path, errors: Errors) => void {
  return (value, path, errors) => validate<T>(rules, value, errors, { path });
}
