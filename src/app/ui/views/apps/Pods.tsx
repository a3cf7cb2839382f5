// A workload's pods. Their phases come straight from the model, so they change with each update.
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppObject, PodSummary } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { frameAnchor } from '#app/scenes/apps/edges.ts';
import { type Slot, dotsOf } from '#app/scenes/apps/pod-slots.ts';
import type { Row } from '#app/scenes/apps/rows.ts';
import type { Density } from '#app/scenes/apps/scene.ts';
import { Note, ObjectCard, Zone } from '../../diagram/Card.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import styles from './Apps.module.css';
import { ActionMenu } from './Controls.tsx';
import { Partition } from './Partition.tsx';
import { cardProps, usePod, useSelectedKey } from './parts.tsx';
import { PodContentsLine } from './PodContentsLine.tsx';
import { useFormat } from './texts.ts';
import { usePodTraffic } from './traffic/context.ts';
import { Cpu, Share } from './traffic/PodLoad.tsx';
import { Status } from '../../diagram/Name.tsx';

interface PodProps {
  readonly object: AppObject;
  readonly size?: Slot['size'];
  readonly hasAddress?: boolean;
  /** Shows the CPU use as a gauge, with the autoscaler's target as a share of the request. */
  readonly cpuTarget?: number | undefined;
}

export function Pod({ object, size: slotSize = 'card', hasAddress, cpuTarget }: PodProps): React.ReactNode {
  const size = slotSize === 'line' ? 'line' : 'card';
  const pod = usePod(object.key);
  const traffic = usePodTraffic(object.key);
  const isSelected = useSelectedKey() === object.key;
  if (!pod) return undefined;
  const isRunning = pod.phase === 'Running';
  const place = [pod.node, hasAddress && !traffic && pod.ip].filter(Boolean).join(' · ');
  const restarts = pod.restarts > 0 ? `↻${pod.restarts}` : undefined;
  const cpu = traffic && isRunning && <Cpu traffic={traffic} target={size === 'card' ? cpuTarget : undefined} />;
  const isGauge = cpu && cpuTarget !== undefined;
  return (
    <NamedPod
      pod={pod}
      size={size}
      namesNode
      detail={
        isGauge ? (
          cpu
        ) : (
          <>
            {place} {cpu}
          </>
        )
      }
      hasBadge={!isGauge}
      aside={
        size === 'card' ? restarts : pod.phase === 'Failed' ? <Status status={pod.status} phase={pod.phase} /> : isGauge ? cpu : undefined
      }
      controls={
        <>
          {traffic && (isRunning || traffic.share > 0) && <Share traffic={traffic} />}
          <ActionMenu object={object} />
        </>
      }
      data-testid={`object-Pod-${pod.name}`}
      data-selected={isSelected || undefined}
    >
      {slotSize === 'contents' && object.contents && <PodContentsLine contents={object.contents} />}
    </NamedPod>
  );
}

/** Keyboard users reach these pods through the list, because a hundred tab stops would hide the other cards. */
export const Dot = memo(function Dot({ pod }: { readonly pod: PodSummary }): React.JSX.Element {
  return <NamedPod pod={pod} size="dot" tabIndex={-1} data-testid={`object-Pod-${pod.name}`} />;
});

function Dots({ row }: { readonly row: Row }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const summaries = useWorld(({ model }) => model.pods);
  const { shown, ready, total, failure } = dotsOf(row.pods.dots, summaries);
  return (
    <div className={styles['dots']} data-testid="pod-grid">
      <b>{t('podsReady', { ready, total: Math.max(total, row.root?.controller?.replicas ?? 0) })}</b>
      {shown.map((pod) => (
        <Dot key={pod.key} pod={pod} />
      ))}
      {total > shown.length && <Note>{`+${total - shown.length}`}</Note>}
      {failure && <Note tone="bad">{failure}</Note>}
    </div>
  );
}

export function Pods({ row, density }: { readonly row: Row; readonly density: Density }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const { root, pods, unmatched, owners } = row;
  const cpuTarget = owners.find(({ autoscaler }) => autoscaler)?.autoscaler?.cpuTarget;
  return (
    <div data-area="pods" style={{ gridArea: 'pods' }}>
      {root && pods.height > 0 && (
        <Zone className={styles['pods']} anchor={frameAnchor(row)} workload={root.workload} style={{ minHeight: pods.height + 4 }}>
          {pods.dots ? <Dots row={row} /> : pods.slots.length === 0 && <Note>{t('noPods')}</Note>}
          {pods.slots.map(({ id, top, size, pod, vacancy, claims }) => (
            <div key={id} className={styles['slot']} style={{ top }}>
              {pod && <Pod object={pod} size={size} hasAddress={density === 'large'} cpuTarget={cpuTarget} />}
              {vacancy && (
                <ObjectCard
                  size="line"
                  isAbsent
                  name={vacancy.label}
                  aside={t(`vacancy.${vacancy.reason}`)}
                  data-testid={`vacancy-${vacancy.label}`}
                />
              )}
              {claims.map((claim) => (
                <ObjectCard
                  key={claim.key}
                  {...cardProps(claim)}
                  size="line"
                  kind="PVC"
                  aside={claim.facts.map(format)}
                  controls={<ActionMenu object={claim} />}
                />
              ))}
            </div>
          ))}
          {pods.ordinalPitch && root.controller?.ordinals?.partition !== undefined && <Partition object={root} step={pods.ordinalPitch} />}
        </Zone>
      )}
      {unmatched.map((object) => (
        <ObjectCard key={object.key} {...cardProps(object)}>
          {object.problem && <Note tone="bad">{format(object.problem)}</Note>}
          <Note>{object.facts.map(format)}</Note>
        </ObjectCard>
      ))}
    </div>
  );
}
