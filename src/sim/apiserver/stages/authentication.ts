import type { Context } from '../../kernel/actor.ts';
import { NO_USER, record } from '../call.ts';
import type { Call, User } from '../call.ts';
import type { Credentials } from '../../wire/api.ts';
import type { StageOutcome } from '../explanations.ts';
import type { Server } from '../server.ts';
import { StatusError, unauthorized } from '../../api/status.ts';
import { authenticateToken, userOf } from '../tokens.ts';

const ANONYMOUS: User = { name: 'system:anonymous', groups: ['system:unauthenticated'], uid: '', extra: {} };

const SERVICE_ACCOUNT = 'system:serviceaccount:';

interface CachedIdentity {
  readonly user: User;
  readonly outcome: StageOutcome;
}

/** Cached by credentials object, which each component creates once. */
const known = new WeakMap<Credentials, CachedIdentity>();

/** Authenticates the request by client certificate or bearer token, or as anonymous. Throws StatusError (401). */
export function authentication(server: Server, call: Call, ctx: Context): void {
  const { credentials } = call.request;
  if (credentials.token !== undefined) return byToken(server, call, credentials.token, ctx);
  let entry = known.get(credentials);
  if (!entry) {
    const user = userOf(credentials);
    // Components that run as service accounts would use tokens; the simulation skips issuing and parsing them.
    entry = { user, outcome: outcomeOf(user.name.startsWith(SERVICE_ACCOUNT) ? 'bearerToken' : 'clientCertificate', user) };
    known.set(credentials, entry);
  }
  call.user = entry.user;
  record(call, entry.outcome);
}

function byToken(server: Server, call: Call, token: string, ctx: Context): void {
  if (token === '') {
    if (!server.config.anonymousAuth) throw new StatusError(unauthorized());
    call.user = ANONYMOUS;
    return record(call, outcomeOf('anonymous', ANONYMOUS));
  }
  const verdict = authenticateToken(server, token, ctx.unixUs);
  call.user = verdict.ok ? verdict.user : NO_USER;
  if (!verdict.ok) throw new StatusError(unauthorized());
  record(call, outcomeOf('bearerToken', verdict.user));
}

function outcomeOf(code: string, { name, groups }: User): StageOutcome {
  return { stage: 'authentication', outcome: 'passed', code, params: { user: name, groups: groups.join(', ') } };
}
