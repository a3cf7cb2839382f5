import type { NodeProps } from '@xyflow/react';
import { useEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodSummary } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { identityOf } from '#app/state/identity.ts';
import { useViews } from '#app/state/views.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import type { Tile } from '#app/scenes/flow/grid.ts';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { nodeState, podLook, visiblePods } from '#app/scenes/diagram/pods.ts';
import type { NodeState } from '#app/scenes/diagram/pods.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { usePreferences } from '../../kit/preferences.ts';
import type { DotsData } from './flow-nodes.ts';
import { useFocus } from './focus.ts';
import { inspectNode } from '../../actions/inspect.ts';
import { versionColor } from '../../diagram/shapes/versions.ts';
import styles from './Dots.module.css';
import { openInNodeView } from '../../actions/open-node.ts';

/** Draws a large cluster on one canvas, with a square for each node. */
export function Dots({ data, width = 0, height = 0 }: NodeProps): React.JSX.Element {
  const { scene, lookInside } = data as DotsData;
  const { t } = useTranslation('stage');
  const canvas = useRef<HTMLCanvasElement>(null);
  const [pointed, setPointed] = useState<Tile>();
  const podsByNode = useShown((state) => state.model.podsByNode);
  const origin = scene.nodeArea;
  useDots(canvas, scene);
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
          if (tile && event.shiftKey) lookInside(tile.node);
          else if (tile) openInNodeView(`nodes//${tile.node}`);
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

/** Repaints the squares, and frames those in focus. */
function useDots(canvas: RefObject<HTMLCanvasElement | null>, scene: Scene): void {
  const nodes = useShown((state) => state.model.nodes);
  const podsByNode = useShown((state) => state.model.podsByNode);
  const showSystem = useViews((state) => state.showSystem);
  const theme = usePreferences((state) => state.theme);
  const lit = useFocus((state) => state.nodes);
  const focus = useFocus((state) => state.objects);
  useEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context) return;
    const color = prepare(context, scene);
    const line = 1 / scene.nearness;
    const squares = scene.tiles.map((tile) => ({ ...tile, pods: visiblePods(podsByNode.get(tile.node), showSystem) }));
    // Use one pod size for all nodes, so that they can be compared.
    const most = squares.reduce((count, { pods }) => Math.max(count, pods.length), 0);
    const pitch = POD_PITCHES.find((each) => perRow(scene.tile.width * line, each) ** 2 >= most);
    for (const { node, box, pods } of squares) {
      const state = nodeState(nodes.get(node));
      context.fillStyle = color(state === 'off' ? '--machine-off' : '--surface');
      context.fillRect(box.x, box.y, box.width, box.height);
      if (pitch) drawPods(context, box, pods, pitch, state === 'off', color);
      else drawLevel(context, box, pods, nodes.get(node)?.maxPods ?? 110, color);
      drawFrame(context, box, state, color, line);
    }
    context.strokeStyle = color('--now');
    context.setLineDash([]);
    context.lineWidth = 2 * line;
    for (const { node, box, pods } of squares)
      if (lit.has(node) || (focus.size > 0 && (focus.has(`nodes//${node}`) || pods.some(({ key }) => focus.has(`pods/${key}`)))))
        context.strokeRect(box.x + line, box.y + line, box.width - 2 * line, box.height - 2 * line);
  }, [canvas, scene, nodes, podsByNode, showSystem, theme, lit, focus]);
}

type Color = (token: string) => string;

/** Sizes and clears the canvas for drawing in scene px, and returns a reader of colour tokens. */
function prepare(context: CanvasRenderingContext2D, { nodeArea, nearness }: Scene): Color {
  const scale = 2 * nearness;
  const { canvas } = context;
  const [width, height] = [Math.round(nodeArea.width * scale), Math.round(nodeArea.height * scale)];
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  context.setTransform(scale, 0, 0, scale, -nodeArea.x * scale, -nodeArea.y * scale);
  context.clearRect(nodeArea.x, nodeArea.y, nodeArea.width, nodeArea.height);
  const style = getComputedStyle(canvas);
  const colors = new Map<string, string>();
  return (token) => {
    const value = colors.get(token) ?? style.getPropertyValue(token);
    colors.set(token, value);
    return value;
  };
}

const POD_PITCHES = [9, 7, 5, 4];
const insetOf = (side: number): number => (side > 10 ? 2 : 1);
const perRow = (side: number, pitch: number): number => Math.floor((side - 2 * insetOf(side) + 1) / pitch);
const tokenOf = (pod: PodSummary): string => (pod.phase === 'Failed' ? '--phase-failed' : `--identity-${identityOf(pod.workload)}`);

/** Draws a small square for each pod: solid if it is ready, a bar if it has failed, and otherwise hollow. A later version has its colour inside. */
function drawPods(
  context: CanvasRenderingContext2D,
  box: Box,
  pods: readonly PodSummary[],
  pitch: number,
  isOff: boolean,
  color: Color,
): void {
  const columns = perRow(box.width, pitch);
  const edge = (box.width - columns * pitch + 1) / 2;
  const side = pitch - 1;
  const { objects } = useShown.getState().model;
  for (const [i, pod] of pods.entries()) {
    const [x, y] = [box.x + edge + (i % columns) * pitch, box.y + edge + Math.floor(i / columns) * pitch];
    const look = podLook(pod.phase, isOff);
    const cut = look === 'failed' ? side / 4 : 0;
    context.fillStyle = color(isOff ? '--phase-unknown' : tokenOf(pod));
    context.fillRect(x, y + cut, side, side - 2 * cut);
    if (look === 'failed') continue;

    if (look !== 'ready') {
      context.fillStyle = color('--surface');
      context.fillRect(x + 1, y + 1, side - 2, side - 2);
    }

    const version = versionColor(versionOf(pod, objects));
    if (version !== undefined) {
      const inset = side / 4;
      context.fillStyle = color(`--version-${version}`);
      context.fillRect(x + inset, y + inset, side - 2 * inset, side - 2 * inset);
    }
  }
}

/** Fills the square in proportion to the node's pod capacity in use. */
function drawLevel(context: CanvasRenderingContext2D, box: Box, pods: readonly PodSummary[], maxPods: number, color: Color): void {
  const inset = insetOf(box.height);
  const inner = box.height - inset * 2;
  const counts = new Map<string, number>();
  for (const pod of pods) {
    const token = ['Running', 'Succeeded', 'Failed'].includes(pod.phase) ? tokenOf(pod) : '--phase-pending';
    counts.set(token, (counts.get(token) ?? 0) + 1);
  }
  let bottom = box.y + box.height - inset;
  for (const [token, count] of counts) {
    const height = Math.max(Math.min(2, inner / counts.size), (count / Math.max(1, maxPods)) * inner);
    context.fillStyle = color(token);
    context.fillRect(box.x + inset, bottom - height, inner, height);
    bottom -= height;
  }
}

const FRAME_TOKENS: Partial<Record<NodeState, string>> = { ready: '--machine-line', off: '--text-soft', cordoned: '--phase-pending' };

function drawFrame(context: CanvasRenderingContext2D, box: Box, state: NodeState, color: Color, line: number): void {
  context.lineWidth = line;
  context.setLineDash(state === 'ready' ? [] : [3 * line, 2 * line]);
  context.strokeStyle = color(FRAME_TOKENS[state] ?? '--phase-failed');
  context.strokeRect(box.x + line / 2, box.y + line / 2, box.width - line, box.height - line);

  const plateHeight = insetOf(box.height / line) * line;
  context.fillStyle = color(state === 'off' ? '--plate-off' : '--plate');
  context.fillRect(box.x, box.y + box.height - plateHeight, box.width, plateHeight);

  if (state !== 'off') return;
  context.setLineDash([]);
  context.beginPath();
  context.moveTo(box.x, box.y);
  context.lineTo(box.x + box.width, box.y + box.height);
  context.stroke();
}
