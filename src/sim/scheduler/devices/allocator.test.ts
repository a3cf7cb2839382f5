import { describe, expect, it } from 'vitest';
import type { Device, DeviceClaim, DeviceClass, Node, ResourceResourceClaim, ResourceSlice } from '../../api/generated/types.ts';
import { allocate } from './allocator.ts';
import { countersLeft } from './counters.ts';
import { poolsFor, inventoryOf } from './inventory.ts';

const driver = 'gpu.example.com';
const node = (name: string, labels = {}): Node => ({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels } });
const slice = (spec: Partial<ResourceSlice['spec']>): ResourceSlice => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceSlice',
  metadata: { name: 's' },
  spec: { driver, nodeName: 'a', pool: { name: 'a', generation: 1, resourceSliceCount: 1 }, ...spec },
});
const gpu = (name: string, model: string, more: Partial<Device> = {}): Device => ({
  name,
  attributes: { model: { string: model } },
  ...more,
});
const claim = (devices: DeviceClaim): ResourceResourceClaim => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceClaim',
  metadata: { name: 'c', namespace: 'default' },
  spec: { devices },
});
const any: DeviceClass = { apiVersion: 'resource.k8s.io/v1', kind: 'DeviceClass', metadata: { name: 'any' }, spec: {} };
const exactly = (name: string, more: object = {}): NonNullable<DeviceClaim['requests']>[number] => ({
  name,
  exactly: { deviceClassName: 'any', allocationMode: 'ExactCount', count: 1, ...more },
});
const model = (name: string): object => ({ selectors: [{ cel: { expression: `device.attributes["${driver}"].model == "${name}"` } }] });

/** Returns the allocations on node a as `request: device`. */
function give(
  devices: DeviceClaim,
  slices: readonly ResourceSlice[],
  allocated: readonly string[] = [],
  on = node('a'),
): readonly string[] | undefined {
  const inventory = inventoryOf(slices);
  const taken = new Set(allocated.map((name) => `${driver}/a/${name}`));
  const means = {
    pools: poolsFor(inventory, on),
    allocated: taken,
    counters: countersLeft(inventory.pools, taken),
    classOf: (name: string) => (name === 'any' ? any : undefined),
  };
  return allocate([claim(devices)], means)?.[0]?.devices?.results?.map(({ request, device }) => `${request}: ${device}`);
}

describe('device allocation', () => {
  const four = [slice({ devices: [gpu('0', 't4'), gpu('1', 'a100'), gpu('2', 't4'), gpu('3', 'a100')] })];

  it('allocates the requested number of free devices', () => {
    expect(give({ requests: [exactly('g', { count: 2 })] }, four, ['0'])).toEqual(['g: 1', 'g: 2']);
    expect(give({ requests: [exactly('g', { count: 2 })] }, four, ['0', '1', '3'])).toBeUndefined();
    expect(give({ requests: [exactly('x'), exactly('y')] }, four)).toEqual(['x: 0', 'y: 1']);
    expect(give({ requests: [exactly('watch', { adminAccess: true })] }, four, ['0'])).toEqual(['watch: 0']);
  });

  it('allocates all matching devices or none', () => {
    const all = { requests: [exactly('g', { allocationMode: 'All', ...model('a100') })] };
    expect(give(all, four)).toEqual(['g: 1', 'g: 3']);
    expect(give(all, four, ['3'])).toBeUndefined();
    expect(give({ requests: [exactly('g', { allocationMode: 'All', ...model('h100') })] }, four)).toBeUndefined();
  });

  it('picks the first available alternative', () => {
    const alternative = (name: string, wanted: string, count: number) => ({
      name,
      deviceClassName: 'any',
      allocationMode: 'ExactCount' as const,
      count,
      ...model(wanted),
    });
    const requests = [{ name: 'g', firstAvailable: [alternative('big', 'a100', 1), alternative('small', 't4', 2)] }];
    expect(give({ requests }, four)).toEqual(['g/big: 1']);
    expect(give({ requests }, four, ['1', '3'])).toEqual(['g/small: 0', 'g/small: 2']);
  });

  it('backtracks to satisfy constraints', () => {
    const requests = [exactly('x'), exactly('y', model('a100'))];
    expect(give({ requests, constraints: [{ matchAttribute: `${driver}/model` }] }, four)).toEqual(['x: 1', 'y: 3']);
    expect(give({ requests, constraints: [{ distinctAttribute: `${driver}/model` }] }, four)).toEqual(['x: 0', 'y: 1']);
    expect(give({ requests, constraints: [{ matchAttribute: `${driver}/colour` }] }, four)).toBeUndefined();
  });

  it('uses only complete, latest-generation pools that the node can reach', () => {
    const one = { requests: [exactly('g')] };
    const pool = (generation: number, resourceSliceCount = 1) => ({ name: 'a', generation, resourceSliceCount });
    expect(give(one, [slice({ pool: pool(1, 2), devices: [gpu('0', 't4')] })])).toBeUndefined();
    const newer = slice({ pool: pool(2), devices: [gpu('new', 't4')] });
    expect(give(one, [newer, slice({ devices: [gpu('old', 't4')] })])).toEqual(['g: new']);
    expect(give(one, four, [], node('b'))).toBeUndefined();
    const nodeSelector = { nodeSelectorTerms: [{ matchExpressions: [{ key: 'rack', operator: 'In' as const, values: ['1'] }] }] };
    const { nodeName: _none, ...spec } = slice({ devices: [gpu('far', 't4')] }).spec;
    const shared = { ...slice({}), spec: { ...spec, nodeSelector } };
    expect(give(one, [shared], [], node('b', { rack: '1' }))).toEqual(['g: far']);
    expect(give(one, [shared], [], node('b', { rack: '2' }))).toBeUndefined();
  });

  it('respects shared counters', () => {
    const part = (name: string, memory: string): Device =>
      gpu(name, 'a100', { consumesCounters: [{ counterSet: 'gpu-0', counters: { memory: { value: memory } } }] });
    const pool = { name: 'a', generation: 1, resourceSliceCount: 2 };
    const whole = slice({ pool, sharedCounters: [{ name: 'gpu-0', counters: { memory: { value: '40Gi' } } }] });
    const parts = [whole, slice({ pool, devices: [part('whole', '40Gi'), part('half-1', '20Gi'), part('half-2', '20Gi')] })];
    expect(give({ requests: [exactly('g')] }, parts)).toEqual(['g: whole']);
    expect(give({ requests: [exactly('g')] }, parts, ['half-1'])).toEqual(['g: half-2']);
    expect(give({ requests: [exactly('g')] }, parts, ['whole'])).toBeUndefined();
    expect(give({ requests: [exactly('g', { count: 2 })] }, parts)).toEqual(['g: half-1', 'g: half-2']);
  });

  it('skips tainted devices unless tolerated', () => {
    const tainted = [slice({ devices: [gpu('0', 't4', { taints: [{ key: 'broken', effect: 'NoSchedule' }] })] })];
    expect(give({ requests: [exactly('g')] }, tainted)).toBeUndefined();
    expect(give({ requests: [exactly('g', { tolerations: [{ key: 'broken', operator: 'Exists' }] })] }, tainted)).toEqual(['g: 0']);
  });

  it('fails when a selector fails', () => {
    const expression = `device.attributes["${driver}"].colour == "red"`;
    expect(() => give({ requests: [exactly('g', { selectors: [{ cel: { expression } }] })] }, four)).toThrow(
      'claim default/c: selector #0: CEL runtime error: no such key: colour',
    );
  });
});
