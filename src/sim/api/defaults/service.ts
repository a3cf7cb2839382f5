// A Service's defaults. Most of them depend on its type or its session affinity.
import type { LoadBalancerIngress, Service, ServicePort, ServiceSpec } from '../generated/types.ts';
import { isExternallyAccessible } from '../service-exposure.ts';
import { change, fill, mapItems, omitField } from './fill.ts';

/** Rows of a field, its default, and what counts as missing. A default of undefined leaves the field alone. */
type Defaults<T> = readonly {
  [K in keyof T]-?: readonly [field: K, value: (object: T) => T[K] | undefined, missing: 'blank' | 'unset'];
}[keyof T][];

const withDefaults = <T extends object>(object: T, defaults: Defaults<T>): T =>
  defaults.reduce((before, [field, valueOf, missing]) => {
    const isMissing = missing === 'blank' ? !before[field] : (before[field] ?? undefined) === undefined;
    const value = isMissing ? valueOf(before) : undefined;
    return value === undefined || value === before[field] ? before : { ...before, [field]: value };
  }, object);

const PORT: Defaults<ServicePort> = [
  ['protocol', () => 'TCP' as const, 'unset'],
  ['targetPort', ({ port }) => port, 'blank'],
];
const INGRESS: Defaults<LoadBalancerIngress> = [['ipMode', ({ ip }) => (ip ? 'VIP' : undefined), 'unset']];
const AFFINITY: Defaults<ServiceSpec> = [['sessionAffinity', () => 'None' as const, 'blank']];
const EXPOSURE: Defaults<ServiceSpec> = [
  ['type', () => 'ClusterIP' as const, 'blank'],
  ['externalTrafficPolicy', (spec) => (isExternallyAccessible(spec) ? 'Cluster' : undefined), 'blank'],
];

const BY_TYPE = new Map<string | undefined, Partial<ServiceSpec>>([
  ['ClusterIP', { internalTrafficPolicy: 'Cluster' }],
  ['NodePort', { internalTrafficPolicy: 'Cluster' }],
  ['LoadBalancer', { internalTrafficPolicy: 'Cluster', allocateLoadBalancerNodePorts: true }],
]);

type Layer = (spec: ServiceSpec) => ServiceSpec;

const BY_AFFINITY = new Map<string | undefined, Layer>([
  ['None', (spec) => omitField(spec, 'sessionAffinityConfig')],
  [
    'ClientIP',
    (spec) =>
      typeof spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === 'number'
        ? spec
        : { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } },
  ],
]);

/** New fields appear in the object in this order. */
const LAYERS: readonly Layer[] = [
  (spec) => change(spec, 'ports', (ports) => mapItems(ports, (port) => withDefaults(port, PORT))),
  (spec) => withDefaults(spec, AFFINITY),
  (spec) => BY_AFFINITY.get(spec.sessionAffinity)?.(spec) ?? spec,
  (spec) => withDefaults(spec, EXPOSURE),
  (spec) => fill(spec, BY_TYPE.get(spec.type) ?? {}),
];

/** Returns the same object if nothing changes. */
export function defaultService(service: Service): Service {
  const result = change(service, 'spec', (spec) => LAYERS.reduce((before, layer) => layer(before), spec));
  if (result.spec?.type !== 'LoadBalancer') return result;
  return change(result, 'status', (status) =>
    change(status, 'loadBalancer', (balancer) => change(balancer, 'ingress', (all) => mapItems(all, (one) => withDefaults(one, INGRESS)))),
  );
}
