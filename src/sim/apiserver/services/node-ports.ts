// Gives a Service its node ports, and keeps what it was given when an update leaves that out.
import type { Service, ServicePort, ServiceSpec } from '../../api/generated/types.ts';
import { StatusError, invalid } from '../../api/status.ts';
import { Errors } from '../../api/validation/field.ts';
import { needsHealthCheck } from '../../api/service-exposure.ts';
import { needsNodePorts, withPorts, withSpec } from './spec.ts';

/** Reserves a port, or any free one for 0. */
export type PortAllocator = (port: number, refuse: (why: string) => never) => number;

export function keepAllocated(next: Service, old: Service): Service {
  const { spec: now = {} } = next;
  const { spec: before = {} } = old;
  const hasAddress = now.type !== 'ExternalName' && before.type !== 'ExternalName';
  const hasNodePorts = needsNodePorts(now) && needsNodePorts(before);
  const isOmitted = {
    clusterIP: hasAddress && !now.clusterIP,
    clusterIPs: hasAddress && !now.clusterIPs?.length,
    ipFamilies: hasAddress && !now.ipFamilies,
    ipFamilyPolicy: hasAddress && !now.ipFamilyPolicy,
    healthCheckNodePort: hasNodePorts && needsHealthCheck(next.spec) && !now.healthCheckNodePort,
  };
  const fields = (Object.keys(isOmitted) as (keyof typeof isOmitted)[]).filter((field) => isOmitted[field] && before[field]);
  const kept =
    fields.length === 0 ? next : withSpec(next, Object.fromEntries(fields.map((field) => [field, before[field]])) as ServiceSpec);
  if (!hasNodePorts) return kept;
  return withPorts(kept, (port) => {
    const nodePort = before.ports?.findLast(({ name = '' }) => name === (port.name ?? ''))?.nodePort;
    return port.nodePort || !nodePort || now.ports?.some((other) => other.nodePort === nodePort) ? port : { ...port, nodePort };
  });
}

/** Ports with one number, such as 53/UDP and 53/TCP, share a node port unless they ask for different ones. */
export function withNodePorts(service: Service, take: PortAllocator): Service {
  const { type, allocateLoadBalancerNodePorts, ports = [] } = service.spec ?? {};
  const isOptional = type === 'LoadBalancer' && allocateLoadBalancerNodePorts === false;
  const reserve = (nodePort: number, i: number): number =>
    take(nodePort, (why) => {
      const errors = new Errors();
      errors.invalid(`spec.ports[${i}].nodePort`, nodePort, why);
      throw new StatusError(invalid('', 'Service', service.metadata.name ?? '', errors.list));
    });
  const shared = new Map<number, number>();
  return withPorts(service, (port, i): ServicePort => {
    if (isOptional && !port.nodePort) return port;
    const common = shared.get(port.port) ?? reserve(ports.find((other) => other.port === port.port && other.nodePort)?.nodePort ?? 0, i);
    shared.set(port.port, common);
    if (port.nodePort && port.nodePort !== common) reserve(port.nodePort, i);
    return port.nodePort ? port : { ...port, nodePort: common };
  });
}
