// Impersonation (models the constrained impersonation filter: four constrained modes, then the legacy one).
import { goQuote } from '../../../go/format.ts';
import { record } from '../call.ts';
import type { Call, User } from '../call.ts';
import type { Credentials } from '../../wire/api.ts';
import type { StageOutcome } from '../explanations.ts';
import type { Server } from '../server.ts';
import { StatusError, badRequest, forbidden } from '../../api/status.ts';
import { authorize, forbiddenText } from './authorization/authorizer.ts';
import { checkRequest } from './authorization/index.ts';

const NOT_REQUESTED: StageOutcome = { stage: 'impersonation', outcome: 'skipped', code: 'notAsked', params: {} };
const AUTHENTICATION_GROUP = 'authentication.k8s.io';
const NODE_NAME = 'authentication.kubernetes.io/node-name';
const MASTERS = 'system:masters';
const ANONYMOUS = 'system:anonymous';
const AUTHENTICATED = 'system:authenticated';
const UNAUTHENTICATED = 'system:unauthenticated';
/** With this many values or more, a single wildcard check is tried first. */
const MANY = 4;

type ImpersonatedUser = NonNullable<Credentials['impersonate']>;

interface Mode {
  /** '' for the legacy mode, which only checks the impersonated user. */
  readonly name: string;
  appliesTo(wanted: ImpersonatedUser, requestor: User): boolean;
}

const MODES: readonly Mode[] = [
  {
    name: 'associated-node',
    appliesTo: (wanted, requestor) => onlyName(wanted) && nodeOf(wanted.user) !== undefined && isOnNode(requestor, nodeOf(wanted.user)),
  },
  { name: 'arbitrary-node', appliesTo: (wanted) => onlyName(wanted) && nodeOf(wanted.user) !== undefined },
  { name: 'serviceaccount', appliesTo: (wanted) => onlyName(wanted) && accountOf(wanted.user) !== undefined },
  { name: 'user-info', appliesTo: (wanted) => nodeOf(wanted.user) === undefined && accountOf(wanted.user) === undefined },
  { name: '', appliesTo: () => true },
];

/**
 * Applies the Impersonate-* headers if the user is authorized. The mode that last succeeded for this user is tried first. Throws StatusError:
 * 403 with the message of the first mode tried, or 400 if no user is named.
 */
export function impersonation(server: Server, call: Call): void {
  const { impersonate } = call.request.credentials;
  if (!impersonate) return record(call, NOT_REQUESTED);
  if (impersonate.user === '')
    throw new StatusError(badRequest(`requested ${formatGoUser(impersonate)} without impersonating a user name`));
  const requestor = call.user.name;
  const last = MODES.filter(({ name }) => name === server.impersonationModes.get(requestor));
  let first: StatusError | undefined;
  for (const mode of new Set([...last, ...MODES])) {
    if (!mode.appliesTo(impersonate, call.user)) continue;
    try {
      if (mode.name !== '') checkRequest(server, call, `impersonate-on:${mode.name}:${call.request.verb}`);
      authorizeImpersonation(server, call, mode.name, impersonate);
      call.user = actualUser(impersonate, mode.name);
      server.impersonationModes.set(requestor, mode.name);
      record(call, { stage: 'impersonation', outcome: 'changed', code: 'actsAs', params: { user: impersonate.user } });
      return;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      first ??= error;
    }
  }
  if (first) throw first;
}

/** Formats a user like Go's %#v. */
function formatGoUser({ user, uid = '', groups, extra = {} }: ImpersonatedUser): string {
  const strings = (values: readonly string[]): string => `[]string${values.length === 0 ? '(nil)' : `{${values.map(goQuote).join(', ')}}`}`;
  const keys = Object.keys(extra).sort();
  const map = keys.length === 0 ? '(nil)' : `{${keys.map((key) => `${goQuote(key)}:${strings(extra[key] ?? [])}`).join(', ')}}`;
  return `&user.DefaultInfo{Name:${goQuote(user)}, UID:${goQuote(uid)}, Groups:${strings(groups)}, Extra:map[string][]string${map}}`;
}

function onlyName({ uid = '', groups, extra = {} }: ImpersonatedUser): boolean {
  return uid === '' && groups.length === 0 && Object.keys(extra).length === 0;
}

function nodeOf(user: string): string | undefined {
  return /^system:node:([a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$/.exec(user)?.[1];
}

function accountOf(user: string): { readonly namespace: string; readonly name: string } | undefined {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return namespace === undefined || name === undefined ? undefined : { namespace, name };
}

function isOnNode({ name, extra }: User, node: string | undefined): boolean {
  const on = extra[NODE_NAME] ?? [];
  return accountOf(name) !== undefined && on.length === 1 && on[0] === node;
}

interface ImpersonationTarget {
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
}

/** Checks that the requester may impersonate the user in this mode. Throws StatusError (403). */
function authorizeImpersonation(server: Server, call: Call, mode: string, { user, groups, uid = '', extra = {} }: ImpersonatedUser): void {
  const verb = mode === '' ? 'impersonate' : `impersonate:${mode}`;
  const group = mode === '' ? '' : AUTHENTICATION_GROUP;
  const wish = (resource: string, name: string, subresource = ''): ImpersonationTarget => ({
    group: resource === 'uids' || resource === 'userextras' ? AUTHENTICATION_GROUP : group,
    resource,
    subresource,
    namespace: '',
    name,
  });
  const check = (wanted: ImpersonationTarget): void => authorizeTarget(server, call, verb, wanted);
  check(userTarget(mode, user, group));
  if (uid !== '') check(wish('uids', uid));
  if (mode !== '' && groups.includes(MASTERS))
    denyImpersonation(call, verb, wish('groups', MASTERS), 'impersonating the system:masters group is not allowed');
  if (mode !== '' && groups.includes(''))
    denyImpersonation(call, verb, wish('groups', ''), 'impersonating the empty string group is not allowed');
  const extras = Object.entries(extra).flatMap(([key, values]) => values.map((value) => wish('userextras', value, key)));
  for (const [wishes, all] of [
    [groups.map((name) => wish('groups', name)), wish('groups', '*')],
    [extras, wish('userextras', '*', '*')],
  ] as const) {
    if (mode !== '' && wishes.length >= MANY && isAllowed(server, call, verb, all)) continue;
    for (const wanted of wishes) check(wanted);
  }
}

function userTarget(mode: string, user: string, group: string): ImpersonationTarget {
  const account = accountOf(user);
  if (account) return { group, resource: 'serviceaccounts', subresource: '', ...account };
  const node = mode === '' ? undefined : nodeOf(user);
  if (node === undefined) return { group, resource: 'users', subresource: '', namespace: '', name: user };
  return { group, resource: 'nodes', subresource: '', namespace: '', name: mode === 'associated-node' ? '*' : node };
}

function isAllowed(server: Server, { user }: Call, verb: string, wish: ImpersonationTarget): boolean {
  return authorize(server, { ...wish, user, verb, version: 'v1', fieldSelector: undefined }).allowed;
}

function authorizeTarget(server: Server, call: Call, verb: string, wish: ImpersonationTarget): void {
  const decision = authorize(server, { ...wish, user: call.user, verb, version: 'v1', fieldSelector: undefined });
  if (!decision.allowed) denyImpersonation(call, verb, wish, decision.reason);
}

function denyImpersonation({ user }: Call, verb: string, wish: ImpersonationTarget, reason: string): never {
  const attributes = { ...wish, user, verb, version: 'v1', fieldSelector: undefined };
  throw new StatusError(forbidden(wish, wish.name, forbiddenText(attributes, { allowed: false, authorizer: 'none', reason })));
}

/** The impersonated user. Service accounts and nodes get their standard groups. */
function actualUser({ user, groups, uid = '', extra = {} }: ImpersonatedUser, mode: string): User {
  const account = accountOf(user);
  let all = groups;
  if (account && groups.length === 0) all = ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`];
  else if (mode.endsWith('-node')) all = ['system:nodes'];
  const last = user === ANONYMOUS ? UNAUTHENTICATED : all.includes(UNAUTHENTICATED) ? undefined : AUTHENTICATED;
  return { name: user, groups: last === undefined || all.includes(last) ? all : [...all, last], uid, extra };
}
