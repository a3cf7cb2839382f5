// The rules for kinds and fields that a plain Deployment with a Service does not use. They load on demand, to keep the first download small.
export { bindingFindings, policyBindingFindings, roleFindings } from './access/access-findings.ts';
export { secretFindings } from './access/secret-findings.ts';
export { gatewayFindings, ingressFindings, routeFindings } from './network/ingress-findings.ts';
export { policyFindings } from './network/policy-findings.ts';
export { ineffectiveRuleNotes } from './scheduling/ineffective-rules.ts';
export { selfDefeatingRuleNotes } from './scheduling/self-defeating-rules.ts';
export { spreadNotes } from './scheduling/spread-notes.ts';
export { claimFindings, neededClaimFindings, volumeFindings } from './storage/storage-findings.ts';
export { autoscalerFindings } from './workloads/autoscaler-findings.ts';
