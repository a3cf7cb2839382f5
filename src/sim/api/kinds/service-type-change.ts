// When an update changes a Service's type, the fields that only the old type needs are dropped, so that the user need not remove them.
import { change, mapItems, omitField } from '../defaults/fill.ts';
import type { ServiceSpec } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import { isExternallyAccessible, needsHealthCheck } from '../service-exposure.ts';

const hasAddress = ({ type }: ServiceSpec): boolean => type !== 'ExternalName';
const isBalanced = ({ type }: ServiceSpec): boolean => type === 'LoadBalancer';
const hasNodePorts = (spec: ServiceSpec): boolean => spec.type === 'NodePort' || isBalanced(spec);

/** A feature, and fields that it needs. The fields of a row stay or go together. */
const FIELDS_BY_FEATURE: readonly (readonly [(spec: ServiceSpec) => boolean, ...(keyof ServiceSpec)[]])[] = [
  [hasAddress, 'clusterIP', 'clusterIPs'],
  [hasAddress, 'ipFamilies'],
  [hasAddress, 'ipFamilyPolicy'],
  [needsHealthCheck, 'healthCheckNodePort'],
  [isBalanced, 'allocateLoadBalancerNodePorts'],
  [isBalanced, 'loadBalancerClass'],
  [isExternallyAccessible, 'externalTrafficPolicy'],
];

const unlessEmpty = (value: unknown): unknown => (value === '' || jsonEqual(value, []) ? undefined : value);

/** A field that the update itself changed stays, and validation then refuses it. */
export function withoutOldFields(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  const isLost = (feature: (spec: ServiceSpec) => boolean): boolean => feature(old) && !feature(spec);
  const isUnchanged = (field: keyof ServiceSpec): boolean => jsonEqual(unlessEmpty(spec[field]), unlessEmpty(old[field]));
  const dropped = FIELDS_BY_FEATURE.flatMap(([feature, ...fields]) => (isLost(feature) && fields.every(isUnchanged) ? fields : []));
  const rest = dropped.reduce((each, field) => omitField(each, field), spec);
  const hasNewNodePort = spec.ports?.some(({ nodePort }) => nodePort && !old.ports?.some((port) => port.nodePort === nodePort));
  return isLost(hasNodePorts) && !hasNewNodePort
    ? change(rest, 'ports', (ports) => mapItems(ports, (port) => omitField(port, 'nodePort')))
    : rest;
}
