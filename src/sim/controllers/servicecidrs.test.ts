import { describe, expect, it } from 'vitest';
import type { IPAddress, ServiceCIDR } from '../api/generated/types.ts';
import { serviceCidrController } from './servicecidrs.ts';
import { TestKit } from './testing/testkit.ts';

const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
const range = (name: string, cidr: string, deleting = false): ServiceCIDR => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name, ...(deleting && { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [FINALIZER] }) },
  spec: { cidrs: [cidr] },
});
const address = (name: string): IPAddress => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IPAddress',
  metadata: { name, labels: { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' } },
  spec: { parentRef: { resource: 'services', name: 'web' } },
});
const ready = (k: TestKit<unknown, unknown>, name: string): unknown => k.get<ServiceCIDR>('servicecidrs', name)?.status?.conditions?.[0];

describe('service-cidr-controller', () => {
  it('declares a range ready and protects it, once', () => {
    const k = new TestKit(serviceCidrController);
    k.put('servicecidrs', range('more', '10.97.0.0/24'));
    k.run();
    expect(k.get('servicecidrs', 'more')?.metadata.finalizers).toEqual([FINALIZER]);
    expect(ready(k, 'more')).toMatchObject({ type: 'Ready', status: 'True', message: 'Kubernetes Service CIDR is ready' });
    const { length } = k.log;
    k.put('ipaddresses', address('10.97.0.3'));
    k.run();
    expect(k.log).toHaveLength(length);
  });

  it('keeps a range while a Service uses it, and 10 seconds longer', () => {
    const k = new TestKit(serviceCidrController);
    k.put('ipaddresses', address('10.97.0.3'));
    k.put('servicecidrs', range('more', '10.97.0.0/24', true));
    k.run();
    expect(ready(k, 'more')).toMatchObject({ status: 'False', reason: 'Terminating' });
    k.remove('ipaddresses', '10.97.0.3');
    k.run(9_000_000);
    expect(k.get('servicecidrs', 'more')).toBeDefined();
    k.run(10_000_000);
    expect(k.get('servicecidrs', 'more')).toBeUndefined();
  });

  it('releases a range whose addresses another range covers', () => {
    const k = new TestKit(serviceCidrController);
    k.put('ipaddresses', address('10.97.0.3'));
    k.put('servicecidrs', range('all', '10.96.0.0/12'));
    k.put('servicecidrs', range('more', '10.97.0.0/24', true));
    k.run(10_000_000);
    expect(k.get('servicecidrs', 'more')).toBeUndefined();
    expect(k.get('servicecidrs', 'all')).toBeDefined();
  });
});
