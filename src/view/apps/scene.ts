// Lays out the Apps view: one group for each namespace, one band for each workload, and five fixed columns.
import type { AppObject, AppsAnswer } from '../../protocol/index.ts';
import { BandLayout, LINK_GAP, type LayoutContext } from './band-layout.ts';
import { type Band, LinkIndex, bandsOf, operatesWorkload } from './bands.ts';
import { type Edge, edgesOf } from './edges.ts';
import {
  type Box,
  COLUMN,
  type Card,
  type Format,
  GAP,
  LINE_HEIGHT,
  MARGIN,
  PADDING,
  SHORT_HEIGHT,
  TWO_COLUMNS_BELOW,
  cardHeight,
  columnsFor,
  twoColumnsFor,
} from './geometry.ts';

import { placePods } from './pod-layout.ts';

export interface Scene {
  readonly width: number;
  readonly height: number;
  /** The namespace is empty for cluster-wide objects. */
  readonly groups: readonly { readonly namespace: string; readonly box: Box; readonly isEmpty: boolean }[];
  /** The room for each workload's pods. */
  readonly frames: readonly { readonly id: string; readonly box: Box; readonly workload: string; readonly isEmpty: boolean }[];
  readonly cards: readonly Card[];
  readonly edges: readonly Edge[];
}

interface Viewport {
  readonly width: number;
  readonly height: number;
  readonly isPortrait?: boolean;
  readonly isTouch?: boolean;
}

const GROUP_HEADER = { pointer: 30, touch: 52 } as const;
const BAND_GAP = 16;
/** The maximum number of empty ReplicaSets to draw. Older ones appear only in the list. */
const MAX_RETIRED = 2;
/** The height reserved for the namespace's title and the charts. */
const OTHER_HEIGHT = 200;

/** Places the ReplicaSets of a Deployment or the Jobs of a CronJob. */
function placeManagers(layout: BandLayout): void {
  const managers = layout
    .remaining(({ role, missing }) => role === 'owner' && !missing)
    .toSorted((a, b) => (a.controller?.revision?.number ?? 0) - (b.controller?.revision?.number ?? 0));
  const retired = managers.filter(
    (each) => each.outdated && each.controller?.plannedPods === 0 && layout.context.index.targets(each, 'owns').length === 0,
  );
  for (const manager of managers) {
    if (retired.slice(0, -MAX_RETIRED).includes(manager)) layout.omit(manager);
    else {
      const y = Math.max(layout.top + 5, layout.nextY(COLUMN.manager));
      const isLine = retired.includes(manager) && !layout.context.isTouch;
      const box = { ...layout.span(COLUMN.manager), y, height: isLine ? LINE_HEIGHT : SHORT_HEIGHT };
      layout.addObject(manager, isLine ? 'line' : 'short', box);
    }
  }
}

function placeWide(layout: BandLayout, object: AppObject): void {
  const span = layout.span(COLUMN.pod, COLUMN.owner);
  const height = object.role === 'owner' ? SHORT_HEIGHT : cardHeight(object, span.width, layout.context);
  layout.addObject(object, 'wide', { ...span, y: layout.nextY(COLUMN.pod, COLUMN.owner), height }, LINK_GAP);
}

function layOutBand(band: Band, context: LayoutContext, top: number): BandLayout {
  const layout = new BandLayout(band, context, top);
  const { root } = band;
  for (const owner of layout.remaining((object) => operatesWorkload(object, context.index))) placeWide(layout, owner);
  if (root?.controller?.ordinals) placeWide(layout, root);
  else if (root?.role === 'owner') layout.stack(root, COLUMN.owner);
  const placeServices = (): void => {
    for (const object of layout.remaining(({ role }) => role === 'entry' || role === 'service'))
      layout.stack(object, object.role === 'entry' ? COLUMN.entry : COLUMN.service);
  };
  // Where Services share the column of the pods, traffic comes from above.
  if (layout.span(COLUMN.service).width > 0 && layout.span(COLUMN.service).x === layout.span(COLUMN.pod).x) placeServices();
  if (root) placePods(layout, root);
  placeManagers(layout);
  const stackAll = (column: number, test: (object: AppObject) => boolean): void => {
    for (const object of layout.remaining(test)) layout.stack(object, column);
  };
  placeServices();
  stackAll(COLUMN.pod, ({ role }) => role === 'pod');
  stackAll(COLUMN.owner, ({ role }) => role === 'owner');
  const governed = layout.remaining(({ role }) => role === 'policy');
  for (const policy of governed) layout.stack(policy, band.members.some(({ role }) => role === 'owner') ? COLUMN.owner : COLUMN.manager);
  for (const quota of layout.remaining(({ role }) => role === 'quota')) placeWide(layout, quota);
  // Chains start with the objects that no other object in the band uses.
  const isStart = (object: AppObject): boolean =>
    context.index.sources(object, 'uses').every((source) => layout.isPlaced(source) || !band.members.includes(source));
  for (const object of [...layout.remaining(isStart), ...band.members]) if (!layout.isPlaced(object)) layout.stackChain(object, COLUMN.pod);
  return layout;
}

const SINGLE_ROLES = new Set(['config', 'role', 'volume', 'other']);
const SINGLE_COLUMNS = [COLUMN.pod, COLUMN.manager, COLUMN.owner];

/** Returns the only object of a band if it may share its row with others. */
function singleOf({ members }: Band): AppObject | undefined {
  return members.length === 1 && SINGLE_ROLES.has(members[0]?.role ?? '') ? members[0] : undefined;
}

function layOutGroup(bands: readonly Band[], context: LayoutContext, top: number): readonly BandLayout[] {
  const layouts: BandLayout[] = [];
  for (const band of bands) {
    const last = layouts.at(-1);
    const single = singleOf(band);
    const column = last && singleOf(last.band) && SINGLE_COLUMNS[last.cards.length];
    if (single && column && last.nextY(column) === last.top) last.stack(single, column);
    else layouts.push(layOutBand(band, context, last ? last.bottom + BAND_GAP : top));
  }
  return layouts;
}

/** Lists the namespaces in the order in which the user began to use them. Cluster-wide objects come last. */
function namespacesOf({ namespaces }: AppsAnswer, bands: readonly Band[]): readonly string[] {
  const used = bands.map(({ namespace, root, members }) => ({
    name: namespace,
    order: (members.find(({ role }) => role === 'owner') ?? root ?? members[0])?.order ?? 0,
  }));
  const names = new Set([...namespaces, ...used].sort((a, b) => a.order - b.order).map(({ name }) => name));
  return names.delete('') ? [...names, ''] : [...names];
}

function framesOf({ frame, band, workload, cards }: BandLayout): Scene['frames'] {
  const isEmpty = !band.members.some(({ role }) => role === 'pod') && !cards.some(({ shape }) => shape === 'vacancy' || shape === 'grid');
  return frame && band.root ? [{ id: band.root.key, box: frame, workload, isEmpty }] : [];
}

/**
 * Lays out the graph for a viewport. The scene may be larger than the viewport; text is never shrunk to fit.
 * @param format words a phrase, to estimate how many lines it takes
 */
export function sceneOf(graph: AppsAnswer, viewport: Viewport, format: Format): Scene {
  const index = new LinkIndex(graph);
  const bands = bandsOf(graph, index);
  const hasServices = graph.objects.some(({ role }) => role === 'entry' || role === 'service');
  const { isPortrait = false, isTouch = false } = viewport;
  const header = GROUP_HEADER[isTouch ? 'touch' : 'pointer'];
  const columns =
    isPortrait && viewport.width < TWO_COLUMNS_BELOW ? twoColumnsFor(viewport.width) : columnsFor(viewport.width, hasServices);
  const maxRows = Math.min(8, Math.max(4, Math.floor((viewport.height - OTHER_HEIGHT) / (SHORT_HEIGHT + GAP))));
  const right = Math.max(viewport.width - MARGIN, ...columns.map(({ x, width }) => x + width + PADDING));
  const layouts: BandLayout[] = [];
  let y = MARGIN;
  const groups = namespacesOf(graph, bands).map((namespace) => {
    const own = bands.filter((band) => band.namespace === namespace);
    const placed = layOutGroup(own, { index, columns, format, maxRows, isTouch }, y + header);
    layouts.push(...placed);
    const box = { x: MARGIN, y, width: right - MARGIN, height: (placed.at(-1)?.bottom ?? y + header) + PADDING - y };
    y += box.height + MARGIN;
    return { namespace, box, isEmpty: own.length === 0 };
  });
  return {
    width: right + MARGIN,
    height: y,
    groups,
    frames: layouts.flatMap(framesOf),
    cards: layouts.flatMap(({ cards }) => cards),
    edges: edgesOf(graph.links, layouts, index),
  };
}
