// Lays out a control plane of three machines: the load balancer on top, the machines side by side, and below them what they share.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { MACHINE_NAMES } from '#lib/kubernetes/control-plane.ts';
import { between, centreOf, clamp, reversed, through } from '../diagram/curve.ts';
import type { Box, Curve } from '../diagram/curve.ts';
import type { Frame, Layout } from './layout.ts';

export interface MachinePart {
  readonly id: string;
  readonly box: Box;
}

export interface PlacedMachine {
  readonly name: string;
  readonly box: Box;
  /** From top to bottom, above the machine's plate. */
  readonly parts: readonly MachinePart[];
}

export interface MachinesLayout {
  readonly balancer: Box;
  readonly machines: readonly PlacedMachine[];
  readonly headHeight: number;
  /** Whether a component has room for its state in words below its name. */
  readonly hasTwoLines: boolean;
  readonly leases: Box;
  /** The pods without a node, and the objects in etcd. Each is left out if there is no room. */
  readonly pending: Box | undefined;
  readonly store: Box | undefined;
}

const KINDS = ['kube-controller-manager', 'kube-scheduler', 'kube-apiserver', 'etcd'];
const ROOMY = { padding: 8, balancer: 34, drop: 14, head: 24, part: 36, gap: 7, indent: 12, raft: 14, leases: 44, between: 8 } as const;
const TIGHT = { padding: 4, balancer: 21, drop: 4, head: 17, part: 18, gap: 2, indent: 7, raft: 8, leases: 21, between: 4 } as const;
type Sizes = Readonly<Record<keyof typeof ROOMY, number>>;
/** The controller manager's name takes a second line, of this height. */
const NAME_LINE = 11;
const LEASE_LINE = 10;
const machineHeight = ({ head, part, gap }: Sizes): number => gap + KINDS.length * (part + gap) + NAME_LINE + head;
const heightOf = (sizes: Sizes): number => sizes.balancer + sizes.drop + machineHeight(sizes) + sizes.raft + sizes.leases + sizes.padding;
/** The room on the right of a machine's first two components, through which the load balancer reaches the API server. */
const DROP_LANE = 6;
const PENDING_HEIGHT = 26;
const STORE_MIN_HEIGHT = 84;
/** The height of the strip at the bottom of the load balancer along which messages pass, clear of its text. */
const LANE = 8;

/** Interpolates between the tight and the roomy sizes to fill a height. */
function sizesFor(height: number, width: number): Sizes {
  const share = clamp((height - heightOf(TIGHT) - (width < 400 ? LEASE_LINE : 0)) / (heightOf(ROOMY) - heightOf(TIGHT)), 0, 1);
  const entries = Object.entries(TIGHT).map(([name, tight]) => [name, Math.floor(tight + (ROOMY[name as keyof Sizes] - tight) * share)]);
  const sizes = Object.fromEntries(entries) as Sizes;
  if (width >= 400) return sizes;

  // Narrow Leases take any spare height for a second line.
  const narrow = { ...sizes, padding: TIGHT.padding, indent: 9, between: TIGHT.between };
  return { ...narrow, leases: clamp(narrow.leases + height - heightOf(narrow), narrow.leases, Math.max(narrow.leases, 32)) };
}

function placeMachine(name: string, box: Box, { part, gap, indent }: Sizes): PlacedMachine {
  const edge = Math.min(gap, 4);
  const parts = KINDS.map((kind, row) => {
    const isServer = kind === 'kube-apiserver';
    const [left, right] = isServer ? [edge, edge] : [edge + indent, edge + DROP_LANE];
    const y = box.y + gap + row * (part + gap) + (row === 0 ? 0 : NAME_LINE);
    const height = part + (row === 0 ? NAME_LINE : 0);
    return { id: `${kind}/${name}`, box: { x: box.x + left, y, width: box.width - left - right, height } };
  });
  return { name, box, parts };
}

/** Returns the machines, and the slots that differ from those of a single control plane. */
export function withMachines(layout: Layout, { isStacked }: Frame): Layout & { readonly plane: MachinesLayout } {
  const { controlPlane: zone, titleHeight, slots } = layout;
  const sizes = sizesFor(zone.height - titleHeight, zone.width);
  const row = { x: zone.x + sizes.padding, width: zone.width - 2 * sizes.padding };
  const balancer = { ...row, y: zone.y + titleHeight, height: sizes.balancer };
  const top = balancer.y + balancer.height + sizes.drop;
  const [width, height] = [(row.width - 2 * sizes.between) / 3, machineHeight(sizes)];
  const machines = MACHINE_NAMES.map((name, i) =>
    placeMachine(name, { x: row.x + i * (width + sizes.between), y: top, width, height }, sizes),
  );
  const leases = { ...row, y: top + height + sizes.raft, height: sizes.leases };
  const below = leases.y + leases.height + 4;
  const left = zone.y + zone.height - sizes.padding - below;
  const pending = left >= PENDING_HEIGHT ? { ...row, y: below, height: PENDING_HEIGHT } : undefined;
  const storeHeight = left - PENDING_HEIGHT - 4;
  const store = storeHeight >= STORE_MIN_HEIGHT ? { ...row, y: below + PENDING_HEIGHT + 4, height: storeHeight } : undefined;
  const api = { ...row, y: balancer.y + balancer.height - LANE, height: LANE };
  const chip = { y: zone.y + (titleHeight - 17) / 2 - 1, height: 17 };
  const addon = { ...slots.addon, ...chip, x: row.x + row.width - slots.addon.width };
  const isBeside = slots.client.x < zone.x;
  // On a phone, the view's buttons take the place beside the load balancer.
  const client = isBeside && !isStacked ? { ...slots.client, y: centreOf(api).y - slots.client.height / 2 } : slots.client;
  return {
    ...layout,
    slots: {
      ...slots,
      api,
      store: store ?? leases,
      addon,
      occasional: { ...slots.occasional, ...chip, x: addon.x - slots.occasional.width - (isStacked ? 4 : 36) },
      client,
      external: isBeside && !isStacked ? { ...slots.external, y: client.y + client.height + 16 } : slots.external,
    },
    plane: { balancer, machines, headHeight: sizes.head, hasTwoLines: sizes.part >= 30, leases, pending, store },
  };
}

export function partOf({ machines }: MachinesLayout, actor: string): MachinePart | undefined {
  return machines.find(({ name }) => name === instanceOf(actor))?.parts.find(({ id }) => id === actor);
}

const dropXOf = (server: Box): number => server.x + server.width - DROP_LANE / 2;

/** Returns the route from the load balancer's lane down to an API server. It passes on the right of the components above that. */
export function dropTo(lane: Box, server: Box, fromX = dropXOf(server)): Curve {
  const [x, y] = [dropXOf(server), centreOf(lane).y];
  return through({ x: fromX, y }, { x, y }, { x, y: server.y });
}

/** Returns the route between two members of etcd. That between the outer machines passes below the middle one. */
function betweenPeers(plane: MachinesLayout, a: Box, b: Box): Curve {
  if (a.x > b.x) return reversed(betweenPeers(plane, b, a));

  const { machines, leases } = plane;
  const [start, end] = [
    { x: a.x + a.width, y: centreOf(a).y },
    { x: b.x, y: centreOf(b).y },
  ];
  const middle = machines.find(({ box }) => box.x > a.x && box.x + box.width < b.x)?.box;
  if (!middle) return through(start, end);

  const [left, right] = [middle.x - 2, middle.x + middle.width + 2];
  const y = (middle.y + middle.height + leases.y) / 2;
  return through(start, { ...start, x: left }, { x: left, y }, { x: right, y }, { ...end, x: right }, end);
}

/** Returns the route between two components on the machines. */
export function curveOnMachines(plane: MachinesLayout, a: MachinePart, b: MachinePart): Curve {
  if (kindOf(a.id) === kindOf(b.id)) return betweenPeers(plane, a.box, b.box);
  if (instanceOf(a.id) !== instanceOf(b.id)) return between(a.box, b.box);
  if (a.box.x > b.box.x) return reversed(curveOnMachines(plane, b, a));

  // The API server begins further left than the others, and its lines run along their left side.
  const [x, y] = [a.box.x + 3, centreOf(b.box).y];
  return through({ x, y: y < a.box.y ? a.box.y : a.box.y + a.box.height }, { x, y }, { x: b.box.x, y });
}
