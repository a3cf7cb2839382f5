// Validation for kinds/rbac.ts.
import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef, Subject } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { collect, validateLabelSelector } from './metadata.ts';
import { pathSegmentName, subdomainName } from './names.ts';
import { isUsableSelector } from './workloads.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const group = 'rbac.authorization.k8s.io';
const rulesPath = new Path('rules');
const refPath = new Path('roleRef');
const subjectsPath = new Path('subjects');
const selectorsPath = new Path('aggregationRule').child('clusterRoleSelectors');

function validateRule(rule: PolicyRule, namespaced: boolean, path: Path, errors: Errors): void {
  const { verbs, nonResourceURLs = [], apiGroups = [], resources = [], resourceNames = [] } = rule;
  if ((verbs ?? []).length === 0) errors.required(path.child('verbs'), 'verbs must contain at least one value');
  if (nonResourceURLs.length > 0) {
    const at = path.child('nonResourceURLs');
    if (namespaced) errors.invalid(at, nonResourceURLs, 'namespaced rules cannot apply to non-resource URLs');
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      errors.invalid(at, nonResourceURLs, 'rules cannot apply to both regular resources and non-resource URLs');
    return;
  }
  if (apiGroups.length === 0) errors.required(path.child('apiGroups'), 'resource rules must supply at least one api group');
  if (resources.length === 0) errors.required(path.child('resources'), 'resource rules must supply at least one resource');
}

function validateRules(rules: readonly PolicyRule[] | undefined, namespaced: boolean, errors: Errors): void {
  rules?.forEach((rule, i) => validateRule(rule, namespaced, rulesPath.index(i), errors));
}

function validateAggregation({ aggregationRule }: ClusterRole, allowInvalidValues: boolean, errors: Errors): void {
  if (aggregationRule === undefined) return;
  const selectors = aggregationRule.clusterRoleSelectors ?? [];
  if (selectors.length === 0) errors.required(selectorsPath, 'at least one clusterRoleSelector required if aggregationRule is non-nil');
  selectors.forEach((selector, i) => {
    validateLabelSelector(selector, selectorsPath.index(i), errors, { allowInvalidValues });
    if (!isUsableSelector(selector)) errors.invalid(selectorsPath.index(i), null, 'invalid label selector.');
  });
}

function validateSubject(subject: Subject, namespaced: boolean, path: Path, errors: Errors): void {
  const { kind, name, apiGroup = '', namespace = '' } = subject;
  if (name === '') errors.required(path.child('name'));
  switch (kind) {
    case 'ServiceAccount':
      if (name !== '') errors.invalidAll(path.child('name'), name, subdomainName(name, false));
      if (apiGroup !== '') errors.notSupported(path.child('apiGroup'), apiGroup, ['']);
      if (!namespaced && namespace === '') errors.required(path.child('namespace'));
      break;
    case 'User':
    case 'Group':
      if (apiGroup !== group) errors.notSupported(path.child('apiGroup'), apiGroup, [group]);
      break;
    default:
      errors.notSupported(path.child('kind'), kind, ['ServiceAccount', 'User', 'Group']);
  }
}

function validateBinding({ roleRef, subjects }: RoleBinding | ClusterRoleBinding, namespaced: boolean, errors: Errors): void {
  const kinds = namespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  if (roleRef.apiGroup !== group) errors.notSupported(refPath.child('apiGroup'), roleRef.apiGroup, [group]);
  if (!kinds.includes(roleRef.kind)) errors.notSupported(refPath.child('kind'), roleRef.kind, kinds);
  if (!roleRef.name) errors.required(refPath.child('name'));
  else errors.invalidAll(refPath.child('name'), roleRef.name, pathSegmentName(roleRef.name, false));
  subjects?.forEach((subject, i) => validateSubject(subject, namespaced, subjectsPath.index(i), errors));
}

function validateSameRole(next: RoleRef, old: RoleRef, errors: Errors): void {
  if (!jsonEqual(next, old))
    errors.invalid(refPath, { APIGroup: next.apiGroup, Kind: next.kind, Name: next.name }, 'cannot change roleRef');
}

export function validateRoleCreate({ rules }: Role, errors: Errors): void {
  validateRules(rules, true, errors);
}

export function validateRoleUpdate(_next: Role, _old: Role, _errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
}

export function validateClusterRoleCreate(role: ClusterRole, errors: Errors): void {
  validateRules(role.rules, false, errors);
  validateAggregation(role, false, errors);
}

export function validateClusterRoleUpdate(next: ClusterRole, old: ClusterRole, errors: Errors, checks: UpdateChecks): void {
  const hadBadValues = (old.aggregationRule?.clusterRoleSelectors ?? []).some(
    (selector) => collect((found) => validateLabelSelector(selector, selectorsPath, found)).length > 0,
  );
  checks.names();
  validateRules(next.rules, false, errors);
  validateAggregation(next, hadBadValues, errors);
  checks.metadata();
}

export function validateRoleBindingCreate(binding: RoleBinding, errors: Errors): void {
  validateBinding(binding, true, errors);
}

export function validateRoleBindingUpdate(next: RoleBinding, old: RoleBinding, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
  validateSameRole(next.roleRef, old.roleRef, errors);
}

export function validateClusterRoleBindingCreate(binding: ClusterRoleBinding, errors: Errors): void {
  validateBinding(binding, false, errors);
}

export function validateClusterRoleBindingUpdate(
  next: ClusterRoleBinding,
  old: ClusterRoleBinding,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.all();
  checks.metadata();
  validateSameRole(next.roleRef, old.roleRef, errors);
}
