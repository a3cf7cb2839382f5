// CEL validation rules (x-kubernetes-validations): compiled when the CustomResourceDefinition is written.
import type { CelCompilation } from '../cel/expression.ts';
import { compileCel } from '../cel/expression.ts';
import { celEnvironment } from '../cel/library.ts';
import { declareType } from '../cel/schema-types.ts';
import type { ValidationRule } from '../generated/types.ts';
import { internalForm } from '../internal-form.ts';
import type { Path } from '../validation/field.ts';
import type { Errors } from '../validation/field.ts';
import { isEmbedded } from './objects.ts';
import type { Props } from './props.ts';
import { additionalOf, itemsOf, noProps } from './props.ts';
import { RuleCosts, childCardinality } from './rule-costs.ts';

export interface CompiledRule {
  readonly rule: ValidationRule;
  readonly compiled: CelCompilation;
  readonly message: CelCompilation | undefined;
}

const compiledRules = new WeakMap<Props, readonly CompiledRule[]>();

export function usesOldSelf({ compiled }: CompiledRule): boolean {
  return compiled.ok && compiled.program.variables.has('oldSelf');
}

/** Compiles the rules of one schema node. */
export function compile(props: Props, isResource: boolean): readonly CompiledRule[] {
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
