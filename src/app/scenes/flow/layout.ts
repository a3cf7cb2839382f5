// Divides the available space into the two zones and a slot for each role. The result does not depend on the number of nodes, so the
// components stay where they are. Units are scene px, in which the smallest text is 12 px.
import type { ComponentRole } from '#protocol/index.ts';
import { clamp } from '../diagram/curve.ts';
import type { Box } from '../diagram/curve.ts';

/**
 * Every variant has the same three rows: the controller manager and the scheduler, then the API server, then etcd. `wide`: the client is on
 * the left. `narrow`: the client is above the control plane. `low`: the rows are close together, and the client is above them if the space
 * is also narrow.
 */
export type Variant = 'wide' | 'narrow' | 'low';

/** The size of the scene, and the viewport that shows all of it. */
export interface Frame {
  readonly variant: Variant;
  /** Whether the workers are below the control plane instead of beside it. The cards then use the `low` variant. */
  readonly isStacked?: boolean;
  /** Whether the control plane is left out, as for a real cluster. */
  readonly isNodesOnly?: boolean;
  readonly width: number;
  readonly height: number;
  readonly viewport: { readonly x: number; readonly y: number; readonly zoom: number };
}

export interface Layout {
  readonly controlPlane: Box;
  readonly workers: Box;
  /** The part of `workers` that the nodes share. */
  readonly nodeArea: Box;
  readonly titleHeight: number;
  /** The components of a role share its slot. */
  readonly slots: Readonly<Record<ComponentRole, Box>>;
  /** Whether the API server and etcd show their purpose beside their name instead of below it. */
  readonly isTight: boolean;
}

/** The variants in order of preference, with the minimum size of each. */
const VARIANTS = [
  { variant: 'wide', width: 820, height: 440 },
  { variant: 'narrow', width: 590, height: 450 },
  { variant: 'low', width: 590, height: 196 },
  { variant: 'low', width: 520, height: 230 },
] as const;
const LARGEST = { width: 1280, height: 820, zoom: 1.6 } as const;
/** Enlarges 12 px text to 18 px for a presenter, and to 24 px on a slide. */
const AUDIENCE_ZOOMS = { desk: 1, presenter: 1.5, backRow: 2 } as const;
export type Audience = keyof typeof AUDIENCE_ZOOMS;
/** Below this the scene is panned instead of shrunk. */
const SMALLEST_ZOOM = 0.75;

/** The minimum size of the stacked layout, and the width below which it is used. */
const STACKED = { width: 350, height: 366, below: 590 } as const;
/** The height of a stacked layout above its workers, if the control plane has three machines. */
const MACHINES_HEIGHT = 216;
const TABLET = { width: 640, height: 450 } as const;

/** Fills a portrait space. A phone stacks the zones, and a tablet enlarges the narrow variant. */
export function portraitFrameFor(width: number, height: number): Frame {
  const isStacked = width < STACKED.below;
  const least = isStacked ? STACKED : TABLET;
  const zoom = clamp(Math.min(width / least.width, height / least.height), SMALLEST_ZOOM, isStacked ? 1 : LARGEST.zoom);
  return {
    variant: isStacked ? 'low' : 'narrow',
    isStacked,
    width: Math.max(least.width, Math.floor(width / zoom)),
    height: Math.max(least.height, Math.floor(height / zoom)),
    viewport: { x: 0, y: 0, zoom },
  };
}

/** Chooses the variant that keeps text largest in a space of `width` × `height` screen px. */
export function frameFor(width: number, height: number, audience: Audience): Frame {
  // Text keeps its size on a large screen, as in the other views.
  const wanted = AUDIENCE_ZOOMS[audience];
  // In a tall space the low variant would be a row of thin columns.
  const suitable = VARIANTS.filter(({ variant }) => variant !== 'low' || height < width);
  const best = suitable
    .map((each) => ({ ...each, zoom: Math.min(wanted, width / each.width, height / each.height) }))
    .reduce((a, b) => (b.zoom > a.zoom ? b : a));
  const zoom = Math.max(SMALLEST_ZOOM, best.zoom);
  const size = {
    width: clamp(Math.floor(width / zoom), best.width, LARGEST.width),
    height: clamp(Math.floor(height / zoom), best.height, LARGEST.height),
  };
  const margin = (space: number, used: number): number => Math.max(0, Math.floor((space - used * zoom) / 2));
  return { variant: best.variant, ...size, viewport: { x: margin(width, size.width), y: margin(height, size.height), zoom } };
}

/** A control plane with three machines gets more of the space. */
export function layoutFor(frame: Frame, hasMachines = false): Layout {
  if (frame.isNodesOnly) return nodesOnlyLayout(frame);
  if (frame.isStacked)
    return stackedLayout(frame, hasMachines ? frame.height - MACHINES_HEIGHT : Math.max(190, Math.round(frame.height * 0.5)));
  return frame.variant === 'low' ? lowLayout(frame, hasMachines ? 0.66 : 0.59) : tallLayout(frame, hasMachines ? 0.6 : undefined);
}

function nodesOnlyLayout(frame: Frame): Layout {
  const [edge, titleHeight] = [12, 36];
  const workers = { x: edge, y: edge, width: frame.width - 2 * edge, height: frame.height - 2 * edge };
  return { ...tallLayout(frame), workers, nodeArea: inside(workers, edge, titleHeight), titleHeight };
}

/** Splits `area` into the two zones with a gutter between them. */
function zonesIn(area: Box, gutter: number, share: number): Pick<Layout, 'controlPlane' | 'workers'> {
  const width = Math.round((area.width - gutter) * share);
  return { controlPlane: { ...area, width }, workers: { ...area, x: area.x + width + gutter, width: area.width - width - gutter } };
}

export function inside({ x, y, width, height }: Box, padding: number, title: number): Box {
  return { x: x + padding, y: y + title, width: width - 2 * padding, height: height - title - padding };
}

const CHIP = { width: 84, wide: 108, height: 22 } as const;

function tallLayout({ variant, width, height }: Frame, share = 0.55): Layout {
  const isNarrow = variant === 'narrow';
  const edge = isNarrow ? 8 : 12;
  const clientWidth = width < 940 ? 84 : 96;
  const [left, top] = isNarrow ? [edge, edge + 42] : [edge + clientWidth + 22, edge];
  const area = { x: left, y: top, width: width - edge - left, height: height - edge - top };
  const zones = zonesIn(area, clamp(Math.round(width * 0.056), 32, 72), share);
  const isShort = area.height < 540;
  const isTight = isNarrow ? isShort : area.height < 490;
  const [padding, titleHeight, gap] = [isNarrow ? 8 : 12, isTight ? 26 : 32, isShort ? 34 : 44];
  const inner = inside(zones.controlPlane, padding, titleHeight);
  const control = { ...inner, height: inner.height < 400 ? 98 : 106 };
  const api = { ...inner, y: control.y + control.height + gap, height: isTight ? 64 : 92 };
  const storeTop = api.y + api.height + gap;
  const chipTop = storeTop - CHIP.height - 6;
  const client = isNarrow
    ? { x: inner.x + inner.width / 2 - 70, y: edge, width: 140, height: 30 }
    : { x: edge, y: api.y + api.height / 2 - 42, width: clientWidth, height: 84 };
  return {
    ...zones,
    nodeArea: inside(zones.workers, padding, titleHeight),
    titleHeight,
    isTight,
    slots: {
      client,
      control,
      api,
      store: { ...inner, y: storeTop, height: inner.y + inner.height - storeTop },
      addon: { x: inner.x, y: chipTop, width: CHIP.width, height: CHIP.height },
      occasional: { x: inner.x + inner.width - CHIP.wide, y: chipTop, width: CHIP.wide, height: CHIP.height },
      external: isNarrow ? { ...client, x: client.x + client.width + 24, width: 92 } : { ...client, y: top, height: 36 },
    },
  };
}

/** The heights of the rows of a low control plane, at the least and at the most of its own height. etcd takes the rest. */
const LOW_ROWS = { least: { height: 132, control: 32, api: 42, gap: 7 }, most: { height: 280, control: 62, api: 52, gap: 18 } } as const;
/** The room beside a card through which a route passes it. */
export const PASSAGE = 10;

type PlaneSlots = Pick<Layout['slots'], 'control' | 'api' | 'store' | 'addon' | 'occasional'>;

/**
 * Places the rows of a low control plane. Its two chips are beside the title, and their routes pass the first row.
 *
 *     Title          [occasional]   [addon]
 *     [ controllers ] | [ scheduler ]    |
 *     [            API server             ]
 *     [               etcd                ]
 */
function lowRowsIn(inner: Box, titleTop: number): PlaneSlots {
  const { least, most } = LOW_ROWS;
  const share = clamp((inner.height - least.height) / (most.height - least.height), 0, 1);
  const heightOf = (row: keyof typeof least): number => Math.round(least[row] + (most[row] - least[row]) * share);

  const control = { ...inner, width: inner.width - PASSAGE, height: heightOf('control') };
  const api = { ...inner, y: control.y + control.height + heightOf('gap'), height: heightOf('api') };
  const storeTop = api.y + api.height + heightOf('gap');
  const store = { ...inner, y: storeTop, height: inner.y + inner.height - storeTop };

  const chip = { y: titleTop + 1, height: 17 };
  const addon = { ...chip, x: inner.x + inner.width - CHIP.width, width: CHIP.width };
  const occasionalLeft = Math.min(control.x + control.width / 2 - PASSAGE, addon.x - CHIP.wide - 4);
  return { control, api, store, addon, occasional: { ...chip, x: occasionalLeft, width: CHIP.wide } };
}

function lowLayout({ width, height }: Frame, share: number): Layout {
  const isRoomy = height >= 280 && width >= 720;
  const [edge, padding, titleHeight] = isRoomy ? [6, 6, 26] : [3, 5, 21];
  const clientWidth = width < 900 ? 60 : 84;
  const isClientAbove = width < 590;
  const [left, top] = isClientAbove ? [edge + 2 * PASSAGE, edge + 32] : [edge + clientWidth + 14, edge];
  const zones = zonesIn(
    { x: left, y: top, width: width - edge - left, height: height - edge - top },
    clamp(Math.round((width - 400) / 14), 18, 44),
    share,
  );

  const rows = lowRowsIn(inside(zones.controlPlane, padding, titleHeight), top);
  const client = isClientAbove ? { x: edge, y: edge, width: 70, height: 26 } : { ...rows.api, x: edge, width: clientWidth };
  const external = isClientAbove ? { ...client, x: client.x + 90, width: 92 } : { ...client, y: rows.store.y, height: 36 };
  return {
    ...zones,
    nodeArea: inside(zones.workers, padding, titleHeight),
    titleHeight,
    isTight: true,
    slots: { ...rows, client, external },
  };
}

/** The view's buttons take the corner above this. */
const STACKED_CLIENT_TOP = 90;

/** The workers are below the control plane. The API server's routes to them pass etcd on its left, and run down the left edge. */
function stackedLayout({ width, height }: Frame, workersHeight: number): Layout {
  const [edge, padding, titleHeight, lane, clientWidth] = [4, 5, 21, 10, 62];
  const left = edge + clientWidth + 8;
  const controlPlane = { x: left, y: edge, width: width - edge - left, height: height - workersHeight - lane - 2 * edge };
  const workers = { x: 22, y: height - edge - workersHeight, width: width - edge - 22, height: workersHeight };

  const rows = lowRowsIn(inside(controlPlane, padding, titleHeight), edge);
  const { api, store, occasional } = rows;
  return {
    controlPlane,
    workers,
    nodeArea: inside(workers, padding, titleHeight),
    titleHeight,
    isTight: true,
    slots: {
      ...rows,
      store: { ...store, x: store.x + PASSAGE, width: store.width - PASSAGE },
      client: { ...api, x: edge, y: Math.max(api.y, STACKED_CLIENT_TOP), width: clientWidth },
      external: { ...occasional, x: api.x + api.width - CHIP.wide, y: workers.y + 2 },
    },
  };
}
