// Status conditions, worded as in NGINX Gateway Fabric.
import type { Condition } from './objects.ts';

const condition =
  (status: Condition['status']) =>
  (type: string, reason: string, message: string): Condition => ({ type, status, reason, message });
export const yes = condition('True');
export const no = condition('False');

export const CLASS_ACCEPTED = [
  yes('Accepted', 'Accepted', 'The GatewayClass is accepted'),
  yes('SupportedVersion', 'SupportedVersion', 'The Gateway API CRD versions are supported'),
];
export const CLASS_PARAMETERS = yes('ResolvedRefs', 'ResolvedRefs', 'The ParametersRef resource is resolved');
export const CLASS_IGNORED = no('Accepted', 'GatewayClassConflict', 'The resource is ignored due to a conflicting GatewayClass resource');

const GATEWAY_PROGRAMMED = yes('Programmed', 'Programmed', 'The Gateway is programmed');

/** Returns the conditions of a Gateway with `valid` of `all` listeners valid. */
export function gatewayConditions(valid: number, all: number): readonly Condition[] {
  if (valid === all) return [yes('Accepted', 'Accepted', 'The Gateway is accepted'), GATEWAY_PROGRAMMED];
  if (valid > 0) return [yes('Accepted', 'ListenersNotValid', 'The Gateway has at least one valid listener'), GATEWAY_PROGRAMMED];
  const message = 'The Gateway has no valid listeners';
  return [no('Accepted', 'ListenersNotValid', message), no('Programmed', 'Invalid', message)];
}

export const LISTENER_VALID = [
  yes('Programmed', 'Programmed', 'The Listener is programmed'),
  yes('Accepted', 'Accepted', 'The Listener is accepted'),
  yes('ResolvedRefs', 'ResolvedRefs', 'All references are resolved'),
  no('Conflicted', 'NoConflicts', 'No conflicts'),
];

export const ROUTE_ACCEPTED = yes('Accepted', 'Accepted', 'The Route is accepted');
export const ROUTE_RESOLVED = yes('ResolvedRefs', 'ResolvedRefs', 'All references are resolved');
export const ROUTE_REFUSED = {
  noParent: no('Accepted', 'NoMatchingParent', 'The Listener is not found for this parent ref'),
  invalidListener: no('Accepted', 'InvalidListener', 'The Listener is invalid for this parent ref'),
  notAllowed: no('Accepted', 'NotAllowedByListeners', 'The Route is not allowed by any listener'),
  noHostname: no('Accepted', 'NoMatchingListenerHostname', 'The Listener hostname does not match the Route hostnames'),
};
