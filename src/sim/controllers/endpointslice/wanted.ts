// The desired content of a Service's EndpointSlices, whatever is stored: address families, labels, and endpoints grouped by their ports.
import { isPodReady } from '../../api/conditions.ts';
import type { DiscoveryEndpointPort, Endpoint, EndpointSlice, Node, Pod, Service } from '../../api/generated/types.ts';
import type { Informer } from '../../client/informer.ts';
import { SERVICE_NAME } from '../../client/service-slices.ts';
import { isTerminal } from '../pods.ts';
import { servicePorts } from './ports.ts';
import { zoneOf } from './slice-hints.ts';

export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
export const MANAGER = 'endpointslice-controller.k8s.io';
const HEADLESS = 'service.kubernetes.io/headless';
const RESERVED = new Set([HEADLESS, SERVICE_NAME, MANAGED_BY]);

export type Labels = Readonly<Record<string, string>>;
export type Family = EndpointSlice['addressType'];

/** Endpoints can share a slice only if they have the same ports. */
export interface Group {
  readonly ports: readonly DiscoveryEndpointPort[];
  /** By the name of the pod, in the order of the pods. */
  readonly endpoints: Map<string, Endpoint>;
}

export interface Wanted {
  /** By the key of the ports. */
  readonly groups: ReadonlyMap<string, Group>;
  readonly problems: readonly string[];
}

const familyOf = (address: string): Family => (address.includes(':') ? 'IPv6' : 'IPv4');
const isHeadless = ({ spec }: Service): boolean => !spec?.clusterIP || spec.clusterIP === 'None';

export function familiesOf(service: Service): readonly Family[] {
  const { ipFamilies = [], clusterIP = '' } = service.spec ?? {};
  if (ipFamilies.length > 0) return ipFamilies as readonly Family[];
  return isHeadless(service) ? ['IPv4', 'IPv6'] : [familyOf(clusterIP)];
}

/** The labels that a slice copies from its Service. */
export const copiedLabels = (labels: Labels = {}): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !RESERVED.has(key)));

export const labelsFor = (service: Service): Labels => ({
  ...copiedLabels(service.metadata.labels),
  ...(isHeadless(service) && { [HEADLESS]: '' }),
  [SERVICE_NAME]: service.metadata.name ?? '',
  [MANAGED_BY]: MANAGER,
});

function endpointOf(service: Service, pod: Pod, node: Node | undefined, addresses: readonly string[]): Endpoint {
  const { namespace, name, uid, deletionTimestamp } = pod.metadata;
  const { hostname, subdomain, nodeName } = pod.spec ?? {};
  const serving = isPodReady(pod);
  const terminating = deletionTimestamp !== undefined;
  const zone = node && zoneOf(node);
  return {
    addresses,
    conditions: { ready: service.spec?.publishNotReadyAddresses === true || (serving && !terminating), serving, terminating },
    ...(hostname && subdomain === service.metadata.name ? { hostname } : undefined),
    ...(nodeName ? { nodeName } : undefined),
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(zone !== undefined && { zone }),
  };
}

/** Groups the pods' endpoints by ports. Every unfinished pod with an IP gets a group, which stays empty if no IP is of this family. */
export function wantedEndpointGroups(service: Service, family: Family, pods: readonly Pod[], nodes: Informer): Wanted {
  const groups = new Map<string, Group>();
  const problems: string[] = [];
  for (const pod of pods) {
    const podIPs = pod.status?.podIPs ?? [];
    if (podIPs.length === 0 || isTerminal(pod)) continue;
    const { key, ports } = servicePorts(service, pod);
    if (!groups.has(key)) groups.set(key, { ports, endpoints: new Map() });
    const name = pod.metadata.name ?? '';
    const nodeName = pod.spec?.nodeName ?? '';
    const node = nodes.get(nodeName) as Node | undefined;
    const addresses = podIPs.map(({ ip }) => ip).filter((ip) => familyOf(ip) === family);
    if (!node && !service.spec?.publishNotReadyAddresses)
      problems.push(`skipping Pod ${name} for Service ${service.metadata.namespace}/${service.metadata.name}: Node ${nodeName} Not Found`);
    else if (addresses.length > 0) groups.get(key)?.endpoints.set(name, endpointOf(service, pod, node, addresses));
  }
  return { groups, problems };
}
