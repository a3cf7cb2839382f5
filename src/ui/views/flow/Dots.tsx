import type { NodeProps } from '@xyflow/react';
import { useEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { instanceOf } from '../../../base/actor-id.ts';
import { useWorld } from '../../../state/store.ts';
import type { Box } from '../../../view/flow/curve.ts';
import type { Tile } from '../../../view/flow/grid.ts';
import type { Scene } from '../../../view/flow/scene.ts';
import { usePreferences } from '../../shared/preferences.ts';
import { useFocus } from './focus.ts';
import { inspectNode } from './inspect.ts';
import { stateOf } from './NodeTile.tsx';
import styles from './Dots.module.css';

/** Many nodes: one canvas, a square a node, with its pods in it; found again by pointing and by the list. */
export function Dots({ data, width = 0, height = 0 }: NodeProps): React.JSX.Element {
  const { scene, lookInside } = data as { readonly scene: Scene; readonly lookInside: (tile: Tile) => void };
  const { t } = useTranslation('stage');
  const canvas = useRef<HTMLCanvasElement>(null);
  const [pointed, setPointed] = useState<Tile>();
  const podsByNode = useWorld((state) => state.model.podsByNode);
  const origin = scene.tiles[0]?.box ?? scene.extent;
  useDots(canvas, scene, width, height);
  const find = (event: React.MouseEvent): Tile | undefined => {
    const bounds = event.currentTarget.getBoundingClientRect();
    const x = origin.x + ((event.clientX - bounds.left) / bounds.width) * width;
    const y = origin.y + ((event.clientY - bounds.top) / bounds.height) * height;
    return scene.tiles.find(({ box }) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height);
  };
  return (
    <div className={`${styles['dots']} nopan`} style={{ width, height }}>
      <canvas
        ref={canvas}
        className={styles['canvas']}
        role="img"
        aria-label={t('dots.label', { count: scene.tiles.length })}
        onMouseMove={(event) => setPointed(find(event))}
        onMouseLeave={() => setPointed(undefined)}
        onClick={(event) => {
          const tile = find(event);
          if (tile) inspectNode(tile.node);
        }}
        onDoubleClick={(event) => {
          const tile = find(event);
          if (tile) lookInside(tile);
        }}
      />
      {pointed && (
        <span
          className={styles['tip']}
          style={{
            left: pointed.box.x - origin.x + pointed.box.width,
            top: pointed.box.y - origin.y,
            transform: `scale(${1 / scene.nearness}) translate(8px, -4px)`,
          }}
        >
          {t('dots.tip', { node: pointed.node, count: podsByNode.get(pointed.node)?.length ?? 0 })}
        </span>
      )}
    </div>
  );
}

/** Draws a square for each node, and a frame around those that the beat is about. */
function useDots(canvas: RefObject<HTMLCanvasElement | null>, scene: Scene, width: number, height: number): void {
  const nodes = useWorld((state) => state.model.nodes);
  const podsByNode = useWorld((state) => state.model.podsByNode);
  const theme = usePreferences((state) => state.theme);
  const focus = useFocus();
  const origin = scene.tiles[0]?.box ?? scene.extent;
  useEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context) return;
    const scale = 2 * scene.nearness;
    context.canvas.width = width * scale;
    context.canvas.height = height * scale;
    context.scale(scale, scale);
    context.translate(-origin.x, -origin.y);
    const style = getComputedStyle(context.canvas);
    const color = (token: string): string => style.getPropertyValue(token);
    const colors = {
      line: color('--line-strong'),
      surface: color('--surface'),
      fill: color('--phase-running'),
      pending: color('--phase-creating'),
      failed: color('--phase-failed'),
      off: color('--phase-unknown'),
    };
    const now = new Set(focus.active ? [...focus.actors].map(instanceOf) : []);
    const line = 1 / scene.nearness;
    // One way for all nodes, or they could not be compared.
    const isCounted = scene.tiles.every(({ node, box }) => (podsByNode.get(node)?.length ?? 0) <= podsPerRow(box) ** 2);
    for (const { node, box } of scene.tiles) {
      const pods = podsByNode.get(node) ?? [];
      context.fillStyle = colors.surface;
      context.fillRect(box.x, box.y, box.width, box.height);
      if (isCounted) drawPods(context, box, pods, colors);
      else drawLevel(context, box, pods, nodes.get(node)?.maxPods ?? 110, colors);
      drawFrame(context, box, stateOf(nodes.get(node)), colors, line);
    }
    context.strokeStyle = color('--now');
    context.setLineDash([]);
    context.lineWidth = 2 * line;
    for (const { node, box } of scene.tiles) if (now.has(node)) context.strokeRect(box.x, box.y, box.width, box.height);
  }, [canvas, scene, nodes, podsByNode, theme, focus, width, height, origin.x, origin.y]);
}

interface Colors {
  readonly line: string;
  readonly surface: string;
  readonly fill: string;
  readonly pending: string;
  readonly failed: string;
  readonly off: string;
}

type Pods = readonly { readonly phase: string }[];

const POD_SIDE = 4;
const POD_PITCH = POD_SIDE + 1;
const insetOf = (box: Box): number => (box.height > 10 ? 2 : 1);
const podsPerRow = (box: Box): number => Math.floor((box.width - 2 * insetOf(box) + 1) / POD_PITCH);
const toneOf = ({ phase }: Pods[number]): 'fill' | 'pending' | 'failed' =>
  phase === 'Failed' ? 'failed' : ['Running', 'NotReady', 'Succeeded'].includes(phase) ? 'fill' : 'pending';

/** A small square for each pod: solid if it runs, hollow if it is on its way, a bar if it has failed. */
function drawPods(context: CanvasRenderingContext2D, box: Box, pods: Pods, colors: Colors): void {
  const perRow = podsPerRow(box);
  const edge = (box.width - perRow * POD_PITCH + 1) / 2;
  pods.forEach((pod, i) => {
    const [x, y] = [box.x + edge + (i % perRow) * POD_PITCH, box.y + edge + Math.floor(i / perRow) * POD_PITCH];
    const tone = toneOf(pod);
    context.fillStyle = colors[tone];
    if (tone === 'failed') return context.fillRect(x, y + 1, POD_SIDE, POD_SIDE - 2);
    context.fillRect(x, y, POD_SIDE, POD_SIDE);
    context.fillStyle = colors.surface;
    if (tone === 'pending') context.fillRect(x + 1, y + 1, POD_SIDE - 2, POD_SIDE - 2);
  });
}

/** Fills the square as far as its pods fill the node. */
function drawLevel(context: CanvasRenderingContext2D, box: Box, pods: Pods, maxPods: number, colors: Colors): void {
  const inset = insetOf(box);
  const inner = box.height - inset * 2;
  let bottom = box.y + box.height - inset;
  for (const tone of ['fill', 'pending', 'failed'] as const) {
    const share = pods.filter((pod) => toneOf(pod) === tone).length / Math.max(1, maxPods);
    const tall = share > 0 ? Math.max(Math.min(2, inner / 3), share * inner) : 0;
    context.fillStyle = colors[tone];
    context.fillRect(box.x + inset, bottom - tall, inner, tall);
    bottom -= tall;
  }
}

function drawFrame(context: CanvasRenderingContext2D, box: Box, state: ReturnType<typeof stateOf>, colors: Colors, line: number): void {
  const inset = insetOf(box);
  context.lineWidth = line;
  context.setLineDash(state === 'ready' ? [] : [3 * line, 2 * line]);
  context.strokeStyle = state === 'ready' ? colors.line : state === 'off' ? colors.off : colors.failed;
  context.strokeRect(box.x + line / 2, box.y + line / 2, box.width - line, box.height - line);
  if (state === 'off') {
    context.setLineDash([]);
    context.beginPath();
    context.moveTo(box.x + inset, box.y + inset);
    context.lineTo(box.x + box.width - inset, box.y + box.height - inset);
    context.stroke();
  }
}
