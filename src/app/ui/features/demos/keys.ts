// Handles the presenter's keys, and those of a presentation remote.
import { useLesson } from '#app/lessons/state.ts';
import { handKeysBack, isInFrame } from '#app/state/embed.ts';
import { setHands, useDemo } from '#app/state/demo.ts';
import { useLecture } from '#app/lectures/state.ts';
import { hasSeatClicker } from '#app/state/seat.ts';
import { useSheet } from '#app/state/sheet.ts';
import { useWorld } from '#app/state/store.ts';
import { canVoteAgain, optionsOf, secondVote, typeHands } from '#app/scenes/story/hands.ts';
import { deeperChapterAfter } from '#app/scenes/story/stops.ts';
import { isImeKey } from '../../kit/ime.ts';
import { usePreferences } from '../../kit/preferences.ts';
import { isTyping, listShortcuts } from '../../kit/shortcuts.ts';
import { currentChapters, currentCursor } from '../../actions/demos/chapters.ts';
import { clickerDirection } from '../../actions/demos/clicker-keys.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { currentActivity } from '../../actions/layout.ts';
import { blankScreen, showSpotlight, useDemoPanels } from '../../actions/demos/panels.ts';
import { goDeeper, nextStop, previousStop } from '../../actions/demos/clicker.ts';
import { hasStop, returnToDemo } from '../../actions/demos/present.ts';

listShortcuts([
  { group: 'demo', keys: ['PageDown', '→'], text: 'nextStop' },
  { group: 'demo', keys: ['PageUp', '←'], text: 'previousStop' },
  { group: 'demo', keys: ['F5'], text: 'fullScreen' },
  { group: 'demo', keys: ['.'], text: 'blank' },
  { group: 'demo', keys: ['R'], text: 'returnToDemo' },
  { group: 'demo', keys: ['S'], text: 'spotlight' },
  { group: 'demo', keys: ['A–D', '0–9'], text: 'hands' },
  { group: 'demo', keys: ['V'], text: 'voteAgain' },
  { group: 'demo', keys: ['G'], text: 'goDeeper' },
]);

const SCROLLED_PANELS = '#panel-inspector, #panel-terminal, #panel-lesson';

/** Whether PageDown and PageUp navigate the demo instead of scrolling the focused element. */
function takesPageKeys(target: Element | undefined): boolean {
  const { marks, prepared } = useDemo.getState().demo;
  if (!prepared && currentChapters().length === 0) return false;
  if (usePreferences.getState().presenter || target?.tagName === 'SELECT') return true;
  return !isTyping(target ?? null) && (marks.length > 0 || !target?.closest(SCROLLED_PANELS));
}

function pageAction(direction: 'next' | 'previous', target: Element | undefined): (() => unknown) | undefined {
  const move = direction === 'next' ? nextStop : previousStop;
  if (useLecture.getState().lecture && usePreferences.getState().presenter) return move;
  if (useViewRules.getState().isOwnSlide) return move;
  // A sheet that is being studied is scrolled.
  if (useSheet.getState().saved) return usePreferences.getState().presenter ? move : undefined;

  const isTaken = takesPageKeys(target);
  // A lesson is read, so its keys go on scrolling.
  const isClicker = isTaken || (!isTyping(target ?? null) && !target?.closest(SCROLLED_PANELS));
  if (isInFrame && isClicker && !useLesson.getState().lesson && !hasStop(direction)) return () => handKeysBack(direction);
  return isTaken ? move : undefined;
}

export function voteAgain(): void {
  const { hands } = useDemo.getState();
  const { index } = currentCursor();
  const given = hands[index];
  if (canVoteAgain(given)) setHands({ ...hands, [index]: secondVote(given, optionsOf(currentChapters()[index]?.mark)) });
}

/** Whether something has been prepared for the clicker. In the user's own cluster, the arrows step through playback. */
function hasPreparedStops(): boolean {
  if (useViewRules.getState().isOwnSlide) return true;
  return useLecture.getState().lecture !== undefined || useSheet.getState().saved !== undefined || useDemo.getState().demo.marks.length > 0;
}

/** A remote's play button sends F5 or Shift+F5. Ctrl+F5 and Ctrl+R still reload the page. */
function enterFullScreen(): void {
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
}

/** Handles F5 and the full stop. A blank screen returns at any key, which then does nothing else. Returns whether the key was taken. */
export function handleRoomKey(event: KeyboardEvent): boolean {
  const { key, target, repeat } = event;
  const { isBlank } = useDemoPanels.getState();
  const isTaken = isBlank || (key === 'F5' && !isInFrame) || (key === '.' && !isTyping(target));
  if (!isTaken || event.ctrlKey || event.metaKey || event.altKey || currentActivity() !== 'presenting') return false;

  event.preventDefault();
  event.stopPropagation();
  if (key === 'F5') enterFullScreen();
  if (!repeat) blankScreen(key === '.' && !isBlank);
  return true;
}

function actionOf(event: KeyboardEvent, target: Element | undefined): (() => unknown) | undefined {
  const { key } = event;
  const direction = clickerDirection(event);
  if (direction) return key.startsWith('Page') || hasPreparedStops() ? pageAction(direction, target) : undefined;
  if (isTyping(target ?? null)) return undefined;
  const { demo, stop } = useDemo.getState();
  if (key.toLowerCase() === 'r' && (stop || demo.prepared)) return returnToDemo;
  if (key.toLowerCase() === 'v' && stop?.phase === 'question' && !demo.prepared) return voteAgain;
  if (key.toLowerCase() === 'g' && !demo.prepared && deeperChapterAfter(currentChapters(), currentCursor())) return goDeeper;
  return key.toLowerCase() === 's' ? () => showSpotlight(!useDemoPanels.getState().spotlight) : undefined;
}

/** At a question with options, enters a key in the show of hands. Shift is allowed, because some layouts need it for digits. */
export function handleHandsKey(event: KeyboardEvent): void {
  const { demo, stop, hands } = useDemo.getState();
  if (stop?.phase !== 'question' || demo.prepared || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
  const { index, phase } = currentCursor();
  const typed = phase === 'question' && typeHands(hands[index], optionsOf(currentChapters()[index]?.mark), event.key);
  if (!typed) return;

  event.preventDefault();
  // A space between two counts must not reach playback, which would show the answer.
  if (event.key === ' ') event.stopPropagation();
  setHands({ ...hands, [index]: typed });
}

/** Listen in the capture phase, so that presenter mode takes the keys before the editor and the terminal do. */
export function handleDemoKey(event: KeyboardEvent): void {
  // Autofill sends keydown events without a key.
  if (!event.key || event.ctrlKey || event.metaKey || event.altKey || isImeKey(event) || handleRoomKey(event)) return;
  const target = event.target instanceof Element ? event.target : undefined;
  const { status, preview } = useWorld.getState();
  // The keys belong to the vote on a seat's next move.
  if (hasSeatClicker() && usePreferences.getState().presenter) return;
  // A lecture keeps the presses that come while its next demo opens.
  if ((status !== 'ready' && !useLecture.getState().lecture) || preview || target?.closest('[role=dialog], [role=menu]')) return;
  if (!isTyping(event.target)) handleHandsKey(event);
  const action = event.shiftKey ? undefined : actionOf(event, target);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat) action();
}
