// Runs the CEL validation rules of a schema on a custom resource.
import { Optional } from '@marcbachmann/cel-js';
import { isObject } from '../../../base/is-object.ts';
import type { CelCompilation } from '../cel/expression.ts';
import { celValue } from '../cel/schema-types.ts';
import type { Json, ValidationRule } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { Errors } from '../validation/field.ts';
import { fieldPath } from './field-path.ts';
import { isEmbedded, memberPath } from './objects.ts';
import type { Props } from './props.ts';
import { additionalOf, itemsOf, noProps } from './props.ts';
import type { CompiledRule } from './rules.ts';
import { compile, usesOldSelf } from './rules.ts';

const maxMessageBytes = 5 * 1024;

/** The value that a rule is evaluated against. */
interface RuleInput {
  readonly value: Json;
  readonly props: Props;
  readonly old: Json | undefined;
  /** Whether the value, or its nearest ancestor with an old value, is unchanged. Its errors are then ratcheted. */
  readonly unchanged: boolean;
  /** The value's field path. Empty at the root. */
  readonly path: string;
}

/** Collects rule violations. Those in unchanged values become warnings. */
interface RuleViolations {
  readonly errors: Errors;
  readonly unchanged: Errors;
}

/** Runs the rules on a resource. `old` is the previous value on update. */
export function runRules(value: Json, props: Props, old: Json | undefined, errors: Errors, unchanged: Errors = new Errors()): void {
  runAt({ value, props, old, unchanged: old !== undefined && jsonEqual(old, value), path: '' }, true, { errors, unchanged });
}

/** Runs the rules on a default twice: as an unchanged value and as a new one. */
export function runRulesOnDefault(value: Json, props: Props, isResource: boolean, path: string, errors: Errors): void {
  const before = errors.length;
  for (const old of [value, undefined])
    if (errors.length === before) runAt({ value, props, old, unchanged: false, path }, isResource, { errors, unchanged: errors });
}

/** Whether a schema has rules anywhere. */
export function hasRules(props: Props): boolean {
  if (props['x-kubernetes-validations'] !== undefined) return true;
  const items = itemsOf(props);
  const additional = additionalOf(props);
  return (
    (items !== undefined && hasRules(items)) ||
    (additional !== undefined && hasRules(additional)) ||
    Object.values(props.properties ?? noProps).some(hasRules)
  );
}

function runAt(subject: RuleInput, isResource: boolean, found: RuleViolations): void {
  const { value, props, old } = subject;
  if (value === null) return;
  if (props['x-kubernetes-validations'] !== undefined) {
    const self = celValue(value, props, isResource);
    const oldSelf = old === undefined || old === null ? undefined : celValue(old, props, isResource);
    for (const rule of compile(props, isResource)) runRule(rule, self, oldSelf, subject, found);
  }
  const checkChild = (child: Props, item: Json, before: Json | undefined, path: string): void => {
    if (hasRules(child))
      runAt(
        { value: item, props: child, old: before, unchanged: before === undefined ? subject.unchanged : jsonEqual(before, item), path },
        isEmbedded(child),
        found,
      );
  };
  if (Array.isArray(value)) {
    const items = itemsOf(props);
    const keys = props['x-kubernetes-list-type'] === 'map' ? props['x-kubernetes-list-map-keys'] : undefined;
    if (items !== undefined)
      (value as readonly Json[]).forEach((item, i) => checkChild(items, item, oldItem(item, old, keys), `${subject.path}[${i}]`));
  } else if (isObject(value)) {
    const additional = additionalOf(props);
    for (const [name, member] of Object.entries(value)) {
      const property = props.properties?.[name];
      const child = property ?? additional;
      if (child === undefined || member === undefined) continue;
      const path = property === undefined ? `${subject.path}[${name}]` : memberPath(subject.path, name);
      checkChild(child, member, isObject(old) ? old[name] : undefined, path);
    }
  }
}

function oldItem(item: Json, old: Json | undefined, keys: readonly string[] | undefined): Json | undefined {
  if (keys === undefined || !Array.isArray(old) || !isObject(item)) return undefined;
  return (old as readonly Json[]).find((other) => isObject(other) && keys.every((key) => jsonEqual(other[key], item[key])));
}

function runRule(compiled: CompiledRule, self: unknown, oldSelf: unknown, subject: RuleInput, found: RuleViolations): void {
  const { rule } = compiled;
  const at = subject.path === '' ? '<nil>' : subject.path;
  const type = subject.props.type ?? '';
  const isTransition = usesOldSelf(compiled);
  const errors = isTransition || !subject.unchanged ? found.errors : found.unchanged;
  const isOptional = rule.optionalOldSelf === true;
  if (!compiled.compiled.ok) {
    errors.invalid(at, type, `rule compile error: ${compiled.compiled.message}`);
    return;
  }
  // Transition rules are skipped when there is no old value.
  if (isTransition && oldSelf === undefined && !isOptional) return;
  const variables = { self, oldSelf: isOptional ? optional(oldSelf) : oldSelf };
  const outcome = compiled.compiled.program.run(variables);
  const text = ruleText(rule);
  if (!outcome.ok) {
    errors.invalid(
      at,
      type,
      outcome.message === 'no such overload'
        ? `'${outcome.message}': call arguments did not match a supported operator, function or macro signature for rule: ${text}`
        : `${outcome.message} evaluating rule: ${text}`,
    );
  } else if (outcome.value !== true) {
    report(compiled, { self, oldSelf }, subject, errors);
  }
}

function optional(value: unknown): Optional {
  return value === undefined ? Optional.none() : Optional.of(value);
}

function ruleText({ rule, message = '' }: ValidationRule): string {
  return (message === '' ? rule : message).trim();
}

function report(
  { rule, message }: CompiledRule,
  variables: Readonly<Record<string, unknown>>,
  { value, props, path }: RuleInput,
  errors: Errors,
): void {
  const target = (rule.fieldPath ?? '') === '' ? undefined : fieldPath(rule.fieldPath ?? '', props, true);
  const place = target?.ok === true ? memberPath(path, target.path) : path;
  const at = place === '' ? '<nil>' : place;
  const detail = evaluateMessage(message, variables) ?? ((rule.message ?? '') === '' ? `failed rule: ${ruleText(rule)}` : ruleText(rule));
  switch (rule.reason) {
    case 'FieldValueForbidden':
      errors.forbidden(at, detail);
      break;
    case 'FieldValueRequired':
      errors.required(at, detail);
      break;
    case 'FieldValueDuplicate':
      errors.duplicate(at, isComposite(props) ? undefined : value);
      break;
    case 'FieldValueInvalid':
    case undefined:
      if (isComposite(props)) errors.invalidPart(at, detail);
      else errors.invalid(at, value, detail);
  }
}

function isComposite({ type }: Props): boolean {
  return type === 'object' || type === 'array';
}

/** Evaluates the messageExpression; undefined if it fails or its result is unusable. */
function evaluateMessage(message: CelCompilation | undefined, variables: Readonly<Record<string, unknown>>): string | undefined {
  const made = message?.ok === true ? message.program.run(variables) : undefined;
  if (made?.ok !== true || typeof made.value !== 'string') return undefined;
  const text = made.value.trim();
  return text === '' || text.length > maxMessageBytes || /[\n\r]/.test(text) ? undefined : text;
}
