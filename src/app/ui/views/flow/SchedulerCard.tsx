import { useTranslation } from 'react-i18next';
import { useClock } from '#app/state/clock.ts';
import { type ShownState, useShown } from '#app/state/shown.ts';
import { queueGridFor } from '#app/scenes/flow/density.ts';
import { trayOf } from '#app/scenes/flow/scene.ts';
import type { PodSummary } from '#protocol/index.ts';
import { showDecision } from '../../actions/show-decision.ts';
import { Icon } from '../../kit/Icon.tsx';
import styles from './Card.module.css';
import { Card } from './Card.tsx';
import { openDecision, useDecision, useDecisionsOr } from './decision.ts';
import type { CardData } from './flow-nodes.ts';
import { useIsDetailed } from './focus.ts';
import { PodList, usePodsOn } from './PodList.tsx';

const QUEUES = ['active', 'backoff', 'unschedulable'] as const;

/** The scheduler hears of a pod when the messages of the step that tells so have arrived. */
function unnoticedPods({ story, cue, phase, snapshot }: ShownState): readonly string[] | undefined {
  if (!snapshot || (cue && phase === 'arrived')) return story?.unnoticed;

  const steps = useClock.getState().motion?.steps ?? [];
  const index = cue?.step ?? 0;
  const { caption, step } = steps[index]?.frame ?? {};
  return caption?.code === 'notice' ? step?.focus : (story?.unnoticed ?? steps[index - 1]?.frame?.step.unnoticed);
}

/** The scheduler, with the pods that have no node yet. */
export function SchedulerCard({ actor, box, scene }: CardData): React.JSX.Element {
  const { t } = useTranslation('stage');
  const unnoticed = useShown(unnoticedPods);
  const coming = useDecisionsOr(1);
  const made = useDecisionsOr(-1);
  const decisions = coming?.length ? coming : made;
  // The pods are listed in the order in which they were decided, because each decision counts the earlier ones.
  const turnOf = (pod: PodSummary): number => decisions?.find(({ key }) => key === `pods/${pod.key}`)?.messageId ?? 0;
  const pods = usePodsOn('')
    .filter(({ key }) => !unnoticed?.includes(`pods/${key}`))
    .toSorted((a, b) => turnOf(a) - turnOf(b));
  const decision = useDecision();
  const isDetailed = useIsDetailed();
  const whole = trayOf(scene, box);
  // The deeper levels list the queues above the pods.
  const tray = isDetailed ? { ...whole, y: whole.y + whole.height - 24, height: 20 } : whole;
  const open = (
    <button
      type="button"
      className={styles['link']}
      title={t('scheduler.openHint')}
      aria-label={t('scheduler.open')}
      data-testid="open-scheduling-card"
      data-no-export
      data-secondary
      onClick={() =>
        decision ? openDecision(decision) : showDecision({ pod: useShown.getState().model.facts.scheduler.unschedulable[0] ?? '' })
      }
    >
      <span className={styles['linkWords']}>{t('scheduler.open')}</span>
      <Icon name="chevronRight" />
    </button>
  );
  return (
    <Card
      actor={actor}
      title={t('name.kube-scheduler')}
      hint={t('scheduler.hint')}
      purpose={pods.length === 0 ? t('purpose.kube-scheduler') : isDetailed && <Queues />}
      aside={open}
    >
      {pods.length > 0 && (
        <PodList
          pods={pods}
          grid={queueGridFor(pods.length, tray)}
          box={{ ...tray, x: tray.x - box.x, y: tray.y - box.y }}
          label={t('scheduler.tray', { count: pods.length })}
          testId="pending-pods"
        />
      )}
    </Card>
  );
}

/** The lengths of the scheduler's queues that are not empty. */
function Queues(): React.ReactNode {
  const { t } = useTranslation('stage');
  const queues = useShown((state) => state.model.facts.scheduler);
  const filled = QUEUES.filter((name) => queues[name].length > 0);
  const counts = filled.map((name) => `${queues[name].length} ${t(`scheduler.${name}`)}`);
  if (queues.gated.length > 0) counts.push(t('scheduler.gated', { count: queues.gated.length }));
  if (counts.length === 0) return t('purpose.kube-scheduler');
  return (
    <span title={filled.map((name) => `${t(`scheduler.${name}`)}: ${t(`scheduler.${name}Hint`)}`).join('\n')}>{counts.join(' · ')}</span>
  );
}
