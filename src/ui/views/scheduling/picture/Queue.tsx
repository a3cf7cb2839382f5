import { useTranslation } from 'react-i18next';
import { workloadOf } from '../../../../base/workload.ts';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { identityOf } from '../../../../state/identity.ts';
import { openScheduling } from '../../../../state/scheduling.ts';
import { useWorld } from '../../../../state/store.ts';
import { useAnswer } from '../../../inspector/useAnswer.ts';
import styles from './Picture.module.css';

const MAX_ATTEMPTS = 200;
const MAX_SHOWN = 8;

/** The pods of the same workload, in the order in which the scheduler took them. */
export function Queue({ pod }: Pick<FoundAttempt, 'pod'>): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const pods = useWorld((state) => state.model.pods);
  const attempts = useAnswer({ type: 'attempts', pod: '', limit: MAX_ATTEMPTS })?.attempts ?? [];
  const workload = workloadOf(pod);
  const keys = [...new Set(attempts.map((each) => each.pod).toReversed())].filter((key) => pods.get(key)?.workload === workload);
  const current = keys.indexOf(`${pod.metadata.namespace}/${pod.metadata.name}`);
  if (keys.length < 2 || current === -1) return undefined;
  const start = Math.max(0, Math.min(current - MAX_SHOWN / 2, keys.length - MAX_SHOWN));
  return (
    <nav className={styles['queue']} aria-label={t('picture.queue')} data-identity={identityOf(workload)} data-testid="decision-queue">
      {t('picture.queue')}
      {keys.slice(start, start + MAX_SHOWN).map((key, i) => (
        <button
          key={key}
          type="button"
          title={key}
          aria-current={start + i === current || undefined}
          data-done={start + i < current || undefined}
          onClick={() => openScheduling({ pod: key })}
        >
          {start + i + 1}
        </button>
      ))}
    </nav>
  );
}
