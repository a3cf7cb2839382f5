// The admission checks that apply only once a policy, a limit range or a Pod Security level is set.
export { problemsOf, withDefaults } from './limit-ranges.ts';
export { isSignificant, warningsOfExisting } from './pod-security/existing-pods.ts';
export { violationsOf } from './pod-security/violations.ts';
export { evaluate, meetsConditions } from './policies/evaluation.ts';
export { inputOf } from './policies/input.ts';
export { matchedResource, subjectOf } from './policies/matching.ts';
export { mutated } from './policies/mutations.ts';
export { checkParams } from './policies/permissions.ts';
export { planFor } from './policies/plan.ts';
