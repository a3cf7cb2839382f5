import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { GameAnswer, GameTurn } from '#protocol/index.ts';
import { amountText } from '#app/scenes/scheduling/requests.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { NamedPod } from '#app/ui/diagram/NamedPod.tsx';
import { Button } from '#app/ui/kit/Button.tsx';
import { WaitingPod } from '../picture/Tags.tsx';
import { useWords } from '../words.ts';
import { Board } from './Board.tsx';
import { useMoveText } from './texts.ts';
import styles from './Game.module.css';

const DRAG_TYPE = 'application/x-wheelhouse-pod';

interface Props {
  readonly game: GameAnswer;
  readonly turn: GameTurn;
  readonly onMoves: (moves: readonly string[]) => void;
}

function Queue({ game, turn }: Omit<Props, 'onMoves'>): React.JSX.Element {
  const { t } = useTranslation('game');
  return (
    <div className={styles['queue']}>
      <div draggable data-no-pan data-testid="game-pod" onDragStart={(event) => event.dataTransfer.setData(DRAG_TYPE, 'pod')}>
        <WaitingPod found={turn} highlight="now" style={{ margin: 0 }} />
      </div>
      {game.queue.length > 1 && t('next')}
      {game.queue.slice(1).map(({ pod, requests: { cpu, memory } }) => {
        const status = `${amountText('cpu', cpu)} · ${amountText('memory', memory)}`;
        const { name = '' } = pod.metadata;
        return <NamedPod key={name} pod={{ name, workload: workloadOf(pod), phase: 'Pending', status }} onDoubleClick={undefined} />;
      })}
    </div>
  );
}

/** A drop target that covers a node card. It also accepts a click or a key press. */
function Target({ label, onPlace }: { readonly label: string; readonly onPlace: () => void }): React.JSX.Element {
  const [over, setOver] = useState(false);
  const onDragOver = (event: React.DragEvent): void => {
    if (!event.dataTransfer.types.includes(DRAG_TYPE)) return;
    event.preventDefault();
    setOver(true);
  };
  const onDrop = (event: React.DragEvent): void => {
    if (!event.dataTransfer.types.includes(DRAG_TYPE)) return;
    event.preventDefault();
    setOver(false);
    onPlace();
  };
  return (
    <button
      type="button"
      className={styles['target']}
      aria-label={label}
      data-over={over}
      onClick={onPlace}
      onDragOver={onDragOver}
      onDragLeave={() => setOver(false)}
      onDrop={onDrop}
    />
  );
}

function Feedback({ game, turn, refused }: Omit<Props, 'onMoves'> & { readonly refused: string | undefined }): React.ReactNode {
  const { t } = useTranslation('game');
  const words = useWords();
  const moveText = useMoveText();
  const pod = turn.pod.metadata.name ?? '';
  const last = game.student.moves.at(-1);
  if (refused === undefined) return last ? moveText(last) : t('ask', { pod });
  if (refused === '') return t('stillFits', { pod });
  return (
    <>
      <strong>{t('illegal', { pod, node: refused })}</strong>
      {turn.objections[refused]?.map(({ plugin, reason, collision }, i) => (
        <span key={i}>
          {' '}
          {(collision && words.collision(collision)) || reason} <small>{plugin}</small>
        </span>
      ))}
    </>
  );
}

/** Shows the queue and the nodes while there is a pod to place. */
export function Turn({ game, turn, onMoves }: Props): React.JSX.Element {
  const { t } = useTranslation('game');
  const [refusals, setRefusals] = useState<{ readonly turn: GameTurn; readonly nodes: readonly string[] }>();
  const tried = refusals?.turn === turn ? refusals.nodes : [];
  const moves = game.student.moves.map(({ node }) => node);
  const place = (node: string): void => {
    const feasible = Object.keys(turn.objections).filter((name) => turn.objections[name]?.length === 0);
    if (node === '' ? feasible.length === 0 : feasible.includes(node)) onMoves([...moves, node]);
    else setRefusals({ turn, nodes: [...tried, node] });
  };
  const pod = turn.pod.metadata.name ?? '';
  return (
    <>
      <Canvas label={t('title')} className={styles['stage']}>
        <Queue game={game} turn={turn} />
        <Board
          nodes={game.student.nodes}
          turn={turn}
          tried={tried}
          overlay={(node) => <Target label={t('place', { pod, node })} onPlace={() => place(node)} />}
        />
      </Canvas>
      <div className={styles['caption']}>
        <p aria-live="polite" data-testid="game-feedback">
          <Feedback game={game} turn={turn} refused={tried.at(-1)} />
        </p>
        <Button look="outlined" data-testid="game-skip" onClick={() => place('')}>
          {t('skip')}
        </Button>
        <Button unavailable={moves.length === 0} data-testid="game-undo" onClick={() => onMoves(moves.slice(0, -1))}>
          {t('undo')}
        </Button>
      </div>
    </>
  );
}
