// Validation for kinds/ingress.ts.
import type { Ingress } from '../generated/types.ts';
import { Path } from './field.ts';
import { ingressPath, validateLoadBalancerAddress } from './load-balancer.ts';
import { validateSpec, rulesFor } from './ingress.ts';
import type { Rules } from './ingress.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const classAnnotation = 'kubernetes.io/ingress.class';

const noExceptions: Rules = { anySecretName: false, anyWildcardRule: false };

export function validateIngressCreate({ metadata, spec = {} }: Ingress, errors: Errors): void {
  validateSpec(spec, noExceptions, errors);
  const annotation = metadata.annotations?.[classAnnotation];
  if (annotation !== undefined && spec.ingressClassName !== undefined && annotation !== spec.ingressClassName) {
    errors.invalid(new Path('annotations').child(classAnnotation), annotation, 'must match `ingressClassName` when both are specified');
  }
}

export function validateIngressUpdate(next: Ingress, old: Ingress, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  checks.names();
  validateSpec(next.spec ?? {}, rulesFor(old), errors);
}

export function validateIngressStatusWrite(next: Ingress, old: Ingress, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  const before = (old.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (ip ? [ip] : []));
  next.status?.loadBalancer?.ingress?.forEach((address, i) => validateLoadBalancerAddress(address, before, ingressPath.index(i), errors));
}
