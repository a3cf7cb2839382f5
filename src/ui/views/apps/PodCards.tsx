// Pods as cards, and as a grid when there are many. Their phases come straight from the model, so they change with each update.
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppObject, PodSummary } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import type { Card } from '../../../view/apps/geometry.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { inspect } from '../../actions/objects.ts';
import { CardFrame, WaitBadge, identityAttribute } from '../../diagram/CardFrame.tsx';
import styles from '../../diagram/Cards.module.css';
import { useIsInFocus, useIsSelected } from '../../diagram/highlight.ts';
import type { CardProps } from './ObjectCard.tsx';
import { openInNodeView } from '../../actions/open-node.ts';
import { usePodTraffic } from './traffic/context.ts';
import { CpuBar, CpuText, Share } from './traffic/PodLoad.tsx';
import { fidelityLabel } from '../../../view/diagram/pods.ts';

export const summaryKey = ({ namespace, name }: AppObject): string => `${namespace}/${name}`;

/** Splits `web-5d8f9c7b6-k2x8p` into the workload's name and the pod's own suffix, leaving out the hash. */
function shortName({ name, workload }: PodSummary): readonly [prefix: string, suffix: string] {
  const owner = workload.slice(workload.indexOf('/') + 1);
  return name.startsWith(`${owner}-`) ? [`${owner}-`, name.slice(name.lastIndexOf('-') + 1)] : [name, ''];
}

export function PodCard(props: CardProps): React.JSX.Element | undefined {
  const { t } = useTranslation(['apps', 'phases']);
  const { object, shape } = props;
  const pod = useWorld(({ model }) => model.pods.get(summaryKey(object)));
  const traffic = usePodTraffic(object.key);
  if (!pod) return undefined;
  const [prefix, suffix] = shortName(pod);
  const isRunning = pod.phase === 'Running';
  const status = pod.phase === 'NotReady' && pod.status === 'Running' ? t('phases:NotReady') : pod.status;
  const place = pod.restarts > 0 && shape === 'short' ? `${pod.node} · ↻${pod.restarts}` : pod.node;
  const fidelity = fidelityLabel(pod);
  const details = (
    <>
      {(shape === 'short' || isRunning) && <span className={styles['badge']}>{pod.version}</span>}
      {(shape === 'short' || !isRunning || !fidelity) && <span className={styles['status']}>{isRunning ? place : status}</span>}
      {fidelity && (
        <span className={styles['standIn']} title={t(`${fidelity}Hint`)}>
          {t(fidelity)}
        </span>
      )}
    </>
  );
  return (
    <CardFrame {...props} phase={pod.phase}>
      <span className={styles['row']}>
        <PhaseGlyph phase={pod.phase} />
        <span className={styles['podName']}>
          {(shape === 'short' || suffix.length < 3) && <span>{prefix}</span>}
          <span>{suffix}</span>
        </span>
        {shape === 'line' && details}
        {traffic && (isRunning || traffic.share > 0) && <Share traffic={traffic} />}
      </span>
      {shape === 'short' && (
        <span className={styles['row']}>
          {details}
          {traffic && isRunning && <CpuText traffic={traffic} />}
        </span>
      )}
      {shape === 'short' && object.labels && (
        <span className={styles['chip']} title={object.labels.join('\n')}>
          {object.labels.join(' ')}
        </span>
      )}
      {traffic && isRunning && <CpuBar traffic={traffic} />}
    </CardFrame>
  );
}

interface CellProps {
  readonly objectKey: string;
  readonly pod: PodSummary;
  readonly outdated: boolean | undefined;
}

const Cell = memo(function Cell({ objectKey, pod, outdated }: CellProps): React.JSX.Element {
  const isSelected = useIsSelected(objectKey);
  const isInFocus = useIsInFocus(objectKey);
  // Keyboard users reach these pods through the list, because a hundred tab stops would make the other cards hard to reach.
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['cell']}
      title={`${pod.name} · ${pod.status} · ${pod.version}`}
      data-testid={`object-Pod-${pod.name}`}
      data-phase={pod.phase}
      data-outdated={outdated}
      data-selected={isSelected || undefined}
      data-now={isInFocus || undefined}
      onClick={() => inspect(objectKey)}
      onDoubleClick={() => openInNodeView(objectKey)}
    >
      <PhaseGlyph phase={pod.phase} decorative />
    </button>
  );
});

export function PodGrid({ card }: { readonly card: Extract<Card, { shape: 'grid' }> }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const summaries = useWorld(({ model }) => model.pods);
  const pods = card.pods.flatMap((object) => {
    const pod = summaries.get(summaryKey(object));
    return pod ? [{ object, pod }] : [];
  });
  const running = pods.filter(({ pod }) => pod.phase === 'Running');
  const hidden = pods.length - card.capacity;
  // If the pods do not all fit, show those that are not Running first.
  const shown = hidden > 0 ? [...pods.filter(({ pod }) => pod.phase !== 'Running'), ...running].slice(0, card.capacity) : pods;
  return (
    <div className={styles['grid']} data-identity={identityAttribute(card.workload)} data-testid="pod-grid">
      <b>{t('grid.ready', { ready: running.length, total: pods.length })}</b>
      <div>
        {shown.map(({ object, pod }) => (
          <Cell key={object.key} objectKey={object.key} pod={pod} outdated={object.outdated} />
        ))}
      </div>
      <span className={styles['row']}>
        {hidden > 0 && <span className={styles['fact']}>{t('grid.more', { count: hidden })}</span>}
        {[...new Set(pods.flatMap(({ pod }) => fidelityLabel(pod) ?? []))].map((label) => (
          <span key={label} className={styles['standIn']} title={t(`${label}Hint`)}>
            {t(label)}
          </span>
        ))}
      </span>
      <WaitBadge keys={card.pods.map(({ key }) => key)} />
    </div>
  );
}

export function Vacancy({ card: { label, reason } }: { readonly card: Extract<Card, { shape: 'vacancy' }> }): React.JSX.Element {
  const { t } = useTranslation('apps');
  return (
    <div className={styles['vacancy']} data-testid={`vacancy-${label}`}>
      <span className={styles['fact']}>{`${label} · ${t(`vacancy.${reason}`)}`}</span>
    </div>
  );
}
