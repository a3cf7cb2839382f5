import { expect, it } from 'vitest';
import { endOf, startOf } from '../diagram/curve.ts';
import type { Box } from '../diagram/curve.ts';
import { frameFor, portraitFrameFor } from './layout.ts';
import { curveBetween } from './routes.ts';
import { anchorOf, sceneFor } from './scene.ts';
import type { Cluster } from './scene.ts';

const CLUSTER: Cluster = {
  components: [
    { id: 'kubectl', role: 'client' },
    { id: 'api-load-balancer', role: 'api' },
  ],
  nodeComponents: ['kubelet', 'container-runtime'],
  nodes: [{ name: 'node-1', zone: 'a' }],
};
const ORDER = ['kube-controller-manager', 'kube-scheduler', 'kube-apiserver', 'etcd'];
const FRAMES = { desktop: frameFor(1008, 660, 'desk'), presenter: frameFor(885, 294, 'presenter'), phone: portraitFrameFor(390, 420) };

const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width + 0.01 && y + height <= outer.y + outer.height + 0.01;

it.each(Object.entries(FRAMES))('fits three machines and their Leases into the control plane: %s', (_, frame) => {
  const { plane, controlPlane } = sceneFor(CLUSTER, frame);
  expect(plane?.machines).toHaveLength(3);
  expect(plane && contains(controlPlane, plane.leases)).toBe(true);
  for (const { box, parts } of plane?.machines ?? []) {
    expect(contains(controlPlane, box)).toBe(true);
    expect(parts.toSorted((a, b) => a.box.y - b.box.y).map(({ id }) => id.split('/')[0])).toEqual(ORDER);
    expect(parts.every((part) => contains(box, part.box) && part.box.height >= 18)).toBe(true);
  }
});

it('routes a kubelet to its own API server in both directions', () => {
  const scene = sceneFor(CLUSTER, FRAMES.desktop);
  const server = anchorOf(scene, 'kube-apiserver/cp-2')?.box;
  const [there, back] = [
    curveBetween(scene, 'kubelet/node-1', 'kube-apiserver/cp-2'),
    curveBetween(scene, 'kube-apiserver/cp-2', 'kubelet/node-1'),
  ];
  const top = server && { x: server.x + server.width - 3, y: server.y };
  expect(there && endOf(there)).toEqual(top);
  expect(back && startOf(back)).toEqual(top);
});
