import { memo, useDeferredValue, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import { followPod, openPod, useFollowedPod } from '#app/state/followed-pod.ts';
import { Icon } from '../../kit/Icon.tsx';
import type { PodSummary } from '#protocol/index.ts';
import { world } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { CHOICE_FROM, shapeHeightIn } from '#app/scenes/flow/density.ts';
import type { Density, PodGrid } from '#app/scenes/flow/density.ts';
import { visiblePods } from '#app/scenes/diagram/pods.ts';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useFocus } from './focus.ts';
import { usePickedDecision, useTurn } from './decision.ts';
import styles from './PodList.module.css';

/** Returns the pods to draw on a node. Pass `''` for unscheduled pods. */
export function usePodsOn(node: string): readonly PodSummary[] {
  const pods = useShown((state) => state.model.podsByNode.get(node));
  const showSystem = useViews((state) => state.showSystem);
  return useMemo(() => visiblePods(pods, showSystem), [pods, showSystem]);
}

interface PodListProps {
  readonly pods: readonly PodSummary[];
  readonly grid: PodGrid;
  /** Relative to the card or tile around it. */
  readonly box: Box;
  readonly label: string;
  readonly testId?: string;
}

export function PodList({ pods, grid, box, label, testId }: PodListProps): React.JSX.Element {
  const isSimulated = useViewRules((rules) => rules.isSimulated);
  const followedPod = useFollowedPod();
  const deciding = useTurn();
  const followed = deciding?.decision.key ?? followedPod;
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
          <ListedPod
            pod={pod}
            density={density}
            width={width}
            height={height}
            isFollowed={followed === `pods/${pod.key}`}
            isDeciding={deciding !== undefined}
          />
          {density === 'card' && pod.node !== '' && isSimulated && <OpenButton pod={pod} />}
        </li>
      ))}
      {pods.length > shown && <li className={styles['more']}>+{pods.length - shown}</li>}
    </ul>
  );
}

function OpenButton({ pod }: { readonly pod: PodSummary }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const label = t('follow.openPod', { name: pod.name });
  return (
    <button
      type="button"
      className={styles['open']}
      title={label}
      aria-label={label}
      data-testid="open-pod"
      data-no-export
      onClick={() => openPod(`pods/${pod.key}`)}
    >
      <Icon name="fit" />
    </button>
  );
}

interface PodProps {
  readonly pod: PodSummary;
  readonly density: Density;
  readonly width: number;
  readonly height: number;
  readonly isFollowed: boolean;
  /** The nodes show a decision, so only the pod that it is about stands out. */
  readonly isDeciding: boolean;
}

/** A narrower card has room for only one of them. */
const NOTE_AND_BADGE_WIDTH = 180;

/** The heights below which a pod has no room for its full outline. */
const LOW_BELOW = { card: 36, line: 18 } as const;

const SIZES: Readonly<Partial<Record<Density, 'card' | 'line'>>> = { card: 'card', line: 'line', narrow: 'line' };

const ListedPod = memo(function ListedPod({ pod, density, width, height, isFollowed, isDeciding }: PodProps): React.ReactNode {
  const { t } = useTranslation('stage');
  const { priority, tolerates } = pod;
  const note = priority ? t('pod.priority', { priority }) : tolerates && t('pod.tolerates', { taint: tolerates });
  const isTravelling = useFocus(({ travellers }) => travellers.some((each) => each.pod.key === pod.key));
  // A pod is hidden here while it travels, so its card need not be built in the frame in which it sets off.
  const isBuilt = useDeferredValue(true, isTravelling ? false : undefined);
  const isStuck = useShown(
    ({ model, story }) =>
      pod.node === '' && !story?.focus.includes(`pods/${pod.key}`) && model.facts.scheduler.unschedulable.includes(pod.key),
  );
  const key = `pods/${pod.key}`;
  // The choice appears together with the nodes' verdicts, which are deferred.
  const decision = useDeferredValue(usePickedDecision(key));
  const choice = decision?.node ? `→ ${decision.node}` : decision || isStuck ? pod.status : undefined;
  const [reason, setReason] = useState('');
  const askReason = (): void => {
    if (pod.node !== '' || useViewRules.getState().hidesCauses) return;
    world.query({ type: 'attempts', pod: pod.key, limit: 1 }).then(
      ({ attempts }) => setReason(attempts[0]?.message ?? ''),
      () => undefined,
    );
  };
  if (!isBuilt) return undefined;

  return (
    <NamedPod
      pod={pod}
      size={SIZES[density] ?? 'dot'}
      isCapsule={density === 'crowd' || density === 'specks'}
      hint={reason}
      detail={note}
      hasBadge={(!note && pod.node !== '') || width >= NOTE_AND_BADGE_WIDTH}
      aside={density === 'line' && (width >= CHOICE_FROM.width || height >= CHOICE_FROM.height) ? choice : undefined}
      onSelect={decision && !isFollowed ? () => followPod(key) : undefined}
      highlight={isDeciding && pod.node === '' && !isFollowed ? 'faint' : undefined}
      className={styles['pod']}
      style={{ '--shape-height': `${shapeHeightIn(density, width, height)}px` } as React.CSSProperties}
      data-testid={`pod-${pod.name}`}
      data-two-lines={(density === 'line' && height >= CHOICE_FROM.height) || undefined}
      data-low={height < (density === 'card' ? LOW_BELOW.card : LOW_BELOW.line) || undefined}
      data-stuck={isStuck || undefined}
      data-travelling={isTravelling || undefined}
      onMouseEnter={askReason}
      onFocus={askReason}
    />
  );
});
