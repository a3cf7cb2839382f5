import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { playDecision } from '../../../../state/decision-player.ts';
import { identityOf } from '../../../../state/identity.ts';
import { openScheduling } from '../../../../state/scheduling.ts';
import { useWorld } from '../../../../state/store.ts';
import { useAnswer } from '../../../actions/useAnswer.ts';
import { Button } from '../../../kit/Button.tsx';
import styles from './Picture.module.css';

const MAX_ATTEMPTS = 200;
const MAX_SHOWN = 6;

/** The keys of the pods of the same workload, in the order in which the scheduler took them. */
export function useQueue(pod: FoundAttempt['pod']): readonly string[] {
  const pods = useWorld((state) => state.model.pods);
  const attempts = useAnswer({ type: 'attempts', pod: '', limit: MAX_ATTEMPTS })?.attempts ?? [];
  const workload = workloadOf(pod);
  return [...new Set(attempts.map((each) => each.pod).toReversed())].filter((key) => pods.get(key)?.workload === workload);
}

interface Props extends Pick<FoundAttempt, 'pod'> {
  readonly keys: readonly string[];
  readonly current: number;
  readonly onRestart: () => void;
}

export function Queue({ pod, keys, current, onRestart }: Props): React.ReactNode {
  const { t } = useTranslation('scheduling');
  if (keys.length < 2 || current === -1) return undefined;
  const workload = workloadOf(pod);
  const playAll = (): void => {
    if (current === 0) onRestart();
    else openScheduling({ pod: keys[0] ?? '' });
    playDecision(true);
  };
  const start = Math.max(0, Math.min(current - MAX_SHOWN / 2, keys.length - MAX_SHOWN));
  return (
    <nav className={styles['queue']} aria-label={t('picture.queue')} data-identity={identityOf(workload)} data-testid="decision-queue">
      {t('picture.queuePlace', { place: current + 1, pods: keys.length })}
      {keys.slice(start, start + MAX_SHOWN).map((key, i) => (
        <button
          key={key}
          type="button"
          title={key}
          className={styles['queued']}
          aria-current={start + i === current || undefined}
          data-done={start + i < current || undefined}
          onClick={() => openScheduling({ pod: key })}
        >
          {start + i + 1}
        </button>
      ))}
      <Button small look="outlined" data-testid="decision-play-queue" onClick={playAll}>
        {t('picture.playQueue')}
      </Button>
    </nav>
  );
}
