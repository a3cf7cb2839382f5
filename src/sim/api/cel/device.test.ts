import { describe, expect, it } from 'vitest';
import type { Device } from '../generated/types.ts';
import { selectsDevice } from './device.ts';

const device: Device = {
  name: 'gpu-0',
  attributes: {
    model: { string: 'a100' },
    cores: { int: 8 },
    ecc: { bool: true },
    driver: { version: '1.2.3' },
    'pci.example.com/root': { string: 'r0' },
  },
  capacity: { memory: { value: '40Gi' } },
};
const select = (expression: string): unknown => {
  const outcome = selectsDevice(expression, 'gpu.example.com', device);
  return outcome.ok ? outcome.value : outcome.message;
};

describe('device selectors', () => {
  it.each([
    ['device.driver == "gpu.example.com"', true],
    ['device.attributes["gpu.example.com"].model == "a100"', true],
    ['device.attributes["gpu.example.com"].cores >= 16', false],
    ['device.attributes["gpu.example.com"].ecc && device.attributes["pci.example.com"].root == "r0"', true],
    ['device.attributes["gpu.example.com"].driver.isGreaterThan(semver("1.0.0"))', true],
    ['device.capacity["gpu.example.com"].memory.compareTo(quantity("80Gi")) >= 0', false],
    ['"model" in device.attributes["other.example.com"]', false],
    ['has(device.attributes["other.example.com"].model)', false],
    ['device.allowMultipleAllocations', false],
    ['device.attributes["gpu.example.com"].colour == "red"', 'no such key: colour'],
  ])('%s', (expression, wanted) => {
    expect(select(expression)).toBe(wanted);
  });
});
