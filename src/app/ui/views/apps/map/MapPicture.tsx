// The map of an application: entrances on the left, then the workloads in the order of their calls.
import { type NodeChangeset, ReactFlow, ReactFlowProvider, ViewportPortal, useReactFlow } from '@xyflow/react';
import '@xyflow/react/dist/base.css';
import { type RefObject, useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '#protocol/diagnosis.ts';
import { isOverview } from '#app/scenes/apps/map/detail.ts';
import { labelsOf } from '#app/scenes/apps/map/labels.ts';
import type { MapLayout } from '#app/scenes/apps/map/layout.ts';
import type { AppMap } from '#app/scenes/apps/map/map.ts';
import type { Size } from '#app/scenes/apps/map/tiers.ts';
import { deselect } from '#app/ui/actions/objects.ts';
import { useSceneScale } from '#app/ui/diagram/Canvas.tsx';
import { Note, Zone } from '#app/ui/diagram/Card.tsx';
import { ViewHeader, ZoomControls } from '#app/ui/diagram/ViewHeader.tsx';
import { useSize } from '#app/ui/kit/useSize.ts';
import { useStableValue } from '#app/ui/kit/useStableValue.ts';
import { NamespaceLabel } from '../parts.tsx';
import { Arrow } from './Arrow.tsx';
import { Card } from './Card.tsx';
import { CardIdsContext, LabelsContext, MapContext } from './context.ts';
import { type CardNode, edgesOf, nodesOf } from './elements.ts';
import { Footer } from './Footer.tsx';
import styles from './Map.module.css';
import { useMapLayout } from './useMapLayout.ts';
import { MARGIN, useViewport } from './useViewport.ts';

const NODE_TYPES = { card: Card };
const EDGE_TYPES = { routed: Arrow };

/** The map is only read. Its cards have their own buttons, and the page has the keyboard. */
const READ_ONLY = {
  nodesDraggable: false,
  nodesConnectable: false,
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  panActivationKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  zoomActivationKeyCode: null,
  deleteKeyCode: null,
  zoomOnDoubleClick: false,
  proOptions: { hideAttribution: true },
} as const;

interface MapProps {
  readonly map: AppMap;
  readonly findings: readonly Finding[];
  /** The card that takes the keyboard's focus when the map appears. */
  readonly focusedId: string | undefined;
  readonly onOpen: (id: string) => void;
  /** Reports the height, in scene px, of a new layout that is too tall. */
  readonly onOverflow: (height: number) => void;
}

function Frames({ frames }: Pick<MapLayout, 'frames'>): React.ReactNode {
  return frames.map(({ namespaces, x, y, width, height }) => (
    <Zone
      key={namespaces.join()}
      className={styles['frame']}
      style={{ left: x, top: y, width, height }}
      label={namespaces.map((namespace) => (
        <span key={namespace} data-testid={`zone-${namespace}`}>
          <NamespaceLabel namespace={namespace} />
        </span>
      ))}
    />
  ));
}

function Headings({ headings }: Pick<MapLayout, 'headings'>): React.ReactNode {
  const { t } = useTranslation('apps');
  return headings.map(({ name, x, y }) => (
    <Note key={`${x} ${y}`} className={styles['heading']} style={{ left: x, top: y }} data-testid="tier-heading">
      {t(`map.tier.${name}`)}
    </Note>
  ));
}

/** Keeps the sizes that React Flow reports for the nodes. */
function useMeasured(): readonly [ReadonlyMap<string, Size>, (changes: NodeChangeset<CardNode>) => void] {
  const [measured, setMeasured] = useState<ReadonlyMap<string, Size>>(new Map());
  const onChange = useCallback((changes: NodeChangeset<CardNode>) => {
    const sizes = changes.getByType('dimensions').flatMap(({ id, dimensions }) => (dimensions ? [[id, dimensions] as const] : []));
    if (sizes.length > 0) setMeasured((last) => new Map([...last, ...sizes]));
  }, []);
  return [measured, onChange];
}

/** Gives the focus back to the button that opened a card's row. */
function useReturnedFocus(place: RefObject<HTMLElement | null>, cardId: string | undefined): void {
  useEffect(() => {
    if (cardId === undefined) return undefined;
    const button = `[data-card="${CSS.escape(cardId)}"] [data-testid="map-open"]`;
    const request = requestAnimationFrame(() => place.current?.querySelector<HTMLElement>(button)?.focus({ preventScroll: true }));
    return () => cancelAnimationFrame(request);
  }, [place, cardId]);
}

function useOverflowReport(arrangement: ReturnType<typeof useMapLayout>, onOverflow: MapProps['onOverflow']): void {
  const reportOverflow = useEffectEvent(onOverflow);

  useEffect(() => {
    if (arrangement?.isTooTall) reportOverflow(arrangement.layout.height);
  }, [arrangement]);
}

function Flow({ map, findings, focusedId, onOpen, onOverflow }: MapProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const place = useRef<HTMLDivElement>(null);
  const view = useSize(place);
  const scale = useSceneScale();
  const room = useMemo(() => ({ width: (view.width - 2 * MARGIN) / scale, height: (view.height - 2 * MARGIN) / scale }), [view, scale]);

  const [measured, onNodesChange] = useMeasured();
  const [wantsDetails, setWantsDetails] = useState(false);
  const arrangement = useMapLayout(place, map, room, measured, wantsDetails);
  const { layout, detail } = arrangement ?? {};
  const nodes = useMemo(() => nodesOf(map, layout, measured), [map, layout, measured]);
  const edges = useMemo(() => edgesOf(map, layout, detail), [map, layout, detail]);
  const hasWayIn = map.cards.some(({ type }) => type === 'outside');
  const context = useMemo(() => ({ findings, hasWayIn, open: onOpen }), [findings, hasWayIn, onOpen]);

  const { zoomTo, getZoom } = useReactFlow();
  const viewport = useViewport(map, layout, view, scale);
  const showAll = (): void => {
    setWantsDetails(false);
    viewport.showAll();
  };
  const showDetails = (): void => {
    setWantsDetails(true);
    viewport.keepReadable();
  };
  const showFocused = ({ target }: React.FocusEvent<HTMLElement>): void => {
    const id = target.closest<HTMLElement>('[data-card]')?.dataset['card'];
    if (id !== undefined && target.matches(':focus-visible')) viewport.showCards([id]);
  };

  useReturnedFocus(place, layout && focusedId);
  useOverflowReport(arrangement, onOverflow);

  return (
    <MapContext value={context}>
      <ViewHeader>
        <ZoomControls zoomBy={(factor) => void zoomTo(getZoom() * factor, { duration: 200 })} fit={showAll} />
      </ViewHeader>
      <div ref={place} className={styles['map']} data-testid="apps-map" data-diagram onFocus={showFocused}>
        <CardIdsContext value={map.cardIds}>
          <ReactFlow
            {...READ_ONLY}
            nodes={nodes}
            edges={edges}
            nodeTypes={NODE_TYPES}
            edgeTypes={EDGE_TYPES}
            onNodesChange={onNodesChange}
            onPaneClick={deselect}
            onMoveStart={() => place.current?.toggleAttribute('data-moving', true)}
            onMoveEnd={() => place.current?.toggleAttribute('data-moving', false)}
            minZoom={0.1}
            maxZoom={4}
            panOnScroll
            aria-label={t('map.label')}
          >
            <ViewportPortal>
              {layout && <Frames frames={layout.frames} />}
              {layout && <Headings headings={layout.headings} />}
            </ViewportPortal>
          </ReactFlow>
        </CardIdsContext>
      </div>
      <Footer map={map} layout={layout} onShowAll={showAll} onShowDetails={isOverview(detail) ? showDetails : undefined} />
    </MapContext>
  );
}

export function MapPicture(props: MapProps): React.JSX.Element {
  const { cards } = props.map;
  // Every name reads the labels, and they change far less often than the cards.
  const entries = useStableValue(useMemo(() => [...labelsOf(cards)], [cards]));
  const labels = useMemo(() => new Map(entries), [entries]);
  return (
    <ReactFlowProvider>
      <LabelsContext value={labels}>
        <Flow {...props} />
      </LabelsContext>
    </ReactFlowProvider>
  );
}
