import { useTranslation } from 'react-i18next';
import type { GameBoard } from '#protocol/index.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import { Board } from './Board.tsx';
import { useMoveText } from './texts.ts';
import styles from './Game.module.css';

interface Props {
  readonly student: GameBoard;
  readonly scheduler: GameBoard;
  readonly children: React.ReactNode;
}

const pendingPods = ({ moves }: GameBoard): readonly string[] => moves.filter(({ node }) => node === '').map(({ pod }) => pod);

/** Focuses the result, because the button that made the last move has been removed. */
const focusOnMount = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

function Side({ player, board }: { readonly player: 'student' | 'scheduler'; readonly board: GameBoard }): React.JSX.Element {
  const { t } = useTranslation('game');
  const [pending, all] = [pendingPods(board), board.moves.length];
  return (
    <div className={styles['side']} data-testid={`game-${player}`}>
      <h3>
        {t(player, { placed: all - pending.length, all })}{' '}
        {pending.length > 0 && <small>{t('pending', { pods: pending.join(', ') })}</small>}
      </h3>
      <Board nodes={board.nodes} />
    </div>
  );
}

/** The student's placement beside the scheduler's own. */
export function Result({ student, scheduler, children }: Props): React.JSX.Element {
  const { t } = useTranslation('game');
  const moveText = useMoveText();
  const lead = pendingPods(scheduler).length - pendingPods(student).length;
  return (
    <>
      <Canvas label={t('title')} className={styles['stage']}>
        <div className={styles['sides']}>
          <Side player="student" board={student} />
          <Side player="scheduler" board={scheduler} />
        </div>
        <ul>
          {student.moves
            .filter(({ node, behind }) => node === '' || behind > 0)
            .map((move) => (
              <li key={move.pod}>{moveText(move)}</li>
            ))}
        </ul>
      </Canvas>
      <div className={styles['caption']}>
        <p ref={focusOnMount} tabIndex={-1} data-testid="game-result">
          {t(`result.${lead > 0 ? 'more' : lead < 0 ? 'fewer' : 'same'}`)}
        </p>
        {children}
      </div>
    </>
  );
}
