// The picture of all objects, with the charts below it.
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppsAnswer, TrafficAnswer } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { chartedDeployment } from '../../../view/apps/chart.ts';
import { lookOf } from '../../../view/apps/edges.ts';
import { type Room, type Scene, sceneOf } from '../../../view/apps/scene.ts';
import { clamp } from '../../../view/diagram/curve.ts';
import { chartedVisitors } from '../../../view/traffic/chart.ts';
import { deselect } from '../../actions/objects.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Edges } from '../../diagram/Edge.tsx';
import { ViewHeader } from '../../diagram/ViewHeader.tsx';
import { IconButton } from '../../kit/Button.tsx';
import styles from './Apps.module.css';
import { Empty, More, useSelectedKey } from './parts.tsx';
import { RolloutChart } from './RolloutChart.tsx';
import { TrafficContext, useGraphWithTraffic } from './traffic/context.ts';
import { SceneDots } from './traffic/Dots.tsx';
import { CompareButton } from './traffic/FuturesDialog.tsx';
import { RequestsChart } from './traffic/RequestsChart.tsx';
import { Zones } from './Zones.tsx';

function Links({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const selected = useSelectedKey();
  const focus = useWorld(({ story }) => story?.step.focus);
  const links = scene.edges.flatMap((edge) => lookOf(edge, focus ?? [], selected) ?? []);
  return <Edges links={links}>{(pathOf) => <SceneDots anchors={scene.anchors} between={pathOf} />}</Edges>;
}

interface PictureProps {
  readonly graph: AppsAnswer;
  readonly traffic: TrafficAnswer | undefined;
  readonly room: Room;
}

function Picture({ graph, traffic, room: { width, height } }: PictureProps): React.JSX.Element {
  const { t } = useTranslation('apps');
  const selected = useSelectedKey();
  const deployment = chartedDeployment(graph.objects, selected);
  const visitors = chartedVisitors(traffic, graph, selected);
  const chartHeight = clamp(height / 4, 92, 124);
  const free = visitors ? height - chartHeight : height;
  const scene = useMemo(() => sceneOf(graph, { width, height: free }), [graph, width, free]);
  const [wantsChart, setWantsChart] = useState<boolean>();
  const hasRoom = visitors ? scene.shape !== 'narrow' : scene.spareHeight >= chartHeight;
  const showsChart = deployment !== undefined && (wantsChart ?? (hasRoom && deployment.controller?.rollout?.canUndo === true));
  return (
    <>
      <ViewHeader>
        {deployment && scene.shape !== 'narrow' && (
          <IconButton
            small
            icon="chart"
            label={t('chart.title')}
            aria-pressed={showsChart}
            data-testid="apps-chart"
            onClick={() => setWantsChart(!showsChart)}
          />
        )}
      </ViewHeader>
      <Zones scene={scene} />
      <More count={scene.more} />
      <div className={styles['charts']} style={{ minHeight: showsChart || visitors ? chartHeight : 0 }}>
        {showsChart && <RolloutChart deployment={deployment} />}
        {visitors && (
          <RequestsChart visitors={visitors} nowUs={traffic?.nowUs ?? 0}>
            <CompareButton graph={graph} target={visitors.target} />
          </RequestsChart>
        )}
      </div>
      <Links key={scene.shape} scene={scene} />
    </>
  );
}

function deselectOnGround({ target, currentTarget }: React.MouseEvent): void {
  if (target instanceof Element && currentTarget.contains(target) && !target.closest('[data-shape], button, [role=slider]')) deselect();
}

export function Objects(): React.ReactNode {
  const { t } = useTranslation('apps');
  const { graph, traffic } = useGraphWithTraffic();
  if (!graph) return undefined;
  if (graph.objects.length + graph.namespaces.length === 0) return <Empty picture="objects" />;
  return (
    <TrafficContext value={traffic}>
      <Canvas label={t('label')} className={styles['objects']} onClick={deselectOnGround}>
        {(room) => <Picture graph={graph} traffic={traffic} room={room} />}
      </Canvas>
    </TrafficContext>
  );
}
