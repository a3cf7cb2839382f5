// The validation and conversion that a new cluster and its first Deployment do not need.
export { validateDefinition, validateDefinitionStatus } from '../custom/definition-rules.ts';
export { unrecognizedFormats } from '../custom/formats.ts';
export {
  validateBinding,
  validateBindingUpdate,
  validateMutatingBinding,
  validateMutatingBindingUpdate,
  validateMutatingPolicy,
  validateMutatingPolicyUpdate,
  validatePolicy,
  validatePolicyStatusWrite,
  validatePolicyUpdate,
} from '../validation/admission-policies.ts';
export {
  validateHorizontalPodAutoscaler,
  validateHorizontalPodAutoscalerStatusWrite,
  validateHorizontalPodAutoscalerUpdate,
} from '../validation/autoscaler.ts';
export {
  validateDeviceClass,
  validateDeviceClassUpdate,
  validateResourceClaim,
  validateResourceClaimStatusWrite,
  validateResourceClaimTemplate,
  validateResourceClaimTemplateUpdate,
  validateResourceClaimUpdate,
  validateResourceSlice,
  validateResourceSliceUpdate,
} from '../validation/devices.ts';
export {
  validatePodDisruptionBudget,
  validatePodDisruptionBudgetStatusWrite,
  validatePodDisruptionBudgetUpdate,
} from '../validation/disruption-budget.ts';
export {
  validateIngress,
  validateIngressClass,
  validateIngressClassUpdate,
  validateIngressStatusWrite,
  validateIngressUpdate,
} from '../validation/ingress.ts';
export { validateJobStatusWrite } from '../validation/job-status.ts';
export { validateCronJob, validateCronJobUpdate, validateJob, validateJobUpdate } from '../validation/job.ts';
export { networkPolicyWarnings, validateNetworkPolicy, validateNetworkPolicyUpdate } from '../validation/network-policy.ts';
export {
  persistentVolumeWarnings,
  validatePersistentVolume,
  validatePersistentVolumeStatusWrite,
  validatePersistentVolumeUpdate,
  validateVolumeAttachment,
  validateVolumeAttachmentUpdate,
} from '../validation/persistent-volume.ts';
export { validatePodResize } from '../validation/pod-resize.ts';
export { validateEphemeralContainersUpdate, validatePodUpdate } from '../validation/pod-update.ts';
export { validateLimitRange, validateRuntimeClass, validateRuntimeClassUpdate } from '../validation/resource-policies.ts';
export {
  quotaWarnings,
  validateResourceQuota,
  validateResourceQuotaStatusWrite,
  validateResourceQuotaUpdate,
} from '../validation/resource-quota.ts';
export { validateStatefulSet, validateStatefulSetStatusWrite, validateStatefulSetUpdate } from '../validation/stateful-set.ts';
