// Roles and their bindings (models pkg/apis/rbac/validation and pkg/registry/rbac).
import type { ClusterRole, ClusterRoleBinding, Role, RoleBinding, Subject } from '../generated/types.ts';
import { change, mapItems } from '../defaults/fill.ts';
import type { Cell } from '../kind.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { pathSegmentName } from '../validation/names.ts';
import { defineKind } from './define.ts';
import {
  bindingUpdate,
  clusterRoleBindingRules,
  clusterRoleRules,
  clusterRoleUpdate,
  roleBindingRules,
  roleRules,
  roleUpdate,
} from '../validation/rbac.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const group = 'rbac.authorization.k8s.io';

function defaultSubject(subject: Subject): Subject {
  return !subject.apiGroup && (subject.kind === 'User' || subject.kind === 'Group') ? { ...subject, apiGroup: group } : subject;
}

function defaultBinding<T extends RoleBinding | ClusterRoleBinding>(binding: T): T {
  const withGroup = binding.roleRef.apiGroup ? binding : { ...binding, roleRef: { ...binding.roleRef, apiGroup: group } };
  return change(withGroup as RoleBinding, 'subjects', (subjects) => mapItems(subjects, defaultSubject)) as T;
}

function bindingRow({ metadata, roleRef, subjects = [] }: RoleBinding | ClusterRoleBinding, nowMs: number): readonly Cell[] {
  const subjectNames = (kind: string): string =>
    subjects
      .filter((subject) => subject.kind === kind)
      .map(({ namespace = '', name }) => (kind === 'ServiceAccount' ? `${namespace}/${name}` : name))
      .join(', ');
  return [
    metadata.name ?? '',
    `${roleRef.kind}/${roleRef.name}`,
    age(metadata.creationTimestamp, nowMs),
    subjectNames('User'),
    subjectNames('Group'),
    subjectNames('ServiceAccount'),
  ];
}

export const roleKind = defineKind<Role>({
  group,
  version: 'v1',
  kind: 'Role',
  plural: 'roles',
  namespaced: true,
  schema: schemaName('rbac.v1', 'Role'),
  createOnUpdate: true,
  nameRule: pathSegmentName,
  validate: onCreate(roleRules),
  validateUpdate: onUpdate(roleUpdate),
});

export const clusterRoleKind = defineKind<ClusterRole>({
  group,
  version: 'v1',
  kind: 'ClusterRole',
  plural: 'clusterroles',
  namespaced: false,
  schema: schemaName('rbac.v1', 'ClusterRole'),
  createOnUpdate: true,
  nameRule: pathSegmentName,
  validate: onCreate(clusterRoleRules),
  validateUpdate: onUpdate(clusterRoleUpdate),
});

export const roleBindingKind = defineKind<RoleBinding>({
  group,
  version: 'v1',
  kind: 'RoleBinding',
  plural: 'rolebindings',
  namespaced: true,
  schema: schemaName('rbac.v1', 'RoleBinding'),
  createOnUpdate: true,
  nameRule: pathSegmentName,
  defaults: defaultBinding,
  validate: onCreate(roleBindingRules),
  validateUpdate: onUpdate(bindingUpdate),
  row: bindingRow,
});

export const clusterRoleBindingKind = defineKind<ClusterRoleBinding>({
  group,
  version: 'v1',
  kind: 'ClusterRoleBinding',
  plural: 'clusterrolebindings',
  namespaced: false,
  schema: schemaName('rbac.v1', 'ClusterRoleBinding'),
  createOnUpdate: true,
  nameRule: pathSegmentName,
  defaults: defaultBinding,
  validate: onCreate(clusterRoleBindingRules),
  validateUpdate: onUpdate(bindingUpdate),
  row: bindingRow,
});
