// The rules for ResourceQuotas.
import type { ResourceQuota, ResourceQuotaSpec, ScopedResourceSelectorRequirement } from '../generated/types.ts';
import { canonicalQuantity, compareQuantities, parseQuantity } from '../quantity.ts';
import type { Check, Rules } from './engine.ts';
import type { ResourceList } from './resources.ts';
import { isQuotaResource, resourceAmount, resourceName } from './resources.ts';
import { cases, changed, each, entries, invalid, key, must, optional, reportAt, required, using, when } from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataChange, validateCreate, validateUpdate } from './updates.ts';

const OF_PODS = ['pods', 'cpu', 'memory', 'limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory'];

/** The resources that a quota with each scope may limit. A scope with `hasValues` can be selected by value. */
const scopes: ReadonlyMap<string, { readonly resources: readonly string[]; readonly hasValues?: true }> = new Map([
  ['BestEffort', { resources: ['pods'] }],
  ['NotBestEffort', { resources: OF_PODS }],
  ['Terminating', { resources: OF_PODS }],
  ['NotTerminating', { resources: OF_PODS }],
  ['CrossNamespacePodAffinity', { resources: OF_PODS }],
  ['PriorityClass', { resources: OF_PODS, hasValues: true }],
  ['VolumeAttributesClass', { resources: ['persistentvolumeclaims', 'requests.storage'], hasValues: true }],
]);

const amounts: Check<ResourceList> = entries(
  key(
    resourceName,
    must((name) => name.includes('/') || isQuotaResource(name), 'must be a standard resource for quota'),
  ),
  resourceAmount,
);

/** Gives a message for each limited resource that a scope does not apply to. */
const misfits = (scope: string, { hard = {} }: ResourceQuotaSpec): readonly string[] =>
  Object.keys(hard)
    .filter((name) => isQuotaResource(name) && scopes.get(scope)?.resources.includes(name) === false)
    .map(() => 'unsupported scope applied to resource');

const conflicts = (names: readonly string[]): readonly string[] =>
  ['BestEffort', 'Terminating'].filter((name) => names.includes(name) && names.includes(`Not${name}`)).map(() => 'conflicting scopes');

const scopeList: Check<readonly string[], ResourceQuotaSpec> = (names, at) =>
  at.errors.invalidAll(at.path, names, [
    ...names.flatMap((name) => (scopes.has(name) ? misfits(name, at.context) : 'unsupported scope')),
    ...conflicts(names),
  ]);

const printedSelector = ({ scopeSelector }: ResourceQuotaSpec): unknown => ({
  MatchExpressions: scopeSelector?.matchExpressions?.map((term) => ({
    ScopeName: term.scopeName,
    Operator: term.operator,
    Values: term.values ?? null,
  })),
});

type Term = ScopedResourceSelectorRequirement;

const withValues: Rules<Term> = { values: required("must be at least one value when `operator` is 'In' or 'NotIn' for scope selector") };
const withoutValues: Rules<Term> = {
  values: optional(invalid("must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector")),
};

const term: Rules<Term, ResourceQuotaSpec> = [
  { scopeName: must((name) => scopes.has(name), 'unsupported scope') },
  ({ scopeName }, { errors, path, context }) => errors.invalidAll(path, printedSelector(context), misfits(scopeName, context)),
  when(({ scopeName, operator }) => operator !== 'Exists' && scopes.has(scopeName) && !scopes.get(scopeName)?.hasValues, {
    operator: invalid(
      "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
    ),
  }),
  cases(
    ({ operator }) => operator,
    { In: withValues, NotIn: withValues, Exists: withoutValues, DoesNotExist: withoutValues },
    { operator: invalid('not a valid selector operator') },
  ),
];

const specFields: Rules<ResourceQuotaSpec, ResourceQuotaSpec> = {
  hard: amounts,
  scopes: scopeList,
  scopeSelector: {
    matchExpressions: [
      each(reportAt('..', term)),
      (terms, { errors, path, context }) => errors.invalidAll(path, context.scopes, conflicts(terms.map(({ scopeName }) => scopeName))),
    ],
  },
};

const spec: Check<ResourceQuotaSpec> = using((whole: ResourceQuotaSpec) => whole, specFields);
const status: Rules<ResourceQuota> = { status: { hard: amounts, used: amounts } };
const quota: Rules<ResourceQuota> = [{ spec }, status];

const asSet = (names: readonly string[] | null | undefined): string => [...new Set(names)].sort().join();

const update: UpdateRules<ResourceQuota> = [
  metadataChange,
  { spec: [spec, { scopes: changed(must((names, { old }) => asSet(names) === asSet(old), 'field is immutable')) }] },
];

const statusUpdate: UpdateRules<ResourceQuota> = [metadataChange, { metadata: reportAt('..', { resourceVersion: required() }) }, status];

export const validateResourceQuota = (...args: Create<ResourceQuota>): void => validateCreate(quota, ...args);
export const validateResourceQuotaUpdate = (...args: Update<ResourceQuota>): void => validateUpdate(update, ...args);
export const validateResourceQuotaStatusWrite = (...args: Update<ResourceQuota>): void => validateUpdate(statusUpdate, ...args);

/** Warns about a quota for requests that exceeds the one for limits. */
export function quotaWarnings({ spec: { hard = {} } = {} }: ResourceQuota): readonly string[] {
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((resource) => {
    const name = resource.endsWith('storage') || `requests.${resource}` in hard ? `requests.${resource}` : resource;
    const request = hard[name];
    const limit = hard[`limits.${resource}`];
    if (request === undefined || limit === undefined || compareQuantities(parseQuantity(request), parseQuantity(limit)) <= 0) return [];
    return `ResourceQuota ${name} (${canonicalQuantity(request)}) should be less than limits.${resource} (${canonicalQuantity(limit)})`;
  });
}
