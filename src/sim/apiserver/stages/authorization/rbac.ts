import type { User } from '../../call.ts';
import { cacheNamed } from '../../server.ts';
import type { Server } from '../../server.ts';
import type { WatchCache } from '../../watch-cache.ts';
import type { Attributes, Decision } from './attributes.ts';
import { bootstrapObjects, pathAllowed, ruleAllows } from './rules.ts';
import type { AnyBinding, AnyRole, PolicyRule, RbacObjects } from './rules.ts';

const GROUP = 'rbac.authorization.k8s.io';

/** One binding's grant to one subject: the rules, and a lazily built decision for each. */
interface Grant {
  readonly namespace: string;
  readonly rules: readonly PolicyRule[];
  readonly reason: string;
  readonly decisions: (Decision | undefined)[];
  /** The name of the referenced role if it does not exist; otherwise ''. */
  readonly missing: string;
}

/** All grants by subject (`User x`, `Group y`, `ServiceAccount ns/name`). */
type Index = ReadonlyMap<string, readonly Grant[]>;

const NO_OPINION: Decision = { allowed: false, authorizer: 'RBAC', reason: '' };

/** Models the RBAC authorizer: a request is allowed if any role bound to the user or one of its groups allows it. */
export function rbacDecision(server: Server, attributes: Attributes): Decision {
  return decide(grantsOf(server), attributes.user, attributes.namespace, (rule) => ruleAllows(rule, attributes));
}

/** Authorizes a non-resource path such as `/healthz`. */
export function rbacPathDecision(server: Server, user: User, verb: string, path: string): Decision {
  return decide(grantsOf(server), user, '', (rule) => pathAllowed(rule, verb, path));
}

/** All rules that apply to a user in a namespace, for SelfSubjectRulesReview and escalation checks. */
export function rulesFor(server: Server, user: User, namespace: string): readonly PolicyRule[] {
  const index = grantsOf(server);
  return subjectsOf(user).flatMap((subject) =>
    (index.get(subject) ?? []).filter((grant) => grant.namespace === '' || grant.namespace === namespace).flatMap((grant) => grant.rules),
  );
}

function decide(index: Index, user: User, namespace: string, allows: (rule: PolicyRule) => boolean): Decision {
  for (const subject of subjectsOf(user)) {
    for (const grant of index.get(subject) ?? []) {
      if (grant.namespace !== '' && grant.namespace !== namespace) continue;
      const at = grant.rules.findIndex(allows);
      if (at !== -1) return (grant.decisions[at] ??= allowedBy(grant, at));
    }
  }
  return withoutOpinion(index, user, namespace);
}

function allowedBy({ reason, rules }: Grant, at: number): Decision {
  const rule = rules[at];
  return { allowed: true, authorizer: 'RBAC', reason, ...(rule && { rule }) };
}

/** A no-opinion decision that lists the referenced roles that do not exist. */
function withoutOpinion(index: Index, user: User, namespace: string): Decision {
  const grants = subjectsOf(user)
    .flatMap((subject) => index.get(subject) ?? [])
    .filter((grant) => grant.missing !== '' && (grant.namespace === '' || grant.namespace === namespace));
  if (grants.length === 0) return NO_OPINION;
  const errors = [
    ...new Set(grants.toSorted((a, b) => a.namespace.length - b.namespace.length).map(({ missing }) => `${missing} not found`)),
  ];
  return { ...NO_OPINION, reason: `RBAC: ${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}` };
}

const ACCOUNT = 'system:serviceaccount:';
const subjects = new WeakMap<User, readonly string[]>();

function subjectsOf(user: User): readonly string[] {
  let list = subjects.get(user);
  if (!list) {
    const account = user.name.startsWith(ACCOUNT) ? [`ServiceAccount ${user.name.slice(ACCOUNT.length).replace(':', '/')}`] : [];
    subjects.set(user, (list = [`User ${user.name}`, ...account, ...user.groups.map((group) => `Group ${group}`)]));
  }
  return list;
}

// ---- the index ----

interface CachedIndex {
  /** The caches that hold the roles and bindings. */
  readonly sources: readonly WatchCache[];
  readonly changes: number;
  readonly index: Index;
}
/** Keyed by the server's map of caches, which is replaced whenever a cache is added or removed. */
const indexes = new WeakMap<Server['caches'], CachedIndex>();

/** Indexes the stored roles and bindings, or the bootstrap policy if the RBAC kinds are not served. */
function grantsOf(server: Server): Index {
  const cached = indexes.get(server.caches);
  if (cached && cached.changes === changesOf(cached.sources)) return cached.index;
  const clusterRoles = cacheNamed(server, `clusterroles.${GROUP}`);
  const clusterRoleBindings = cacheNamed(server, `clusterrolebindings.${GROUP}`);
  const roles = cacheNamed(server, `roles.${GROUP}`);
  const roleBindings = cacheNamed(server, `rolebindings.${GROUP}`);
  const areServed = clusterRoles && clusterRoleBindings && roles && roleBindings;
  const sources = areServed ? [clusterRoles, clusterRoleBindings, roles, roleBindings] : [];
  const index = build(
    areServed
      ? {
          clusterRoles: listAll(clusterRoles) as readonly AnyRole[],
          clusterRoleBindings: listAll(clusterRoleBindings) as unknown as readonly AnyBinding[],
          roles: listAll(roles) as readonly AnyRole[],
          roleBindings: listAll(roleBindings) as unknown as readonly AnyBinding[],
        }
      : bootstrapObjects(),
  );
  indexes.set(server.caches, { sources, changes: changesOf(sources), index });
  return index;
}

/** The sum of the change counters. Each only increases, so any change alters the sum. */
function changesOf(sources: readonly WatchCache[]): number {
  return sources.reduce((sum, { changes }) => sum + changes, 0);
}

function listAll(cache: WatchCache): ReturnType<WatchCache['list']> {
  return cache.list({ namespace: '', name: '', labels: undefined, fields: undefined, view: undefined });
}

function build(objects: RbacObjects): Index {
  const index = new Map<string, Grant[]>();
  const clusterRoles = new Map(objects.clusterRoles.map((role) => [role.metadata.name, role.rules ?? []]));
  const roles = new Map(objects.roles.map((role) => [`${role.metadata.namespace}/${role.metadata.name}`, role.rules ?? []]));
  for (const binding of objects.clusterRoleBindings) {
    add(index, binding, '', clusterRoles.get(binding.roleRef.name));
  }
  for (const binding of objects.roleBindings) {
    const namespace = binding.metadata.namespace ?? '';
    const rules =
      binding.roleRef.kind === 'ClusterRole' ? clusterRoles.get(binding.roleRef.name) : roles.get(`${namespace}/${binding.roleRef.name}`);
    add(index, binding, namespace, rules);
  }
  return index;
}

/** A ServiceAccount subject without a namespace defaults to the binding's namespace. */
function add(index: Map<string, Grant[]>, binding: AnyBinding, namespace: string, rules: readonly PolicyRule[] | undefined): void {
  if (rules?.length === 0) return;
  const missing = rules ? '' : `${binding.roleRef.kind.toLowerCase()}.${GROUP} ${JSON.stringify(binding.roleRef.name)}`;
  for (const subject of binding.subjects ?? []) {
    const account = subject.namespace || namespace;
    const key = subject.kind === 'ServiceAccount' ? `ServiceAccount ${account}/${subject.name}` : `${subject.kind} ${subject.name}`;
    const who = subject.kind === 'ServiceAccount' ? `${subject.name}/${account}` : subject.name;
    const name = namespace === '' ? `"${binding.metadata.name}"` : `"${binding.metadata.name}/${namespace}"`;
    const reason = `RBAC: allowed by ${binding.kind} ${name} of ${binding.roleRef.kind} "${binding.roleRef.name}" to ${subject.kind} "${who}"`;
    const grant: Grant = { namespace, missing, rules: rules ?? [], reason, decisions: [] };
    const list = index.get(key);
    if (list) list.push(grant);
    else index.set(key, [grant]);
  }
}
