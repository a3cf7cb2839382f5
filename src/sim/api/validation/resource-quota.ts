// Validates the limits, scopes and status of a ResourceQuota.
import type { ResourceQuota, ResourceQuotaSpec, ScopedResourceSelectorRequirement } from '../generated/types.ts';
import { canonicalQuantity, compareQuantities, parseQuantity } from '../quantity.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { isQuotaResource, validateResourceAmount, validateResourceName } from './resources.ts';
import type { QuantityText } from '../quantity.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');
const scopes = new Set([
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'PriorityClass',
  'VolumeAttributesClass',
  'CrossNamespacePodAffinity',
]);
const podResources = ['pods', 'cpu', 'memory', 'limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory'];
const claimResources = ['persistentvolumeclaims', 'requests.storage'];
const existsOnly = ['BestEffort', 'NotBestEffort', 'Terminating', 'NotTerminating', 'CrossNamespacePodAffinity'];
const existsMessage =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

function validateList(list: ResourceList | undefined, path: Path, errors: Errors): void {
  for (const name of Object.keys(list ?? {})) {
    const at = path.key(name);
    validateResourceName(name, at, errors);
    if (!name.includes('/') && !isQuotaResource(name)) errors.invalid(at, name, 'must be a standard resource for quota');
    validateResourceAmount(name, list?.[name] ?? '0', at, errors);
  }
}

function scopeSupports(scope: string, resource: string): boolean {
  if (scope === 'BestEffort') return resource === 'pods';
  if (scope === 'VolumeAttributesClass') return claimResources.includes(resource);
  return !scopes.has(scope) || podResources.includes(resource);
}

/** Lists the quota's resources that the scope does not support. */
function unsupportedResources(spec: ResourceQuotaSpec, scope: string): readonly string[] {
  return Object.keys(spec.hard ?? {}).filter((name) => isQuotaResource(name) && !scopeSupports(scope, name));
}

function hasConflict(names: readonly string[]): number {
  return [
    ['BestEffort', 'NotBestEffort'],
    ['Terminating', 'NotTerminating'],
  ].filter((pair) => pair.every((name) => names.includes(name))).length;
}

function validateScopes(spec: ResourceQuotaSpec, errors: Errors): void {
  const list: readonly string[] = spec.scopes ?? [];
  const path = specPath.child('scopes');
  for (const scope of list) {
    if (!scopes.has(scope)) errors.invalid(path, list, 'unsupported scope');
    for (const _ of unsupportedResources(spec, scope)) errors.invalid(path, list, 'unsupported scope applied to resource');
  }
  for (let i = hasConflict(list); i > 0; i--) errors.invalid(path, list, 'conflicting scopes');
}

function validateRequirement({ scopeName, operator, values = [] }: ScopedResourceSelectorRequirement, path: Path, errors: Errors): void {
  if (existsOnly.includes(scopeName) && operator !== 'Exists') errors.invalid(path.child('operator'), operator, existsMessage);
  switch (operator) {
    case 'In':
    case 'NotIn':
      if (values.length === 0)
        errors.required(path.child('values'), "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
      break;
    case 'Exists':
    case 'DoesNotExist':
      if (values.length > 0)
        errors.invalid(path.child('values'), values, "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector");
      break;
    default:
      errors.invalid(path.child('operator'), operator, 'not a valid selector operator');
  }
}

function validateScopeSelector(spec: ResourceQuotaSpec, errors: Errors): void {
  const expressions = spec.scopeSelector?.matchExpressions ?? [];
  const path = specPath.child('scopeSelector').child('matchExpressions');
  const shown = {
    MatchExpressions: expressions.map(({ scopeName, operator, values }) => ({
      ScopeName: scopeName,
      Operator: operator,
      Values: values ?? null,
    })),
  };
  for (const requirement of expressions) {
    if (!scopes.has(requirement.scopeName)) errors.invalid(path.child('scopeName'), requirement.scopeName, 'unsupported scope');
    for (const _ of unsupportedResources(spec, requirement.scopeName)) errors.invalid(path, shown, 'unsupported scope applied to resource');
    validateRequirement(requirement, path, errors);
  }
  for (let i = hasConflict(expressions.map(({ scopeName }) => scopeName)); i > 0; i--)
    errors.invalid(path, spec.scopes ?? null, 'conflicting scopes');
}

export function validateSpec(spec: ResourceQuotaSpec, errors: Errors): void {
  validateList(spec.hard, specPath.child('hard'), errors);
  validateScopes(spec, errors);
  validateScopeSelector(spec, errors);
}

export function validateStatus({ status }: ResourceQuota, errors: Errors): void {
  validateList(status?.hard, statusPath.child('hard'), errors);
  validateList(status?.used, statusPath.child('used'), errors);
}

/** Warns about request quotas that exceed the corresponding limit quotas. */
export function warningsOf({ spec }: ResourceQuota): readonly string[] {
  const hard: ResourceList = spec?.hard ?? {};
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((resource) => {
    const bare = resource === 'cpu' || resource === 'memory' ? resource : undefined;
    const name = hard[`requests.${resource}`] === undefined && bare !== undefined ? bare : `requests.${resource}`;
    const request = hard[name];
    const limit = hard[`limits.${resource}`];
    if (request === undefined || limit === undefined || compareQuantities(parseQuantity(request), parseQuantity(limit)) <= 0) return [];
    return [`ResourceQuota ${name} (${canonicalQuantity(request)}) should be less than limits.${resource} (${canonicalQuantity(limit)})`];
  });
}

export type ResourceList = Readonly<Record<string, QuantityText>>;
