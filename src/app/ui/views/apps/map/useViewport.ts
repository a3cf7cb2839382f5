// Fits the map into the view, and pans to the cards that matter if it is too large for that.
import { type Viewport, useReactFlow } from '@xyflow/react';
import { useEffect, useEffectEvent, useRef } from 'react';
import { useWorld } from '#app/state/store.ts';
import type { MapLayout } from '#app/scenes/apps/map/layout.ts';
import type { AppMap } from '#app/scenes/apps/map/map.ts';
import { type Size, scaleToFit } from '#app/scenes/apps/map/tiers.ts';
import { clamp } from '#app/scenes/diagram/curve.ts';
import { scrollToShow } from '#app/scenes/diagram/fit.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { useSelectedKey } from '../parts.tsx';

/** The free border around the map, in px of the view. */
export const MARGIN = 12;

const moveMs = (): number => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : 200);

const wholeZoom = (layout: Size, view: Size): number =>
  scaleToFit(layout, { width: view.width - 2 * MARGIN, height: view.height - 2 * MARGIN });

/** Centres the map, or shows its top left corner if it does not fit at the least zoom. */
function fittedViewport({ width, height }: Size, view: Size, least: number, most: number): Viewport {
  const zoom = clamp(wholeZoom({ width, height }, view), least, most);
  const start = (room: number, length: number): number => (length * zoom > room ? MARGIN : Math.round((room - length * zoom) / 2));
  return { x: start(view.width, width), y: start(view.height, height), zoom };
}

/** Returns the ids of the cards that the selection, a broken edge, the demo, the story or its outcome is about. */
function useSubjects({ cards, cardIds, edges }: AppMap): readonly string[] {
  const focus = useWorld(({ story }) => story?.focus);
  const demoSubject = useViewRules((rules) => rules.subjects);
  const named = useViewRules(({ frame }) => (frame?.result ? frame.caption.workloads : undefined));
  const selected = useSelectedKey();

  const broken = edges.find(({ state }) => state === 'broken');
  const ofOutcome = cards.filter((card) => card.type === 'workload' && named?.includes(card.root.workload)).map(({ id }) => id);
  const keys = [selected ?? '', ...(broken ? [broken.from, broken.to] : []), ...(demoSubject ?? focus ?? []), ...ofOutcome];
  return [...new Set(keys.flatMap((key) => cardIds.get(key) ?? []))];
}

interface ViewportControls {
  /** Shows the whole map, also if its text becomes small. */
  readonly showAll: () => void;
  /** Returns to readable text with the next layout. */
  readonly keepReadable: () => void;
  readonly showCards: (ids: readonly string[]) => void;
}

/** `scale` is the zoom at which the text has the same size as in the other views. */
export function useViewport(map: AppMap, layout: MapLayout | undefined, view: Size, scale: number): ViewportControls {
  const { getViewport, setViewport, viewportInitialized } = useReactFlow();
  const subjects = useSubjects(map);
  const isUnpanned = useViewRules((rules) => rules.isUnpanned);

  const panned = (from: Viewport, ids: readonly string[]): Viewport => {
    const { x, y, zoom } = from;
    const boxes = ids.flatMap((id) => layout?.boxes.get(id) ?? []);
    const isWhole = layout && x >= 0 && y >= 0 && x + layout.width * zoom <= view.width && y + layout.height * zoom <= view.height;
    if (boxes.length === 0 || isWhole) return from;

    const corner = scrollToShow(boxes, { x: -x / zoom, y: -y / zoom, width: view.width / zoom, height: view.height / zoom });
    return { x: -corner.x * zoom, y: -corner.y * zoom, zoom };
  };

  const target = useRef<Viewport>(undefined);
  const moveTo = (viewport: Viewport, duration = moveMs()): void => {
    target.current = viewport;
    void setViewport(viewport, { duration, interpolate: 'linear' }).then(() => {
      if (target.current === viewport) target.current = undefined;
    });
  };
  const showCards = (ids: readonly string[]): void => moveTo(panned(target.current ?? getViewport(), ids));

  const isPlaced = useRef(false);
  const wantsAll = useRef(false);
  const fit = useEffectEvent(() => {
    if (!layout || !viewportInitialized) return;

    // The top left corner of a large map may be empty, so it starts at its leftmost card.
    const [leftmost] = map.cards.toSorted((a, b) => (layout.boxes.get(a.id)?.x ?? 0) - (layout.boxes.get(b.id)?.x ?? 0));
    const shown = subjects.length === 0 && leftmost ? [leftmost.id] : subjects;
    // Where nobody pans, the text may go down to the size that it has outside presenter mode, if that shows the whole map.
    const showsAll = wantsAll.current || (isUnpanned && wholeZoom(layout, view) >= 1);
    const fitted = fittedViewport(layout, view, showsAll ? 0 : scale, scale);
    moveTo(panned(fitted, shown), isPlaced.current ? moveMs() : 0);
    isPlaced.current = true;
  });
  useEffect(() => fit(), [layout, viewportInitialized, isUnpanned]);

  const follow = useEffectEvent(() => isPlaced.current && subjects.length > 0 && showCards(subjects));
  const subjectIds = subjects.join();
  useEffect(() => void follow(), [subjectIds]);

  const showAll = (): void => {
    wantsAll.current = true;
    if (layout) moveTo(fittedViewport(layout, view, 0, scale));
  };
  const keepReadable = (): void => {
    wantsAll.current = false;
  };
  return { showCards, showAll, keepReadable };
}
