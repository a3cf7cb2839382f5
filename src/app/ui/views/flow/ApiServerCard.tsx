import { Tooltip } from 'radix-ui';
import { memo, useEffect, useState } from 'react';
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { RequestExplanation, StageOutcome } from '#sim/apiserver/explanations.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useShown } from '#app/state/shown.ts';
import { useClock } from '#app/state/clock.ts';
import { STAGES_SHARE } from '#app/scenes/flow/submission.ts';
import { travelShare } from '#app/scenes/motion/motion.ts';
import { world } from '#app/state/store.ts';
import { PHASES, outcomeOf, stagesIn } from '#app/scenes/flow/stages.ts';
import type { RequestPhase } from '#app/scenes/flow/stages.ts';
import { overlays } from '../../kit/overlays.ts';
import tooltip from '../../kit/Tooltip.module.css';
import { READABLE_MS } from './BeatMessages.tsx';
import styles from './Card.module.css';
import { Card } from './Card.tsx';
import type { CardData } from './flow-nodes.ts';
import { useFocus, useIsDetailed } from './focus.ts';
import { inspectMessage } from '../../actions/inspect.ts';
import { useFrame } from '../../actions/useFrame.ts';
import { useIsReached, useIsStageReached } from '../../actions/useIsReached.ts';
import { OUTCOME_TONES } from '../../diagram/subject.ts';

interface Request {
  readonly messageId: number;
  readonly stages: readonly StageOutcome[];
}
const NO_STAGES: readonly StageOutcome[] = [];

async function requestBehind(messageId: number | undefined): Promise<Request | undefined> {
  if (messageId === undefined) return undefined;
  const { request, explanations } = await world.query({ type: 'explain', messageId, brief: true });
  const stages = explanations.findLast((each): each is RequestExplanation => each.about === 'request')?.stages ?? NO_STAGES;
  return request && { messageId: request.messageId, stages };
}

/** Returns the id of a message on screen that belongs to a request to this API server. */
function useMessageAt(actor: string): number | undefined {
  const arrived = useFocus((state) => state.arrived);
  const markId = useFocus(({ marks }) => marks.find(({ from, to }) => from === actor || to === actor)?.id);
  return useShown(({ story, flight, frame }) => {
    // Shorter beats are too fast to read, and querying their stages would slow the worker.
    if (!story) return (flight?.durationMs ?? 0) >= READABLE_MS ? markId : undefined;
    if (story.submission) return frame?.messageId;
    const hops = story.waves.slice(0, arrived).flat();
    const refusal = hops.find(({ from, to, failed }) => failed && (from === actor || to === actor));
    return (refusal ?? hops.find(({ to, kind }) => to === actor && kind === 'read'))?.messageId;
  });
}

function useRequest(actor: string): Request | undefined {
  const messageId = useMessageAt(actor);
  // The object passes the stages in the step after its arrival. Asking early loads the worker's code for that step.
  const isArriving = useShown(({ story }) => story?.submission?.state === 'sent');
  const [request, setRequest] = useState<Request>();
  useEffect(() => {
    let current = true;
    requestBehind(messageId).then(
      (found) => {
        if (current) setRequest(found);
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [messageId, isArriving]);
  return messageId === undefined || isArriving ? undefined : request;
}

/** Counts the stages that the user's object has reached on the clock. Any other request has reached them all. */
function useStagesReached(): number {
  const cue = useShown(({ story, cue }) => (story?.submission ? cue : undefined));
  return useClock(({ timeMs = Infinity }) => Math.ceil((cue ? travelShare(cue, timeMs) / STAGES_SHARE : 1) * PHASES.length));
}

/** The API server, with the stages that the request on screen has passed. */
export function ApiServerCard({ actor }: CardData): React.JSX.Element {
  const { t } = useTranslation('stage');
  const isDetailed = useIsDetailed();
  const objects = useShown((state) => (isDetailed ? state.model.facts.etcd.keys : 0));
  const hasCard = useShown(({ story }) => story?.submission !== undefined);
  const request = useRequest(actor);
  const stages = request?.stages ?? NO_STAGES;
  const stagesReached = useStagesReached();
  const isReached = useIsReached('stages', useIsStageReached('store') || request !== undefined);
  // A slide names the stages only while a request passes them.
  const hasStages = useViewRules((rules) => rules.isSlide) ? request !== undefined : isReached;

  // A refusal stays marked after its message has gone, for as long as the rail shows it.
  const refusedAt = useFrame()?.rail.failure?.refusedAt;
  const outcomeAt = (phase: RequestPhase): ReturnType<typeof outcomeOf> => {
    if (PHASES.indexOf(phase) >= stagesReached) return undefined;
    return !request && !isDetailed && phase === refusedAt ? 'refused' : outcomeOf(phase, stages);
  };
  return (
    <Card
      actor={actor}
      title={t('name.kube-apiserver')}
      hint={t('apiserver.hint')}
      purpose={request && isDetailed ? <RequestLine {...request} /> : !hasCard && t('purpose.kube-apiserver')}
      aside={isDetailed && !request && <span title={t('apiserver.objectsHint')}>{t('apiserver.objects', { count: objects })}</span>}
    >
      <ol
        className={styles['stages']}
        aria-label={t('apiserver.stations')}
        data-slow={hasCard || undefined}
        data-secondary={!hasStages || undefined}
      >
        {PHASES.map((phase, order) => (
          <li
            key={phase}
            data-outcome={outcomeAt(phase)}
            data-tone={OUTCOME_TONES[outcomeAt(phase) ?? '']}
            data-testid={`api-stage-${phase}`}
            style={{ '--order': order } as CSSProperties}
          >
            <PhaseButton phase={phase} stages={stages} />
          </li>
        ))}
      </ol>
    </Card>
  );
}

/** Names the request, and the stage that decided it. */
function RequestLine({ messageId, stages }: Request): React.JSX.Element {
  const { t } = useTranslation('stage');
  const label = useShown((state) => state.marks.byId(messageId)?.label);
  const decisive =
    stages.find(({ outcome }) => outcome === 'refused' || outcome === 'waiting') ?? stages.findLast((stage) => stage.outcome === 'changed');
  return (
    <>
      {label && (
        <button type="button" className={styles['current']} onClick={() => inspectMessage(messageId)}>
          {label}
        </button>
      )}{' '}
      {decisive && t(`apiserver.note.${noteOf(decisive)}`, { stage: t(`apiserver.stage.${decisive.stage}`) })}
    </>
  );
}

function noteOf({ stage, outcome, code }: StageOutcome): 'missing' | 'refused' | 'waiting' | 'stored' | 'changed' {
  if (code === 'NotFound') return 'missing';
  if (outcome === 'refused' || outcome === 'waiting') return outcome;
  return stage === 'etcd' ? 'stored' : 'changed';
}

interface PhaseButtonProps {
  readonly phase: RequestPhase;
  /** All stages of the request. */
  readonly stages: readonly StageOutcome[];
}

/** Explains a phase on hover, focus and tap, and lists what its finer stages did to the request on screen. */
const PhaseButton = memo(function PhaseButton({ phase, stages }: PhaseButtonProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const isNew = useViewRules(({ newComponents }) => newComponents.includes('kube-apiserver'));
  const [open, setOpen] = useState(false);
  const onClick = (event: React.MouseEvent): void => {
    // Open the tooltip explicitly, because a click would close it and a touch screen has no hover.
    event.preventDefault();
    setOpen(true);
  };
  return (
    <Tooltip.Root open={open} onOpenChange={setOpen}>
      <Tooltip.Trigger onClick={onClick}>{t(`apiserver.${isNew ? 'phaseJob' : 'phaseName'}.${phase}`)}</Tooltip.Trigger>
      <Tooltip.Portal container={overlays()}>
        <Tooltip.Content className={tooltip['tooltip']} side="bottom" sideOffset={6} collisionPadding={8}>
          <p>{t(`apiserver.phase.${phase}`)}</p>
          {stagesIn(phase, stages).map(({ stage, outcome }) => (
            <p key={stage}>
              <b>{t(`apiserver.stage.${stage}`)}</b> {t(`apiserver.outcome.${outcome}`)}
            </p>
          ))}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
});
