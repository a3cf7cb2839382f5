// Lays out the Network view: a column for each node, with its pods above its bridge, rules and network card.
import { isBuiltInWorkload } from '#lib/kubernetes/workload.ts';
import type { NetworkNode, PathPod, PodSummary, RequestPath, Station } from '#protocol/index.ts';
import { type Box, clamp } from '../diagram/curve.ts';
import { leastPodName } from '../diagram/names.ts';
import { textWidth } from '../diagram/text-width.ts';

export interface PlacedPod extends Box, Omit<PathPod, 'role'> {
  /** Undefined for a pod that the request has nothing to do with. */
  readonly role: PathPod['role'] | undefined;
  /** Undefined if the pod does not exist at the playhead. */
  readonly pod: PodSummary | undefined;
}

export interface NodeColumn extends Box {
  readonly node: NetworkNode;
  readonly pods: readonly PlacedPod[];
  readonly hiddenPods: number;
  readonly bridge: Box;
  readonly rules: Box;
  readonly uplink: Box;
  /** The x of the lines on which packets travel down and up. */
  readonly lanes: { readonly down: number; readonly up: number };
}

const EXTERNALS = ['outside', 'balancer', 'internet', 'apiserver'] as const;
export interface ExternalBox extends Box {
  readonly kind: (typeof EXTERNALS)[number];
}

export interface NetworkScene {
  readonly width: number;
  readonly height: number;
  readonly columns: readonly NodeColumn[];
  readonly hiddenNodes: number;
  /** The number of the Service's pods that could have been picked and are not drawn. */
  readonly hiddenCandidates: number;
  /** The y of the network between the nodes. */
  readonly wireY: number;
  readonly externals: readonly ExternalBox[];
}

export interface SceneInput {
  readonly nodes: readonly NetworkNode[];
  readonly path: RequestPath | undefined;
  readonly podsByNode: ReadonlyMap<string, readonly PodSummary[]>;
  readonly showSystem: boolean;
  readonly width: number;
  readonly height: number;
}

export const TOP = 8;
const COLUMN_MIN = 164;
const COLUMN_MAX = 230;
/** The width of everything beside a pod's name in its column, and of its share. */
const BESIDE_NAME = 104;
const SHARE = 34;
const COLUMN_GAP = 10;
/** The room above the pods, and the height of the plate at the bottom. */
const HEADROOM = 8;
const PLATE = 24;
const ROW = 48;
const CARD = 43;
const ROWS_MAX = 4;
const BRIDGE = 24;
const RULES = 42;
const UPLINK = 40;
const EXTERNAL = 24;
const WIRE_LABEL = 24;

export function sceneOf(input: SceneInput): NetworkScene {
  const { nodes, path, width, height } = input;
  const shown = chooseNodes(input);
  const lists = shown.map(({ name }) => podsOn(name, input));
  const kinds = EXTERNALS.filter((kind) => path?.hops.some(({ stations }) => stations.some((each) => each.kind === kind)));
  const fixed = TOP + HEADROOM + PLATE + BRIDGE + RULES + UPLINK + WIRE_LABEL + (kinds.length > 0 ? EXTERNAL : 0);
  const involved = Math.max(1, ...lists.map((pods) => pods.filter(({ role }) => role !== undefined).length));
  const needed = Math.min(ROWS_MAX, involved);
  const fitting = Math.min(ROWS_MAX, Math.floor((height - fixed - 20) / ROW), Math.max(...lists.map((pods) => pods.length)));
  const rows = Math.max(needed, fitting);
  const gap = Math.max(4, Math.min(12, Math.floor((height - fixed - rows * ROW) / 5)));
  const wished = lists.map((pods) => widthFor(pods.slice(0, rows)));
  const share = Math.floor((width + COLUMN_GAP) / shown.length) - COLUMN_GAP;
  const widths = spanOf(wished) <= width ? wished : wished.map((each) => clamp(share, COLUMN_MIN, each));
  const spare = Math.max(0, (width - spanOf(widths)) / Math.max(1, shown.length));
  const grown = widths.map((each) => Math.max(each, Math.min(COLUMN_MAX, Math.floor(each + spare))));
  const columns = shown.map((node, i) =>
    columnOf(node, lists[i] ?? [], { x: spanOf([...grown.slice(0, i), 0]), width: grown[i] ?? 0, rows, gap }),
  );
  const wireY = TOP + (columns[0]?.height ?? 0) + gap + 4;
  const externalWidth = 104;
  const externals = kinds.map((kind, i) => ({
    kind,
    x: i * (externalWidth + 32),
    y: wireY + WIRE_LABEL,
    width: externalWidth,
    height: EXTERNAL,
  }));
  const bottom = wireY + WIRE_LABEL + (kinds.length > 0 ? EXTERNAL : 0);
  return {
    width: Math.max(2 * COLUMN_MIN, spanOf(grown)),
    height: bottom,
    columns,
    hiddenNodes: nodes.length - shown.length,
    hiddenCandidates: countCandidates(path?.pods ?? []) - countCandidates(columns.flatMap(({ pods }) => pods)),
    wireY,
    externals,
  };
}

const spanOf = (widths: readonly number[]): number => widths.reduce((sum, each) => sum + each + COLUMN_GAP, -COLUMN_GAP);
const countCandidates = (pods: readonly Pick<ListedPod, 'role'>[]): number => pods.filter(({ role }) => role === 'candidate').length;
const widthFor = (pods: readonly ListedPod[]): number =>
  Math.max(COLUMN_MIN, ...pods.map(({ name, share }) => Math.ceil(BESIDE_NAME + textWidth(leastPodName(name)) + (share ? SHARE : 0))));

const nodeOf = (station: Station): readonly string[] => ('node' in station ? [station.node] : []);

/** Chooses every node that the packet passes, then as many others as fit. Those involved in the request come first, and columns narrow for them. */
function chooseNodes(input: SceneInput): readonly NetworkNode[] {
  const { nodes, path, width } = input;
  const wanted = [...new Set(path?.hops.flatMap(({ stations }) => stations.flatMap(nodeOf)))];
  const involved = (path?.pods ?? []).toSorted((a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role)).map(({ node }) => node);
  const widthOf = (node: string): number => widthFor(podsOn(node, input).slice(0, ROWS_MAX));
  for (const node of new Set([...involved, ...nodes.map(({ name }) => name)])) {
    if (node === '' || wanted.includes(node)) continue;
    const widths = [...wanted, node].map(involved.includes(node) ? () => COLUMN_MIN : widthOf);
    if (wanted.length > 0 && spanOf(widths) > width) break;
    wanted.push(node);
  }
  return nodes.filter(({ name }) => wanted.includes(name));
}

/** Roles in order of priority, for when the pods do not all fit. */
const ROLES: readonly (PathPod['role'] | undefined)[] = ['client', 'server', 'candidate', 'dns', undefined];

type ListedPod = Omit<PlacedPod, keyof Box>;

function podsOn(node: string, { path, podsByNode, showSystem }: SceneInput): readonly ListedPod[] {
  const present = podsByNode.get(node) ?? [];
  const keyOf = ({ namespace, name }: PodSummary): string => `${namespace}/${name}`;
  const involved = (path?.pods ?? [])
    .filter((each) => each.node === node)
    .map((each) => ({
      ...each,
      pod: present.find((pod) => (each.key === each.address ? pod.ip === each.address : keyOf(pod) === each.key)),
    }));
  const others = present
    .filter((pod) => (showSystem || !isBuiltInWorkload(pod.workload)) && !involved.some((each) => each.pod === pod))
    .map((pod) => ({ key: keyOf(pod), name: pod.name, node, address: pod.ip, role: undefined, pod }));
  return [...involved, ...others].sort((a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role));
}

interface ColumnSpace {
  readonly x: number;
  readonly width: number;
  readonly rows: number;
  readonly gap: number;
}

function columnOf(node: NetworkNode, listed: readonly ListedPod[], { x, width, rows, gap }: ColumnSpace): NodeColumn {
  const inset = 6;
  const lanes = { down: x + inset + 9, up: x + inset + 19 };
  const bridgeY = TOP + HEADROOM + rows * ROW + gap - (ROW - CARD) + 2;
  const box = (y: number, height: number): Box => ({ x: x + inset, y, width: width - 2 * inset, height });
  const rules = box(bridgeY + BRIDGE + gap, RULES);
  const uplink = box(rules.y + RULES + gap, UPLINK);
  const cardX = lanes.up + 11;
  // Sorted by name, so that a pod does not move when its role changes.
  const pods = listed
    .slice(0, rows)
    .sort((a, b) => Number(b.role === 'dns') - Number(a.role === 'dns') || (a.key < b.key ? -1 : 1))
    .map((pod, i, all) => ({
      ...pod,
      x: cardX,
      y: TOP + HEADROOM + (rows - all.length + i) * ROW,
      width: x + width - inset - cardX,
      height: CARD,
    }));
  const height = uplink.y + UPLINK + inset + PLATE - TOP;
  return {
    node,
    x,
    y: TOP,
    width,
    height,
    pods,
    hiddenPods: listed.length - pods.length,
    bridge: box(bridgeY, BRIDGE),
    rules,
    uplink,
    lanes,
  };
}
