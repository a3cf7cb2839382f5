// One group of a very large cluster's nodes as squares on a canvas. A thousand elements would take several frames to restyle.
import { useLayoutEffect, useRef } from 'react';
import type { SceneNode } from '../../../../view/scheduling/scene.ts';
import { usePreferences } from '../../../kit/preferences.ts';

const TILE_PX = 8;
const PITCH_PX = 10;

interface Props {
  readonly nodes: readonly SceneNode[];
  readonly verdict: SceneNode['verdict'];
  readonly width: number;
  readonly order: number;
  readonly onPick: (node: string) => void;
}

export function TileCanvas({ nodes, verdict, width, order, onPick }: Props): React.JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = usePreferences((state) => state.theme);
  const count = nodes.length;
  const columns = Math.max(1, Math.floor(width / PITCH_PX));
  const size = { width: columns * PITCH_PX, height: Math.ceil(count / columns) * PITCH_PX };
  const ratio = Math.ceil(devicePixelRatio);
  useLayoutEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context) return;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    context.fillStyle = getComputedStyle(context.canvas).color;
    for (let i = 0; i < count; i++) context.fillRect((i % columns) * PITCH_PX, Math.floor(i / columns) * PITCH_PX, TILE_PX, TILE_PX);
  }, [count, columns, ratio, verdict, theme]);
  const nameAt = ({ nativeEvent: { offsetX, offsetY } }: React.PointerEvent): string =>
    nodes[Math.floor(offsetY / PITCH_PX) * columns + Math.floor(offsetX / PITCH_PX)]?.node.name ?? '';
  return (
    <canvas
      ref={canvas}
      aria-hidden
      data-tile={verdict}
      width={size.width * ratio}
      height={size.height * ratio}
      style={{ ...size, order }}
      onPointerMove={(event) => event.currentTarget.setAttribute('title', nameAt(event))}
      onPointerUp={(event) => nameAt(event) !== '' && onPick(nameAt(event))}
    />
  );
}
