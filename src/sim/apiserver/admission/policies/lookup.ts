// Resource names of admission policies and their bindings.
import { resourceOf } from '../../call.ts';
import { cacheNamed } from '../../server.ts';
import type { Attributes } from '../plugin.ts';

/** The API group of admission configuration. */
export const REGISTRATION = 'admissionregistration.k8s.io';
export const VALIDATING = {
  policies: `validatingadmissionpolicies.${REGISTRATION}`,
  bindings: `validatingadmissionpolicybindings.${REGISTRATION}`,
};
export const MUTATING = {
  policies: `mutatingadmissionpolicies.${REGISTRATION}`,
  bindings: `mutatingadmissionpolicybindings.${REGISTRATION}`,
};

/** Whether any policies or webhooks of this resource exist. None applies to admission's own configuration, which must stay repairable. */
export function mayApply({ server, call }: Attributes, resourceName: string): boolean {
  return (cacheNamed(server, resourceName)?.size ?? 0) > 0 && resourceOf(call).group !== REGISTRATION;
}
