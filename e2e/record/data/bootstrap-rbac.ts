// Makes bootstrap-rbac.json: the default roles and bindings, in the compact form that the simulator's authorization/rules.ts expands.
import { compare } from '#lib/base/order.ts';
import type {
  AnyBinding,
  AnyRole,
  CompactBinding,
  CompactRole,
  PolicyRule,
  RbacObjects,
  Subject,
} from '#sim/apiserver/stages/authorization/rules.ts';
import { differingFields } from '../differing-fields.ts';
import { type DataDifference, type DataFile, type ReadPath, block, jsonLines, listDifferences, pairBy, readJson } from './data-file.ts';

type Compact = CompactRole & Partial<CompactBinding>;
type RbacData = Readonly<Record<keyof RbacObjects, readonly Compact[]>>;

const KINDS: Readonly<Record<keyof RbacObjects, string>> = {
  clusterRoles: 'ClusterRole',
  clusterRoleBindings: 'ClusterRoleBinding',
  roles: 'Role',
  roleBindings: 'RoleBinding',
};
const LISTS = Object.keys(KINDS) as readonly (keyof RbacObjects)[];
const AGGREGATE = 'rbac.authorization.k8s.io/aggregate-to-';

/** The core group has an empty name, which is written as two quotes. */
const joinWords = (words: readonly string[] = []): string => words.map((word) => word || '""').join(' ');

function compactRule({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): readonly string[] {
  const parts = nonResourceURLs ? [verbs, nonResourceURLs] : [verbs, apiGroups, resources, ...(resourceNames ? [resourceNames] : [])];
  return parts.map((words) => joinWords(words));
}

/** Returns `view` for the label `rbac.authorization.k8s.io/aggregate-to-view`. */
const aggregateTargets = (labels: object = {}): readonly string[] =>
  Object.keys(labels).flatMap((label) => (label.startsWith(AGGREGATE) ? label.slice(AGGREGATE.length) : []));

const nameOf = ({ metadata: { name = '', namespace } }: AnyRole | AnyBinding): Pick<Compact, 'name' | 'namespace'> => ({
  name,
  ...(namespace !== undefined && { namespace }),
});

function compactRole(role: AnyRole): CompactRole {
  const aggregateTo = joinWords(aggregateTargets(role.metadata.labels));
  const selected = role.aggregationRule?.clusterRoleSelectors.flatMap(({ matchLabels }) => aggregateTargets(matchLabels));
  return {
    ...nameOf(role),
    ...(aggregateTo !== '' && { aggregateTo }),
    ...(selected ? { aggregates: joinWords(selected) } : { rules: (role.rules ?? []).map(compactRule) }),
  };
}

const compactSubject = ({ kind, namespace, name }: Subject): string =>
  `${kind} ${kind === 'ServiceAccount' ? `${namespace}/${name}` : name}`;

function compactBinding(binding: AnyBinding): CompactBinding {
  const { metadata, roleRef, subjects = [] } = binding;
  if (metadata.namespace !== undefined && roleRef.kind !== 'Role')
    throw new Error(`The compact form cannot express that the RoleBinding ${metadata.name} refers to a ${roleRef.kind}.`);
  return { ...nameOf(binding), role: roleRef.name, subjects: subjects.map(compactSubject) };
}

/** The simulator creates the objects in this order, so it decides their resource versions. The controllers' cluster roles come last. */
function inCreationOrder(items: readonly Compact[]): readonly Compact[] {
  const rank = ({ name, namespace }: Compact): number => Number(namespace === undefined && name.startsWith('system:controller:'));
  return items.toSorted((a, b) => rank(a) - rank(b) || compare(a.namespace ?? '', b.namespace ?? '') || compare(a.name, b.name));
}

async function readList<T>(get: ReadPath, list: keyof RbacObjects, compact: (object: T) => Compact): Promise<readonly Compact[]> {
  const { items } = await readJson<{ readonly items: readonly T[] }>(get, `/apis/rbac.authorization.k8s.io/v1/${list.toLowerCase()}`);
  return inCreationOrder(items.map(compact));
}

function objectDifferences(kind: string, step: string, committed?: Compact, fresh?: Compact): readonly DataDifference[] {
  if (!committed || !fresh) return [{ kind, step, field: '(object)', recorded: committed && 'created', new: fresh && 'created' }];

  const rulesOf = ({ rules = [] }: Compact): readonly string[] => rules.map((rule) => rule.join(' | '));
  const others = ({ rules: _rules, subjects: _subjects, ...rest }: Compact): object => rest;
  return [
    ...listDifferences({ kind, step, field: 'rules' }, rulesOf(committed), rulesOf(fresh)),
    ...listDifferences({ kind, step, field: 'subjects' }, committed.subjects, fresh.subjects),
    ...differingFields(others(committed), others(fresh)).map((each) => ({ ...each, kind, step })),
  ];
}

const keyOf = ({ namespace, name }: Compact): string => (namespace === undefined ? name : `${namespace}/${name}`);

export const bootstrapRbacFile: DataFile<RbacData> = {
  path: 'src/sim/apiserver/data/bootstrap-rbac.json',

  read: async (get) => ({
    clusterRoles: await readList(get, 'clusterRoles', compactRole),
    clusterRoleBindings: await readList(get, 'clusterRoleBindings', compactBinding),
    roles: await readList(get, 'roles', compactRole),
    roleBindings: await readList(get, 'roleBindings', compactBinding),
  }),

  format(data) {
    const members = LISTS.map((list) => `"${list}": ${jsonLines(data[list], 1)}`);
    return `${block(['{', '}'], members, 0)}\n`;
  },

  compare: (committed, fresh) =>
    LISTS.flatMap((list) =>
      pairBy(committed[list], fresh[list], keyOf).flatMap((pair) => objectDifferences(KINDS[list], pair.key, pair.committed, pair.fresh)),
    ),
};
