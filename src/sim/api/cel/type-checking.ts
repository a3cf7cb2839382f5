// Type-checks a policy's expressions against the kinds that it matches (models admission/plugin/policy/validating: TypeChecker). At run
// time the policy treats objects as untyped.
import type { Environment } from '@marcbachmann/cel-js';
import type { Props } from '../custom/props.ts';
import type { ExpressionWarning, ValidatingAdmissionPolicySpec, Variable } from '../generated/types.ts';
import type { Schema } from '../schema.ts';
import { environmentWithoutObjects } from './admission.ts';
import { compileCel } from './expression.ts';
import { declareType } from './schema-types.ts';

/** A kind that a policy can match. `name` has the form `apps/v1, Kind=Deployment`. */
export interface CheckedType {
  readonly name: string;
  readonly props: Props;
}

/**
 * Returns the warnings for `status.typeChecking`. `params` is the parameter type: null if unknown, undefined if the policy has no
 * parameters.
 */
export function checkTypes(
  { validations = [], variables = [] }: ValidatingAdmissionPolicySpec,
  types: readonly CheckedType[],
  params: Props | null | undefined,
): readonly ExpressionWarning[] {
  const environments = types.map(({ name, props }) => ({ name, env: environmentFor(props, params, variables) }));
  const warnings: ExpressionWarning[] = [];
  const check = (text: string, fieldRef: string): void => {
    const issues = environments.flatMap(({ name, env }) => {
      const compiled = compileCel(env, text);
      return compiled.ok ? [] : [`${name}: ${compiled.message}\n`];
    });
    if (issues.length > 0) warnings.push({ fieldRef, warning: issues.join('\n') });
  };
  validations.forEach(({ expression, messageExpression = '' }, i) => {
    check(expression, `spec.validations[${i}].expression`);
    if (messageExpression !== '') check(messageExpression, `spec.validations[${i}].messageExpression`);
  });
  return warnings;
}

function environmentFor(object: Props, params: Props | null | undefined, variables: readonly Variable[]): Environment {
  const env = environmentWithoutObjects();
  const type = declareType(env, object, false, 'kubernetes.Object') ?? 'dyn';
  env.registerVariable('object', type).registerVariable('oldObject', type);
  if (params !== undefined)
    env.registerVariable('params', params === null ? 'dyn' : (declareType(env, params, false, 'kubernetes.Params') ?? 'dyn'));
  const fields: Record<string, string> = {};
  for (const { name, expression } of variables) {
    const compiled = compileCel(withVariables(env, fields), expression);
    fields[name] = compiled.ok ? compiled.program.outputType : 'dyn';
  }
  return variables.length === 0 ? env : withVariables(env, fields);
}

function withVariables(env: Environment, fields: Readonly<Record<string, string>>): Environment {
  return env
    .clone()
    .registerType('kubernetes.variables', { fields: { ...fields } })
    .registerVariable('variables', 'kubernetes.variables');
}

const known = new WeakMap<Schema, Props>();

/** Converts a built-in kind's schema to a JSON schema. */
export function propsOf(schema: Schema): Props {
  let props = known.get(schema);
  if (!props) known.set(schema, (props = newProps(schema)));
  return props;
}

/** A placeholder whose contents are not type-checked. */
const uncheckedProps: Props = { 'x-kubernetes-int-or-string': true };

function newProps({ structName, type, fields, items }: Schema): Props {
  // JSONSchemaProps is recursive, so leave its contents unchecked.
  if (structName === 'JSONSchemaProps') return uncheckedProps;
  switch (type) {
    case 'struct':
      return { type: 'object', properties: Object.fromEntries([...fields].map(([name, field]) => [name, propsOf(field.schema)])) };
    case 'map':
      return { type: 'object', ...(items && { additionalProperties: propsOf(items) }) };
    case 'array':
      return { type: 'array', ...(items && { items: propsOf(items) }) };
    case 'bool':
      return { type: 'boolean' };
    case 'int32':
    case 'int64':
      return { type: 'integer' };
    case 'float64':
      return { type: 'number' };
    case 'string':
      return { type: 'string' };
    case 'bytes':
      return { type: 'string', format: 'byte' };
    case 'time':
    case 'microTime':
      return { type: 'string', format: 'date-time' };
    case 'quantity':
    case 'intOrString':
      return uncheckedProps;
    case 'any':
      return {};
  }
}
