// The variables available to admission policy expressions, and their values (models apiserver/pkg/admission/plugin/cel).
import type { Environment } from '@marcbachmann/cel-js';
import type {
  Json,
  JsonObject,
  MatchCondition,
  MutatingAdmissionPolicySpec,
  Namespace,
  ValidatingAdmissionPolicySpec,
  Variable,
} from '../generated/types.ts';
import type { ApiObject } from '../meta.ts';
import { authorizerValue, declareAuthorizer } from './authorizer.ts';
import type { Authorize } from './authorizer.ts';
import { celTypeName } from './errors.ts';
import type { CelCompilation, CelOutcome } from './expression.ts';
import { compileCel } from './expression.ts';
import { declareInitialisers, readInitialisers } from './initialisers.ts';
import { celEnvironment } from './library.ts';
import { celDynamic, timestampValue } from './schema-types.ts';

const kindFields = { group: 'string', version: 'string', kind: 'string' };
const resourceFields = { group: 'string', version: 'string', resource: 'string' };
const texts = 'list<string>';
const textMap = 'map<string, string>';
const timestamp = 'google.protobuf.Timestamp';

/** Order matters: a type may only refer to earlier types. */
const types: readonly (readonly [name: string, fields: Readonly<Record<string, string>>])[] = [
  ['GroupVersionKind', kindFields],
  ['GroupVersionResource', resourceFields],
  ['UserInfo', { username: 'string', uid: 'string', groups: texts, extra: `map<string, ${texts}>` }],
  [
    'AdmissionRequest',
    {
      kind: 'kubernetes.GroupVersionKind',
      resource: 'kubernetes.GroupVersionResource',
      subResource: 'string',
      requestKind: 'kubernetes.GroupVersionKind',
      requestResource: 'kubernetes.GroupVersionResource',
      requestSubResource: 'string',
      name: 'string',
      namespace: 'string',
      operation: 'string',
      userInfo: 'kubernetes.UserInfo',
      dryRun: 'bool',
      options: 'dyn',
    },
  ],
  [
    'NamespaceMetadata',
    {
      name: 'string',
      generateName: 'string',
      namespace: 'string',
      labels: textMap,
      annotations: textMap,
      UID: 'string',
      creationTimestamp: timestamp,
      deletionGracePeriodSeconds: 'int',
      deletionTimestamp: timestamp,
      generation: 'int',
      resourceVersion: 'string',
      finalizers: texts,
    },
  ],
  ['NamespaceSpec', { finalizers: texts }],
  ['NamespaceCondition', { status: 'string', type: 'string', lastTransitionTime: timestamp, message: 'string', reason: 'string' }],
  ['NamespaceStatus', { conditions: 'list<kubernetes.NamespaceCondition>', phase: 'string' }],
  ['Namespace', { metadata: 'kubernetes.NamespaceMetadata', spec: 'kubernetes.NamespaceSpec', status: 'kubernetes.NamespaceStatus' }],
];

let cachedEnvironments: { readonly bare: Environment; readonly common: Environment } | undefined;

function environments(): NonNullable<typeof cachedEnvironments> {
  if (cachedEnvironments !== undefined) return cachedEnvironments;
  const bare = celEnvironment();
  for (const [name, fields] of types) bare.registerType(`kubernetes.${name}`, { fields });
  bare.registerVariable('request', 'kubernetes.AdmissionRequest').registerVariable('namespaceObject', 'kubernetes.Namespace');
  return (cachedEnvironments = { bare, common: bare.clone().registerVariable('object', 'dyn').registerVariable('oldObject', 'dyn') });
}

/** Declares the policy environment, except for the objects and the policy's own variables. */
export function environmentWithoutObjects(): Environment {
  const env = environments().bare.clone();
  declareAuthorizer(env);
  return env;
}

interface Names {
  readonly params: boolean;
  readonly authorizer: boolean;
  /** Whether expressions may construct objects and patches. */
  readonly patches?: boolean;
  /** The types of the policy's variables, by name. Undefined if there are no variables. */
  readonly variables: Readonly<Record<string, string>> | undefined;
}

function environmentOf({ params, authorizer, variables }: Names): Environment {
  const env = environments().common.clone();
  if (params) env.registerVariable('params', 'dyn');
  if (authorizer) declareAuthorizer(env);
  if (variables !== undefined)
    env.registerType('kubernetes.variables', { fields: variables }).registerVariable('variables', 'kubernetes.variables');
  return env;
}

/** Compiles an expression. `wanted` lists the allowed result types; an empty list allows any. */
function compile(names: Names, text: string, wanted: readonly string[]): CelCompilation {
  const env = environmentOf(names);
  const { source, types: made } = names.patches === true ? readInitialisers(text) : { source: text, types: undefined };
  if (made) declareInitialisers(env, made);
  const compiled = compileCel(env, source);
  if (!compiled.ok) return { ok: false, message: `compilation failed: ${compiled.message}` };
  const { outputType } = compiled.program;
  if (wanted.length === 0 || wanted.includes(outputType)) return compiled;
  const shown = wanted.map((type) => (type === 'null' ? 'null_type' : celTypeName(type)));
  return {
    ok: false,
    message: `must evaluate to ${wanted.length === 1 ? shown[0] : `one of [${shown.join(' ')}]`} but got ${celTypeName(outputType)}`,
  };
}

export interface CompiledVariable {
  readonly name: string;
  readonly compiled: CelCompilation;
}

/** The compiled expressions common to all policies. */
export interface CompiledCommon {
  readonly matchConditions: readonly CelCompilation[];
  readonly variables: readonly CompiledVariable[];
}

export interface CompiledPolicy extends CompiledCommon {
  readonly validations: readonly { readonly expression: CelCompilation; readonly message: CelCompilation | undefined }[];
  readonly auditAnnotations: readonly CelCompilation[];
}

export interface CompiledMutatingPolicy extends CompiledCommon {
  readonly mutations: readonly CelCompilation[];
}

/** Compiles a policy's expressions, memoised. An expression that fails to compile carries its error. */
export const compilePolicy = once(({ validations = [], auditAnnotations = [], ...rest }: ValidatingAdmissionPolicySpec): CompiledPolicy => {
  const { names, ...common } = compileCommon(rest);
  return {
    ...common,
    validations: validations.map(({ expression, messageExpression = '' }) => ({
      expression: compile(names, expression, ['bool']),
      message: messageExpression.trim() === '' ? undefined : compile({ ...names, authorizer: false }, messageExpression, ['string']),
    })),
    auditAnnotations: auditAnnotations.map(({ valueExpression }) => compile(names, valueExpression.trim(), ['string', 'null'])),
  };
});

/** Like `compilePolicy`, for a mutating policy. */
export const compileMutatingPolicy = once(({ mutations = [], ...rest }: MutatingAdmissionPolicySpec): CompiledMutatingPolicy => {
  const { names, ...common } = compileCommon(rest);
  const patches = { ...names, patches: true };
  return {
    ...common,
    mutations: mutations.map(({ patchType, applyConfiguration, jsonPatch }) => {
      const isPatch = patchType === 'JSONPatch';
      return compile(patches, ((isPatch ? jsonPatch : applyConfiguration)?.expression ?? '').trim(), [
        isPatch ? 'list<JSONPatch>' : 'Object',
      ]);
    }),
  };
});

/** Compiles a webhook's match conditions. */
export const compileConditions = once(({ matchConditions }: { readonly matchConditions?: readonly MatchCondition[] }): CompiledCommon =>
  compileCommon(matchConditions ? { matchConditions } : {}),
);

function once<T extends object, R>(compileAnew: (spec: T) => R): (spec: T) => R {
  const known = new WeakMap<T, R>();
  return (spec) => {
    let compiled = known.get(spec);
    if (compiled === undefined) known.set(spec, (compiled = compileAnew(spec)));
    return compiled;
  };
}

function compileCommon({
  paramKind,
  matchConditions = [],
  variables = [],
}: Pick<MutatingAdmissionPolicySpec, 'paramKind' | 'matchConditions' | 'variables'>): CompiledCommon & { readonly names: Names } {
  const params = paramKind !== undefined;
  const composed = compileVariables(variables, params);
  const names: Names = { params, authorizer: true, variables: variables.length === 0 ? undefined : typesOf(composed) };
  return {
    names,
    variables: composed,
    matchConditions: matchConditions.map(({ expression }) => compile({ ...names, variables: undefined }, expression.trim(), ['bool'])),
  };
}

/** Compiles variables in order. Each may refer to earlier variables. */
function compileVariables(variables: readonly Variable[], params: boolean): readonly CompiledVariable[] {
  const compiled: CompiledVariable[] = [];
  for (const { name, expression } of variables)
    compiled.push({ name, compiled: compile({ params, authorizer: true, variables: typesOf(compiled) }, expression, []) });
  return compiled;
}

function typesOf(variables: readonly CompiledVariable[]): Readonly<Record<string, string>> {
  return Object.fromEntries(variables.map(({ name, compiled }) => [name, compiled.ok ? compiled.program.outputType : 'dyn']));
}

/** The request data available to admission expressions. */
export interface AdmissionInput {
  readonly object: ApiObject | undefined;
  readonly oldObject: ApiObject | undefined;
  readonly params: ApiObject | undefined;
  /** An AdmissionRequest without its objects. */
  readonly request: JsonObject;
  readonly namespace: Namespace | undefined;
  readonly ask: Authorize;
}

/** Binds the values that expressions can read. Policy variables are evaluated lazily. */
export function activationOf(variables: readonly CompiledVariable[], input: AdmissionInput): Readonly<Record<string, unknown>> {
  const { object, oldObject, params, request, namespace, ask } = input;
  const {
    resource,
    subResource = '',
    namespace: where = '',
    name = '',
  } = request as unknown as {
    readonly resource: { readonly group: string; readonly resource: string };
    readonly subResource?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
  const activation: Record<string, unknown> = {
    object: toDynamicValue(object),
    oldObject: toDynamicValue(oldObject),
    params: toDynamicValue(params),
    request: celDynamic(request),
    namespaceObject: namespace && namespaceValue(namespace),
    authorizer: authorizerValue(ask, {
      group: resource.group,
      resource: resource.resource,
      subresource: subResource,
      namespace: where,
      name,
    }),
  };
  activation['variables'] = variablesValue(variables, activation);
  return activation;
}

/** Replaces `object` in an activation. Variables keep their cached values. */
export function withObject(activation: Readonly<Record<string, unknown>>, object: ApiObject): Readonly<Record<string, unknown>> {
  return { ...activation, object: toDynamicValue(object) };
}

function toDynamicValue(object: ApiObject | undefined): unknown {
  return object === undefined ? null : celDynamic(object as unknown as Json);
}

function variablesValue(variables: readonly CompiledVariable[], activation: Readonly<Record<string, unknown>>): object {
  const known = new Map<string, CelOutcome>();
  const value = {};
  for (const { name, compiled } of variables) {
    Object.defineProperty(value, name, {
      enumerable: true,
      get: () => {
        if (!compiled.ok) throw new Error(`composited variable ${JSON.stringify(name)} fails to compile: ${compiled.message}`);
        let outcome = known.get(name);
        if (outcome === undefined) known.set(name, (outcome = compiled.program.run(activation)));
        if (!outcome.ok) throw new Error(`composited variable ${JSON.stringify(name)} fails to evaluate: ${outcome.message}`);
        return outcome.value;
      },
    });
  }
  return value;
}

/** Returns the fields of a namespace that policies may read. */
function namespaceValue({ metadata, spec, status }: Namespace): object {
  const {
    name,
    generateName,
    labels,
    annotations,
    uid,
    generation,
    resourceVersion,
    finalizers,
    creationTimestamp,
    deletionTimestamp,
    deletionGracePeriodSeconds,
  } = metadata;
  const time = (text: string | undefined): unknown => (text === undefined ? undefined : timestampValue(text));
  const seen = { name, generateName, labels, annotations, UID: uid, generation, resourceVersion, finalizers, deletionGracePeriodSeconds };
  const conditions = status?.conditions?.map(({ lastTransitionTime, ...rest }) => ({
    ...rest,
    lastTransitionTime: time(lastTransitionTime ?? undefined),
  }));
  return {
    metadata: {
      ...(celDynamic(withoutAbsent(seen)) as object),
      creationTimestamp: time(creationTimestamp ?? undefined),
      deletionTimestamp: time(deletionTimestamp),
    },
    spec: spec ?? {},
    status: { ...status, ...(conditions && { conditions }) },
  };
}

function withoutAbsent(object: Readonly<Record<string, unknown>>): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as JsonObject;
}
