import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { frameAt, leadingRule } from '#app/scenes/board/frame.ts';
import { Canvas } from '#app/ui/diagram/Canvas.tsx';
import type { Board } from '#protocol/board.ts';
import { BoardPicture } from './BoardPicture.tsx';
import styles from '../picture/Picture.module.css';

/** Fills its box with the last state of a board. */
export function StillBoard({ board }: { readonly board: Board }): React.JSX.Element {
  const { t } = useTranslation('board');
  const frame = useMemo(() => frameAt(board, Infinity, leadingRule(board)), [board]);
  const last = board.moves.length - 1;

  return (
    <Canvas label={t('label')} className={styles['scene']} isSecondary>
      {(room) => <BoardPicture board={board} step={{ first: last, last, isRun: false }} frame={frame} room={room} />}
    </Canvas>
  );
}
