// Validation for kinds/service.ts.
import type { Service, ServiceSpec } from '../generated/types.ts';
import { Path } from './field.ts';
import { cidrWarnings, ipWarnings } from './ip.ts';
import { ingressPath, validateServiceAddresses } from './load-balancer.ts';
import { validateService, validateServiceChanges } from './service.ts';
import type { Errors } from './field.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const specPath = new Path('spec');
const emptySpec: ServiceSpec = {};

function ignoredWarnings(spec: ServiceSpec): readonly string[] {
  const warnings: string[] = [];
  if (spec.type !== 'ClusterIP' || spec.clusterIP !== 'None') return warnings;
  if (spec.loadBalancerIP) warnings.push('spec.loadBalancerIP is ignored for headless services');
  if ((spec.externalIPs ?? []).length > 0) warnings.push('spec.externalIPs is ignored for headless services');
  if (spec.sessionAffinity !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services');
  return warnings;
}

export function warningsOf({ metadata, spec = emptySpec }: Service): readonly string[] {
  const warnings: string[] = [];
  const hints = 'service.kubernetes.io/topology-aware-hints';
  if (metadata.annotations?.[hints] !== undefined)
    warnings.push(`annotation ${hints} is deprecated, please use service.kubernetes.io/topology-mode instead`);
  const isHeadless = spec.type === 'ClusterIP' && spec.clusterIP === 'None';
  const externalIps = spec.externalIPs ?? [];
  if (spec.clusterIP && spec.clusterIP !== 'None')
    spec.clusterIPs?.forEach((ip, i) => warnings.push(...ipWarnings(ip, specPath.child('clusterIPs').index(i))));
  warnings.push(...ignoredWarnings(spec));
  externalIps.forEach((ip, i) => warnings.push(...ipWarnings(ip, specPath.child('externalIPs').index(i))));
  if (externalIps.length > 0 && !isHeadless && spec.type !== 'ExternalName')
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  if (spec.loadBalancerIP) warnings.push(...ipWarnings(spec.loadBalancerIP, specPath.child('loadBalancerIP')));
  spec.loadBalancerSourceRanges?.forEach((range, i) =>
    warnings.push(...cidrWarnings(range, specPath.child('loadBalancerSourceRanges').index(i))),
  );
  if (spec.type === 'ExternalName' && externalIps.length > 0) warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  if (spec.type !== 'ExternalName' && spec.externalName) warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  if (spec.trafficDistribution === 'PreferClose')
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  return warnings;
}

export function validateServiceCreate(service: Service, errors: Errors): void {
  validateService(service, undefined, errors);
}

export function validateServiceUpdate(next: Service, old: Service, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  validateServiceChanges(next.spec ?? emptySpec, old.spec ?? emptySpec, errors);
  validateService(next, old, errors);
}

export function validateServiceStatusWrite(next: Service, old: Service, errors: Errors, checks: UpdateChecks): void {
  checks.metadata();
  const addresses = next.status?.loadBalancer?.ingress ?? [];
  if (next.spec?.type !== 'LoadBalancer' && addresses.length > 0)
    errors.forbidden(ingressPath, "may only be used when `spec.type` is 'LoadBalancer'");
  else validateServiceAddresses(addresses, old.status?.loadBalancer?.ingress ?? [], errors);
}
