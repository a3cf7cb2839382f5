// Resource names of admission policies and their bindings.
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
