// Lays out the Network view: a column for each node, with its pods above its bridge, rules and network card.
import { isBuiltInWorkload } from '../../base/workload.ts';
import type { NetworkNode, PathPod, PodSummary, RequestPath, Station } from '../../protocol/index.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface PodCard extends Box, Omit<PathPod, 'role'> {
  /** Undefined for a pod that the request has nothing to do with. */
  readonly role: PathPod['role'] | undefined;
  /** Undefined if the pod does not exist at the playhead. */
  readonly pod: PodSummary | undefined;
}

export interface NodeColumn extends Box {
  readonly node: NetworkNode;
  readonly pods: readonly PodCard[];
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

export const TOP = 12;
const COLUMN_MIN = 160;
const COLUMN_MAX = 280;
const COLUMN_GAP = 10;
const HEADER = 30;
const ROW = 46;
const CARD = 36;
const ROWS_MAX = 4;
const BRIDGE = 24;
const RULES = 38;
const UPLINK = 38;
const EXTERNAL = 28;
const WIRE_LABEL = 22;

/** Omits the template hash from a pod's name, so that its unique suffix fits on a card. */
export const shortName = (pod: string): string => pod.replace(/-[b-df-hj-np-tv-z2-9]{6,10}(-[a-z\d]{5})$/, '-…$1');

export function sceneOf(input: SceneInput): NetworkScene {
  const { nodes, path, width, height } = input;
  const shown = chooseNodes(input);
  const lists = shown.map(({ name }) => podsOn(name, input));
  const kinds = EXTERNALS.filter((kind) => path?.hops.some(({ stations }) => stations.some((each) => each.kind === kind)));
  const fixed = TOP + HEADER + BRIDGE + RULES + UPLINK + WIRE_LABEL + (kinds.length > 0 ? EXTERNAL : 0);
  const needed = Math.max(1, ...lists.map((pods) => pods.filter(({ role }) => role === 'client' || role === 'server').length));
  const fitting = Math.min(ROWS_MAX, Math.floor((height - fixed - 20) / ROW), Math.max(...lists.map((pods) => pods.length)));
  const rows = Math.max(needed, fitting);
  const gap = Math.max(6, Math.min(40, Math.floor((height - fixed - rows * ROW) / 5)));
  const columnWidth = Math.min(COLUMN_MAX, (width - COLUMN_GAP * (shown.length - 1)) / Math.max(1, shown.length));
  const left = (width - shown.length * (columnWidth + COLUMN_GAP) + COLUMN_GAP) / 2;
  const columns = shown.map((node, i) =>
    columnOf(node, lists[i] ?? [], { x: left + i * (columnWidth + COLUMN_GAP), width: columnWidth, rows, gap }),
  );
  const wireY = TOP + (columns[0]?.height ?? 0) + gap + 4;
  const externalWidth = Math.min(150, width / 2 - 24);
  const externals = kinds.map((kind, i) => ({
    kind,
    x: left + i * (externalWidth + 40),
    y: wireY + 16,
    width: externalWidth,
    height: EXTERNAL,
  }));
  const bottom = wireY + WIRE_LABEL + (kinds.length > 0 ? EXTERNAL : 0);
  return { width, height: bottom, columns, hiddenNodes: nodes.length - shown.length, wireY, externals };
}

const nodeOf = (station: Station): readonly string[] => ('node' in station ? [station.node] : []);

/** Chooses every node that the packet passes, then as many others as fit, starting with those involved in the request. */
function chooseNodes({ nodes, path, width }: SceneInput): readonly NetworkNode[] {
  const passed = new Set(path?.hops.flatMap(({ stations }) => stations.flatMap(nodeOf)));
  const involved = (path?.pods ?? []).toSorted((a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role)).map(({ node }) => node);
  const room = Math.max(passed.size, 1, Math.floor((width + COLUMN_GAP) / (COLUMN_MIN + COLUMN_GAP)));
  const wanted = [...new Set([...passed, ...involved.filter(Boolean), ...nodes.slice(0, room).map(({ name }) => name)])].slice(0, room);
  return nodes.filter(({ name }) => wanted.includes(name));
}

/** Roles in order of priority, for when the pods do not all fit. */
const ROLES: readonly (PathPod['role'] | undefined)[] = ['client', 'server', 'candidate', 'dns', undefined];

type ListedPod = Omit<PodCard, keyof Box>;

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
  const inset = width < COLUMN_MIN + 20 ? 4 : 8;
  const lanes = { down: x + inset + 9, up: x + inset + 19 };
  const bridgeY = TOP + HEADER + rows * ROW + gap - (ROW - CARD) + 2;
  const box = (y: number, height: number): Box => ({ x: x + inset, y, width: width - 2 * inset, height });
  const rules = box(bridgeY + BRIDGE + gap, RULES);
  const uplink = box(rules.y + RULES + gap, UPLINK);
  const cardX = lanes.up + 12;
  // Sorted by name, so that a pod does not move when its role changes.
  const pods = listed
    .slice(0, rows)
    .sort((a, b) => Number(b.role === 'dns') - Number(a.role === 'dns') || (a.key < b.key ? -1 : 1))
    .map((pod, i, all) => ({
      ...pod,
      x: cardX,
      y: TOP + HEADER + (rows - all.length + i) * ROW,
      width: x + width - inset - cardX,
      height: CARD,
    }));
  const height = uplink.y + UPLINK + inset - TOP;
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
