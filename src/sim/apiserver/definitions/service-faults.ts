// Why the Service behind an APIService does not answer: the first link of the chain from Service to endpoint that is missing.
import type { APIService, EndpointSlice, Service } from '../../api/generated/types.ts';
import { cacheNamed } from '../server.ts';
import type { Server } from '../server.ts';

interface Fault {
  readonly status: 'False';
  readonly reason: string;
  readonly message: string;
}

export function checkAvailability(server: Server, { spec }: APIService): Fault {
  const { namespace = '', name = '', port = 443 } = spec?.service ?? {};
  const service = cacheNamed(server, 'services')?.get(namespace, name) as Service | undefined;
  const { type = 'ClusterIP', ports, clusterIP } = service?.spec ?? {};
  const scope = { namespace, name: '', labels: undefined, fields: undefined, view: undefined };
  const slices = (cacheNamed(server, 'endpointslices.discovery.k8s.io')?.list(scope) ?? []).filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
  ) as unknown as readonly EndpointSlice[];
  const servicePort = ports?.find((each) => each.port === port);
  const portName = servicePort?.name ?? '';
  const serves = (slice: EndpointSlice): boolean | undefined =>
    slice.endpoints?.some(({ conditions }) => conditions?.ready !== false) && slice.ports?.some((each) => (each.name ?? '') === portName);

  const what = `service/${name} in "${namespace}"`;
  const isDirect = type !== 'ClusterIP';
  const url = `https://${clusterIP ?? name}:${port}/apis/${spec?.group ?? ''}/${spec?.version ?? ''}`;
  const links = [
    [service, 'ServiceNotFound', `${what} is not present`],
    [isDirect || servicePort, 'ServicePortError', `${what} is not listening on port ${port}`],
    [isDirect || slices.length > 0, 'EndpointsNotFound', `cannot find endpointslices for ${what}`],
    [isDirect || slices.some(serves), 'MissingEndpoints', `endpointslices for ${what} have no addresses with port name "${portName}"`],
  ] as const;
  const [
    ,
    reason = 'FailedDiscoveryCheck',
    message = `failing or missing response from ${url}: Get "${url}": dial tcp ${clusterIP}:${port}: connect: connection refused`,
  ] = links.find(([holds]) => !holds) ?? [];
  return { status: 'False', reason, message };
}
