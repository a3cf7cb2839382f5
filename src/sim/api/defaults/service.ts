// The default values of a Service.
import type { Service, ServicePort, ServiceSpec } from '../generated/types.ts';
import { isExternallyAccessible } from '../service-exposure.ts';
import { change, mapItems, fill, omitField } from './fill.ts';

const affinitySeconds = 10_800;

function defaultPort(port: ServicePort): ServicePort {
  const typed = fill(port, { protocol: 'TCP' });
  return typed.targetPort ? typed : { ...typed, targetPort: typed.port };
}

function defaultAffinity(before: ServiceSpec): ServiceSpec {
  const spec = before.sessionAffinity ? before : { ...before, sessionAffinity: 'None' as const };
  if (spec.sessionAffinity === 'None') return omitField(spec, 'sessionAffinityConfig');
  if (spec.sessionAffinity !== 'ClientIP' || spec.sessionAffinityConfig?.clientIP?.timeoutSeconds !== undefined) return spec;
  return { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: affinitySeconds } } };
}

function defaultSpec(before: ServiceSpec): ServiceSpec {
  let spec = defaultAffinity(before);
  if (!spec.type) spec = { ...spec, type: 'ClusterIP' };
  spec = change(spec, 'ports', (ports) => mapItems(ports, defaultPort));
  if (isExternallyAccessible(spec) && !spec.externalTrafficPolicy) spec = { ...spec, externalTrafficPolicy: 'Cluster' };
  if (spec.type === 'NodePort' || spec.type === 'LoadBalancer' || spec.type === 'ClusterIP')
    spec = fill(spec, { internalTrafficPolicy: 'Cluster' });
  return spec.type === 'LoadBalancer' ? fill(spec, { allocateLoadBalancerNodePorts: true }) : spec;
}

export function defaultService(before: Service): Service {
  const service = change(before, 'spec', defaultSpec);
  if (service.spec?.type !== 'LoadBalancer') return service;
  return change(service, 'status', (status) =>
    change(status, 'loadBalancer', (balancer) =>
      change(balancer, 'ingress', (list) => mapItems(list, (ingress) => (ingress.ip ? fill(ingress, { ipMode: 'VIP' }) : ingress))),
    ),
  );
}
