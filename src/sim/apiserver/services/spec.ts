// Reads and changes a Service's spec.
import type { Service, ServicePort, ServiceSpec } from '../../api/generated/types.ts';

export function needsNodePorts(spec: ServiceSpec | undefined): boolean {
  return spec?.type === 'NodePort' || spec?.type === 'LoadBalancer';
}

export function withSpec(service: Service, spec: Partial<ServiceSpec>): Service {
  return { ...service, spec: { ...service.spec, ...spec } };
}

/** Maps over the ports. A Service without ports is unchanged, because an empty list is never stored. */
export function withPorts(service: Service, each: (port: ServicePort, index: number) => ServicePort): Service {
  return service.spec?.ports?.length ? withSpec(service, { ports: service.spec.ports.map(each) }) : service;
}
