// The objects provisioned for a Gateway: its own nginx and a Service in front of it (models internal/controller/provisioner).
import type { ContainerPort, Deployment, ObjectMeta, Service, ServiceAccount, ServicePort } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { Gateway } from './objects.ts';

const INSTANCE = 'nginx-gateway';
const METRICS: ContainerPort = { name: 'metrics', containerPort: 9113, protocol: 'TCP' };

/** Returns the name of the objects provisioned for a Gateway. */
export const nameOf = ({ metadata, spec }: Gateway): string => `${metadata.name}-${spec.gatewayClassName}`;

/** Returns the label selector for the objects provisioned for Gateways of a class. */
export const managedBy = (className: string): string => `app.kubernetes.io/managed-by=${INSTANCE}-${className}`;

export interface GatewayResources {
  readonly account: ServiceAccount & ApiObject;
  readonly service: Service & ApiObject;
  readonly deployment: Deployment & ApiObject;
}

/** @param version the controller's version, also used for its nginx */
export function resourcesOf(gateway: Gateway, version: string): GatewayResources {
  const name = nameOf(gateway);
  const labels = {
    'app.kubernetes.io/instance': INSTANCE,
    'app.kubernetes.io/managed-by': `${INSTANCE}-${gateway.spec.gatewayClassName}`,
    'app.kubernetes.io/name': name,
    'gateway.networking.k8s.io/gateway-name': gateway.metadata.name ?? '',
  };
  const { apiVersion, kind, metadata: owner } = gateway;
  const metadata: ObjectMeta = {
    name,
    ...(owner.namespace !== undefined && { namespace: owner.namespace }),
    labels,
    ownerReferences: [{ apiVersion, kind, name: owner.name ?? '', uid: owner.uid ?? '', controller: true, blockOwnerDeletion: true }],
  };
  const ports = [...new Set(gateway.spec.listeners.map(({ port }) => port))].sort((a, b) => a - b);
  return {
    account: { apiVersion: 'v1', kind: 'ServiceAccount', metadata, automountServiceAccountToken: false },
    service: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: {
        type: 'LoadBalancer',
        externalTrafficPolicy: 'Local',
        ipFamilyPolicy: 'PreferDualStack',
        selector: labels,
        ports: ports.map((port): ServicePort => ({ name: `port-${port}`, port, targetPort: port, protocol: 'TCP' })),
      },
    },
    deployment: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { 'prometheus.io/port': '9113', 'prometheus.io/scrape': 'true' } },
          spec: {
            serviceAccountName: name,
            securityContext: { fsGroup: 1001, runAsNonRoot: true, sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }] },
            containers: [
              {
                name: 'nginx',
                image: `ghcr.io/nginx/nginx-gateway-fabric/nginx:${version}`,
                imagePullPolicy: 'IfNotPresent',
                ports: [...ports.map((port): ContainerPort => ({ name: `port-${port}`, containerPort: port, protocol: 'TCP' })), METRICS],
                readinessProbe: { httpGet: { path: '/readyz', port: 8081 }, initialDelaySeconds: 3 },
                securityContext: {
                  allowPrivilegeEscalation: false,
                  capabilities: { drop: ['ALL'] },
                  readOnlyRootFilesystem: true,
                  runAsGroup: 1001,
                  runAsUser: 101,
                  seccompProfile: { type: 'RuntimeDefault' },
                },
              },
            ],
          },
        },
      },
    },
  };
}

/** Returns the Service updated with the desired ports, or undefined if it already has them. */
export function updatedService(found: Service & ApiObject, { spec: wanted }: Service): (Service & ApiObject) | undefined {
  const [had, has] = [found.spec?.ports ?? [], wanted?.ports ?? []];
  if (had.map(({ port }) => port).join() === has.map(({ port }) => port).join()) return undefined;
  return { ...found, spec: { ...found.spec, ports: has.map((each) => had.find(({ port }) => port === each.port) ?? each) } };
}

export function updatedDeployment(found: Deployment & ApiObject, { spec: wanted }: Deployment): (Deployment & ApiObject) | undefined {
  const [container] = found.spec?.template.spec?.containers ?? [];
  const ports = wanted?.template.spec?.containers[0]?.ports ?? [];
  const placesOf = (all: readonly ContainerPort[] = []): string => all.map(({ containerPort }) => containerPort).join();
  if (!found.spec || !container || placesOf(container.ports) === placesOf(ports)) return undefined;
  const { template } = found.spec;
  return {
    ...found,
    spec: { ...found.spec, template: { ...template, spec: { ...template.spec, containers: [{ ...container, ports }] } } },
  };
}
