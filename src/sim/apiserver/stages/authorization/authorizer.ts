// The authorizer chain (--authorization-mode).
import type { User } from '../../call.ts';
import type { Server } from '../../server.ts';
import type { Attributes, Decision } from './attributes.ts';
import { nodeDecision } from './node.ts';
import { rbacDecision, rbacPathDecision } from './rbac.ts';

const MASTERS: Decision = { allowed: true, authorizer: 'group', reason: 'system:masters' };
const NO_OPINION: Decision = { allowed: false, authorizer: 'none', reason: '' };
const ALLOWED: Decision = { allowed: true, authorizer: 'AlwaysAllow', reason: '' };
const DENIED: Decision = { allowed: false, authorizer: 'none', reason: 'Everything is forbidden.' };

/** Runs the authorizers in order until one allows the request. */
export function authorize(server: Server, attributes: Attributes): Decision {
  if (attributes.user.groups.includes('system:masters')) return MASTERS;
  return firstAllowDecision(server, (mode) => (mode === 'Node' ? nodeDecision(server, attributes) : rbacDecision(server, attributes)));
}

/** Authorizes a non-resource path. The Node authorizer does not handle these. */
export function pathDecision(server: Server, user: User, verb: string, path: string): Decision {
  if (user.groups.includes('system:masters')) return MASTERS;
  return firstAllowDecision(server, (mode) => (mode === 'Node' ? undefined : rbacPathDecision(server, user, verb, path)));
}

function firstAllowDecision({ config }: Server, decide: (mode: 'Node' | 'RBAC') => Decision | undefined): Decision {
  let reasons = '';
  for (const mode of config.authorizationModes) {
    const decision = mode === 'AlwaysAllow' ? ALLOWED : mode === 'AlwaysDeny' ? DENIED : decide(mode);
    if (decision?.allowed) return decision;
    if (decision && decision.reason !== '') reasons += reasons === '' ? decision.reason : `, ${decision.reason}`;
  }
  return reasons === '' ? NO_OPINION : { allowed: false, authorizer: 'none', reason: reasons };
}

/** The message of a 403 (responsewriters.forbiddenMessage). */
export function forbiddenText({ user, verb, group, resource, subresource, namespace }: Attributes, decision: Decision): string {
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`;
  const text = `User ${JSON.stringify(user.name)} cannot ${verb} resource ${JSON.stringify(what)} in API group "${group}" ${where}`;
  return decision.reason === '' ? text : `${text}: ${decision.reason}`;
}
