import { describe, expect, it } from 'vitest';
import type { IPAddress, Service, ServiceCIDR } from '../../api/generated/types.ts';
import { allKinds } from '../../api/kinds/index.ts';
import { SERVICES } from '../../api/resources.ts';
import { createRequest, deleteRequest, getRequest, listRequest, updateRequest } from '../../client/requests.ts';
import { TestWorld } from '../testing.ts';

const ADDRESSES = { group: 'networking.k8s.io', version: 'v1', resource: 'ipaddresses' };
const RANGES = { ...ADDRESSES, resource: 'servicecidrs' };
const service = (name: string, clusterIP: string): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { ports: [{ port: 80 }], clusterIP },
});
const ofNetwork = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind,
  metadata: { name },
  spec,
});
const names = (world: TestWorld): readonly string[] => {
  world.run(1);
  return world
    .must<{ readonly items: readonly IPAddress[] }>(listRequest(ADDRESSES, '', {}))
    .items.map(({ metadata }) => metadata.name ?? '');
};

describe('ServiceCIDRs and IPAddresses', () => {
  it('creates a ready ServiceCIDR for the configured range', () => {
    const world = new TestWorld(allKinds);
    expect(world.must(getRequest(RANGES, '', 'kubernetes'))).toMatchObject({
      spec: { cidrs: ['10.96.0.0/16'] },
      status: { conditions: [{ type: 'Ready', status: 'True', message: 'Kubernetes default Service CIDR is ready' }] },
    });
  });

  it('has an IPAddress for each address in use, and for no other', () => {
    const world = new TestWorld(allKinds);
    expect(names(world)).toEqual(['10.96.0.1']);
    world.must(createRequest(SERVICES, service('web', '10.96.0.9'), 'default'));
    world.must(createRequest(SERVICES, service('headless', 'None'), 'default'));
    // This Service is rejected only after its address has been allocated.
    expect(
      world.call(
        createRequest(SERVICES, { ...service('bad', '10.96.0.10'), spec: { clusterIP: '10.96.0.10', ports: [{ port: 0 }] } }, 'default'),
      ).code,
    ).toBe(422);
    expect(names(world)).toEqual(['10.96.0.1', '10.96.0.9']);
    expect(world.must(getRequest(ADDRESSES, '', '10.96.0.9'))).toMatchObject({
      metadata: { labels: { 'ipaddress.kubernetes.io/ip-family': 'IPv4', 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' } },
      spec: { parentRef: { resource: 'services', namespace: 'default', name: 'web' } },
    });
    world.must(deleteRequest(SERVICES, 'default', 'web'));
    expect(names(world)).toEqual(['10.96.0.1']);
  });

  it('recreates an IPAddress that a Service still uses', () => {
    const world = new TestWorld(allKinds);
    names(world);
    world.must(deleteRequest(ADDRESSES, '', '10.96.0.1'));
    expect(names(world)).toEqual(['10.96.0.1']);
  });

  it('does not allocate an address that is already in use', () => {
    const world = new TestWorld(allKinds);
    world.must(
      createRequest(
        ADDRESSES,
        ofNetwork('IPAddress', '10.96.0.7', { parentRef: { group: 'gateway.example.org', resource: 'gateways', name: 'edge' } }),
        '',
      ),
    );
    expect(world.call(createRequest(SERVICES, service('web', '10.96.0.7'), 'default'))).toMatchObject({ code: 422 });
    world.must(deleteRequest(ADDRESSES, '', '10.96.0.7'));
    world.must(createRequest(SERVICES, service('web', '10.96.0.7'), 'default'));
  });

  it('takes addresses from another range once that is ready', () => {
    const world = new TestWorld(allKinds);
    const range = world.must<ServiceCIDR>(createRequest(RANGES, ofNetwork('ServiceCIDR', 'more', { cidrs: ['10.97.0.0/28'] }), ''));
    expect(world.call(createRequest(SERVICES, service('early', '10.97.0.3'), 'default'))).toMatchObject({
      code: 422,
      body: { message: expect.stringContaining('the provided network does not match the current range') as string },
    });
    const condition = { type: 'Ready', status: 'True', reason: '', message: '', lastTransitionTime: '2026-01-01T00:00:00Z' };
    const ready: ServiceCIDR = { ...range, status: { conditions: [condition] } };
    world.must(updateRequest(RANGES, ready, 'status'));
    world.must(createRequest(SERVICES, service('late', '10.97.0.3'), 'default'));
  });

  it('recreates the kubernetes Service and ServiceCIDR within seconds', () => {
    const world = new TestWorld(allKinds);
    world.must(deleteRequest(SERVICES, 'default', 'kubernetes'));
    world.must(deleteRequest(RANGES, '', 'kubernetes'));
    expect(world.call(getRequest(SERVICES, 'default', 'kubernetes')).code).toBe(404);
    world.run(10);
    expect(world.must<Service>(getRequest(SERVICES, 'default', 'kubernetes')).spec?.clusterIP).toBe('10.96.0.1');
    expect(world.must<ServiceCIDR>(getRequest(RANGES, '', 'kubernetes')).status?.conditions).toHaveLength(1);
  });
});
