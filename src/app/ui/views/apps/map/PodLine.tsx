// The pods of a tier, in the shapes that they have in every view.
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppObject } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import type { WorkloadCard } from '#app/scenes/apps/map/cards.ts';
import { dotsInLine, dotsOf } from '#app/scenes/apps/pod-slots.ts';
import { Note } from '#app/ui/diagram/Card.tsx';
import { Shape } from '#app/ui/diagram/shapes/Shape.tsx';
import { useSize } from '#app/ui/kit/useSize.ts';
import { Dot } from '../Pods.tsx';
import { useFormat } from '../texts.ts';
import styles from './Map.module.css';

/** A rollout shows in the pods' shapes. Its sentence is only the tooltip, because it would widen the card and move the others. */
function Count({ root, ready, total }: { readonly root: AppObject; readonly ready: number; readonly total: number }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const format = useFormat();
  const [fact] = root.facts;
  const sentence = fact ? format(fact) : t('phrase.ready', { ready, desired: total });
  return (
    <Note className={styles['count']} title={sentence} data-status>
      {fact?.code === 'updating' ? format({ ...fact, code: 'ready' }) : sentence}
    </Note>
  );
}

/** A pod that is wanted and does not exist is an empty place. Below the line is the status of a pod that has failed. */
export function PodLine({ card: { root, pods } }: { readonly card: WorkloadCard }): React.JSX.Element {
  const summaries = useWorld(({ model }) => model.pods);
  const { replicas = 0, plannedPods = 1 } = root.controller ?? {};

  const line = useRef<HTMLSpanElement>(null);
  const places = Math.max(replicas, pods.length);
  const { width, height } = useSize(line);
  const capacity = width === 0 ? dotsInLine(places, Infinity) : dotsInLine(places, width, height);
  const { shown, total, ready, failure } = dotsOf({ pods, capacity }, summaries);
  const vacancies = Math.max(0, Math.min(capacity - shown.length, replicas - total));
  const hidden = Math.max(replicas, total) - shown.length - vacancies;

  return (
    <div className={styles['pods']} data-testid="pod-grid" data-failed={failure && ''}>
      <span ref={line} className={styles['dots']} style={{ '--places': plannedPods } as React.CSSProperties}>
        {shown.map((pod) => (
          <Dot key={pod.key} pod={pod} />
        ))}
        {Array.from({ length: vacancies }, (_, index) => (
          <Shape key={index} kind="pod" look="ghost" containers={0} data-testid="missing-replica" />
        ))}
        {hidden > 0 && <Note>{`+${hidden}`}</Note>}
      </span>
      <Count root={root} ready={ready} total={total} />
      {failure && (
        <Note tone="bad" data-status>
          {failure}
        </Note>
      )}
    </div>
  );
}
