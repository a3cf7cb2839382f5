import { useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useViews } from '../../../state/views.ts';
import { chartedDeployment } from '../../../view/apps/chart.ts';
import { chartedVisitors } from '../../../view/traffic/chart.ts';
import { sceneOf } from '../../../view/apps/scene.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useTouch } from '../../kit/screen.ts';
import { useSize } from '../../kit/useSize.ts';
import { usePortrait } from '../../kit/portrait.ts';
import styles from './Apps.module.css';
import { EditDialog } from './EditDialog.tsx';
import { Graph } from './Graph.tsx';
import { useSelectedKey } from '../../diagram/highlight.ts';
import { ObjectList } from './ObjectList.tsx';
import { RolloutChart } from './RolloutChart.tsx';
import { useFormat } from './texts.ts';
import { TrafficContext, useGraphWithTraffic } from './traffic/context.ts';
import { CompareButton } from './traffic/FuturesDialog.tsx';
import { RequestsChart } from './traffic/RequestsChart.tsx';

/** Makes the smallest text 18 px. */
const PRESENTER_ZOOM = 1.5;
/** Below this height, the charts float in the corner below the owners, provided that the view is wide enough for them to hide no pod. */
const DOCK_MIN_HEIGHT = 440;
const FLOAT_MIN_WIDTH = 760;
const DOCK_HEIGHT = 140;

/** The user's objects at the playhead and how they are connected. */
export function AppsView(): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const view = useRef<HTMLDivElement>(null);
  const scroller = useRef<HTMLElement>(null);
  const zoom = usePreferences((state) => state.presenter) ? PRESENTER_ZOOM : 1;
  const width = useSize(scroller).width / zoom;
  const height = useSize(view).height / zoom;
  const { graph, traffic } = useGraphWithTraffic(useViews((state) => state.showSystem));
  const isPortrait = usePortrait();
  const isTouch = useTouch();
  const scene = useMemo(
    () => graph && sceneOf(graph, { width, height, isPortrait, isTouch }, format),
    [graph, width, height, isPortrait, isTouch, format],
  );
  const selected = useSelectedKey();
  const deployment = chartedDeployment(graph?.objects ?? [], selected);
  const visitors = chartedVisitors(traffic, graph, selected);
  const [isList, setList] = useState(false);
  const [wantsChart, setWantsChart] = useState<boolean>();
  const hasRoom = scene !== undefined && scene.height + DOCK_HEIGHT <= height;
  const isLow = height < DOCK_MIN_HEIGHT;
  const floats = isLow && width >= FLOAT_MIN_WIDTH;
  const hasRolledOut = deployment?.controller?.rollout?.canUndo === true;
  const showsChart = wantsChart ?? (visitors ? hasRolledOut && !isLow && !isPortrait : hasRoom || (hasRolledOut && (floats || !isLow)));
  const isEmpty = scene?.groups.length === 0;
  return (
    <div ref={view} className={styles['view']} data-testid="apps" data-floating={floats || undefined}>
      {scene && !isEmpty && (
        <div className={styles['toolbar']} style={{ zoom }} data-no-export>
          {graph && visitors && <CompareButton graph={graph} target={visitors.target} />}
          {deployment && (
            <Button small look="outlined" aria-pressed={showsChart} data-testid="apps-chart" onClick={() => setWantsChart(!showsChart)}>
              {t('chart.title')}
            </Button>
          )}
          <Button small look="outlined" aria-pressed={isList} data-testid="apps-as-list" onClick={() => setList(!isList)}>
            {t('showList')}
          </Button>
        </div>
      )}
      <section ref={scroller} className={styles['scroller']} aria-label={t('label')}>
        {isEmpty && <EmptyState title={t('empty.title')} text={t('empty.text')} />}
        <TrafficContext value={traffic}>
          {graph && scene && !isEmpty && (isList ? <ObjectList graph={graph} /> : <Graph scene={scene} zoom={zoom} scroller={scroller} />)}
        </TrafficContext>
      </section>
      {((deployment && showsChart) || visitors) && (
        <div
          className={styles['dock']}
          style={{ zoom }}
          data-requests={(visitors && !showsChart) || undefined}
          data-low={isLow || undefined}
        >
          {deployment && showsChart && <RolloutChart deployment={deployment} />}
          {visitors && <RequestsChart visitors={visitors} nowUs={traffic?.nowUs ?? 0} isStrip={isLow && !floats && !showsChart} />}
        </div>
      )}
      <EditDialog />
    </div>
  );
}
