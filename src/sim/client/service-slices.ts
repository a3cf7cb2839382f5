import type { EndpointSlice } from '../api/generated/types.ts';
import { ENDPOINT_SLICES } from '../api/resources.ts';
import type { ApiClient } from './client.ts';
import type { Indexer, InformerSpec } from './informer.ts';

export const SERVICE_NAME = 'kubernetes.io/service-name';

/** Indexes EndpointSlices by Service. */
export const byService: Indexer = ({ metadata: { namespace = '', labels } }) => {
  const name = labels?.[SERVICE_NAME];
  return name ? `${namespace}/${name}` : [];
};

export const SLICES_BY_SERVICE: InformerSpec = { name: 'endpointslices', gvr: ENDPOINT_SLICES, indexers: { service: byService } };

/** Returns a lookup of a Service's EndpointSlices. The client must watch SLICES_BY_SERVICE. */
export const slicesFrom =
  (client: Pick<ApiClient<unknown>, 'informer'>) =>
  (namespace: string, service: string): readonly EndpointSlice[] =>
    client.informer('endpointslices').byIndex('service', `${namespace}/${service}`) as EndpointSlice[];
