// Matches requests against a FlowSchema (models the rule matching of util/flowcontrol).
import type {
  FlowSchemaSpec,
  FlowcontrolSubject,
  NonResourcePolicyRule,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
} from '../../api/generated/types.ts';
import { namespaceOf } from '../call.ts';
import type { User } from '../call.ts';
import type { ApiRequest } from '../../wire/api.ts';

const NONE: readonly never[] = [];
const SERVICE_ACCOUNT = 'system:serviceaccount:';

/** The schema's rules whose subjects match the user. */
export function rulesForUser({ rules = NONE }: FlowSchemaSpec, user: User): readonly PolicyRulesWithSubjects[] {
  return rules.filter(({ subjects }) => subjects.some((subject) => isSubject(subject, user)));
}

/** Whether a rule matches the request, ignoring its subjects. */
export function matchesRequest({ resourceRules = NONE, nonResourceRules = NONE }: PolicyRulesWithSubjects, request: ApiRequest): boolean {
  return request.resource === '' ? coversPath(nonResourceRules, request) : coversResource(resourceRules, request);
}

/** The flow distinguisher; '' if all requests of the schema form one flow. */
export function distinguisherOf({ distinguisherMethod }: FlowSchemaSpec, user: User, request: ApiRequest): string {
  if (!distinguisherMethod) return '';
  return distinguisherMethod.type === 'ByUser' ? user.name : namespaceOf(request);
}

function isSubject({ user, group, serviceAccount }: FlowcontrolSubject, { name, groups }: User): boolean {
  if (group) return group.name === '*' || groups.includes(group.name);
  if (user) return user.name === '*' || user.name === name;
  if (!serviceAccount || !name.startsWith(SERVICE_ACCOUNT)) return false;
  const prefix = `${SERVICE_ACCOUNT}${serviceAccount.namespace}:`;
  return serviceAccount.name === '*' ? name.startsWith(prefix) : name === prefix + serviceAccount.name;
}

/** Validation only allows `*` as the sole entry. */
const includesOrWildcard = (list: readonly string[], name: string): boolean => list[0] === '*' || list.includes(name);

function coversResource(rules: readonly ResourcePolicyRule[], request: ApiRequest): boolean {
  for (let i = 0; i < rules.length; i++) if (ruleCovers(rules[i] as ResourcePolicyRule, request)) return true;
  return false;
}

function ruleCovers(rule: ResourcePolicyRule, request: ApiRequest): boolean {
  const { verb, group, resource, subresource } = request;
  const namespace = namespaceOf(request);
  const isInScope = namespace === '' ? rule.clusterScope : includesOrWildcard(rule.namespaces ?? NONE, namespace);
  if (!isInScope || !includesOrWildcard(rule.verbs, verb) || !includesOrWildcard(rule.apiGroups, group)) return false;
  return rule.resources[0] === '*' || rule.resources.includes(subresource === '' ? resource : `${resource}/${subresource}`);
}

/** Unlike in RBAC, a URL covers everything below it even without a star. */
function coversPath(rules: readonly NonResourcePolicyRule[], { verb, name: path }: ApiRequest): boolean {
  const isBelow = (url: string): boolean => url === path || path.startsWith(`${url.replace(/\/?\*?$/, '')}/`);
  return rules.some(({ verbs, nonResourceURLs }) => includesOrWildcard(verbs, verb) && nonResourceURLs.some(isBelow));
}
