import { expect, it } from 'vitest';
import type { APIService } from '../../api/generated/types.ts';
import { allKinds } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/meta.ts';
import { API_SERVICES, ENDPOINT_SLICES, SERVICES } from '../../api/resources.ts';
import { createRequest, deleteRequest, getRequest } from '../../client/requests.ts';
import { TestWorld } from '../testing.ts';

const NAME = 'v1beta1.custom.metrics.k8s.io';

const service = (port: number): ApiObject =>
  ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'adapter', namespace: 'default' },
    spec: { ports: [{ name: 'https', port }], clusterIP: '10.96.7.7' },
  }) as ApiObject;
const slice = (ready: boolean): ApiObject =>
  ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `adapter-${ready}`, namespace: 'default', labels: { 'kubernetes.io/service-name': 'adapter' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: ['10.244.1.9'], conditions: { ready } }],
    ports: [{ name: 'https', port: 6443 }],
  }) as ApiObject;

it('an APIService says why its server cannot be reached', () => {
  const world = new TestWorld(allKinds);
  const available = (): string => {
    world.run(1);
    const { status } = world.call(getRequest(API_SERVICES, '', NAME)).body as APIService;
    const [condition] = status?.conditions ?? [];
    return `${condition?.status} ${condition?.reason}: ${condition?.message}`;
  };
  const spec = { group: 'custom.metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 100, versionPriority: 100 };
  const registered = { apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata: { name: NAME } };
  world.call(createRequest(API_SERVICES, { ...registered, spec: { ...spec, service: { namespace: 'default', name: 'adapter' } } }, ''));
  expect(available()).toBe('False ServiceNotFound: service/adapter in "default" is not present');
  world.call(createRequest(SERVICES, service(80), 'default'));
  expect(available()).toBe('False ServicePortError: service/adapter in "default" is not listening on port 443');
  world.call(deleteRequest(SERVICES, 'default', 'adapter'));
  world.call(createRequest(SERVICES, service(443), 'default'));
  expect(available()).toBe('False EndpointsNotFound: cannot find endpointslices for service/adapter in "default"');
  world.call(createRequest(ENDPOINT_SLICES, slice(false), 'default'));
  expect(available()).toBe(
    'False MissingEndpoints: endpointslices for service/adapter in "default" have no addresses with port name "https"',
  );
  world.call(createRequest(ENDPOINT_SLICES, slice(true), 'default'));
  expect(available()).toMatch(
    /^False FailedDiscoveryCheck: failing or missing response from https:\/\/10\.96\.7\.7:443\/apis\/custom\.metrics\.k8s\.io\/v1beta1: Get /,
  );
});
