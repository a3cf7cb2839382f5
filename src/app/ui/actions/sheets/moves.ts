// Puts a sheet's presses and clicks into the presenter's queue.
import { saveCluster, whenOpened } from '#app/state/clusters/open.ts';
import { enqueueMove, watchPresentationEnd } from '../demos/queue.ts';
import { reportFailure } from '../files/actions.ts';
import { type OpenSheet, changePlaying, currentSheet, whenSheetRead } from './current.ts';

/** Carries out a move once the sheet's cluster has opened, and saves the reader's progress. */
export function enqueueSheetMove(move: (open: OpenSheet) => Promise<void>): Promise<void> {
  const isOver = watchPresentationEnd();
  changePlaying(({ pendingMoves }) => ({ pendingMoves: pendingMoves + 1 }));

  return enqueueMove(async () => {
    await Promise.all([whenOpened(), whenSheetRead()]);
    const open = currentSheet();
    if (!open || isOver()) return;

    await move(open);
    await saveCluster('content');
  })
    .catch(reportFailure)
    .finally(() => changePlaying(({ pendingMoves }) => ({ pendingMoves: pendingMoves - 1 })));
}
