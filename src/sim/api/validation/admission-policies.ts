// The rules for admission policies and their bindings.
import type { CompiledCommon, CompiledMutatingPolicy, CompiledPolicy } from '../cel/admission.ts';
import { reservedWords } from '../cel/reserved-words.ts';
import type {
  AuditAnnotation,
  MatchResources,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingAdmissionPolicyBindingSpec,
  MutatingAdmissionPolicySpec,
  Mutation,
  ParamKind,
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicySpec,
  Validation,
} from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { cel } from '../lazy-modules.ts';
import { splitGroupVersion } from '../meta.ts';
import { compiles, failurePolicy, matchConditions, matchPolicy, reinvocationPolicy, requestRule, trimmed } from './admission-matching.ts';
import { conditions } from './conditions.ts';
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { byteLength } from './field.ts';
import { labelSelector } from './labels.ts';
import { urlSegment } from './metadata.ts';
import { dns1035Label, dns1123Subdomain, qualifiedName } from './names.ts';
import {
  cases,
  derived,
  each,
  fields,
  first,
  forbidden,
  format,
  formatAsOne,
  invalid,
  isEmpty,
  missing,
  must,
  oneOf,
  optional,
  provided,
  reportAt,
  required,
  unique,
  using,
  when,
} from './rules.ts';
import type { Create, Update } from './updates.ts';
import { metadataAsOnCreate, validateCreate, validateUpdate } from './updates.ts';

const match: Rules<MatchResources> = {
  matchPolicy,
  namespaceSelector: labelSelector,
  objectSelector: labelSelector,
  resourceRules: each(requestRule),
  excludeResourceRules: each(requestRule),
};

const noDeletion: Rules<MatchResources> = {
  resourceRules: each(reportAt('..', { operations: each(reportAt('..', oneOf(['CONNECT', 'CREATE', 'UPDATE']))) })),
};

const paramKind: Rules<ParamKind> = {
  apiVersion: required(
    first(
      must(
        (text) => splitGroupVersion(text) !== undefined,
        (text) => `unexpected GroupVersion string: ${text}`,
      ),
      [
        derived((text) => splitGroupVersion(text)?.group, optional(formatAsOne(dns1123Subdomain))),
        must((text) => splitGroupVersion(text)?.version !== '', 'version must be specified'),
        derived((text) => splitGroupVersion(text)?.version, optional(formatAsOne(dns1035Label))),
      ],
    ),
  ),
  kind: required(
    must(
      (kind) => dns1035Label(kind.toLowerCase()).length === 0,
      (kind) => `may have mixed case, but should otherwise match: ${dns1035Label(kind.toLowerCase()).join(',')}`,
    ),
  ),
};

const specified = (field: string): Check<string> => trimmed(required(`${field} is not specified`));
const notBlank: Check<string> = optional(must((text) => text.trim() !== '', 'must be non-empty if specified'));

type CommonSpec = Pick<ValidatingAdmissionPolicySpec, 'failurePolicy' | 'paramKind' | 'matchConstraints' | 'matchConditions' | 'variables'>;

const conditionsAndKind = (spec: CommonSpec | undefined): unknown => spec && [spec.matchConditions ?? [], spec.paramKind];

const common = compile<CommonSpec, CompiledCommon, unknown>([
  { failurePolicy, paramKind, matchConstraints: required(match, { resourceRules: required() }) },
  when((next, { old }) => !jsonEqual(conditionsAndKind(next), conditionsAndKind(old)), { matchConditions }),
  {
    variables: each({
      name: first(
        specified('name'),
        must((name) => /^[_a-zA-Z]\w*$/.test(name) && !reservedWords.has(name), 'must be a valid CEL identifier'),
      ),
      expression: first(
        specified('expression'),
        compiles(({ variables }, i) => variables[i]?.compiled),
      ),
    }),
  },
]);

type InPolicy = CompiledPolicy & { readonly name: string | undefined };

const validation: Rules<Validation, InPolicy> = {
  expression: first(
    specified('expression'),
    compiles(({ validations }, i) => validations[i]?.expression),
  ),
  messageExpression: first(
    notBlank,
    compiles(({ validations }, i) => validations[i]?.message),
  ),
  message: first(
    notBlank,
    must((text) => !/[\r\n]/.test(text.trim()), 'must not contain line breaks'),
  ),
  reason: oneOf(['Forbidden', 'Invalid', 'RequestEntityTooLarge']),
};

const auditAnnotation: Rules<AuditAnnotation, InPolicy> = [
  {
    key: first(
      must((_, { context }) => Boolean(context.name), 'requires metadata.name be non-empty'),
      derived((name, { context }) => `${context.name}/${name}`, format(qualifiedName)),
    ),
    valueExpression: first(
      specified('valueExpression'),
      when((text) => byteLength(text.trim()) > 5120, missing('must not exceed 5120 bytes in length')),
      compiles(({ auditAnnotations }, i) => auditAnnotations[i]),
    ),
  },
  { key: unique() },
];

const validatingSpec: Rules<ValidatingAdmissionPolicySpec, InPolicy> = [
  common,
  when(
    (spec) => isEmpty(spec.validations) && isEmpty(spec.auditAnnotations),
    fields(['validations', 'auditAnnotations'], missing('validations or auditAnnotations must contain at least one item')),
  ),
  {
    validations: each(validation),
    auditAnnotations: [must((list) => list.length <= 20, 'must not have more than 20 auditAnnotations'), each(auditAnnotation)],
  },
];

const mutationBody: Rules<{ readonly expression?: string }, CompiledMutatingPolicy> = {
  expression: trimmed(required(compiles(({ mutations }, i) => mutations[i]))),
};

const patchOfType = (type: string, own: keyof Mutation, other: keyof Mutation): Rules<Mutation, CompiledMutatingPolicy> => ({
  [own]: required<{ readonly expression?: string }, CompiledMutatingPolicy, unknown>(
    `must be specified when patchType is ${type}`,
    mutationBody,
  ),
  [other]: invalid(`must not be specified when patchType is ${type}`, () => `{${other}}`),
});

const mutatingSpec: Rules<MutatingAdmissionPolicySpec, CompiledMutatingPolicy> = [
  common,
  {
    matchConstraints: noDeletion,
    mutations: required(
      'mutations must contain at least one item',
      each(
        { patchType: required(oneOf(['ApplyConfiguration', 'JSONPatch'])) },
        cases(({ patchType }) => patchType, {
          ApplyConfiguration: patchOfType('ApplyConfiguration', 'applyConfiguration', 'jsonPatch'),
          JSONPatch: patchOfType('JSONPatch', 'jsonPatch', 'applyConfiguration'),
        }),
      ),
    ),
    reinvocationPolicy: required(reinvocationPolicy),
  },
];

const exclusive: Check<unknown, unknown, ParamRef> = provided(
  ({ parent }) => parent.name && parent.selector,
  forbidden('name and selector are mutually exclusive'),
);

const binding = compile<MutatingAdmissionPolicyBindingSpec, unknown, unknown>({
  policyName: required(format(dns1123Subdomain)),
  paramRef: [
    { name: optional(urlSegment, exclusive), selector: [labelSelector, exclusive] },
    when(({ name, selector }) => !name && !selector, missing('one of name or selector must be specified')),
    { parameterNotFoundAction: required(oneOf(['Deny', 'Allow'])) },
  ],
  matchResources: match,
});

const validationActions: Check<readonly string[]> = required(
  'at least one validation action is required',
  each(oneOf(['Audit', 'Deny', 'Warn']), unique()),
  must(
    (actions) => !actions.includes('Deny') || !actions.includes('Warn'),
    'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
  ),
);

type Policy = ValidatingAdmissionPolicy;
type Binding = ValidatingAdmissionPolicyBinding;
type Mutator = MutatingAdmissionPolicy;
type MutatorBinding = MutatingAdmissionPolicyBinding;

const policy: Rules<Policy> = {
  spec: using((spec, { parent }): InPolicy => ({ ...cel.get().compilePolicy(spec), name: parent.metadata.name }), validatingSpec),
};
const policyStatus: Rules<Policy> = {
  status: { typeChecking: { expressionWarnings: each({ warning: required(), fieldRef: required() }) }, conditions },
};
const policyBinding: Rules<Binding> = { spec: [binding, { validationActions }] };
const mutator: Rules<Mutator> = { spec: using((spec) => cel.get().compileMutatingPolicy(spec), mutatingSpec) };
const mutatorBinding: Rules<MutatorBinding> = { spec: [binding, { matchResources: noDeletion }] };

export const validatePolicy = (...args: Create<Policy>): void => validateCreate(policy, ...args);
export const validatePolicyUpdate = (...args: Update<Policy>): void => validateUpdate([metadataAsOnCreate, policy], ...args);
export const validatePolicyStatusWrite = (...args: Update<Policy>): void => validateUpdate(policyStatus, ...args);
export const validateBinding = (...args: Create<Binding>): void => validateCreate(policyBinding, ...args);
export const validateBindingUpdate = (...args: Update<Binding>): void => validateUpdate([metadataAsOnCreate, policyBinding], ...args);
export const validateMutatingPolicy = (...args: Create<Mutator>): void => validateCreate(mutator, ...args);
export const validateMutatingPolicyUpdate = (...args: Update<Mutator>): void => validateUpdate([metadataAsOnCreate, mutator], ...args);
export const validateMutatingBinding = (...args: Create<MutatorBinding>): void => validateCreate(mutatorBinding, ...args);
export const validateMutatingBindingUpdate = (...args: Update<MutatorBinding>): void =>
  validateUpdate([metadataAsOnCreate, mutatorBinding], ...args);
