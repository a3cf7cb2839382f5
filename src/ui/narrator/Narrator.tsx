import { useTranslation } from 'react-i18next';
import { hasFinishedLessons, useLesson } from '../../lessons/state.ts';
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

interface CaptionState {
  readonly text: string;
  /** The message that it tells, which can be asked about. */
  readonly message?: Narration;
}

function useCaptionState(): CaptionState {
  const { t } = useTranslation('narrator');
  const sentence = useSentence();
  // In a lesson its task says what to do next, and what is broken is to be found out.
  const taught = useLesson((state) => state.lesson !== undefined);
  const state = useWorld();
  const { status, slow, playing, model, told } = state;
  if (status === 'dead') return { text: t('stopped') };
  if (slow) return { text: t(status === 'opening' ? 'slowOpening' : 'slow') };
  if (status === 'opening') return { text: t('opening') };
  if (isFresh(state)) return { text: t(taught ? 'freshLesson' : model.nodes.size === 0 ? 'freshEmpty' : 'fresh') };
  const rest = idleOutcomeOf(state, taught);
  // What the API server refused has its reason there.
  if (rest)
    return { text: t(rest.text, rest), ...(rest.text === 'failed' && model.narration?.code === 'refused' && { message: model.narration }) };
  if (told) return { text: sentence(told), message: told };
  if (model.nowUs === 0) return { text: t(model.position === 0 ? 'off' : 'on') };
  // What a person did last has been shown, and nothing after it.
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

/** One sentence for this beat, the way to its reason, and the way back along its causes. */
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

/** Who has never taken a lesson and has done nothing yet may not know what any of this is. */
function FirstLesson(): React.JSX.Element | null {
  const { t } = useTranslation('narrator');
  const taught = useLesson((state) => state.lesson !== undefined);
  const fresh = useWorld((state) => state.status === 'ready' && isFresh(state));
  if (!fresh || taught || hasFinishedLessons()) return null;
  return (
    <div className={styles['ways']}>
      <Button small look="outlined" icon="lesson" data-testid="first-lesson" onClick={() => void startCourse()}>
        {t('firstLesson')}
      </Button>
    </div>
  );
}

async function startCourse(): Promise<void> {
  const [{ LESSONS }, { startLesson }] = await Promise.all([import('../../lessons/content/index.ts'), import('../lessons/start.ts')]);
  if (LESSONS[0]) await startLesson(LESSONS[0]);
}

/** The cluster has come up and nobody has done anything yet: that is the moment to say what to do first. */
function isFresh({ model, flight, playing }: WorldState): boolean {
  return model.inputs.length === 0 && model.nowUs > 0 && model.position === model.endPosition && !flight && !playing;
}

type IdleOutcome =
  | { readonly text: 'done' | 'doneFirst' | 'doneEnded' | 'stuck' | 'leaving' | 'awaitsResize'; readonly count: number }
  | { readonly text: 'cut'; readonly a: string; readonly b: string }
  | { readonly text: 'partStopped'; readonly part: string }
  | { readonly text: 'failed' | 'noLeader' };

/** What came of it once all that followed has been shown: that the command failed, how many pods are as asked, or how many are not. Undefined before, and without pods. */
function idleOutcomeOf({ model, flight, playing }: WorldState, taught: boolean): IdleOutcome | undefined {
  if (playing || flight || !model.quiet || model.inputs.length === 0 || model.position !== model.endPosition) return undefined;
  const last = model.outputs.at(-1);
  // Some say no more with their exit code than they have printed, such as the status of a service that is stopped.
  if (last?.exitCode && last.stderr && last.inputIndex === model.inputs.length - 1) return { text: 'failed' };
  const { members } = model.facts.etcd;
  if (members.length > 0 && !members.some(({ role }) => role === 'leader')) return { text: 'noLeader' };
  // One of several members is none that the cluster would miss.
  const part = model.facts.parts.find(({ id, stopped }) => stopped && !members.some((member) => member.id === id));
  if (part && !taught) return { text: 'partStopped', part: part.id };
  if (model.pods.size === 0) return undefined;
  const pods = [...model.pods.values()];
  const phases = pods.map(({ phase }) => phase);
  const leaving = phases.filter((phase) => phase === 'Terminating').length;
  const stuck = phases.filter((phase) => phase !== 'Running' && phase !== 'Succeeded').length - leaving;
  const cut = model.facts.faults.find((fault) => fault.cut);
  // Of pods that cannot leave it is known which side they wait for; else the link is the first thing to know.
  if (cut && leaving === 0 && !taught) return { text: 'cut', a: cut.a, b: cut.b };
  if (stuck > 0) return { text: 'stuck', count: stuck };
  if (leaving > 0) return { text: 'leaving', count: leaving };
  const waiting = pods.filter(({ awaitsResize }) => awaitsResize).length;
  if (waiting > 0) return { text: 'awaitsResize', count: waiting };
  // After the first success it is said what to try next.
  return {
    text: phases.includes('Succeeded') ? 'doneEnded' : model.inputs.length === 1 && !taught ? 'doneFirst' : 'done',
    count: phases.length,
  };
}

/** Takes the playhead to the moment of the nearest cause that is itself a message between components. */
async function goToCause(messageId: number): Promise<void> {
  const { causes } = await world.query({ type: 'explain', messageId });
  const cause = causes.find((each) => each.kind !== 'timer');
  if (!cause) return;
  if (cause.kind !== 'input') await world.seek({ messageId: cause.messageId });
  inspectMessage(cause.messageId);
}
