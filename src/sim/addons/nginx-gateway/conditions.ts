// Status conditions, worded as in NGINX Gateway Fabric.
import type { Condition } from './objects.ts';

const condition =
  (status: Condition['status']) =>
  (type: string, reason: string, message: string): Condition => ({ type, status, reason, message });
export const trueCondition = condition('True');
export const falseCondition = condition('False');

export const CLASS_ACCEPTED = [
  trueCondition('Accepted', 'Accepted', 'The GatewayClass is accepted'),
  trueCondition('SupportedVersion', 'SupportedVersion', 'The Gateway API CRD versions are supported'),
];
export const CLASS_PARAMETERS = trueCondition('ResolvedRefs', 'ResolvedRefs', 'The ParametersRef resource is resolved');
export const CLASS_IGNORED = falseCondition(
  'Accepted',
  'GatewayClassConflict',
  'The resource is ignored due to a conflicting GatewayClass resource',
);

const GATEWAY_PROGRAMMED = trueCondition('Programmed', 'Programmed', 'The Gateway is programmed');

/** Returns the conditions of a Gateway with `valid` of `all` listeners valid. */
export function gatewayConditions(valid: number, all: number): readonly Condition[] {
  if (valid === all) return [trueCondition('Accepted', 'Accepted', 'The Gateway is accepted'), GATEWAY_PROGRAMMED];
  if (valid > 0) return [trueCondition('Accepted', 'ListenersNotValid', 'The Gateway has at least one valid listener'), GATEWAY_PROGRAMMED];
  const message = 'The Gateway has no valid listeners';
  return [falseCondition('Accepted', 'ListenersNotValid', message), falseCondition('Programmed', 'Invalid', message)];
}

export const LISTENER_VALID = [
  trueCondition('Programmed', 'Programmed', 'The Listener is programmed'),
  trueCondition('Accepted', 'Accepted', 'The Listener is accepted'),
  trueCondition('ResolvedRefs', 'ResolvedRefs', 'All references are resolved'),
  falseCondition('Conflicted', 'NoConflicts', 'No conflicts'),
];

export const ROUTE_ACCEPTED = trueCondition('Accepted', 'Accepted', 'The Route is accepted');
export const ROUTE_RESOLVED = trueCondition('ResolvedRefs', 'ResolvedRefs', 'All references are resolved');
export const ROUTE_REJECTED = {
  noParent: falseCondition('Accepted', 'NoMatchingParent', 'The Listener is not found for this parent ref'),
  invalidListener: falseCondition('Accepted', 'InvalidListener', 'The Listener is invalid for this parent ref'),
  notAllowed: falseCondition('Accepted', 'NotAllowedByListeners', 'The Route is not allowed by any listener'),
  noHostname: falseCondition('Accepted', 'NoMatchingListenerHostname', 'The Listener hostname does not match the Route hostnames'),
};
