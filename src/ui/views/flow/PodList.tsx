import { memo, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodSummary } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { useWorld, world } from '../../../state/store.ts';
import { useViews } from '../../../state/views.ts';
import type { Box } from '../../../view/diagram/curve.ts';
import type { Density, PodGrid } from '../../../view/flow/density.ts';
import { shortPodName, visiblePods } from '../../../view/diagram/pods.ts';
import { isOlderPod } from '../../../view/diagram/revisions.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import { useFocus, useIsInspected } from './focus.ts';
import { inspectPod } from '../../actions/inspect.ts';
import styles from './PodList.module.css';
import { openInNodeView } from '../../actions/open-node.ts';
import { fidelityLabel } from '../../../view/diagram/pods.ts';

/** Returns the pods to draw on a node. Pass `''` for unscheduled pods. */
export function usePodsOn(node: string): readonly PodSummary[] {
  const pods = useWorld((state) => state.model.podsByNode.get(node));
  const showSystem = useViews((state) => state.showSystem);
  return useMemo(() => visiblePods(pods, showSystem), [pods, showSystem]);
}

interface PodListProps {
  readonly pods: readonly PodSummary[];
  readonly grid: PodGrid;
  /** Relative to the card or tile around it. */
  readonly box: Box;
  readonly label: string;
  readonly isOff?: boolean;
  readonly testId?: string;
}

export function PodList({ pods, grid, box, label, isOff = false, testId }: PodListProps): React.JSX.Element {
  const { density, shown, width, height, gap } = grid;
  return (
    <ul
      className={styles['pods']}
      style={{ left: box.x - 1, top: box.y - 1, width: box.width, height: box.height, gap }}
      data-density={density}
      aria-label={label}
      data-testid={testId}
    >
      {pods.slice(0, shown).map((pod) => (
        <li key={pod.key} style={{ width, height }}>
          <Pod pod={pod} density={density} isDown={isOff && pod.phase !== 'Succeeded'} />
        </li>
      ))}
      {pods.length > shown && <li className={styles['more']}>+{pods.length - shown}</li>}
    </ul>
  );
}

interface PodProps {
  readonly pod: PodSummary;
  readonly density: Density;
  /** The pod's node is powered off, even if the API server still reports it as Ready. */
  readonly isDown: boolean;
}

const Pod = memo(function Pod({ pod, density, isDown }: PodProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const key = `pods/${pod.key}`;
  const inspected = useIsInspected(key);
  const isFocused = useFocus(({ objects }) => objects.has(key));
  const isTravelling = useFocus(({ travellers }) => travellers.some((each) => each.pod.key === pod.key));
  const isOlder = useWorld(({ model }) => isOlderPod(pod, model.objects));
  const isStuck = useWorld(({ model }) => pod.node === '' && model.facts.scheduler.unschedulable.includes(pod.key));
  const [reason, setReason] = useState('');
  const askReason = (): void => {
    if (pod.node !== '') return;
    world.query({ type: 'attempts', pod: pod.key, limit: 1 }).then(
      ({ attempts }) => setReason(attempts[0]?.message ?? ''),
      () => undefined,
    );
  };
  const summary = `${pod.name} · ${pod.status} · ${pod.ready}/${pod.containers} · ${pod.version}`;
  const notes = [
    isDown && t('pod.downHint', { status: pod.status }),
    isOlder && t('pod.older'),
    pod.standIn && t('pod.standInHint'),
    pod.partlySimulated && t('pod.partlySimulatedHint'),
  ];
  return (
    <button
      type="button"
      className={styles['pod']}
      aria-current={inspected || undefined}
      aria-label={[summary, ...notes].filter(Boolean).join('. ')}
      title={[summary, ...notes, reason].filter(Boolean).join('\n')}
      data-testid={`pod-${pod.name}`}
      data-phase={pod.phase}
      data-identity={identityOf(pod.workload)}
      data-focus={isFocused || undefined}
      data-older={isOlder || undefined}
      data-down={isDown || undefined}
      data-stuck={isStuck || undefined}
      data-travelling={isTravelling || undefined}
      onMouseEnter={askReason}
      onFocus={askReason}
      onClick={() => inspectPod(pod.key)}
      onDoubleClick={() => openInNodeView(key)}
    >
      <PodFace pod={pod} density={density} isDown={isDown} isFocused={isFocused} />
    </button>
  );
});

/** The contents of a pod's card. */
export function PodFace({ pod, density, isDown, isFocused }: PodProps & { readonly isFocused: boolean }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { t: tp } = useTranslation('phases');
  const wait = useWorld(({ story }) => (isFocused && pod.node !== '' && story?.step.wait ? story : undefined));
  const glyph = <PhaseGlyph phase={isDown ? 'Unknown' : pod.phase} decorative />;
  if (density !== 'card' && density !== 'line' && density !== 'suffix') return glyph;
  const [, stem = '', suffix = ''] = /^(.*?)([^-]*)$/.exec(shortPodName(pod.name)) ?? [];
  const status = pod.phase === 'NotReady' && pod.status === 'Running' ? tp('NotReady') : pod.status;
  const badge = <span className={styles['badge']}>{isDown ? t('pod.down') : pod.version}</span>;
  return (
    <>
      <span className={styles['line']}>
        {glyph}
        <span className={styles['name']}>
          {(density !== 'suffix' || suffix.length < 3) && <span className={styles['stem']}>{stem}</span>}
          <span>{suffix}</span>
        </span>
        {density !== 'suffix' && wait && (density === 'line' || isDown) && <Countdown shown={wait} />}
        {density !== 'suffix' && badge}
      </span>
      {density === 'card' && (
        <span className={styles['line']}>
          <span className={styles['status']}>{isDown ? t('pod.believed', { status }) : status}</span>
          {!isDown && (wait ? <Countdown shown={wait} /> : <FidelityLabel pod={pod} />)}
        </span>
      )}
    </>
  );
}

function FidelityLabel({ pod }: { readonly pod: PodSummary }): React.JSX.Element | undefined {
  const { t } = useTranslation('stage');
  const label = fidelityLabel(pod);
  return label && <span className={styles['standIn']}>{t(`pod.${label}`)}</span>;
}
