import { expect, it } from 'vitest';
import { reviewZones, trackZone } from './availability-zones.ts';
import type { AvailabilityZones, NodeTally } from './availability-zones.ts';

const OPTIONS: Readonly<Record<string, number>> = {
  'node-eviction-rate': 0.1,
  'secondary-node-eviction-rate': 0.01,
  'unhealthy-zone-threshold': 0.55,
  'large-cluster-size-threshold': 50,
};
const HEALTHY: NodeTally = { ready: 3, notReady: 0 };
const DOWN: NodeTally = { ready: 0, notReady: 3 };

function monitorPass(zones: AvailabilityZones, tallies: Record<string, NodeTally>): object {
  const scope = { nowUs: 0, option: (name: string): number => OPTIONS[name] ?? NaN };
  for (const id of Object.keys(tallies)) trackZone(zones, id, scope);
  const outage = reviewZones(zones, new Map(Object.entries(tallies)), scope);
  return { ...outage, rates: [...zones.values()].map(({ queue }) => queue.nodesPerSecond) };
}

it.each([
  [1, 2, 0.1],
  [10, 10, 0.1],
  [9, 11, 0],
  [20, 30, 0],
  [20, 31, 0.01],
  [0, 5, 0.1],
])('gives a zone with %i ready and %i failed nodes the rate %f', (ready, notReady, rate) => {
  expect(monitorPass(new Map(), { a: { ready, notReady }, b: HEALTHY })).toMatchObject({ rates: [rate, 0.1] });
});

it('stops evictions while every zone is down', () => {
  const zones: AvailabilityZones = new Map();
  expect(monitorPass(zones, { a: DOWN, b: DOWN })).toEqual({ outageBegan: true, outageEnded: false, rates: [0, 0] });
  expect(monitorPass(zones, { a: DOWN, b: DOWN })).toEqual({ outageBegan: false, outageEnded: false, rates: [0, 0] });
  expect(monitorPass(zones, { a: DOWN, b: HEALTHY })).toEqual({ outageBegan: false, outageEnded: true, rates: [0.1, 0.1] });
});

it('does not end an outage for a new zone, and drops a zone without nodes', () => {
  const zones: AvailabilityZones = new Map();
  monitorPass(zones, { a: DOWN });
  expect(monitorPass(zones, { a: DOWN, b: HEALTHY })).toMatchObject({ outageEnded: false, rates: [0, 0.1] });
  expect(monitorPass(zones, { a: DOWN })).toMatchObject({ outageBegan: false, rates: [0] });
});
