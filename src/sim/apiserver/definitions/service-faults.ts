// Why the Service behind an APIService is not available.
import type { APIService, APIServiceCondition, EndpointSlice, Service } from '../../api/generated/types.ts';
import { cacheNamed } from '../server.ts';
import type { Server } from '../server.ts';

const SLICES = 'endpointslices.discovery.k8s.io';
const listObjects = (server: Server, name: string, namespace: string): readonly unknown[] =>
  cacheNamed(server, name)?.list({ namespace, name: '', labels: undefined, fields: undefined, view: undefined }) ?? [];
type Availability = Pick<APIServiceCondition, 'status' | 'reason' | 'message'>;

export function checkAvailability(server: Server, { spec }: APIService): Availability {
  const { namespace = '', name = '', port = 443 } = spec?.service ?? {};
  const notAvailable = (reason: string, message: string): Availability => ({ status: 'False', reason, message });
  const what = `service/${name} in "${namespace}"`;
  const target = cacheNamed(server, 'services')?.get(namespace, name) as Service | undefined;
  if (!target) return notAvailable('ServiceNotFound', `${what} is not present`);
  if ((target.spec?.type ?? 'ClusterIP') === 'ClusterIP') {
    const found = target.spec?.ports?.find((each) => each.port === port);
    if (!found) return notAvailable('ServicePortError', `${what} is not listening on port ${port}`);
    const slices = (listObjects(server, SLICES, namespace) as readonly EndpointSlice[]).filter(
      ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
    );
    if (slices.length === 0) return notAvailable('EndpointsNotFound', `cannot find endpointslices for ${what}`);
    const portName = found.name ?? '';
    const isReady = slices.some(
      ({ endpoints, ports }) =>
        endpoints?.some(({ conditions }) => conditions?.ready !== false) === true &&
        ports?.some((each) => (each.name ?? '') === portName) === true,
    );
    if (!isReady) return notAvailable('MissingEndpoints', `endpointslices for ${what} have no addresses with port name "${portName}"`);
  }
  const url = `https://${target.spec?.clusterIP ?? name}:${port}/apis/${spec?.group}/${spec?.version}`;
  return notAvailable(
    'FailedDiscoveryCheck',
    `failing or missing response from ${url}: Get "${url}": dial tcp ${target.spec?.clusterIP}:${port}: connect: connection refused`,
  );
}
