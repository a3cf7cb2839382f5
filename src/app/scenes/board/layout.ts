// Groups the nodes of the board, and arranges them where they are too many for a row of cards.
//
// Every node is drawn by itself for as long as possible, because merging nodes would hide how many pods each one has.
import type { BoardNode } from '#protocol/board.ts';
import { type BoardFrame, HOSTNAME, compareNames } from './frame.ts';

export interface NodeGroup {
  /** The zone or other domain. Undefined for nodes without the label. */
  readonly name: string | undefined;
  readonly nodes: readonly BoardNode[];
}

export interface Grouping {
  /** `domain` is the topology key of the drawn rule. */
  readonly by: 'domain' | 'zone' | 'nothing';
  readonly groups: readonly NodeGroup[];
}

export function groupNodes({ nodes, counts }: Pick<BoardFrame, 'nodes' | 'counts'>): Grouping {
  const isByDomain = counts !== undefined && counts.rule.topologyKey !== HOSTNAME;
  const nameOf = (node: BoardNode): string | undefined => (isByDomain ? node.domains[counts.index]?.name : node.zone || undefined);
  const names = [...new Set(nodes.map(nameOf))].sort((a = '', b = '') => compareNames(a, b));

  // Zones would only distract from a rule that counts by node.
  if (!isByDomain && (counts || names.length < 2)) return { by: 'nothing', groups: [{ name: undefined, nodes }] };
  return {
    by: isByDomain ? 'domain' : 'zone',
    groups: names.map((name) => ({ name, nodes: nodes.filter((node) => nameOf(node) === name) })),
  };
}

export interface TallyLayout {
  readonly nodeWidth: number;
  readonly rowHeight: number;
  /** The number of rows of nodes in each group, and the number of groups side by side. */
  readonly rows: number;
  readonly groupColumns: number;
}

/** A group draws no more nodes than its share of these, and counts the rest. */
export const NODES_DRAWN_MAX = 120;

const GROUP = { width: 110, padding: 14, heading: 32 };
const CELL = { width: 52, gap: 6, height: 36, heightMin: 32 };

/** Arranges many nodes as cells, in as many rows as fit. */
export function tallyLayout({ by, groups }: Grouping, room: { width: number; height: number }): TallyLayout {
  const groupColumns = Math.max(1, Math.min(groups.length, Math.floor(room.width / GROUP.width)));
  const sizes = groups.map(({ nodes }) => Math.min(nodes.length, Math.ceil(NODES_DRAWN_MAX / groups.length)));
  const width = room.width - (by === 'nothing' ? 0 : groupColumns * GROUP.padding);
  const height = room.height / Math.ceil(groups.length / groupColumns) - (by === 'nothing' ? 0 : GROUP.heading);

  const grids = Array.from({ length: Math.max(1, ...sizes) }, (_, index) => {
    const rows = index + 1;
    const columns = sizes.slice(0, groupColumns).reduce((sum, size) => sum + Math.ceil(size / rows), 0);
    return { rows, groupColumns, nodeWidth: width / Math.max(1, columns) - CELL.gap };
  });

  const wideEnough = grids.filter(({ nodeWidth }) => nodeWidth >= CELL.width);
  const grid = wideEnough.findLast(({ rows }) => rows * CELL.height <= height) ??
    wideEnough[0] ?? { rows: 1, groupColumns, nodeWidth: CELL.width };
  return { ...grid, rowHeight: Math.max(CELL.heightMin, Math.floor(height / grid.rows)) };
}
