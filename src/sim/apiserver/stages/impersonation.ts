// Impersonation (models the constrained impersonation filter: four constrained modes, then the legacy one).
import { goQuote } from '../../../go/format.ts';
import { record } from '../call.ts';
import type { Call, User } from '../call.ts';
import type { Credentials } from '../../wire/api.ts';
import type { StageOutcome } from '../explanations.ts';
import type { Server } from '../server.ts';
import { Refusal, badRequest, forbidden } from '../../api/status.ts';
import { authorize, forbiddenText } from './authorization/authorizer.ts';
import { checkRequest } from './authorization/index.ts';

const NOT_ASKED: StageOutcome = { stage: 'impersonation', outcome: 'skipped', code: 'notAsked', params: {} };
const AUTHENTICATION_GROUP = 'authentication.k8s.io';
const NODE_NAME = 'authentication.kubernetes.io/node-name';
const MASTERS = 'system:masters';
const ANONYMOUS = 'system:anonymous';
const AUTHENTICATED = 'system:authenticated';
const UNAUTHENTICATED = 'system:unauthenticated';
/** From this many values on, a single wildcard check is tried first. */
const MANY = 4;

type Wanted = NonNullable<Credentials['impersonate']>;

interface Mode {
  /** '' for the legacy mode, which only checks the impersonated user. */
  readonly name: string;
  suits(wanted: Wanted, requestor: User): boolean;
}

const MODES: readonly Mode[] = [
  {
    name: 'associated-node',
    suits: (wanted, requestor) => onlyName(wanted) && nodeOf(wanted.user) !== undefined && isOnNode(requestor, nodeOf(wanted.user)),
  },
  { name: 'arbitrary-node', suits: (wanted) => onlyName(wanted) && nodeOf(wanted.user) !== undefined },
  { name: 'serviceaccount', suits: (wanted) => onlyName(wanted) && accountOf(wanted.user) !== undefined },
  { name: 'user-info', suits: (wanted) => nodeOf(wanted.user) === undefined && accountOf(wanted.user) === undefined },
  { name: '', suits: () => true },
];

/**
 * Applies the Impersonate-* headers if the user is authorized. The mode that last succeeded for this user is tried first. Throws Refusal:
 * 403 with the message of the first mode tried, or 400 if no user is named.
 */
export function impersonation(server: Server, call: Call): void {
  const { impersonate } = call.request.credentials;
  if (!impersonate) return record(call, NOT_ASKED);
  if (impersonate.user === '') throw new Refusal(badRequest(`requested ${inGo(impersonate)} without impersonating a user name`));
  const requestor = call.user.name;
  const last = MODES.filter(({ name }) => name === server.impersonationModes.get(requestor));
  let first: Refusal | undefined;
  for (const mode of new Set([...last, ...MODES])) {
    if (!mode.suits(impersonate, call.user)) continue;
    try {
      if (mode.name !== '') checkRequest(server, call, `impersonate-on:${mode.name}:${call.request.verb}`);
      checkWanted(server, call, mode.name, impersonate);
      call.user = actualUser(impersonate, mode.name);
      server.impersonationModes.set(requestor, mode.name);
      record(call, { stage: 'impersonation', outcome: 'changed', code: 'actsAs', params: { user: impersonate.user } });
      return;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      first ??= error;
    }
  }
  if (first) throw first;
}

/** A user as Go's %#v writes it. */
function inGo({ user, uid = '', groups, extra = {} }: Wanted): string {
  const strings = (values: readonly string[]): string => `[]string${values.length === 0 ? '(nil)' : `{${values.map(goQuote).join(', ')}}`}`;
  const keys = Object.keys(extra).sort();
  const map = keys.length === 0 ? '(nil)' : `{${keys.map((key) => `${goQuote(key)}:${strings(extra[key] ?? [])}`).join(', ')}}`;
  return `&user.DefaultInfo{Name:${goQuote(user)}, UID:${goQuote(uid)}, Groups:${strings(groups)}, Extra:map[string][]string${map}}`;
}

function onlyName({ uid = '', groups, extra = {} }: Wanted): boolean {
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

interface Wish {
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
}

/** Throws Refusal (403). */
function checkWanted(server: Server, call: Call, mode: string, { user, groups, uid = '', extra = {} }: Wanted): void {
  const verb = mode === '' ? 'impersonate' : `impersonate:${mode}`;
  const group = mode === '' ? '' : AUTHENTICATION_GROUP;
  const wish = (resource: string, name: string, subresource = ''): Wish => ({
    group: resource === 'uids' || resource === 'userextras' ? AUTHENTICATION_GROUP : group,
    resource,
    subresource,
    namespace: '',
    name,
  });
  const check = (wanted: Wish): void => checkWish(server, call, verb, wanted);
  check(userWish(mode, user, group));
  if (uid !== '') check(wish('uids', uid));
  if (mode !== '' && groups.includes(MASTERS))
    refuse(call, verb, wish('groups', MASTERS), 'impersonating the system:masters group is not allowed');
  if (mode !== '' && groups.includes('')) refuse(call, verb, wish('groups', ''), 'impersonating the empty string group is not allowed');
  const extras = Object.entries(extra).flatMap(([key, values]) => values.map((value) => wish('userextras', value, key)));
  for (const [wishes, all] of [
    [groups.map((name) => wish('groups', name)), wish('groups', '*')],
    [extras, wish('userextras', '*', '*')],
  ] as const) {
    if (mode !== '' && wishes.length >= MANY && isAllowed(server, call, verb, all)) continue;
    for (const wanted of wishes) check(wanted);
  }
}

function userWish(mode: string, user: string, group: string): Wish {
  const account = accountOf(user);
  if (account) return { group, resource: 'serviceaccounts', subresource: '', ...account };
  const node = mode === '' ? undefined : nodeOf(user);
  if (node === undefined) return { group, resource: 'users', subresource: '', namespace: '', name: user };
  return { group, resource: 'nodes', subresource: '', namespace: '', name: mode === 'associated-node' ? '*' : node };
}

function isAllowed(server: Server, { user }: Call, verb: string, wish: Wish): boolean {
  return authorize(server, { ...wish, user, verb, version: 'v1', fieldSelector: undefined }).allowed;
}

function checkWish(server: Server, call: Call, verb: string, wish: Wish): void {
  const decision = authorize(server, { ...wish, user: call.user, verb, version: 'v1', fieldSelector: undefined });
  if (!decision.allowed) refuse(call, verb, wish, decision.reason);
}

function refuse({ user }: Call, verb: string, wish: Wish, reason: string): never {
  const attributes = { ...wish, user, verb, version: 'v1', fieldSelector: undefined };
  throw new Refusal(forbidden(wish, wish.name, forbiddenText(attributes, { allowed: false, authorizer: 'none', reason })));
}

/** The impersonated user. Service accounts and nodes get their standard groups. */
function actualUser({ user, groups, uid = '', extra = {} }: Wanted, mode: string): User {
  const account = accountOf(user);
  let all = groups;
  if (account && groups.length === 0) all = ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`];
  else if (mode.endsWith('-node')) all = ['system:nodes'];
  const last = user === ANONYMOUS ? UNAUTHENTICATED : all.includes(UNAUTHENTICATED) ? undefined : AUTHENTICATED;
  return { name: user, groups: last === undefined || all.includes(last) ? all : [...all, last], uid, extra };
}
