import { memo, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AttemptSummary, FoundAttempt } from '#protocol/index.ts';
import { highlightFields } from '#app/state/highlighted-fields.ts';
import { openScheduling, showPictureStep as goTo, useScheduling } from '#app/state/scheduling.ts';
import { useSequencePlayer } from '#app/state/sequence.ts';
import { useWorld } from '#app/state/store.ts';
import { SHORT_PX } from '#app/scenes/scheduling/arrangement.ts';
import { captionOf } from '#app/scenes/scheduling/caption.ts';
import { fieldsRead } from '#app/scenes/scheduling/fields-read.ts';
import { type DecisionFrame, decisionSteps, frameOf, preemptionStory } from '#app/scenes/scheduling/scene.ts';
import { openInNodeView } from '#app/ui/actions/open-node.ts';
import { skipToResult } from '#app/ui/actions/skip-to-result.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { isTyping } from '#app/ui/kit/shortcuts.ts';
import { useAttempt } from '../data.ts';
import { Deferred } from '../Deferred.tsx';
import { Steps } from '../Steps.tsx';
import { useCaption, useStepNames } from './labels.ts';
import { Moment } from './Moment.tsx';
import { Nodes } from './Nodes.tsx';
import { Queue } from './Queue.tsx';
import { Remedies } from './Remedies.tsx';
import { Sliders } from './Sliders.tsx';
import { WaitingPod } from './Tags.tsx';
import { MAX_BUTTONS } from './Tiles.tsx';
import { type Controls, useWhatIf } from './useWhatIf.ts';
import styles from './Picture.module.css';

/** Takes the focus for the arrow keys, unless the picture is playing or the user is typing elsewhere. */
function focusOnMount(element: HTMLElement | null): void {
  const isBusy = isTyping(document.activeElement) && !element?.parentElement?.contains(document.activeElement);
  if (!isBusy && !useSequencePlayer.getState().playing) element?.focus({ preventScroll: true });
}

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
  readonly queue: readonly string[];
}

/** A narrower view has no room beside the pod. */
const NARROW_PX = 600;
/** The editor redraws last. */
const MARK_DELAY_MS = 120;

/** Highlights, in the editor, the fields that the step reads. */
function useFieldMarks(frame: DecisionFrame): void {
  const { attempt } = frame.found;
  const joined = fieldsRead(frame).join('\n');
  useEffect(() => {
    const timer = setTimeout(highlightFields, MARK_DELAY_MS, `pods/${attempt.pod}`, joined ? joined.split('\n') : []);
    return () => clearTimeout(timer);
  }, [attempt.pod, joined]);
  useEffect(() => () => highlightFields('', []), []);
}

interface SceneProps extends Pick<Props, 'queue'> {
  /** The attempt without the changes of a what-if. */
  readonly actual: FoundAttempt;
  readonly found: FoundAttempt;
  readonly landing: FoundAttempt | undefined;
  readonly whatIf: Controls | undefined;
}

const Scene = memo(function Scene({ actual, found, landing, whatIf, queue }: SceneProps): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { mode, pictureStep, isFollowing } = useScheduling();
  const isPlaying = useSequencePlayer((state) => state.playing);
  const steps = useMemo(() => decisionSteps(found, landing), [found, landing]);
  const [guess, setGuess] = useState('');
  if (guess !== '' && mode !== 'predict') setGuess('');
  const onGuess = useCallback((node: string) => {
    setGuess(node);
    goTo(1);
  }, []);
  const isAsking = mode === 'predict' && guess === '';
  const index = isAsking ? 0 : Math.min(whatIf ? Infinity : pictureStep, steps.length - 1);
  const frame = useMemo(() => frameOf(found, landing, steps.slice(0, index + 1)), [found, landing, steps, index]);
  useFieldMarks(frame);
  const { pod, node, detail, preemption } = frame.found.attempt;
  const isResult = frame.step.kind === 'result';
  const verdict =
    isResult && guess && (guess === node || detail?.best.includes(guess) ? t('picture.right') : t('picture.wrong', { node: guess }));
  const caption = [useCaption(captionOf(frame)), verdict].filter(Boolean).join(' ');
  const isPending = useWorld(({ model }) => model.pods.get(pod)?.node === '') && isResult && !node && !preemption?.nominated;
  const place = queue.indexOf(pod);
  const nextPod = place === -1 || mode !== 'watch' || (isFollowing && isPlaying) ? undefined : queue[place + 1];
  const names = useStepNames(found, steps);
  const isStill = whatIf !== undefined || isAsking;
  const canvas = (
    <Canvas label={t('picture.stage')} className={styles['scene']}>
      {(room) => (
        <>
          <div
            className={styles['waiting']}
            data-short={room.height < SHORT_PX || undefined}
            data-narrow={room.width < NARROW_PX || undefined}
          >
            <div>{!whatIf && <Queue keys={queue} current={place} />}</div>
            <WaitingPod
              found={found}
              step={frame.step}
              anchor="pod"
              highlight={index === 0 ? 'now' : isResult && !node ? 'refused' : undefined}
              onDoubleClick={() => openInNodeView(`pods/${pod}`)}
            />
            <div>{!whatIf && <Moment atUs={frame.found.atUs} pod={pod} />}</div>
          </div>
          <Nodes frame={frame} actual={actual} room={room} whatIf={whatIf} guess={guess} onGuess={isAsking ? onGuess : undefined} />
        </>
      )}
    </Canvas>
  );
  return (
    <>
      <Deferred when={!whatIf && found.nodes.length > MAX_BUTTONS}>{canvas}</Deferred>
      {isPending && !whatIf && <Remedies found={actual} />}
      <Steps
        names={isStill ? [t(whatIf ? 'picture.whatIf' : 'picture.predict')] : names}
        step={isStill ? 0 : index}
        goTo={goTo}
        caption={isAsking ? t('picture.ask') : caption}
        result={isResult ? (node ? 'done' : 'problem') : undefined}
        testId="decision-caption"
        skip={isStill || isResult ? undefined : () => void skipToResult()}
        onward={nextPod ? () => openScheduling({ pod: nextPod }) : undefined}
      />
    </>
  );
});

function Story({ found, landing, ...place }: Props & Pick<SceneProps, 'landing'>): React.JSX.Element {
  const isTrying = useScheduling(({ mode }) => mode === 'whatIf');
  const whatIf = useWhatIf(found, place.messageId, isTrying);
  return (
    <div ref={focusOnMount} tabIndex={-1} className={styles['picture']} data-testid="decision" data-what-if={whatIf && ''}>
      {whatIf && <Sliders found={found} whatIf={whatIf} />}
      <Scene {...place} actual={found} found={whatIf?.result ?? found} landing={whatIf ? undefined : landing} whatIf={whatIf?.controls} />
    </div>
  );
}

/** Draws a scheduling attempt on the nodes, step by step. An attempt that is part of a preemption shows the whole preemption. */
export function Picture({ found, messageId, queue, attempts }: Props & { readonly attempts: readonly AttemptSummary[] }): React.ReactNode {
  const story = preemptionStory(attempts, messageId);
  const firstId = story?.first ?? messageId;
  const earlier = useAttempt(firstId === messageId ? 0 : firstId);
  const landing = useAttempt(story?.landing ?? 0);
  // Open the picture once all its steps have loaded, and keep it open if the pod is bound later.
  const [opened, setOpened] = useState(false);
  if (!opened && (!story?.landing || landing)) setOpened(true);
  if (!opened) return undefined;
  const [first, id] = firstId === messageId || earlier === 'gone' ? [found, messageId] : [earlier, firstId];
  const then = landing === 'gone' || id !== firstId ? undefined : landing;
  return first && <Story key={id} found={first} messageId={id} queue={queue} landing={then} />;
}
