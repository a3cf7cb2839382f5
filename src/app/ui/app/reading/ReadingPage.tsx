// The page of an explainer: its text, and the view that the current paragraph names.
import { use, useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Explainer } from '#app/explainers/explainer.ts';
import { type RoomPlan, clusterPictureHeight } from '#app/explainers/room-plan.ts';
import { useDemo } from '#app/state/demo.ts';
import { reloadPage } from '#app/state/release.ts';
import { useSelection } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import { useFindingsUpdates } from '../../actions/findings.ts';
import { closeInspector, useLayout } from '../../actions/layout.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { type KeptRoom, KeptRoomContext } from '../../diagram/cluster/kept-room.ts';
import { ChapterConsole } from '../../features/demos/ChapterConsole.tsx';
import { useReader } from '../../features/explainers/reader.ts';
import { ReaderControls } from '../../features/explainers/ReaderControls.tsx';
import { ReaderText } from '../../features/explainers/ReaderText.tsx';
import { Button } from '../../kit/Button.tsx';
import { cx } from '../../kit/classNames.ts';
import { OVERLAYS_ID } from '../../kit/overlays.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { TooltipProvider } from '../../kit/Tooltip.tsx';
import { useSize } from '../../kit/useSize.ts';
import frame from '../AppLayout.module.css';
import { PageBoundary } from '../PageBoundary.tsx';
import { Browser, InspectorRegion, Region, StageRegion } from '../Regions.tsx';
import { useFirstPicture } from './picture-ready.ts';
import styles from './Reading.module.css';
import { ReadingBar } from './ReadingBar.tsx';
import { Still } from './Still.tsx';

function Failure({ text, detail }: { readonly text: string; readonly detail?: string | undefined }): React.JSX.Element {
  const { t } = useTranslation('errors');
  return (
    <div className={styles['message']} role="alert" data-testid="explainer-failure">
      <p>{text}</p>
      {detail && <code>{detail}</code>}
      <Button look="outlined" onClick={reloadPage}>
        {t('reload')}
      </Button>
    </div>
  );
}

/** An inspector that the stop has opened is its picture, and stays. */
function closeInspectorOnEscape({ key }: KeyboardEvent): void {
  const { scene } = useDemo.getState();
  const isSubject = scene?.explorer !== undefined || scene?.emphasis === 'inspector';
  if (key === 'Escape' && !isSubject) closeInspector();
}

function useKeptRoom(plan: RoomPlan | undefined, stage: React.RefObject<HTMLElement | null>): KeptRoom | undefined {
  const { height } = useSize(stage);
  return useMemo(() => plan && { footprint: plan.footprint, heightPx: clusterPictureHeight(plan, height) }, [plan, height]);
}

/** The view comes first, so that it stays in its place whatever a stop has below it. */
function Picture({ hasRail, plan }: { readonly hasRail: boolean; readonly plan: RoomPlan | undefined }): React.JSX.Element {
  const hasBrowser = useDemo(({ scene }) => scene?.browser === true);
  const isCluster = useDemo(({ scene }) => scene?.view === 'cluster');
  const hasLanes = useViewRules((rules) => rules.showsLanes);
  const keptRoom = use(KeptRoomContext);
  const isInspecting = useLayout((state) => state.inspectorOpen);
  const isExploring = useSelection(({ selection }) => selection?.type === 'explorer');
  const isAsking = useReader((state) => state.isAsking);
  useFindingsUpdates();
  useEffect(() => {
    addEventListener('keydown', closeInspectorOnEscape);
    return () => removeEventListener('keydown', closeInspectorOnEscape);
  }, []);

  // Without lanes, the commands stand right below the Cluster picture.
  const endsWithPicture = isCluster && !hasLanes && !hasBrowser && !isInspecting;
  return (
    <>
      <div
        style={endsWithPicture && keptRoom ? { flex: `0 1 ${keptRoom.heightPx}px` } : undefined}
        className={cx(frame['work'], styles['picture'])}
        data-alone={endsWithPicture || undefined}
        data-inspecting={isInspecting || undefined}
        data-explorer={isExploring || undefined}
      >
        <StageRegion hasTabs={false} hasRail={hasRail} />
        {hasBrowser && (
          <Region panel="browser" className={styles['browser']}>
            <Browser />
          </Region>
        )}
        <InspectorRegion />
        <div id={OVERLAYS_ID} />
      </div>
      <ChapterConsole isEmpty={isAsking} leastHeightPx={isCluster ? undefined : plan?.belowOthersPx} />
    </>
  );
}

function Reading({ explainer, still }: { readonly explainer: Explainer; readonly still: Element | undefined }): React.JSX.Element {
  const { t } = useTranslation(['explainer', 'shell']);
  const language = usePreferences((state) => state.language);
  const { paragraph, branch, recordedBranch, status, failure, isAsking, isBehind } = useReader();
  const hasFailed = useWorld((state) => state.status === 'dead') || status === 'failed';
  const { isComplete } = useFirstPicture();
  const stage = useRef<HTMLDivElement>(null);
  const keptRoom = useKeptRoom(explainer.plan, stage);
  // The rail of a pod's stages helps only where the stops go through one story.
  const hasRail = ['store', 'bind'].every((code) => explainer.stops.some(({ branches }) => branches[0].until === code));

  useEffect(() => {
    document.title = `${explainer.question[language]} · ${t('shell:product')}`;
  }, [explainer, language, t]);

  return (
    <main className={styles['columns']}>
      <ReaderText explainer={explainer} />
      <div
        className={styles['figure']}
        data-testid="explainer-figure"
        data-stop={paragraph + 1}
        data-choice={branch + 1}
        data-status={status}
        data-behind={isBehind || undefined}
        data-asking={isAsking || undefined}
      >
        <div ref={stage} className={styles['stage']} data-testid="explainer-stage" data-complete={isComplete || undefined}>
          {hasFailed && <Failure text={t('failed')} detail={failure} />}
          {!hasFailed &&
            (status === 'starting' ? (
              <p className={styles['message']}>{t('starting')}</p>
            ) : (
              <KeptRoomContext value={keptRoom}>
                <Picture key={recordedBranch} hasRail={hasRail} plan={explainer.plan} />
              </KeptRoomContext>
            ))}
          {!hasFailed && still && <Still source={still} isReplaced={isComplete} />}
        </div>
        <ReaderControls explainer={explainer} />
      </div>
    </main>
  );
}

interface ReadingPageProps {
  readonly id: string;
  readonly explainer: Explainer | 'unknown' | 'notLoaded';
  readonly still: Element | undefined;
}

export function ReadingPage({ id, explainer, still }: ReadingPageProps): React.JSX.Element {
  const { t } = useTranslation('explainer');
  const found = typeof explainer === 'object' ? explainer : undefined;
  return (
    <PageBoundary>
      <TooltipProvider>
        <div className={frame['page']}>
          <ReadingBar explainer={found} />
          {found ? (
            <Reading explainer={found} still={still} />
          ) : (
            <main className={styles['message']}>
              {explainer === 'unknown' ? <p role="alert">{t('unknown', { id })}</p> : <Failure text={t('notLoaded')} />}
            </main>
          )}
        </div>
      </TooltipProvider>
    </PageBoundary>
  );
}
