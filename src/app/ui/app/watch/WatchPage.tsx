// The page of a real cluster: the Apps and Cluster views, the nodes of the Flow view, and the inspector.
import '../../kit/texts/real.ts';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ViewId } from '#protocol/index.ts';
import { VIEW_PANEL_ID, useViews } from '#app/state/views.ts';
import { podGridFor } from '#app/scenes/flow/density.ts';
import frame from '../AppLayout.module.css';
import { InspectorRegion, Region } from '../Regions.tsx';
import { closeInspector, focusStage, useLayout } from '../../actions/layout.ts';
import { PageBoundary } from '../PageBoundary.tsx';
import { OVERLAYS_ID } from '../../kit/overlays.ts';
import { TooltipProvider } from '../../kit/Tooltip.tsx';
import { useSize } from '../../kit/useSize.ts';
import { PodList, usePodsOn } from '../../views/flow/PodList.tsx';
import { VIEWS } from '../view-registry.ts';
import { ViewTabs } from '../ViewTabs.tsx';
import styles from './Watch.module.css';
import { WatchBar } from './WatchBar.tsx';
import { editAddress } from '#app/state/address.ts';

const REAL_VIEWS: readonly ViewId[] = ['apps', 'cluster', 'flow'];

/** Lists the pods that have no node. The strip keeps its height when empty, so that the nodes do not move. */
function UnscheduledPods(): React.JSX.Element {
  const { t } = useTranslation('real');
  const pods = usePodsOn('');
  const tray = useRef<HTMLDivElement>(null);
  const size = useSize(tray);
  const label = t('watch.unscheduled', { count: pods.length });
  return (
    <div className={styles['unscheduled']}>
      <p>{label}</p>
      <div ref={tray}>
        {pods.length > 0 && (
          <PodList
            pods={pods}
            grid={podGridFor(pods.length, size, true)}
            box={{ x: 1, y: 1, ...size }}
            label={label}
            testId="pending-pods"
          />
        )}
      </div>
    </div>
  );
}

function useEscapeKey(): void {
  useEffect(() => {
    const onKeyDown = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape') return;
      closeInspector();
      focusStage();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}

function Layout(): React.JSX.Element {
  const view = useViews((state) => state.main);
  const View = VIEWS[view];
  const isInspecting = useLayout((state) => state.inspectorSettled);
  useEscapeKey();
  useEffect(() => editAddress(({ searchParams }) => searchParams.set('view', view)), [view]);
  return (
    <div className={frame['page']}>
      <WatchBar />
      <main className={frame['work']} data-inspecting={isInspecting || undefined}>
        <Region panel="stage" className={frame['stage']}>
          <ViewTabs only={REAL_VIEWS} hasSystemSwitch />
          {view === 'flow' && <UnscheduledPods />}
          <div id={VIEW_PANEL_ID} role="tabpanel" aria-labelledby={`view-tab-${view}`} className={frame['view']}>
            <View />
          </div>
        </Region>
        <InspectorRegion />
        <div id={OVERLAYS_ID} />
      </main>
    </div>
  );
}

export function WatchPage(): React.JSX.Element {
  return (
    <PageBoundary>
      <TooltipProvider>
        <Layout />
      </TooltipProvider>
    </PageBoundary>
  );
}
