// CEL validation rules (x-kubernetes-validations): compiled when the CustomResourceDefinition is written, and run when a resource is
// written (models apiextensions-apiserver's pkg/apiserver/schema/cel).
import { Optional } from '@marcbachmann/cel-js';
import { isObject } from '../../../base/is-object.ts';
import type { CelCompilation } from '../cel/expression.ts';
import { compileCel } from '../cel/expression.ts';
import { celEnvironment } from '../cel/library.ts';
import { celValue, declareType } from '../cel/schema-types.ts';
import type { Json, ValidationRule } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Path } from '../validation/field.ts';
import { Errors } from '../validation/field.ts';
import { fieldPath } from './field-path.ts';
import { isEmbedded, memberPath } from './objects.ts';
import type { Props } from './props.ts';
import { additionalOf, itemsOf, noProps } from './props.ts';
import { RuleCosts, childCardinality } from './rule-costs.ts';

const maxMessageBytes = 5 * 1024;

interface CompiledRule {
  readonly rule: ValidationRule;
  readonly compiled: CelCompilation;
  readonly message: CelCompilation | undefined;
}

const compiledRules = new WeakMap<Props, readonly CompiledRule[]>();

function usesOldSelf({ compiled }: CompiledRule): boolean {
  return compiled.ok && compiled.program.variables.has('oldSelf');
}

/** Compiles the rules of one schema node. */
function compile(props: Props, isResource: boolean): readonly CompiledRule[] {
  const known = compiledRules.get(props);
  if (known !== undefined) return known;
  const types = celEnvironment();
  const type = declareType(types, props, isResource, 'object') ?? 'dyn';
  types.registerVariable('self', type);
  const compiled = (props['x-kubernetes-validations'] ?? []).map((rule): CompiledRule => {
    const env = types.clone();
    env.registerVariable('oldSelf', rule.optionalOldSelf === true ? `optional<${type}>` : type);
    const expression = rule.messageExpression ?? '';
    return {
      rule,
      compiled: requireResultType(compileCel(env, rule.rule), 'bool', 'compilation failed: ', 'cel expression must evaluate to a bool'),
      message:
        expression === ''
          ? undefined
          : requireResultType(
              compileCel(env, expression),
              'string',
              'messageExpression compilation failed: ',
              'messageExpression must evaluate to a string',
            ),
    };
  });
  compiledRules.set(props, compiled);
  return compiled;
}

function requireResultType(compiled: CelCompilation, type: string, prefix: string, otherwise: string): CelCompilation {
  if (!compiled.ok) return { ok: false, message: prefix + compiled.message };
  return compiled.program.outputType === type ? compiled : { ok: false, message: otherwise };
}

/** Reports rules that fail to compile, skipping parts of the schema that already have errors. */
export function validateRules(props: Props, path: Path, errors: Errors): void {
  const found = errors.list.map((error) => error.path);
  const costs = new RuleCosts(errors);
  checkRules({ props, isResource: true, uncorrelatable: undefined, cardinality: 1, path }, found, costs, errors);
  costs.close(path);
}

/** A schema node. `uncorrelatable`: the enclosing list whose items cannot be matched with their old values. */
interface SchemaNode {
  readonly props: Props;
  readonly isResource: boolean;
  readonly uncorrelatable: Path | undefined;
  readonly cardinality: number | undefined;
  readonly path: Path;
}

function checkRules(part: SchemaNode, bad: readonly string[], costs: RuleCosts, errors: Errors): void {
  const { props, isResource, uncorrelatable, path } = part;
  const cardinality = childCardinality(props, part.cardinality);
  const checkChild = (child: Props, at: Path, list = uncorrelatable): void =>
    checkRules({ props: child, isResource: isEmbedded(child), uncorrelatable: list, cardinality, path: at }, bad, costs, errors);
  const additional = additionalOf(props);
  if (additional !== undefined) checkChild(additional, path.child('additionalProperties'));
  for (const [name, child] of Object.entries(props.properties ?? noProps)) checkChild(child, path.child('properties').key(name));
  const items = itemsOf(props);
  if (items !== undefined)
    checkChild(items, path.child('items'), props['x-kubernetes-list-type'] === 'map' ? uncorrelatable : (uncorrelatable ?? path));
  if (props['x-kubernetes-validations'] === undefined || bad.some((place) => place.startsWith(path.toString()))) return;
  compile(props, isResource).forEach((rule, i) => {
    const at = path.child('x-kubernetes-validations').index(i);
    costs.add(rule.compiled, props, isResource, part.cardinality, at.child('rule'));
    costs.addMessage(rule.message, props, isResource, at.child('messageExpression'));
    checkRule(rule, uncorrelatable, at, errors);
  });
}

function checkRule(compiled: CompiledRule, uncorrelatable: Path | undefined, path: Path, errors: Errors): void {
  const { rule } = compiled;
  const shown = internalForm(rule, 'apiextensions.ValidationRule');
  if (rule.rule.trim() !== '' && !compiled.compiled.ok) errors.invalid(path.child('rule'), shown, compiled.compiled.message);
  else if (compiled.message?.ok === false) errors.invalid(path.child('messageExpression'), shown, compiled.message.message);
  if (usesOldSelf(compiled)) {
    if (uncorrelatable !== undefined) {
      errors.invalid(
        path.child('rule'),
        rule.rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable.toString()}`,
      );
    }
  } else if (rule.optionalOldSelf !== undefined) {
    errors.invalid(path.child('optionalOldSelf'), rule.optionalOldSelf, 'may not be set if oldSelf is not used in rule');
  }
}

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
