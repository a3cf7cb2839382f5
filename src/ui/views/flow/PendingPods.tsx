import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodSummary } from '../../../protocol/index.ts';
import { useWorld, world } from '../../../state/store.ts';
import { PhaseGlyph } from '../../shared/PhaseGlyph.tsx';
import { useSize } from '../../shared/useSize.ts';
import { inspectPod } from './inspect.ts';
import styles from './PendingPods.module.css';

/** What a pod takes in the tray, and what `+120` does, in px. */
const [POD_PX, MORE_PX] = [23, 36];
const NO_PODS: readonly PodSummary[] = [];

/** Pods that have no node yet, in front of the one that finds nodes; hovering says what stood in the way. */
export function PendingPods(): React.JSX.Element | null {
  const pods = useWorld((state) => state.model.podsByNode.get('')) ?? NO_PODS;
  return pods.length === 0 ? null : <Tray pods={pods} />;
}

function Tray({ pods }: { readonly pods: readonly PodSummary[] }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const stuck = useWorld((state) => state.model.facts.scheduler.unschedulable);
  const tray = useRef<HTMLUListElement>(null);
  const { width } = useSize(tray);
  const shown = pods.length * POD_PX <= width ? pods.length : Math.max(1, Math.floor((width - MORE_PX) / POD_PX));
  return (
    <ul ref={tray} className={styles['tray']} aria-label={t('scheduler.tray', { count: pods.length })} data-testid="pending-pods">
      {pods.slice(0, shown).map((pod) => (
        <li key={pod.key}>
          <PendingPod pod={pod} stuck={stuck.includes(pod.key)} />
        </li>
      ))}
      {pods.length > shown && <li className={styles['more']}>+{pods.length - shown}</li>}
    </ul>
  );
}

function PendingPod({ pod, stuck }: { readonly pod: PodSummary; readonly stuck: boolean }): React.JSX.Element {
  const [why, setWhy] = useState('');
  const ask = (): void => {
    world.query({ type: 'attempts', pod: pod.key, limit: 1 }).then(
      ({ attempts }) => setWhy(attempts[0]?.message ?? ''),
      () => undefined,
    );
  };
  return (
    <button
      type="button"
      className={styles['pod']}
      data-stuck={stuck || undefined}
      data-testid={`pod-${pod.name}`}
      data-phase={pod.phase}
      title={[`${pod.name} · ${pod.status}`, why].filter(Boolean).join('\n')}
      onMouseEnter={ask}
      onFocus={ask}
      onClick={() => inspectPod(pod.key)}
    >
      <PhaseGlyph phase={pod.phase} />
    </button>
  );
}
