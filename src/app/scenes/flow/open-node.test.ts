import { describe, expect, it } from 'vitest';
import type { Box } from '../diagram/curve.ts';
import { frameFor, portraitFrameFor } from './layout.ts';
import { openSceneFor } from './scene.ts';

const COMPONENTS = [
  { id: 'kubectl', role: 'client' },
  { id: 'kube-apiserver', role: 'api' },
  { id: 'etcd', role: 'store' },
  { id: 'kube-controller-manager', role: 'control' },
  { id: 'kube-scheduler', role: 'control' },
] as const;

const overlap = (a: Box, b: Box) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const misplaced = (boxes: readonly Box[], { width, height }: Pick<Box, 'width' | 'height'>) =>
  boxes.filter(
    (box) => box.x + box.width > width || box.y + box.height > height || boxes.some((other) => other !== box && overlap(box, other)),
  );

describe.each([
  ['a laptop', frameFor(956, 530, 'desk')],
  ['a lesson', frameFor(700, 530, 'desk')],
  ['a projector', frameFor(1280, 470, 'presenter')],
  ['a low window', frameFor(600, 220, 'desk')],
  ['a phone', portraitFrameFor(390, 520)],
])('an open node on %s', (_, frame) => {
  it.each([1, 3, 8, 300])('fits among %i nodes, which keep their order', (count) => {
    const nodes = Array.from({ length: count }, (_node, index) => ({ name: `node-${index + 1}`, zone: '' }));
    const node = `node-${Math.ceil(count / 2)}`;
    const { cards, tiles, open, extent } = openSceneFor({ components: COMPONENTS, nodeComponents: [], nodes }, frame, node);
    if (!open) throw new Error('no node is open');
    const drawn = tiles.map((tile) => tile.node);
    expect(drawn).toContain(node);
    expect(drawn).toEqual(nodes.map(({ name }) => name).filter((name) => drawn.includes(name)));
    expect(
      misplaced(
        [...cards, ...tiles].map(({ box }) => box),
        extent,
      ),
    ).toEqual([]);
    expect(misplaced([...open.parts.map(({ box }) => box), open.pod, open.pods], open)).toEqual([]);
    expect(open.pod.height).toBeGreaterThanOrEqual(100);
  });
});
