// The picture of all objects, as rows or as a map, with the charts below it.
import { memo, use, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppsAnswer, Call } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { useLitPath } from '#app/state/visit-path.ts';
import { lookOf } from '#app/scenes/apps/edges.ts';
import { graphOfCard } from '#app/scenes/apps/map/cards.ts';
import { hasServedTiers, hasTiers } from '#app/scenes/apps/map/first-picture.ts';
import { structureOf } from '#app/scenes/apps/map/layout.ts';
import { type AppMap, mapOf } from '#app/scenes/apps/map/map.ts';
import { NARROW_BELOW, type Room, type Scene, sceneOf } from '#app/scenes/apps/scene.ts';
import { clamp } from '#app/scenes/diagram/curve.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useShownFindings } from '../../actions/findings.ts';
import { deselect } from '../../actions/objects.ts';
import { Canvas, useSceneScale } from '../../diagram/Canvas.tsx';
import { Edges } from '../../diagram/Edge.tsx';
import { ViewHeader } from '../../diagram/ViewHeader.tsx';
import { Button } from '../../kit/Button.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useSize } from '../../kit/useSize.ts';
import styles from './Apps.module.css';
import { Charts } from './Charts.tsx';
import { MapPicture } from './map/MapPicture.tsx';
import { Empty, More, useSelectedKey } from './parts.tsx';
import { TrafficContext, useCalls, useGraphWithTraffic } from './traffic/context.ts';
import { useGraphWithBrowser } from './traffic/BrowserCard.tsx';
import { SceneDots } from './traffic/Dots.tsx';
import { TroubledNodes } from './TroubledNodes.tsx';
import { Zones } from './Zones.tsx';

interface PictureProps {
  readonly graph: AppsAnswer;
  readonly room: Room;
}

const chartHeightIn = ({ height }: Room): number => clamp(height / 4, 92, 124);

interface RowsScene {
  readonly scene: Scene;
  readonly hasCharts: boolean;
}

/** Arranges the rows in the room that the visitors' chart leaves. Under a demo's question, rows that need the chart's room get it. */
function useScene(graph: AppsAnswer, room: Room): RowsScene {
  const hasVisitors = use(TrafficContext)?.visitors.some(({ target }) => graph.objects.some(({ key }) => key === target));
  const isAsking = useViewRules((rules) => rules.isAsking);
  const { width, height } = room;
  const chartHeight = hasVisitors ? chartHeightIn(room) : 0;

  return useMemo(() => {
    const scene = sceneOf(graph, { width, height: height - chartHeight }, isAsking);
    const hasCharts = !isAsking || scene.spareHeight >= 0;
    return { scene: hasCharts ? scene : sceneOf(graph, { width, height }, true), hasCharts };
  }, [graph, width, height, chartHeight, isAsking]);
}

function Links({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const selected = useSelectedKey();
  const focus = useWorld(({ story }) => story?.focus);
  const visited = useLitPath().keys;
  const links = scene.edges.flatMap((edge) => lookOf(edge, [...(focus ?? []), ...visited], selected) ?? []);
  return <Edges links={links}>{(pathOf) => <SceneDots anchors={scene.anchors} between={pathOf} />}</Edges>;
}

function deselectOnGround({ target, currentTarget }: React.MouseEvent): void {
  if (target instanceof Element && currentTarget.contains(target) && !target.closest('[data-shape], button, [role=slider]')) deselect();
}

function Rows({ graph, room, scene, hasCharts }: PictureProps & RowsScene): React.JSX.Element {
  const { t } = useTranslation('apps');
  const chartHeight = chartHeightIn(room);
  return (
    <Canvas label={t('label')} className={styles['objects']} onClick={deselectOnGround}>
      <Zones scene={scene} />
      <More count={scene.more} />
      {hasCharts && (
        <Charts graph={graph} height={chartHeight} hasRoom={scene.spareHeight >= chartHeight} isNarrow={scene.shape === 'narrow'} />
      )}
      <Links key={scene.shape} scene={scene} />
    </Canvas>
  );
}

/** The row of one workload of the map. */
function OpenedRow({ graph, room, onClose }: PictureProps & { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const rows = useScene(graph, room);

  // The button that opened the row has gone with the map.
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => back.current?.focus(), []);

  return (
    <>
      <ViewHeader>
        <Button ref={back} small look="primary" icon="chevronLeft" className={styles['back']} data-testid="map-back" onClick={onClose}>
          {t('map.back')}
        </Button>
      </ViewHeader>
      <Rows graph={graph} room={room} {...rows} />
    </>
  );
}

/** The height of the map's margins and legend, in scene px. */
const AROUND_MAP = 42;

/** On a projector, the charts give their room to a map that is too tall even as an overview. Each stop of a demo decides that anew. */
function useChartRoom(map: AppMap, room: Room): { readonly hidesCharts: boolean; readonly noteOverflow: (mapHeight: number) => void } {
  const isUnpanned = useViewRules((rules) => rules.isUnpanned);
  const isPresenting = usePreferences(({ presenter }) => presenter);
  const stopPosition = useViewRules((rules) => rules.stopPosition);
  const situation = `${stopPosition} ${room.width} ${structureOf(map)}`;
  const [tallest, setTallest] = useState({ situation: '', mapHeight: 0 });

  const spare = room.height - AROUND_MAP - tallest.mapHeight;
  const isCrowded = tallest.situation === situation && spare < chartHeightIn(room);
  // A map that has to be panned anyway keeps its charts.
  const hidesCharts = isPresenting && isCrowded && (isUnpanned || spare >= 0);
  const noteOverflow = (mapHeight: number): void => {
    if (!hidesCharts) setTallest({ situation, mapHeight });
  };
  return { hidesCharts, noteOverflow };
}

/** New traffic renders `Picture`, but in the map it changes only the parts that read it. */
const MapOrRow = memo(function MapOrRow({ graph, room, calls }: PictureProps & { readonly calls: readonly Call[] }): React.JSX.Element {
  const findings = useShownFindings();
  const scale = useSceneScale();
  const map = useMemo(() => mapOf(graph, calls, findings), [graph, calls, findings]);

  const [openId, setOpenId] = useState<string>();
  const [closedId, setClosedId] = useState<string>();
  const card = map.cards.find(({ id }) => id === openId);
  const row = useMemo(() => (card?.type === 'workload' ? graphOfCard(graph, card) : undefined), [graph, card]);
  const close = (): void => {
    setClosedId(openId);
    setOpenId(undefined);
  };

  const { hidesCharts, noteOverflow } = useChartRoom(map, room);

  if (row) return <OpenedRow graph={row} room={room} onClose={close} />;
  return (
    <>
      <MapPicture map={map} findings={findings} focusedId={closedId} onOpen={setOpenId} onOverflow={noteOverflow} />
      {!hidesCharts && <Charts graph={graph} height={chartHeightIn(room) * scale} hasRoom={false} isNarrow={room.width < NARROW_BELOW} />}
    </>
  );
});

/** The queries render `Objects` at every move of the playhead, which can be every frame. Their answers change far less often. */
const Picture = memo(function Picture({ graph, room, calls }: PictureProps & { readonly calls: readonly Call[] }): React.JSX.Element {
  const rows = useScene(graph, room);
  const opensOnTiers = useViewRules((rules) => rules.opensOnTiers);
  const isMap = rows.scene.isCrowded || hasTiers(calls) || (opensOnTiers && hasServedTiers(graph));
  if (isMap) return <MapOrRow graph={graph} room={room} calls={calls} />;
  return <Rows graph={graph} room={room} {...rows} />;
});

export function Objects(): React.ReactNode {
  const { graph: stored, traffic } = useGraphWithTraffic();
  const graph = useGraphWithBrowser(stored);
  const calls = useCalls();
  const place = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(place);
  const scale = useSceneScale();

  const room = useMemo(() => ({ width: width / scale, height: height / scale }), [width, height, scale]);
  const isEmpty = graph?.objects.length === 0 && graph.namespaces.length === 0;
  return (
    <div className={styles['picture']}>
      <TroubledNodes />
      <div ref={place} className={styles['picture']}>
        <TrafficContext value={traffic}>
          {isEmpty ? <Empty picture="objects" /> : graph && width > 0 && <Picture graph={graph} calls={calls} room={room} />}
        </TrafficContext>
      </div>
    </div>
  );
}
