import { useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Submission } from '#protocol/index.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { submissionPath } from '#app/scenes/flow/submission.ts';
import type { Cue } from '#app/scenes/motion/motion.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { KindIcon, ShapeIcon } from '../../diagram/icons.tsx';
import { animateWith, useHasTravel } from '../../diagram/useProgress.ts';
import styles from './Stage.module.css';

interface SubmittedCardProps {
  readonly scene: Scene;
  readonly submission: Submission;
  /** Without one, the card stands at the end of its way. */
  readonly cue: Cue | undefined;
}

/** The user's object, as a card that travels to the API server, through its stages and into etcd. */
export function SubmittedCard({ scene, submission, cue }: SubmittedCardProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { state, kind, name, count, isDeletion, field } = submission;
  const hasTravel = useHasTravel();
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const card = element.current;
    if (!card) return undefined;
    const path = submissionPath(scene, submission, card.offsetWidth);
    const frames = path.map(({ x, y }) => ({ transform: `translate(${x}px, ${y}px) translate(-50%, -50%)` }));
    card.style.transform = frames.at(-1)?.transform ?? '';
    return cue && hasTravel ? animateWith(cue, card, frames) : undefined;
  }, [scene, submission, cue, hasTravel]);
  return (
    <div
      ref={element}
      className={styles['submitted']}
      style={{ maxWidth: Math.max(150, Math.min(scene.slots.api.width - 124, scene.slots.store.width - 8)) }}
      data-testid="submitted-object"
      data-state={state}
    >
      <ObjectCard
        size="line"
        icon={kind === 'Pod' ? <ShapeIcon kind="record" /> : <KindIcon kind={kind} />}
        kind={field ? name : isDeletion ? t('deletionOf', { kind }) : kind}
        name={field ?? name}
        aside={state === 'refused' ? '✕' : count > 1 && `+${count - 1}`}
        highlight={state === 'refused' ? 'refused' : 'now'}
      />
    </div>
  );
}
