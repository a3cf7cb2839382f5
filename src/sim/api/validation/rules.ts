// The vocabulary of validation tables. Each function returns a check, which takes its types from where it stands in a table.
import { jsonEqual } from '../json-equal.ts';
import type { Check, Rules, Step, Table } from './engine.ts';
import { compile, evenIfAbsent, Place, seesAbsent, sequence, wrapping } from './engine.ts';
import { byteLength } from './field.ts';

/** Computes something from a value and its place. */
export type From<T, C, P, R> = (value: NoInfer<T>, at: Place<NoInfer<T>, NoInfer<C>, NoInfer<P>>) => R;
type Text<T, C, P> = string | From<T, C, P, string>;
type Inner<T, C, P> = NoInfer<Rules<T, C, P>>;
type MapOf<T> = Readonly<Record<string, T>>;

const textOf = <T, C, P>(text: Text<T, C, P>, value: T, at: Place<T, C, P>): string => (typeof text === 'string' ? text : text(value, at));

/** Whether a value is absent, '' or an empty list. */
export const isEmpty = (value: unknown): boolean => value === undefined || value === '' || (Array.isArray(value) && value.length === 0);

// Verdicts. Each reports whenever it is reached.

/** `shown` gives the value to print, if it is not the field's own. */
export function invalid<T, C, P>(detail: Text<T, C, P>, shown?: From<T, C, P, unknown>): Check<T, C, P> {
  return (value, at) => at.errors.invalid(at.path, shown ? shown(value, at) : value, textOf(detail, value, at));
}

export function forbidden<T, C, P>(detail: Text<T, C, P>): Check<T, C, P> {
  return (value, at) => at.errors.forbidden(at.path, textOf(detail, value, at));
}

/** Reports "Required value", whether or not the field is set. */
export function missing(detail = ''): Check<unknown> {
  return evenIfAbsent((_, at) => at.errors.required(at.path, detail));
}

export function duplicate<T, C, P>(shown?: From<T, C, P, unknown>, detail = ''): Check<T, C, P> {
  return (value, at) => at.errors.duplicate(at.path, shown ? shown(value, at) : value, detail);
}

export const notFound: Check<unknown> = (value, at) => at.errors.notFound(at.path, value);

export function unsupported(supported: readonly string[]): Check<unknown> {
  return (value, at) => at.errors.notSupported(at.path, value, supported);
}

export function warn<T, C, P>(text: Text<T, C, P>): Check<T, C, P> {
  return (value, at) => at.findings.warnings.push(at.path.warning(textOf(text, value, at)));
}

/** A warning without a path. */
export function warnPlainly(text: string): Check<unknown> {
  return (_, at) => at.findings.warnings.push(text);
}

// Presence.

/** An empty value is an error, and any other must meet the rules. A leading string is the error's detail. */
export function required<T, C, P>(head: string | Inner<T, C, P> = '', ...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(typeof head === 'string' ? rules : [head, ...rules]);
  const detail = typeof head === 'string' ? head : '';
  return evenIfAbsent((value, at) => (value === undefined || isEmpty(value) ? at.errors.required(at.path, detail) : check(value, at)));
}

/** Skips the rules for an empty value. */
export function optional<T, C, P>(...rules: Inner<T, C, P>[]): Check<T, C, P> {
  return when<T, C, P>((value) => !isEmpty(value), rules);
}

/** Checks `fallback` if the field is absent. The old value has the same fallback. */
export function absentAs<T, C, P>(fallback: NoInfer<T>, ...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(rules);
  return evenIfAbsent((value, at) => check(value ?? fallback, at.old === undefined ? at.with(fallback, at.context) : at));
}

/** Applies the rules only to an absent field, whose value is then null. */
export function ifAbsent<T, C, P>(...rules: Inner<null, C, P>[]): Check<T, C, P> {
  const check = compile<null, C, P>(rules);
  return evenIfAbsent((value, at) => value === undefined && check(null, at.with(null, at.context)));
}

/** Skips even `required` for an absent field. */
export function ifPresent<T, C, P>(...rules: Inner<T, C, P>[]): Check<T, C, P> {
  return when<T, C, P>(() => true, rules);
}

// Values.

export function must<T, C, P>(test: From<T, C, P, boolean>, detail: Text<T, C, P>, shown?: From<T, C, P, unknown>): Check<T, C, P> {
  const report = invalid(detail, shown);
  return (value, at) => test(value, at) || report(value, at);
}

/** `listed` is what the error names as supported. */
export function oneOf(allowed: readonly string[], listed = allowed): Check<string> {
  return (value, at) => allowed.includes(value) || at.errors.notSupported(at.path, value, listed);
}

export function range(min: number, max: number, detail = `must be between ${min} and ${max}, inclusive`): Check<number> {
  return (value, at) => (value >= min && value <= max) || at.errors.invalid(at.path, value, detail);
}

export function atLeast(min: number, detail = `must be greater than or equal to ${min}`): Check<number> {
  return range(min, Infinity, detail);
}

/** Reports each of the messages that `problems` returns. */
export function format<T, C, P>(problems: (value: NoInfer<T>) => readonly string[]): Check<T, C, P> {
  return (value, at) => {
    const messages = problems(value);
    if (messages.length > 0) at.errors.invalidAll(at.path, value, messages);
  };
}

/** Reports the messages as one error. */
export function formatAsOne(problems: (text: string) => readonly string[]): Check<string> {
  return format((text) => (problems(text).length > 0 ? [problems(text).join(',')] : []));
}

export function loneWildcard(noun: string): Check<readonly string[]> {
  return must((list) => list.length === 1 || !list.includes('*'), `if '*' is present, must not specify other ${noun}`);
}

export function maxBytes(max: number): Check<string> {
  return (value, at) => byteLength(value) <= max || at.errors.tooLong(at.path, max);
}

export function maxItems(max: number): Check<readonly unknown[]> {
  return ({ length }, at) => length <= max || at.errors.tooMany(at.path, length, max);
}

// Conditions.

/** Applies the rules if the value passes the test. An absent field is not tested. */
export function when<T, C, P>(test: From<T, C, P, unknown>, ...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(rules);
  return (value, at) => test(value, at) && check(value, at);
}

/** Like `when`, but tests only the surroundings, so the rules also see an absent field. */
export function provided<T, C, P>(test: (at: NoInfer<Place<T, C, P>>) => unknown, ...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(rules);
  return wrapping([check], (value, at) => test(at) && check(value, at));
}

/** Stops after the first rule that reports an error. */
export function first<T, C, P>(...rules: Inner<T, C, P>[]): Check<T, C, P> {
  return sequence(rules.map(compile<T, C, P>), true);
}

/** Skips the value that last passed, as the pods of one template share many. The rules may depend on the value alone. */
export function unlessJustPassed<T, C, P>(...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(rules);
  let passed: T | undefined;
  return (value, at) => {
    if (value === passed) return;
    const { errors, warnings } = at.findings;
    const before = errors.list.length + warnings.length;
    check(value, at);
    if (errors.list.length + warnings.length === before) passed = value;
  };
}

/** Applies the rules of the case that `select` names. */
export function cases<T, C, P>(
  select: From<T, C, P, string | boolean | undefined>,
  table: MapOf<Inner<T, C, P>>,
  otherwise: Inner<T, C, P> = [],
): Check<T, C, P> {
  const checks = new Map(Object.entries(table).map(([name, rules]) => [name, compile<T, C, P>(rules)]));
  const fallback = compile<T, C, P>(otherwise);
  return (value, at) => (checks.get(String(select(value, at) ?? '')) ?? fallback)(value, at);
}

/** Returns those of the named fields that are set. */
export function setFields<T, K extends keyof T>(object: T, names: readonly K[]): K[] {
  return names.filter((name) => object[name] !== undefined);
}

/** Exactly one member may be set. The first that is set gets its own rules, and each further one gets `extra`. */
export function exactlyOne<T extends object, C, P>(
  members: NoInfer<Table<T, C>>,
  verdicts: { readonly none?: Inner<T, C, P>; readonly extra: Inner<unknown, C, T> },
): Check<T, C, P> {
  const rows = Object.entries(members as MapOf<Rules<unknown, C, T>>).map(([name, rules]) => ({ name, check: compile(rules) }));
  const none = compile<T, C, P>(verdicts.none ?? []);
  const extra = compile<unknown, C, T>(verdicts.extra);
  return (object, at) => {
    let found = false;
    for (let i = 0; i < rows.length; i++) {
      const { name, check } = rows[i] as (typeof rows)[number];
      const value = object[name as keyof T];
      if (value === undefined) continue;
      (found ? extra : check)(value, at.below(name, at.old?.[name as keyof T], object));
      found = true;
    }
    if (!found) none(object, at);
  };
}

// Lists and maps.

/** Applies the rules to each element of a list. Its old value is the old element with the same index. */
export function each<T, C, P>(...rules: Inner<T, C, P>[]): Check<readonly T[], C, P> {
  const check = compile<T, C, P>(rules);
  return (list, at) => {
    for (let i = 0; i < list.length; i++) check(list[i] as T, at.below(i, at.old?.[i], at.parent));
  };
}

/** Applies the rules to each value of a map, at `path[key]`. */
export function entries<T, C, P>(...rules: Inner<T, C, P>[]): Check<MapOf<T>, C, P> {
  const check = compile<T, C, P>(rules);
  return (map, at) => {
    for (const key in map) check(map[key] as T, at.below({ key }, at.old?.[key], at.parent));
  };
}

/** Inside `entries`, applies the rules to the key. */
export function key<T, C, P>(...rules: Inner<string, C, P>[]): Check<T, C, P> {
  const check = compile<string, C, P>(rules);
  return (_, at) => check(at.key, at.with<string, C>(undefined, at.context));
}

/**
 * Applies the rules to each key of a map, at the map's own path. `values` follows each key, for its value. Errors come in the order of the
 * keys, whereas the real server reports them in a random order.
 */
export function keys<T, C, P>(rules: Inner<string, C, P>, values: Inner<T, C, P> = []): Check<MapOf<T>, C, P> {
  const [checkKey, checkValue] = [compile<string, C, P>(rules), compile<T, C, P>(values)];
  return (map, at) => {
    const here = at.with<never, C>(undefined, at.context);
    for (const name in map) {
      checkKey(name, here);
      checkValue(map[name] as T, here);
    }
  };
}

interface Uniqueness<T, C, P> {
  /** The key that must be unique, if not the value itself. */
  readonly by?: From<T, C, P, unknown>;
  /** The values seen so far, if they do not belong to one list. */
  readonly among?: From<T, C, P, Set<unknown>>;
  /** The verdict on a repeat, if not `duplicate()`. */
  readonly repeat?: Inner<T, C, P>;
}

/** Inside `each`, reports a value that this rule has seen in an earlier element of the nearest list. */
export function unique<T, C, P>({ by, among, repeat = duplicate() }: Uniqueness<T, C, P> = {}): Check<T, C, P> {
  const report = compile<T, C, P>(repeat);
  const check: Check<T, C, P> = (value, at) => {
    const seen = among ? among(value, at) : at.seenInList(check);
    const identity = by ? by(value, at) : value;
    if (seen.has(identity)) report(value, at);
    else seen.add(identity);
  };
  return check;
}

// Updates.

/** Applies the rules if the value differs from the old one. A removed value is null. */
export function changed<T, C, P>(...rules: Inner<T | null, C, P>[]): Check<T, C, P> {
  const check = compile<T | null, C, P>(rules);
  return evenIfAbsent((value, at) => jsonEqual(value, at.old) || check(value ?? null, at));
}

/** Inside `each`, whether the old list has this element, at any index. */
export function wasInList(value: unknown, { above }: Place): boolean {
  return Array.isArray(above?.old) && above.old.includes(value);
}

export function immutable<T, C, P>(detail = 'field is immutable', shown?: From<T | null, C, P, unknown>): Check<T, C, P> {
  return changed<T, C, P>(invalid(detail, shown));
}

// Other values, contexts and paths.

/** Checks a value that is computed from this one, at the same path. The old value is computed in the same way. */
export function derived<T, C, P, U = never>(compute: From<T, C, P, U | undefined>, ...rules: Inner<U, C, P>[]): Check<T, C, P> {
  const check = compile<U, C, P>(rules);
  const always = seesAbsent(check);
  return (value, at) => {
    const result = compute(value, at);
    if (always || result !== undefined) check(result as U, at.with(at.old === undefined ? undefined : compute(at.old, at), at.context));
  };
}

/** Gives the rules another context. */
export function using<T, C, P, D = never>(context: From<T, C, P, D>, rules: Inner<T, D, P>): Check<T, C, P> {
  const check = compile<T, D, P>(rules);
  return (value, at) => check(value, at.with(at.old, context(value, at)));
}

/** Reports at another path. A step is a field name, an index, `{ key }`, or '..' for one level up. */
export function reportAt<T, C, P>(steps: string | readonly Step[], ...rules: Inner<T, C, P>[]): Check<T, C, P> {
  const check = compile<T, C, P>(rules);
  const route = typeof steps === 'string' ? [steps] : steps;
  return wrapping([check], (value, at) => {
    const to = route.reduce<Place>((from, step) => (step === '..' ? (from.above ?? from) : from.below(step, undefined, undefined)), at);
    check(value, new Place(at.findings, to.above, to.step, at.old, at.parent, at.context));
  });
}

/** Applies the same rules to several fields, in the order of the names. */
export function fields<T, C, P, K extends keyof T>(names: readonly K[], ...rules: Inner<NonNullable<T[K]>, C, T>[]): Check<T, C, P> {
  return compile(Object.fromEntries(names.map((name) => [name, rules])) as unknown as Rules<T, C, P>);
}
