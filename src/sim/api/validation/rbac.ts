// The rules for Roles, ClusterRoles and their bindings.
import type { ClusterRole, PolicyRule, Role, RoleRef, Subject } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { labelSelector, lenientLabelSelector } from './labels.ts';
import { urlSegment } from './metadata.ts';
import { dns1123Subdomain } from './names.ts';
import { absentAs, cases, each, format, immutable, invalid, isEmpty, must, oneOf, optional, required, unsupported } from './rules.ts';
import type { UpdateChecks, UpdateRules } from './updates.ts';
import { asOnCreate, metadataAsOnCreate, metadataChange } from './updates.ts';
import { isUsableSelector } from './workloads.ts';

const GROUP = 'rbac.authorization.k8s.io';

const policyRules = (urls: Rules<readonly string[]>): Check<readonly PolicyRule[]> =>
  each(
    { verbs: required('verbs must contain at least one value') },
    cases(({ nonResourceURLs }) => isEmpty(nonResourceURLs), {
      true: {
        apiGroups: required('resource rules must supply at least one api group'),
        resources: required('resource rules must supply at least one resource'),
      },
      false: {
        nonResourceURLs: [
          urls,
          must(
            (_, { parent }) => [parent.apiGroups, parent.resources, parent.resourceNames].every(isEmpty),
            'rules cannot apply to both regular resources and non-resource URLs',
          ),
        ],
      },
    }),
  );

export const roleRules: Rules<Role> = { rules: policyRules(invalid('namespaced rules cannot apply to non-resource URLs')) };

export const clusterRoleRules: Rules<ClusterRole> = {
  rules: policyRules([]),
  aggregationRule: {
    clusterRoleSelectors: required(
      'at least one clusterRoleSelector required if aggregationRule is non-nil',
      cases((_, { old = [] }) => old.every(isUsableSelector), {
        true: each(
          labelSelector,
          must(isUsableSelector, 'invalid label selector.', () => null),
        ),
        false: each(
          lenientLabelSelector,
          must(isUsableSelector, 'invalid label selector.', () => null),
        ),
      }),
    ),
  },
};

export const roleUpdate: UpdateRules<Role> = [metadataAsOnCreate, roleRules, metadataChange];
export const clusterRoleUpdate: UpdateRules<ClusterRole> = [metadataAsOnCreate, clusterRoleRules, metadataChange];

interface Binding {
  readonly roleRef: RoleRef;
  readonly subjects?: readonly Subject[];
}

const inGroup = (group: string): Rules<Subject> => ({ apiGroup: absentAs('', oneOf([group])) });

const binding = (roleKinds: readonly string[], accountNamespace: Rules<string>): Check<Binding> =>
  compile<Binding, unknown, unknown>({
    roleRef: { apiGroup: oneOf([GROUP]), kind: oneOf(roleKinds), name: required(urlSegment) },
    subjects: each(
      { name: required() },
      cases(
        ({ kind }) => kind,
        {
          ServiceAccount: [{ name: optional(format(dns1123Subdomain)) }, inGroup(''), { namespace: accountNamespace }],
          User: inGroup(GROUP),
          Group: inGroup(GROUP),
        },
        { kind: unsupported(['ServiceAccount', 'User', 'Group']) },
      ),
    ),
  });

export const roleBindingRules = binding(['Role', 'ClusterRole'], []);
export const clusterRoleBindingRules = binding(['ClusterRole'], required());

export const bindingUpdate = compile<Binding, UpdateChecks, unknown>([
  asOnCreate,
  metadataChange,
  { roleRef: immutable('cannot change roleRef', (role) => ({ APIGroup: role?.apiGroup, Kind: role?.kind, Name: role?.name })) },
]);
