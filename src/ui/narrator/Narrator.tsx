import { useTranslation } from 'react-i18next';
import { hasFinishedLessons, useLesson } from '../../lessons/state.ts';
import { isBuiltInWorkload } from '../../base/workload.ts';
import { useWorld, world } from '../../state/store.ts';
import type { WorldState } from '../../state/store.ts';
import type { Narration, StoryFrame } from '../../protocol/index.ts';
import { Glossed } from '../glossary/Glossed.tsx';
import { Button } from '../shared/Button.tsx';
import { inspectMessage } from '../views/flow/inspect.ts';
import { BackToStory, CaptionSign, CaptionText, StoryActions } from '../story/StoryCaption.tsx';
import { Tour } from '../story/Tour.tsx';
import { useFrame } from '../story/useFrame.ts';
import { useSentence } from './sentence.ts';
import styles from './Narrator.module.css';
import { kindOf } from '../../base/actor-id.ts';

interface CaptionState {
  readonly text: string;
  /** The captioned message, which "Why?" explains. */
  readonly message?: Narration;
}

function useCaptionState(): CaptionState {
  const { t } = useTranslation('narrator');
  const sentence = useSentence();
  // In a lesson, the task gives the next action and the learner must find the fault, so hints are suppressed.
  const hasLesson = useLesson((state) => state.lesson !== undefined);
  const state = useWorld();
  const { status, slow, playing, model, told } = state;
  if (status === 'dead') return { text: t('stopped') };
  if (slow) return { text: t(status === 'opening' ? 'slowOpening' : 'slow') };
  if (status === 'opening') return { text: t('opening') };
  if (isFresh(state) && model.facts.setup?.controlPlane === '') return { text: t('freshBare') };
  if (isFresh(state) && !hasLesson && model.facts.federation) return { text: t('say.federationIdle', { ns: 'story' }) };
  if (isFresh(state)) return { text: t(hasLesson ? 'freshLesson' : model.nodes.size === 0 ? 'freshEmpty' : 'fresh') };
  const rest = idleOutcomeOf(state, hasLesson);
  // A rejected request keeps its message, so that "Why?" can show the reason.
  if (rest)
    return { text: t(rest.text, rest), ...(rest.text === 'failed' && model.narration?.code === 'refused' && { message: model.narration }) };
  if (told) return { text: sentence(told), message: told };
  if (model.nowUs === 0) return { text: t(model.position === 0 ? 'off' : 'on') };
  // The last input has been shown, but none of its effects have been shown yet.
  return { text: t(model.inputs.length > 0 && (playing || !model.quiet) ? 'given' : 'idle') };
}

/** Outcomes that would give away what a troubleshooting lesson asks the learner to find. */
const SPOILERS: ReadonlySet<string> = new Set(['noScheduler', 'noControllers']);

function useVisibleFrame(): StoryFrame | undefined {
  const frame = useFrame();
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const isWell = useWorld((state) => state.status === 'ready' && !state.slow);
  return isWell && !(inLesson && SPOILERS.has(frame?.caption.code ?? '')) ? frame : undefined;
}

/** The caption of the current beat, with buttons to explain it and to go to its cause. */
export function Narrator(): React.JSX.Element {
  const isIntroductory = useLesson(({ lesson, at }) => lesson?.introductory === true && at === 0);
  const fresh = useWorld((state) => state.status === 'ready' && isFresh(state));
  return isIntroductory && fresh ? <Tour /> : <Caption />;
}

function Caption(): React.JSX.Element {
  const { t } = useTranslation('narrator');
  const { text, message } = useCaptionState();
  const slow = useWorld((state) => state.slow && state.status === 'ready');
  const frame = useVisibleFrame();
  return (
    <div className={styles['narrator']}>
      {frame && <CaptionSign frame={frame} />}
      <p
        className={styles['sentence']}
        aria-live="polite"
        title={frame ? undefined : text}
        data-testid="narrator"
        data-step={frame?.caption.code}
        data-result={frame?.result}
      >
        {frame ? <CaptionText frame={frame} /> : <Glossed text={text} />}
      </p>
      {slow && (
        <Button small look="outlined" hint={t('stopHint')} data-testid="stop-computing" onClick={() => void world.restart()}>
          {t('stop')}
        </Button>
      )}
      <FirstLesson />
      {frame && <StoryActions frame={frame} />}
      {message && !frame && (
        <div className={styles['ways']}>
          <Button small look="outlined" onClick={() => inspectMessage(message.messageId)} data-testid="why">
            {t('why')}
          </Button>
          <Button small onClick={() => void goToCause(message.messageId)} data-testid="because">
            {t('because')}
          </Button>
        </div>
      )}
      <BackToStory />
    </div>
  );
}

/** Offers the first lesson to a new user who has taken no lesson and done nothing yet. */
function FirstLesson(): React.JSX.Element | null {
  const { t } = useTranslation('narrator');
  const hasLesson = useLesson((state) => state.lesson !== undefined);
  const fresh = useWorld((state) => state.status === 'ready' && isFresh(state));
  if (!fresh || hasLesson || hasFinishedLessons()) return null;
  return (
    <div className={styles['ways']}>
      <Button small look="outlined" icon="lesson" data-testid="first-lesson" onClick={() => void startCourse()}>
        {t('firstLesson')}
      </Button>
    </div>
  );
}

async function startCourse(): Promise<void> {
  const { startFirstLesson } = await import('../lessons/start.ts');
  await startFirstLesson();
}

/** Whether the cluster has booted and has no inputs yet, which is when the first-action hint is shown. */
function isFresh({ model, flight, playing }: WorldState): boolean {
  return model.inputs.length === 0 && model.nowUs > 0 && model.position === model.endPosition && !flight && !playing;
}

type IdleOutcome =
  | { readonly text: 'done' | 'doneFirst' | 'doneEnded' | 'stuck' | 'leaving' | 'awaitsResize'; readonly count: number }
  | { readonly text: 'cut'; readonly a: string; readonly b: string }
  | { readonly text: 'partStopped'; readonly part: string }
  | { readonly text: 'failed' | 'noLeader' };

/**
 * Summarizes the result once the cluster is idle: a failed command, or how many pods are healthy or stuck. Returns undefined before that,
 * or if there are no pods.
 */
function idleOutcomeOf({ model, flight, playing }: WorldState, hasLesson: boolean): IdleOutcome | undefined {
  if (playing || flight || !model.quiet || model.inputs.length === 0 || model.position !== model.endPosition) return undefined;
  const last = model.outputs.at(-1);
  // A non-zero exit code without stderr is not a failure, as with `systemctl status` of a stopped service.
  if (last?.exitCode && last.stderr && last.inputIndex === model.inputs.length - 1) return { text: 'failed' };
  const { members } = model.facts.etcd;
  if (members.length > 0 && !members.some(({ role }) => role === 'leader')) return { text: 'noLeader' };
  // One stopped instance out of several does not affect the cluster.
  const part = model.facts.parts.find(
    ({ id, stopped }) =>
      stopped && !id.startsWith('kube-proxy/') && model.facts.parts.every((other) => other.stopped || kindOf(other.id) !== kindOf(id)),
  );
  if (part && !hasLesson) return { text: 'partStopped', part: part.id };
  const pods = [...model.pods.values()].filter(({ workload }) => !isBuiltInWorkload(workload));
  if (pods.length === 0) return undefined;
  const phases = pods.map(({ phase }) => phase);
  const leaving = phases.filter((phase) => phase === 'Terminating').length;
  const stuck = phases.filter((phase) => phase !== 'Running' && phase !== 'Succeeded').length - leaving;
  const cut = model.facts.faults.find((fault) => fault.cut);
  // Mention a cut link first, unless pods are stuck terminating, which has a more specific caption.
  if (cut && leaving === 0 && !hasLesson) return { text: 'cut', a: cut.a, b: cut.b };
  if (stuck > 0) return { text: 'stuck', count: stuck };
  if (leaving > 0) return { text: 'leaving', count: leaving };
  const waiting = pods.filter(({ awaitsResize }) => awaitsResize).length;
  if (waiting > 0) return { text: 'awaitsResize', count: waiting };
  // After the first success, suggest what to try next.
  return {
    text: phases.includes('Succeeded') ? 'doneEnded' : model.inputs.length === 1 && !hasLesson ? 'doneFirst' : 'done',
    count: phases.length,
  };
}

/** Moves the playhead to the nearest cause that is a message between components. */
async function goToCause(messageId: number): Promise<void> {
  const { causes } = await world.query({ type: 'explain', messageId, brief: true });
  const cause = causes.find((each) => each.kind !== 'timer');
  if (!cause) return;
  if (cause.kind !== 'input') await world.seek({ messageId: cause.messageId });
  inspectMessage(cause.messageId);
}
