import { describe, expect, it } from 'vitest';
import { pointAt } from './curve.ts';
import type { Box } from './curve.ts';
import { nameOnTile } from './grid.ts';
import { heightInView, nearnessAt, sceneFor, variantFor, viewFor, viewInto } from './scene.ts';
import { curveBetween } from './ways.ts';

const nodes = (count: number): { readonly name: string; readonly zone: string }[] =>
  Array.from({ length: count }, (_, i) => ({ name: `node-${i + 1}`, zone: `zone-${i % 3}` }));
const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe('the scene', () => {
  for (const count of [1, 3, 6, 12, 13, 30, 60, 300, 1000, 2000]) {
    it.each(['wide', 'compact', 'spread'] as const)(`keeps its size and overlaps nothing with ${count} nodes, %s`, (variant) => {
      const scene = sceneFor(nodes(count), variant);
      expect(scene.extent).toEqual(sceneFor(nodes(3), variant).extent);
      const boxes = [...Object.values(scene.components), ...scene.tiles.map((tile) => tile.box)];
      const clashes = boxes.filter((box, i) => boxes.slice(i + 1).some((other) => overlap(box, other)));
      expect(clashes).toEqual([]);
      expect(scene.tiles.every(({ box }) => box.x + box.width <= scene.extent.width + 1)).toBe(true);
    });
  }

  it('keeps the components where they are, however many nodes there are', () => {
    expect(sceneFor(nodes(1000)).components).toEqual(sceneFor(nodes(3)).components);
  });

  it('is wholly in view before a class beside the open editor, on a small screen', () => {
    const [width, height] = [642, 555];
    const scene = sceneFor(nodes(3), variantFor(width, height, 1.4));
    const { x, zoom } = viewFor(scene, width, height, 1.4);
    expect(x + scene.extent.width * zoom).toBeLessThanOrEqual(width);
    expect(zoom).toBeGreaterThanOrEqual(1);
  });

  it.each([
    ['a small laptop', 716, 471, 1],
    ['a laptop', 1008, 604, 1],
    ['a laptop beside the inspector', 628, 604, 1],
    ['a projector', 1344, 700, 1.4],
  ])('shows all nodes on %s from as near as it shows three', (_, width, height, uiScale) => {
    const variant = variantFor(width, height, uiScale);
    const sceneOf = (count: number) => sceneFor(nodes(count), variant, 1, heightInView(variant, width, height, uiScale));
    expect(sceneOf(30).level).toBe('cells');
    for (const count of [13, 30, 36, 37, 100, 300, 2000]) {
      const scene = sceneOf(count);
      const { y, zoom } = viewFor(scene, width, height, uiScale);
      expect(zoom).toBeCloseTo(viewFor(sceneOf(3), width, height, uiScale).zoom);
      expect(y + Math.max(...scene.tiles.map(({ box }) => box.y + box.height)) * zoom).toBeLessThanOrEqual(height);
    }
  });

  it('leaves the zones out where their names alone would fill the place', () => {
    const scene = sceneFor(nodes(40).map(({ name }) => ({ name, zone: name })));
    expect(scene.zones).toEqual([]);
    expect(scene.extent).toEqual(sceneFor(nodes(3)).extent);
  });

  it('shortens only numbered nodes, and only on narrow tiles', () => {
    expect([nameOnTile('node-28', 80), nameOnTile('node-28', 48), nameOnTile('gpu-1', 48)]).toEqual(['node-28', '28', 'gpu-1']);
  });

  it('counts nodes as people do', () => {
    expect(
      sceneFor(nodes(12))
        .tiles.map((tile) => tile.node)
        .slice(0, 3),
    ).toEqual(['node-1', 'node-2', 'node-3']);
  });

  it('has a way between any two that talk, and none to what is not on it', () => {
    const scene = sceneFor(nodes(30));
    expect(curveBetween(scene, 'kube-apiserver', 'kubelet/node-30')).toBeDefined();
    expect(curveBetween(scene, 'kubelet/node-1', 'container-runtime/node-1')).toBeDefined();
    expect(curveBetween(scene, 'kube-apiserver', 'kubelet/elsewhere')).toBeUndefined();
    expect(curveBetween(scene, 'metrics-server', 'kube-apiserver')).toBeDefined();
  });

  it('has programs of pods in the runtime of their node, and a way between the two', () => {
    const scene = sceneFor(nodes(3));
    expect(curveBetween(scene, 'coredns/node-2/0123456789ab', 'cni/node-1')).toEqual(
      curveBetween(scene, 'container-runtime/node-2', 'cni/node-1'),
    );
    const [piece] = curveBetween(scene, 'ingress-nginx/node-1/0123456789ab', 'container-runtime/node-1')?.pieces ?? [];
    expect((piece?.end.x ?? 0) - (piece?.start.x ?? 0)).toBeGreaterThan(20);
  });

  it.each([3, 5, 6])('draws no line at rest across a card or another node, with %i nodes', (count) => {
    const scene = sceneFor(nodes(count));
    for (const { node } of scene.tiles) {
      const curve = curveBetween(scene, 'kube-apiserver', `kubelet/${node}`);
      const crossed = [
        ...Object.values(scene.components),
        ...scene.tiles.filter((tile) => tile.node !== node).map((tile) => tile.box),
      ].filter((box) =>
        Array.from({ length: 99 }, (_, i) => i + 1).some((i) => {
          const { x, y } = curve ? pointAt(curve, i / 100) : box;
          return x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
        }),
      );
      expect(crossed).toEqual([]);
    }
  });

  it.each([
    [3, 'parts', 'parts', 'parts'],
    [30, 'cells', 'parts', 'parts'],
    [300, 'dots', 'cells', 'parts'],
    [1000, 'dots', 'dots', 'parts'],
  ] as const)('shows more of each of %i nodes from nearer', (count, far, near, inside) => {
    expect([1, 6.5, 28].map((nearness) => sceneFor(nodes(count), 'wide', nearness).shown)).toEqual([far, near, inside]);
    const whole = sceneFor(nodes(count));
    const { zoom } = viewInto(whole.tiles[0]?.box ?? whole.extent, 1000, 600, 1);
    expect(sceneFor(nodes(count), 'wide', nearnessAt(zoom, 1)).shown).toBe('parts');
    expect(nearnessAt(zoom, 1)).toBeGreaterThan(1);
  });
});
