// The user's place on the board. It outlasts a visit to a decision.
import { create } from 'zustand';
import { RESULT_STEP, openScheduling } from './scheduling.ts';

interface BoardState {
  /** The index of the move that is shown. Undefined for the start of the latest action; any number beyond the last move for the result. */
  readonly step: number | undefined;
  /** The position of the action to which `step` belongs. Undefined until the board has loaded. */
  readonly action?: number | undefined;
  /** The first moves of the runs that are shown move by move. */
  readonly openRuns: readonly number[];
  /** The workload that the user has chosen, or ''. */
  readonly workload: string;
  /** The lanes of all moves are folded out. A placement is then one step, instead of opening into its decision. */
  readonly hasLanes: boolean;
  /** The move on screen, its workload, and the attempt that decided it. */
  readonly shown?: { readonly step: number; readonly workload: string; readonly pod: string; readonly messageId: number } | undefined;
}

const START: BoardState = { step: undefined, openRuns: [], workload: '', hasLanes: false };

export const useBoard = create<BoardState>(() => START);

export function openBoard(place: Partial<BoardState> = {}): void {
  useBoard.setState({ ...START, ...place }, true);
  openScheduling({ tab: 'board' });
}

export function addBoardParameters(parameters: URLSearchParams): void {
  const { shown, workload } = useBoard.getState();
  if (shown) parameters.set('step', String(shown.step + 1));
  if (workload) parameters.set('workload', workload);
}

export function openLinkedBoard(parameters: URLSearchParams): void {
  const step = Number.parseInt(parameters.get('step') ?? '') - 1;
  openBoard({ hasLanes: true, step: step >= 0 ? step : undefined, workload: parameters.get('workload') ?? '' });
}

/** Shows a move by its index, or the start of the latest action. */
export function showBoardStep(step: number | undefined): void {
  useBoard.setState({ step });
}

/** Notes the latest action. After an earlier one, the board goes to the result and folds its runs. */
export function showBoardAction(action: number): void {
  const known = useBoard.getState().action;
  if (known === undefined) useBoard.setState({ action });
  else if (known !== action) useBoard.setState({ action, step: RESULT_STEP, openRuns: [] });
}

/** Shows the run that begins with the move `first` move by move. */
export function unfoldRun(first: number): void {
  useBoard.setState(({ openRuns }) => ({ openRuns: [...openRuns, first] }));
}

export function chooseBoardWorkload(workload: string): void {
  useBoard.setState({ workload });
}

export function noteShownMove(shown: BoardState['shown']): void {
  useBoard.setState({ shown });
}

/** Keeps the board at the move on screen, so that a jump does not show a chapter's result before its moves. */
export function holdBoard(): void {
  useBoard.setState(({ shown }) => (shown ? { step: shown.step, action: undefined } : {}));
}
