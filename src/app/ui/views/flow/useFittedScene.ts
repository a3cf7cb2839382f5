import { useReactFlow, useViewportStore } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef } from 'react';
import type { RefObject } from 'react';
import { useShown } from '#app/state/shown.ts';
import { frameFor, portraitFrameFor } from '#app/scenes/flow/layout.ts';
import type { Frame } from '#app/scenes/flow/layout.ts';
import { openSceneFor, zoomStepAt, sceneFor, viewInto } from '#app/scenes/flow/scene.ts';
import type { Cluster, Scene } from '#app/scenes/flow/scene.ts';
import { PANEL_IDS, useLayout } from '../../actions/layout.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { useSize } from '../../kit/useSize.ts';
import { usePortrait } from '../../kit/portrait.ts';
import { useViewRules } from '../../actions/useViewRules.ts';

/** Returns the components and nodes. The result keeps its identity until one is added, removed or changes zone. */
function useCluster(): Cluster {
  const nodes = useShown((state) => state.model.nodes);
  const componentsJson = useShown(({ model: { facts } }) =>
    JSON.stringify({ components: facts.components, nodeComponents: facts.nodeComponents }),
  );
  const machines = useShown(({ model }) => model.facts.setup?.machines);
  const nodesJson = useMemo(
    () =>
      JSON.stringify(machines?.map(({ name }) => ({ name, zone: '' })) ?? [...nodes.values()].map(({ name, zone }) => ({ name, zone }))),
    [nodes, machines],
  );
  return useMemo(
    () => ({ ...(JSON.parse(componentsJson) as Omit<Cluster, 'nodes'>), nodes: JSON.parse(nodesJson) as Cluster['nodes'] }),
    [componentsJson, nodesJson],
  );
}

/** How many px of the view the inspector covers. */
function coveredPx(place: HTMLElement | null): number {
  const inspector = useLayout.getState().inspectorOpen ? (document.querySelector(`main > #${PANEL_IDS.inspector}`)?.clientWidth ?? 0) : 0;
  return Math.max(0, (place?.getBoundingClientRect().right ?? 0) - innerWidth + inspector);
}

/** A slide with more nodes needs the room for them. */
const BACK_ROW_NODES_MAX = 3;

const MOVE_MS = 200;
const moveMs = (): number => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : MOVE_MS);

interface Fitted {
  readonly scene: Scene;
  /** The viewport that shows the whole scene. */
  readonly view: Frame['viewport'];
  readonly fit: () => void;
  readonly lookInside: (node: string) => void;
  readonly leave: () => void;
}

/** Builds the scene for the size of `place` and the current zoom, and keeps the whole scene or one tile in view. */
export function useFittedScene(place: RefObject<HTMLDivElement | null>, openNode: string): Fitted {
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const { width, height } = useSize(place);
  const presenter = usePreferences((state) => state.presenter);
  const cluster = useCluster();
  const isForBackRow = useViewRules((rules) => rules.isSlide) && cluster.nodes.length <= BACK_ROW_NODES_MAX;
  const audience = isForBackRow ? 'backRow' : presenter ? 'presenter' : 'desk';
  const isPortrait = usePortrait();
  const frame = useMemo(
    () => ({ ...(isPortrait ? portraitFrameFor(width, height) : frameFor(width, height, audience)), isNodesOnly: !isSimulated }),
    [width, height, audience, isPortrait, isSimulated],
  );
  const view = frame.viewport;
  const whole = useMemo(() => sceneFor(cluster, frame), [cluster, frame]);
  const nearness = useViewportStore((state) => zoomStepAt(state.transform[2], view.zoom));
  const scene = useMemo(() => {
    // Zoomed in, the tiles show their pods' parts anyway.
    if (nearness > 1) return sceneFor(cluster, frame, nearness);
    return whole.tileOf.has(openNode) ? openSceneFor(cluster, frame, openNode) : whole;
  }, [whole, cluster, frame, nearness, openNode]);
  const { getViewport, setViewport } = useReactFlow();
  // The node that was zoomed into. It stays in view when the inspector opens.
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
      // If the view's element has moved, offset the viewport so that the transition starts from the same screen position.
      if (shift !== 0) void setViewport({ ...from, x: from.x + shift });
      const box = whole.tileOf.get(inside.current ?? '')?.box;
      void setViewport(box ? viewInto(box, width - coveredPx(place.current), height, view.zoom) : view, { duration: durationMs });
    },
    [getViewport, setViewport, whole, view, width, height, place],
  );
  const fit = useCallback(() => {
    leave();
    show(moveMs());
  }, [leave, show]);
  const lookInside = useCallback(
    (node: string) => {
      inside.current = node;
      show(moveMs());
    },
    [show],
  );
  const isPlaced = useRef(false);
  useEffect(() => {
    const request = requestAnimationFrame(() => {
      show(isPlaced.current ? moveMs() : 0);
      isPlaced.current = width > 0;
    });
    return () => cancelAnimationFrame(request);
  }, [show, width]);
  return { scene, view, fit, lookInside, leave };
}
