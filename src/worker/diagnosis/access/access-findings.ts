// Follows a binding to its subjects, its role, and the API groups of that role's rules.
import type { Finding } from '#protocol/diagnosis.ts';
import type { Pod, PolicyRule, Role, RoleBinding } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { allKinds } from '#sim/api/kinds/index.ts';
import { ruleAllows } from '#sim/apiserver/stages/authorization/rules.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { affecting, describeCommand, fieldOf, findingOf, missingTarget, specField } from '../finding.ts';
import { bindingsIn, clusterResourcesOf, isExtension, roleOf, unknownVerbsOf } from '../../reading/roles.ts';
import { hasOnlyUnknownClients } from '../../reading/unknown-clients.ts';
import { isPreinstalled } from '../../reading/user-objects.ts';
import { topOwnerOf } from '../../reading/owners.ts';
import type { Examination } from '../examination.ts';
import { accountNamespaceFinding } from './account-namespaces.ts';

function ruleFindings(role: Role, rule: PolicyRule, path: string): readonly Finding[] {
  const { apiGroups = [], resources = [], verbs, resourceNames } = rule;
  if (apiGroups.some(isExtension)) return [];
  return resources.flatMap((written, index) => {
    const [resource = '', subresource = ''] = written.split('/');
    const kinds = allKinds.filter(({ plural, kind }) => [plural, kind.toLowerCase()].includes(resource.toLowerCase()));
    const request = { verb: verbs[0] ?? '', subresource, name: resourceNames?.[0] ?? '' };
    const isGranted = kinds.some(({ group, plural }) =>
      role.rules?.some((each) => ruleAllows(each, { ...request, group, resource: plural })),
    );
    if (!kinds[0] || isGranted) return [];
    const { group, plural } = kinds[0];
    const field = fieldOf(role, `${path}.resources[${index}]`);
    const commands = [describeCommand(role), `kubectl api-resources --api-group=${group}`];
    if (plural !== resource) {
      const fix = written.replace(resource, plural);
      return findingOf(role, { cause: { code: 'ruleResource', params: { resource, plural } }, fields: [field], fix, commands });
    }
    const params = { resource, group: `"${group}"`, groups: apiGroups.map((each) => `"${each}"`).join(', ') };
    return findingOf(role, {
      cause: { code: 'ruleGroup', params },
      fields: [fieldOf(role, `${path}.apiGroups[0]`), field],
      fix: group,
      commands,
    });
  });
}

/** An unknown verb does no harm beside those that a program needs, so it is only a note. */
function verbNotes(role: Role, rule: PolicyRule, path: string): readonly Finding[] {
  return unknownVerbsOf(rule).map((verb) =>
    findingOf(role, {
      verdict: 'note',
      cause: { code: 'ruleVerb', params: { verb } },
      fields: [fieldOf(role, `${path}.verbs[${rule.verbs.indexOf(verb)}]`)],
    }),
  );
}

function subjectNotes(cluster: ClusterReader, binding: RoleBinding): readonly Finding[] {
  return (binding.subjects ?? []).flatMap(({ kind, name, namespace = binding.metadata.namespace ?? '' }, index) => {
    if (kind !== 'ServiceAccount' || cluster.get(`/registry/serviceaccounts/${namespace}/${name}`)) return [];
    const elsewhere = cluster.listAll('serviceaccounts').find(({ metadata }) => metadata.name === name);
    return findingOf(binding, {
      verdict: 'note',
      cause: { code: 'noAccount', params: { account: `${namespace}/${name}` } },
      fields: [fieldOf(binding, `subjects[${index}].${elsewhere ? 'namespace' : 'name'}`)],
      commands: [describeCommand(binding), `kubectl get serviceaccounts -n ${namespace}`],
    });
  });
}

/** Notes a binding to an account that no pod uses, while all pods of that namespace run as one account without any binding. */
function unusedAccountNotes(cluster: ClusterReader, binding: RoleBinding): readonly Finding[] {
  const [subject, ...others] = binding.subjects ?? [];
  if (subject?.kind !== 'ServiceAccount' || others.length > 0) return [];
  const pods = cluster.list('pods', subject.namespace ?? binding.metadata.namespace) as readonly Pod[];
  const [pod] = pods;
  const other = pod?.spec?.serviceAccountName;
  if (!pod || !other || pods.some(({ spec }) => spec?.serviceAccountName !== other)) return [];
  if (bindingsIn(cluster).some(({ subjects }) => subjects?.some(({ name }) => name === other))) return [];
  // Most pods that run as the default account never call the API server.
  if (other === 'default' && !/kubectl|kubernetes\.default/.test(JSON.stringify(pod.spec?.containers))) return [];
  const workload = topOwnerOf(cluster, pod);
  const params = { account: subject.name, other, workload: workload.metadata.name ?? '' };
  const fields = [fieldOf(binding, 'subjects[0].name'), specField(workload, 'serviceAccountName')];
  return [
    findingOf(binding, {
      verdict: 'note',
      cause: { code: 'accountUnused', params },
      fields,
      commands: [binding, pod].map(describeCommand),
    }),
  ];
}

function scopeNotes(cluster: ClusterReader, binding: RoleBinding, role: Role): readonly Finding[] {
  if (binding.kind !== 'RoleBinding' || isPreinstalled(role)) return [];

  // A subject that has a ClusterRoleBinding as well probably gets those rights there.
  const isSubject = (name: string): boolean => binding.subjects?.some((each) => each.name === name) ?? false;
  const clusterBindings = cluster.listAll('clusterrolebindings') as readonly RoleBinding[];
  if (clusterBindings.some(({ subjects }) => subjects?.some(({ name }) => isSubject(name)))) return [];

  return (role.rules ?? []).flatMap((rule, index) => {
    const { resources = [] } = rule;
    const [resource] = clusterResourcesOf(rule);
    if (!resource) return [];
    const fields = [fieldOf(binding, 'kind'), fieldOf(role, `rules[${index}].resources[${resources.indexOf(resource)}]`)];
    return findingOf(binding, { verdict: 'note', cause: { code: 'ruleScope', params: { resource } }, fields });
  });
}

/** Examines the rules of a Role or ClusterRole, once a binding grants it. */
export function roleFindings({ cluster }: Examination, role: Role): readonly Finding[] {
  const bindings = isPreinstalled(role) ? [] : bindingsIn(cluster).filter((binding) => roleOf(cluster, binding) === role);
  if (bindings.length === 0) return [];

  const findings = (role.rules ?? []).flatMap((rule, index) => [
    ...ruleFindings(role, rule, `rules[${index}]`),
    ...verbNotes(role, rule, `rules[${index}]`),
  ]);
  if (findings.length === 0) return [];

  // A rule that grants nothing does no harm to a program that never needs it, and is not the cause while the role reaches no pod.
  const mayBeHarmless = hasOnlyUnknownClients(cluster, role) || bindings.every((binding) => accountNamespaceFinding(cluster, binding));
  return mayBeHarmless ? findings.map((finding) => ({ ...finding, verdict: 'note' })) : findings;
}

function missingRoleFinding(cluster: ClusterReader, binding: RoleBinding): Finding {
  const { kind, name } = binding.roleRef;
  const resource = `${kind.toLowerCase()}s`;
  return findingOf(binding, {
    symptom: { code: 'missingRole', params: { role: `${kind} ${name}` } },
    commands: [describeCommand(binding), `kubectl get ${resource} -A`],
    ...missingTarget(binding, name, cluster.listAll(resource), [fieldOf(binding, 'roleRef.name')]),
  });
}

/** Also takes a ClusterRoleBinding. */
export function bindingFindings(examination: Examination, binding: RoleBinding): readonly Finding[] {
  const { cluster } = examination;
  const role = roleOf(cluster, binding);
  if (!role) return [missingRoleFinding(cluster, binding)];

  const ofNamespace = accountNamespaceFinding(cluster, binding);
  return [
    ...(ofNamespace ? [ofNamespace] : unusedAccountNotes(cluster, binding)),
    ...examination.of(role).map((finding) => affecting(finding, binding)),
    ...subjectNotes(cluster, binding),
    ...scopeNotes(cluster, binding, role),
  ];
}

/** Examines the binding of a validating or mutating admission policy. */
export function policyBindingFindings(
  { cluster }: Examination,
  binding: ApiObject & { spec?: { policyName?: string } },
): readonly Finding[] {
  const kind = binding.kind.replace(/Binding$/, '');
  const name = binding.spec?.policyName ?? '';
  if (cluster.get(`/registry/${kind.toLowerCase().replace(/y$/, 'ies')}/${name}`)) return [];

  const symptom = { code: 'missingRole', params: { role: `${kind} ${name}` } } as const;
  return [findingOf(binding, { symptom, fields: [fieldOf(binding, 'spec.policyName')] })];
}
