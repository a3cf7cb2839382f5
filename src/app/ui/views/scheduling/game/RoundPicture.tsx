// The picture of a generated round. The answer is drawn on the question's cards, in room that the question keeps free.
import { useTranslation } from 'react-i18next';
import type { FoundAttempt, GameTopic } from '#protocol/index.ts';
import { isRightPick } from '#app/scenes/game/judge.ts';
import { type QuestionNode, type QuestionPod, questionNode, questionScene } from '#app/scenes/game/question.ts';
import type { DecisionFrame } from '#app/scenes/scheduling/scene.ts';
import { decidingScores } from '#app/scenes/scheduling/scores.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { Chip } from '#app/ui/diagram/Card.tsx';
import { Gauge } from '#app/ui/diagram/Gauge.tsx';
import { Machine } from '#app/ui/diagram/Machine.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import { Stamp } from '../picture/Stamp.tsx';
import { Tags, WaitingPod } from '../picture/Tags.tsx';
import game from './Game.module.css';
import styles from './Generated.module.css';

/** In a lower view, as on a projector, the cards are compact, so that the verdicts stay in sight. */
const SHORT_PX = 340;

interface Props {
  readonly topic: GameTopic;
  readonly found: FoundAttempt;
  readonly picked: readonly string[];
  /** The step of the answer. Undefined while the question is open. */
  readonly frame: DecisionFrame | undefined;
  readonly onPick: (name: string) => void;
}

interface NameProps {
  readonly round: Props;
  readonly name: string;
}

/** Marks a node or pod that the student has picked, and in the answer also says whether that was right. */
function PickMark({ round: { topic, found, frame }, name }: NameProps): React.JSX.Element {
  const { t } = useTranslation('game');
  if (!frame) return <Chip tone="now">{t(`generated.mark.${topic}`)}</Chip>;

  const isRight = isRightPick(topic, found, name);
  return (
    <Chip tone={isRight ? 'good' : 'bad'} data-testid={`game-choice-${name}`} data-right={isRight}>
      {t(isRight ? 'generated.choice.right' : 'generated.choice.wrong')}
    </Chip>
  );
}

function PickButton({ round: { picked, frame, onPick }, name }: NameProps): React.ReactNode {
  if (frame) return undefined;

  return (
    <button
      type="button"
      className={game['target']}
      aria-label={name}
      aria-pressed={picked.includes(name)}
      data-testid={`game-pick-${name}`}
      onClick={() => onPick(name)}
    />
  );
}

function Resident({ round, pod }: { readonly round: Props; readonly pod: QuestionPod }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { name, workload, requests, priority, role } = pod;
  const isPicked = round.picked.includes(name);
  return (
    <NamedPod
      size="line"
      className={styles['pod']}
      pod={{ name, workload, phase: 'Running' }}
      highlight={role && 'refused'}
      aside={isPicked && <PickMark round={round} name={name} />}
      data-victim={role === 'victim' || undefined}
      onDoubleClick={undefined}
    >
      <span className={styles['facts']}>
        {requests}
        {priority > 0 && <b>{t('picture.tag.priority', { text: priority })}</b>}
      </span>
      {round.topic === 'preempt' && <PickButton round={round} name={name} />}
    </NamedPod>
  );
}

function RoundNode({ round, card }: { readonly round: Props; readonly card: QuestionNode }): React.JSX.Element {
  const { t } = useTranslation('game');
  const { topic, picked, frame } = round;
  const scene = frame?.scene.find(({ node }) => node.name === card.name);
  const { name, tags, pods, gauges } = scene ? questionNode(scene) : card;

  return (
    <div className={styles['place']} data-testid={`game-node-${name}`} data-verdict={scene?.verdict}>
      <Machine
        name={name}
        state="ready"
        className={styles['node']}
        highlight={scene?.verdict === 'chosen' ? 'now' : undefined}
        aside={picked.includes(name) && <PickMark round={round} name={name} />}
      >
        <div className={styles['tags']}>
          <Tags tags={tags} />
        </div>
        {pods.map((pod) => (
          <Resident key={pod.name} round={round} pod={pod} />
        ))}
        <div className={styles['gauges']}>
          {gauges.map(({ resource, share, free, isShort }) => (
            <Gauge key={resource} className={styles['gauge']} share={share} tone={isShort ? 'bad' : 'soft'}>
              {t('generated.free', { amount: free })}
            </Gauge>
          ))}
        </div>
        {topic !== 'preempt' && <PickButton round={round} name={name} />}
      </Machine>
      <div className={styles['verdict']}>{frame && scene && <Stamp frame={frame} scene={scene} />}</div>
    </div>
  );
}

export function RoundPicture(round: Props): React.JSX.Element {
  const { t } = useTranslation('game');
  const { topic, found, frame } = round;
  const { waiting, nodes } = questionScene(found);
  const sizes = { '--parts': decidingScores(found.attempt).length } as React.CSSProperties;

  return (
    <Canvas label={t('title')} className={styles['question']}>
      {({ height }) => (
        <>
          <WaitingPod found={waiting} step={frame?.step} highlight={frame ? undefined : 'now'} style={{ margin: 0 }} />
          <div
            className={styles['nodes']}
            style={sizes}
            data-topic={topic}
            data-short={height < SHORT_PX || undefined}
            data-testid={frame ? 'game-solution' : undefined}
          >
            {nodes.map((card) => (
              <RoundNode key={card.name} round={round} card={card} />
            ))}
          </div>
        </>
      )}
    </Canvas>
  );
}
