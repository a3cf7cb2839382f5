// Places the pods of a band. Their frame fits as many pods as the workload may create, so a new pod does not shift the layout.
import type { AppObject } from '../../protocol/index.ts';
import type { BandLayout } from './band-layout.ts';
import { claimSlot } from './bands.ts';
import { type Box, CHIP_HEIGHT, COLUMN, GAP, GRID_CELL, GRID_HEADER, LINE_HEIGHT, SHORT_HEIGHT, TEXT_LINE } from './geometry.ts';

const INSET = 5;
const FRAME_GAP = 10;
const MAX_ORDINALS = 12;
/** Between two ordinals there is room for the partition line and its handle. */
const PARTITION_HEIGHT = 20;
const CLAIM_HEIGHT = 12 + 3 * TEXT_LINE;

function podBox(layout: BandLayout, y: number, height: number): Box {
  const { x, width } = layout.span(COLUMN.pod);
  return { x: x + INSET, y, width: width - 2 * INSET, height };
}

function closeFrame(layout: BandLayout, top: number, contentHeight: number): void {
  layout.frame = { ...layout.span(COLUMN.pod), y: top, height: contentHeight + 2 * INSET };
  layout.reserve(layout.frame, FRAME_GAP);
}

function placeGrid(layout: BandLayout, pods: readonly AppObject[], count: number): void {
  const top = layout.nextY(COLUMN.pod);
  const perRow = Math.floor((podBox(layout, 0, 0).width - 10) / GRID_CELL);
  const rows = Math.min(Math.ceil(count / perRow), 2 * layout.context.maxRows);
  const box = podBox(layout, top + INSET, 2 * GRID_HEADER + rows * GRID_CELL);
  layout.add({ id: `grid:${layout.band.root?.key}`, shape: 'grid', pods, capacity: rows * perRow, box, workload: layout.workload });
  closeFrame(layout, top, box.height);
}

type Slot = AppObject | { readonly label: string; readonly reason: 'waiting' | 'excluded' };

/** Gives each node of a DaemonSet one slot. A second pod on a node goes to the end. */
function slotsOf(root: AppObject, pods: readonly AppObject[]): readonly Slot[] {
  const nodes = root.controller?.nodes;
  if (!nodes) return pods;
  const slots = nodes.map(
    ({ name, eligible }): Slot => pods.find(({ node }) => node === name) ?? { label: name, reason: eligible ? 'waiting' : 'excluded' },
  );
  return [...slots, ...pods.filter((pod) => !slots.includes(pod))];
}

function placeList(layout: BandLayout, root: AppObject, pods: readonly AppObject[], count: number): void {
  const top = layout.nextY(COLUMN.pod);
  const { maxRows, isTouch } = layout.context;
  const labelsHeight = pods.some(({ labels }) => labels) ? CHIP_HEIGHT : 0;
  const height = count <= maxRows || isTouch ? SHORT_HEIGHT + labelsHeight : LINE_HEIGHT;
  const gap = height === LINE_HEIGHT ? 3 : GAP;
  const isRolling = root.kind === 'Deployment' && !isTouch;
  let y = top + INSET;
  for (const slot of slotsOf(root, pods)) {
    // During a rollout, a terminating pod shrinks to make room for its replacement.
    const box = podBox(layout, y, 'key' in slot && slot.terminating && isRolling ? LINE_HEIGHT : height);
    if ('key' in slot) layout.addObject(slot, box.height === LINE_HEIGHT ? 'line' : 'short', box);
    else layout.add({ id: `vacancy:${root.key}/${slot.label}`, shape: 'vacancy', ...slot, box, workload: layout.workload });
    y += box.height + gap;
  }
  const reserved = Math.max(1, count) * (height + gap) + (isRolling && count > 2 ? LINE_HEIGHT + gap : 0);
  closeFrame(layout, top, Math.max(reserved, y - top - INSET) - gap);
}

/** Draws one row for each ordinal: its pod, its claims and their volumes. Returns false if there are too many rows. */
function placeOrdinals(layout: BandLayout, set: AppObject, pods: readonly AppObject[]): boolean {
  const { ordinals, replicas = 0 } = set.controller ?? {};
  if (!ordinals) return false;
  const { start, partition, claimTemplates } = ordinals;
  const ordinalOf = ({ name }: AppObject): number => Number(name.slice(set.name.length + 1));
  const claims = layout.remaining((object) => claimSlot(object, set) !== undefined);
  const used = [...pods.map(ordinalOf), ...claims.map((claim) => claimSlot(claim, set)?.ordinal ?? 0)];
  const rows = Math.max(1, replicas, ...used.map((ordinal) => ordinal - start + 1));
  if (!(rows <= MAX_ORDINALS) || pods.some((pod) => ordinalOf(pod) < start)) return false;
  const top = layout.nextY(COLUMN.pod);
  // In a narrow view each volume is below its claim.
  const cardsPerClaim = layout.span(COLUMN.manager).x === layout.span(COLUMN.owner).x ? 2 : 1;
  const step = Math.max(SHORT_HEIGHT, claimTemplates.length * cardsPerClaim * (CLAIM_HEIGHT + GAP) - GAP) + PARTITION_HEIGHT;
  const { workload } = layout;
  for (let row = 0; row < rows; row++) {
    const y = top + row * step + PARTITION_HEIGHT;
    const box = podBox(layout, y + (claimTemplates.length > 0 ? INSET : 0), SHORT_HEIGHT);
    const pod = pods.find((each) => ordinalOf(each) === start + row);
    const label = `${set.name}-${start + row}`;
    const reason = row < replicas ? 'waiting' : 'scaledDown';
    if (pod) layout.addObject(pod, 'short', box);
    else layout.add({ id: `vacancy:${set.key}/${label}`, shape: 'vacancy', label, reason, box, workload });
    for (const claim of claims) if (claimSlot(claim, set)?.ordinal === start + row) layout.stackChain(claim, COLUMN.manager, y);
  }
  if (partition !== undefined) {
    const y = top + Math.min(partition, replicas) * step;
    const box = { ...layout.span(COLUMN.pod, COLUMN.owner), y, height: PARTITION_HEIGHT };
    layout.add({ id: `partition:${set.key}`, shape: 'partition', object: set, step, box, workload });
  }
  closeFrame(layout, top, rows * step + PARTITION_HEIGHT - 2 * INSET);
  return true;
}

export function placePods(layout: BandLayout, root: AppObject): void {
  const pods = layout.remaining(({ role, missing }) => role === 'pod' && !missing);
  if ((pods.length === 0 && !root.controller) || placeOrdinals(layout, root, pods)) return;
  const active = pods.filter(({ terminating }) => !terminating).length;
  const count = Math.max(root.controller?.plannedPods ?? 0, active, Math.ceil(pods.length / 2));
  if (count > 2 * layout.context.maxRows) placeGrid(layout, pods, Math.max(count, pods.length));
  else placeList(layout, root, pods, count);
}
