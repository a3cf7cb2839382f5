import { useTranslation } from 'react-i18next';
import {
  isDetailsTab,
  openScheduling,
  setSchedulingMode,
  showPictureStep,
  showSchedulingTab,
  useScheduling,
} from '#app/state/scheduling.ts';
import { playSequence } from '#app/state/sequence.ts';
import { useWorld } from '#app/state/store.ts';
import type { AttemptSummary } from '#protocol/index.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { preemptionStory } from '#app/scenes/scheduling/scene.ts';
import { Button } from '../../kit/Button.tsx';
import { formatVirtualTime } from '../../kit/virtualTime.ts';
import { PictureSwitch, WorkloadMenu } from './board/BoardControls.tsx';
import { BoardCompareButton } from './remedies/CompareButton.tsx';
import { NodesButton } from './NodesButton.tsx';
import { ExamplesButton } from './Examples.tsx';
import { isTold, useWalk } from '#app/state/decision-details.ts';
import styles from './Scheduling.module.css';

const PODS_SHOWN = 200;

/** Returns the pods to choose from, unscheduled pods first. Always includes the pod on screen. */
function usePodKeys(pod: string): readonly string[] {
  const pods = useWorld((state) => state.model.pods);
  const waiting = useWorld((state) => state.model.podsByNode.get(''));
  const first = (waiting ?? []).map(({ key }) => key);
  const keys = new Set([...(pod === '' ? [] : [pod]), ...first.slice(0, PODS_SHOWN)]);
  for (const key of pods.keys()) {
    if (keys.size >= PODS_SHOWN) break;
    keys.add(key);
  }
  return [...keys];
}

function useOutcome(): (summary: AttemptSummary) => string {
  const { t } = useTranslation('scheduling');
  return ({ outcome, node }) => t(`outcome.${outcome}`, { node });
}

function choosePod(pod: string): void {
  playSequence(false);
  openScheduling({ pod });
}

function PodMenu({ pod }: { readonly pod: string }): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const keys = usePodKeys(pod);
  return (
    keys.length > 0 && (
      <select
        className={styles['select']}
        aria-label={t('pod')}
        value={pod}
        data-testid="scheduling-pod"
        onChange={(event) => choosePod(event.target.value)}
      >
        {pod === '' && <option value="">{t('title')}</option>}
        {keys.map((key) => (
          <option key={key} value={key}>
            {optionName(key)}
          </option>
        ))}
      </select>
    )
  );
}

function Modes(): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const current = useScheduling((state) => state.mode);
  const toggle = (mode: typeof current): void => {
    playSequence(false);
    setSchedulingMode(mode === current ? 'watch' : mode);
    if (mode === 'predict') showPictureStep(0);
  };
  return (['predict', 'whatIf'] as const).map((mode) => (
    <Button
      key={mode}
      small
      look="outlined"
      aria-pressed={mode === current}
      data-testid={mode === 'predict' ? 'decision-predict' : 'decision-what-if'}
      onClick={() => toggle(mode)}
    >
      {t(`picture.${mode}`)}
    </Button>
  ));
}

interface HeaderProps {
  readonly pod: string;
  readonly attempts: readonly AttemptSummary[];
  readonly shown: AttemptSummary | undefined;
  readonly children: React.ReactNode;
}

/** Selects the pod and the attempt, and shows the outcome and the view's buttons. */
export function Header({ pod, attempts, shown, children }: HeaderProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const isBoard = useScheduling((state) => state.place.tab === 'board');
  const told = useWalk(isTold);
  const outcome = useOutcome();
  const details = useScheduling((state) => isDetailsTab(state.place.tab));
  // The picture draws all attempts of a preemption as one, and must not reveal where the pod lands.
  const storyOf = ({ messageId }: AttemptSummary): number =>
    (details ? undefined : preemptionStory(attempts, messageId)?.first) ?? messageId;
  const newer = shown && attempts.find((each) => !each.later && storyOf(each) > storyOf(shown));
  const name = (each: AttemptSummary): string =>
    t(each.later ? 'attemptLater' : 'attemptName', { number: each.attempts, time: formatVirtualTime(each.atUs) });
  return (
    <header className={styles['head']} data-auto-hide data-no-export>
      <h2 className="sr-only">{t('title')}</h2>
      <PictureSwitch />
      {isBoard ? <WorkloadMenu /> : <PodMenu pod={pod} />}
      {new Set(attempts.map(storyOf)).size > 1 && (
        <select
          className={styles['select']}
          aria-label={t('attempt')}
          value={shown?.messageId ?? 0}
          data-testid="scheduling-attempt"
          onChange={(event) => openScheduling({ ...useScheduling.getState().place, messageId: Number(event.target.value) })}
        >
          {!shown && <option value={0}>{t('latest')}</option>}
          {attempts.map((each) => (
            <option key={each.messageId} value={each.messageId}>
              {name(each)}
            </option>
          ))}
        </select>
      )}
      {shown && details && (
        <p className={styles['outcome']} data-outcome={told ? shown.outcome : 'hidden'} data-testid="scheduling-outcome">
          {told ? outcome(shown) : t('outcome.hidden')}
        </p>
      )}
      {newer && (
        <p className={styles['newer']} data-testid="scheduling-newer">
          {details ? t('newer', { number: newer.attempts, outcome: outcome(newer) }) : t('picture.newer')}
          <Button small look="outlined" onClick={() => openScheduling({ pod, messageId: newer.messageId })}>
            {t('show')}
          </Button>
        </p>
      )}
      <span className={styles['spring']} />
      {shown && !details && <Modes />}
      {isBoard && <BoardCompareButton />}
      {children}
      <PaneButtons />
    </header>
  );
}

function PaneButtons(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const details = useScheduling((state) => isDetailsTab(state.place.tab));
  return (
    <>
      <NodesButton />
      <ExamplesButton />
      <Button
        small
        look="outlined"
        aria-pressed={details}
        data-testid="scheduling-details"
        onClick={() => showSchedulingTab(details ? 'picture' : 'steps')}
      >
        {t('picture.details')}
      </Button>
    </>
  );
}

/** The number of letters that the closed menu of pods shows. */
const MENU_LETTERS = 24;

function optionName(key: string): string {
  const name = key.replace(/^default\//, '');
  return name.length <= MENU_LETTERS ? name : shortPodName(name);
}
