// Validation for kinds/horizontal-pod-autoscaler.ts.
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerSpec } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import { nonNegative } from './metadata.ts';
import type { ApiVersionRule } from './metrics.ts';
import { apiVersionProblem, validateMetrics, validateScalingRules, validateTargetReference } from './metrics.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const statusPath = new Path('status');

interface Rules {
  readonly minReplicas: number;
  readonly target: ApiVersionRule;
  readonly object: ApiVersionRule;
}

function rulesFor(next: HorizontalPodAutoscalerSpec, old: HorizontalPodAutoscalerSpec | undefined): Rules {
  const { apiVersion, kind } = next.scaleTargetRef;
  const same = old !== undefined && old.scaleTargetRef.apiVersion === apiVersion && old.scaleTargetRef.kind === kind;
  const wasBad = (old?.metrics ?? []).some(
    ({ type, object }) =>
      type === 'Object' && object !== undefined && apiVersionProblem(object.describedObject.apiVersion ?? '', 'valid') !== undefined,
  );
  return {
    minReplicas: old?.minReplicas === 0 ? 0 : 1,
    target: same ? 'any' : kind === 'ReplicationController' ? 'valid' : 'with group',
    object: wasBad ? 'any' : 'valid',
  };
}

function validateSpec(spec: HorizontalPodAutoscalerSpec, rules: Rules, errors: Errors): void {
  const { minReplicas, maxReplicas } = spec;
  const maxPath = specPath.child('maxReplicas');
  if (minReplicas !== undefined && minReplicas < rules.minReplicas)
    errors.invalid(specPath.child('minReplicas'), minReplicas, `must be greater than or equal to ${rules.minReplicas}`);
  if (maxReplicas === 0) errors.required(maxPath, 'must be set and greater than 0');
  else if (maxReplicas < 0) errors.invalid(maxPath, maxReplicas, 'must be greater than or equal to 1');
  if (minReplicas !== undefined && maxReplicas < minReplicas)
    errors.invalid(maxPath, maxReplicas, 'must be greater than or equal to `minReplicas`');
  validateTargetReference(spec.scaleTargetRef, rules.target, specPath.child('scaleTargetRef'), errors);
  validateMetrics(spec.metrics ?? [], minReplicas, rules.object, specPath.child('metrics'), errors);
  validateScalingRules(spec.behavior?.scaleUp, specPath.child('behavior').child('scaleUp'), errors);
  validateScalingRules(spec.behavior?.scaleDown, specPath.child('behavior').child('scaleDown'), errors);
}

export function validateHorizontalPodAutoscalerCreate({ spec }: HorizontalPodAutoscaler, errors: Errors): void {
  validateSpec(spec, rulesFor(spec, undefined), errors);
}

export function validateHorizontalPodAutoscalerUpdate(
  next: HorizontalPodAutoscaler,
  old: HorizontalPodAutoscaler,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  validateSpec(next.spec, rulesFor(next.spec, old.spec), errors);
}

export function validateHorizontalPodAutoscalerStatusWrite(
  { status }: HorizontalPodAutoscaler,
  _old: HorizontalPodAutoscaler,
  errors: Errors,
  checks: UpdateChecks,
): void {
  checks.metadata();
  nonNegative(status?.currentReplicas, statusPath.child('currentReplicas'), errors);
  nonNegative(status?.desiredReplicas, statusPath.child('desiredReplicas'), errors);
}
