import { Background, ReactFlow, ReactFlowProvider, useReactFlow, useStore } from '@xyflow/react';
import type { Node, NodeTypes } from '@xyflow/react';
import type { RefObject } from 'react';
import '@xyflow/react/dist/base.css';
import { useCallback, useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { SceneNode, Tile } from '../../../view/flow/grid.ts';
import { heightInView, nearnessAt, sceneFor, variantFor, viewFor, viewInto } from '../../../view/flow/scene.ts';
import type { Scene } from '../../../view/flow/scene.ts';
import { useWorld } from '../../../state/store.ts';
import { ApiServerCard } from './ApiServerCard.tsx';
import { BeatMessages } from './BeatMessages.tsx';
import { ClientCard, ControllersCard, EtcdCard, SchedulerCard, StorageCard } from './cards.tsx';
import { Legend } from './Legend.tsx';
import { Links } from './Links.tsx';
import { MessageLayer } from './MessageLayer.tsx';
import { NodeTile } from './NodeTile.tsx';
import type { TileData } from './NodeTile.tsx';
import { StageControls } from './StageControls.tsx';
import { later } from '../../shared/later.tsx';
import { useUiScale } from '../../shared/preferences.ts';
import { useSize } from '../../shared/useSize.ts';
import { PANEL_IDS, useLayout } from '../../frame/layout.ts';
import { useFocus } from './focus.ts';
import styles from './Stage.module.css';

// Only clusters of many nodes are drawn as dots.
const Dots = later(async () => (await import('./Dots.tsx')).Dots);

const NODE_TYPES: NodeTypes = {
  kubectl: ClientCard,
  'kube-apiserver': ApiServerCard,
  etcd: EtcdCard,
  'kube-controller-manager': ControllersCard,
  'kube-scheduler': SchedulerCard,
  'csi-controller': StorageCard,
  tile: NodeTile,
  dots: Dots,
};

/** The cluster as it is at the playhead, and the messages of the current beat travelling through it. */
export function Stage(): React.JSX.Element {
  return (
    <ReactFlowProvider>
      <Flow />
    </ReactFlowProvider>
  );
}

/** The nodes as the scene needs them. Nodes change with every status; these only when one comes, goes or moves to another zone. */
function useSceneNodes(): readonly SceneNode[] {
  const nodes = useWorld((state) => state.model.nodes);
  const key = [...nodes.values()].map((node) => `${node.name}@${node.zone}`).join();
  return useMemo(
    () =>
      key === ''
        ? []
        : key.split(',').map((text): SceneNode => ({ name: text.slice(0, text.indexOf('@')), zone: text.slice(text.indexOf('@') + 1) })),
    [key],
  );
}

function flowNodes(scene: Scene, lookInside: (node: string) => void): Node[] {
  const fixed = { draggable: false, selectable: false, focusable: false, connectable: false } as const;
  const components = Object.entries(scene.components).map(([id, box]): Node => ({
    id,
    type: id,
    position: box,
    width: box.width,
    height: box.height,
    data: {},
    ...fixed,
  }));
  const { x, y } = scene.tiles[0]?.box ?? scene.extent;
  if (scene.shown === 'dots')
    return [
      ...components,
      {
        id: 'dots',
        type: 'dots',
        position: { x, y },
        width: scene.extent.width - x,
        height: scene.extent.height - y,
        data: { scene, lookInside: (tile: Tile) => lookInside(tile.node) },
        ...fixed,
      },
    ];
  const data = ({ node }: Tile): TileData => ({ node, level: scene.shown, nearness: scene.nearness, lookInside: () => lookInside(node) });
  return [
    ...components,
    ...scene.tiles.map((tile): Node => ({
      id: `tile/${tile.node}`,
      type: 'tile',
      position: tile.box,
      width: tile.box.width,
      height: tile.box.height,
      data: data(tile),
      ...fixed,
    })),
  ];
}

/** How much nearer one may come than where the whole scene is in view: one of a thousand nodes then fills the place. */
const NEAREST = 60;

/** What the inspector hides of the stage. */
function coveredPx(place: HTMLElement | null): number {
  const inspector = useLayout.getState().inspectorOpen ? (document.getElementById(PANEL_IDS.inspector)?.clientWidth ?? 0) : 0;
  return Math.max(0, (place?.getBoundingClientRect().right ?? 0) - innerWidth + inspector);
}

const MOVE_MS = 200;
const moveMs = (): number => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : MOVE_MS);

interface Fitted {
  readonly scene: Scene;
  readonly wholeZoom: number;
  readonly fit: (durationMs: number) => void;
  readonly lookInside: (node: string) => void;
  readonly leave: () => void;
}

/** The scene in the design that the place has room for, as it looks from where one is, and the ways to see all of it or one tile. */
function useFittedScene(place: RefObject<HTMLDivElement | null>): Fitted {
  const { width, height } = useSize(place);
  const uiScale = useUiScale();
  const nodes = useSceneNodes();
  const variant = width > 0 ? variantFor(width, height, uiScale) : 'wide';
  const mostHeight = heightInView(variant, width, height, uiScale);
  const whole = useMemo(() => sceneFor(nodes, variant, 1, mostHeight), [nodes, variant, mostHeight]);
  const view = useMemo(() => viewFor(whole, width, height, uiScale), [whole, width, height, uiScale]);
  const nearness = useStore((state) => nearnessAt(state.transform[2], view.zoom));
  const scene = useMemo(
    () => (nearness === 1 ? whole : sceneFor(nodes, variant, nearness, mostHeight)),
    [whole, nodes, variant, nearness, mostHeight],
  );
  const { getViewport, setViewport } = useReactFlow();
  // The node that one has come near to: it stays in view when the inspector takes a part of the place.
  const inside = useRef<string>(undefined);
  const leave = useCallback(() => {
    inside.current = undefined;
  }, []);
  const leftPx = useRef<number>(undefined);
  const show = useCallback(
    (durationMs: number) => {
      if (!place.current || width === 0) return;
      const { left } = place.current.getBoundingClientRect();
      const shift = (leftPx.current ?? left) - left;
      leftPx.current = left;
      const from = getViewport();
      // Where the place itself has moved, things start from where they were seen.
      if (shift !== 0) void setViewport({ ...from, x: from.x + shift });
      const box = whole.tiles.find(({ node }) => node === inside.current)?.box;
      void setViewport(box ? viewInto(box, width - coveredPx(place.current), height, view.zoom) : view, { duration: durationMs });
    },
    [getViewport, setViewport, whole, view, width, height, place],
  );
  const fit = useCallback(
    (durationMs: number) => {
      leave();
      show(durationMs);
    },
    [leave, show],
  );
  const lookInside = useCallback(
    (node: string) => {
      inside.current = node;
      show(moveMs());
    },
    [show],
  );
  const isPlaced = useRef(false);
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      show(isPlaced.current ? moveMs() : 0);
      isPlaced.current = width > 0;
    });
    return () => cancelAnimationFrame(frame);
  }, [show, width]);
  return { scene, wholeZoom: view.zoom, fit, lookInside, leave };
}

/** A click beside everything that a card shows is meant for the card. */
function clickCard({ target, currentTarget }: React.MouseEvent): void {
  if (!(target as Element).closest('button, canvas')) currentTarget.querySelector('button')?.click();
}

function Flow(): React.JSX.Element {
  const { t } = useTranslation('stage');
  const wrapper = useRef<HTMLDivElement>(null);
  const { scene, wholeZoom, fit, lookInside, leave } = useFittedScene(wrapper);
  const nodes = useMemo(() => flowNodes(scene, lookInside), [scene, lookInside]);
  const focused = useFocus().active;
  return (
    <div
      ref={wrapper}
      className={styles['stage']}
      data-focused={focused || undefined}
      data-level={scene.shown}
      data-compact={scene.variant !== 'wide' || undefined}
      data-testid="stage"
    >
      <ReactFlow
        nodes={nodes}
        edges={[]}
        nodeTypes={NODE_TYPES}
        minZoom={0.15}
        maxZoom={NEAREST * wholeZoom}
        nodesDraggable={false}
        nodesConnectable={false}
        elementsSelectable={false}
        nodesFocusable={false}
        edgesFocusable={false}
        disableKeyboardA11y
        panActivationKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        zoomActivationKeyCode={null}
        deleteKeyCode={null}
        zoomOnDoubleClick={false}
        onNodeClick={clickCard}
        proOptions={{ hideAttribution: true }}
        onlyRenderVisibleElements={scene.tiles.length > 60}
        aria-label={t('label')}
        onMoveStart={(event) => {
          if (event) leave();
        }}
      >
        <Background gap={28 / scene.nearness} size={1 / scene.nearness} className={styles['ground'] ?? ''} />
        <Links scene={scene} />
        <MessageLayer scene={scene} />
        <BeatMessages scene={scene} wholeZoom={wholeZoom} />
      </ReactFlow>
      <div className={styles['corner']}>
        <Legend />
        <StageControls fit={() => fit(moveMs())} />
      </div>
    </div>
  );
}
