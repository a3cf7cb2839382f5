// Which panels are open. Panels of other folders call these too: the stage opens the inspector, the timeline folds itself.
import { create } from 'zustand';
import { useScheduling } from '../../state/scheduling.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { SMALL_BELOW } from '../shared/useMediaQuery.ts';

/** What the folded editor leaves of itself, with the handle. */
const FOLDED_REM = 3.25;

interface LayoutStore {
  readonly editorFolded: boolean;
  readonly terminalOpen: boolean;
  /** The width that the editor's column was last asked to have, as a share of the page; dragging changes it too. */
  readonly editorWidth: { readonly percent: number } | undefined;
  readonly timelineFolded: boolean;
  readonly inspectorOpen: boolean;
  /** It lies over the page first; what it covers makes room for it a moment later. */
  readonly inspectorSettled: boolean;
  /** It is drawn from its first opening on, so that the first view does not wait for it. */
  readonly inspectorNeeded: boolean;
  readonly helpOpen: boolean;
  readonly searchOpen: boolean;
}

/** In a lower window the timeline's lanes would push the last node off the stage. */
const LANES_FROM_PX = 700;

/** As somebody left it; until they choose, as the window has room. */
function isTimelineKeptFolded(): boolean {
  const chosen = readStored('folded.timeline');
  return chosen === undefined ? globalThis.innerHeight < LANES_FROM_PX : chosen === 'yes';
}

export const useLayout = create<LayoutStore>()(() => ({
  editorFolded: readStored('folded.editor') === 'yes',
  terminalOpen: readStored('open.terminal') === 'yes',
  editorWidth: undefined,
  timelineFolded: isTimelineKeptFolded(),
  inspectorOpen: false,
  inspectorSettled: false,
  inspectorNeeded: false,
  helpOpen: false,
  searchOpen: false,
}));

type Borrower = 'audience' | 'decision' | 'inspector';
/** Who needs the editor's place for a while. It comes back when nobody does, unless somebody has moved it meanwhile. */
const borrowers = new Set<Borrower>();

export function foldEditor(folded: boolean): void {
  borrowers.clear();
  writeStored('folded.editor', folded ? 'yes' : undefined);
  useLayout.setState({ editorFolded: folded });
}

/** The terminal is a part of the editor's column, which comes back for it. */
export function showTerminal(open: boolean): void {
  writeStored('open.terminal', open ? 'yes' : undefined);
  useLayout.setState({ terminalOpen: open });
  if (open) foldEditor(false);
}

const EDITOR_PERCENT = 30;
/** Enough for the tables of kubectl. */
const WIDE_PERCENT = 55;
/** Gives the editor's column much room, or what it usually has. */
export function widenEditor(wide: boolean): void {
  useLayout.setState({ editorWidth: { percent: wide ? WIDE_PERCENT : EDITOR_PERCENT } });
}

/** Folded, the timeline keeps only its first strip, where the transport is. */
export function foldTimeline(folded: boolean): void {
  writeStored('folded.timeline', folded ? 'yes' : 'no');
  useLayout.setState({ timelineFolded: folded });
}

function borrowEditor(by: Borrower, wanted: boolean): void {
  if (wanted && (borrowers.size > 0 || !useLayout.getState().editorFolded)) borrowers.add(by);
  else if (wanted || !borrowers.delete(by)) return;
  useLayout.setState({ editorFolded: borrowers.size > 0 });
}

/** The stage needs so much to show all of itself in its smallest design, and a decision to show all columns of its tables. */
const [STAGE_REM, DECISION_REM] = [33.5, 50] as const;
/** A second click within this time means what the first one did, so nothing may have moved or covered it. */
const SECOND_CLICK_MS = 300;
let settling: ReturnType<typeof setTimeout> | undefined;

export function openInspector(): void {
  if (useLayout.getState().inspectorOpen) return;
  // Whoever asks from the editor's column goes on working there.
  const isAskedFromEditor = [PANEL_IDS.editor, PANEL_IDS.terminal].some((id) =>
    document.getElementById(id)?.contains(document.activeElement),
  );
  useLayout.setState({ inspectorOpen: true, inspectorNeeded: true });
  settling = setTimeout(() => {
    const { open, beside } = useScheduling.getState();
    const neededPx = open && beside ? besidePx() : (open ? DECISION_REM : STAGE_REM) * remPx();
    borrowEditor('inspector', !isAskedFromEditor && widthOf('stage') - widthOf('inspector') < neededPx);
    useLayout.setState({ inspectorSettled: true });
  }, SECOND_CLICK_MS);
}

export function closeInspector(): void {
  clearTimeout(settling);
  useLayout.setState({ inspectorOpen: false, inspectorSettled: false });
  borrowEditor('inspector', false);
}

export function showHelp(open: boolean): void {
  useLayout.setState({ helpOpen: open });
}

export function showSearch(open: boolean): void {
  useLayout.setState({ searchOpen: open });
}

/** What the stage needs for itself in presenter mode, in px of the window: with less, first the editor and then the timeline fold. */
const AUDIENCE_PX = { width: SMALL_BELOW, height: 1_200 } as const;
let timelineFoldedForAudience = false;
/** Presenter mode on a small screen keeps the room for what the audience looks at, and gives it back afterwards. */
export function makeRoomForAudience(presenter: boolean): void {
  borrowEditor('audience', presenter && globalThis.innerWidth < AUDIENCE_PX.width);
  const fold = presenter && globalThis.innerHeight < AUDIENCE_PX.height && !useLayout.getState().timelineFolded;
  if (fold || timelineFoldedForAudience) useLayout.setState({ timelineFolded: fold });
  timelineFoldedForAudience = fold;
}

/** Below this height a lesson, the stage and the timeline do not fit above each other. */
const LESSON_REM = 52;
/** The stage of a lesson keeps its room on a small screen: the timeline folds meanwhile. */
export function makeRoomForLesson(lesson: boolean): void {
  useLayout.setState({ timelineFolded: isTimelineKeptFolded() || (lesson && globalThis.innerHeight < LESSON_REM * remPx()) });
}

const remPx = (): number => Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
const widthOf = (panel: keyof typeof PANEL_IDS): number => document.getElementById(PANEL_IDS[panel])?.clientWidth ?? 0;

/** The stage needs 39 rem to show all of itself at ease, and a decision beside it as much again. */
const BESIDE_REM = 78;
export function besidePx(): number {
  return BESIDE_REM * remPx();
}

/** Whether the window is wide enough for the stage and a decision side by side once the editor is folded. */
export function hasRoomBeside(): boolean {
  return globalThis.innerWidth - FOLDED_REM * remPx() >= besidePx();
}

/** Folds the editor where the two would not fit beside it, and gives its place back when a decision is closed or alone. */
export function makeRoomBeside(beside: boolean): void {
  // What somebody has borrowed already comes back sooner than this is over.
  borrowEditor('decision', beside && (borrowers.size > 0 || widthOf('stage') < besidePx()));
}

/** A decision in the stage's place gets the editor's too where its tables would be cut; closing it gives the place back. */
export function makeRoomForDecision(): void {
  if (widthOf('stage') < DECISION_REM * remPx()) borrowEditor('decision', true);
}

export const PANEL_IDS = {
  lesson: 'panel-lesson',
  editor: 'panel-editor',
  terminal: 'panel-terminal',
  stage: 'panel-stage',
  narrator: 'panel-narrator',
  timeline: 'panel-timeline',
  inspector: 'panel-inspector',
} as const;

/** F6 reaches it too, because the text editor keeps the Tab key. */
export const TOP_BAR_ID = 'top-bar';

/** Where Esc always gets back to. */
export function focusStage(): void {
  document.getElementById(PANEL_IDS.stage)?.focus();
}
