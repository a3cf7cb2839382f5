// Traces a request's hops through the scene, as one line for each hop.
import type { PacketHop, Station } from '../../protocol/index.ts';
import { TOP } from './scene.ts';
import type { Box, NetworkScene, NodeColumn } from './scene.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface TrailSegment {
  /** SVG path data. */
  readonly line: string;
  readonly end: Point;
  readonly kind: 'lookup' | 'request' | 'reply';
}

const middleOf = ({ y, height }: Box): number => y + height / 2;
const lineOf = (points: readonly Point[]): string => points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');

/** Identifies the box in which a station is drawn. A policy is drawn at its pod. */
export function boxKeyOf(station: Station): string {
  if ('pod' in station) return `pod ${station.pod}`;
  return 'node' in station ? `${station.kind} ${station.node}` : station.kind;
}

export function trailOf(hops: readonly PacketHop[], scene: NetworkScene): readonly TrailSegment[] {
  const travelled: Point[] = [];
  let at: Station | undefined;
  return hops.map(({ code, stations }): TrailSegment => {
    const kind = code.startsWith('dns') ? 'lookup' : code.startsWith('reply') ? 'reply' : 'request';
    let points = kind === 'reply' ? travelled.toReversed() : travelled.slice(-1);
    if (kind === 'lookup') points = lookupPoints(stations[0], scene);
    else if (kind === 'request') {
      for (const station of stations) {
        points.push(...pointsTo(station, at, points.at(-1), scene));
        at = station;
      }
      travelled.push(...points);
    }
    const end = points.at(-1) ?? { x: 0, y: 0 };
    return { kind, end, line: lineOf([...points, end]) };
  });
}

const columnOf = (station: Station | undefined, { columns }: NetworkScene): NodeColumn | undefined =>
  station && 'node' in station ? columns.find(({ node }) => node.name === station.node) : undefined;

function boxOf(station: Station, column: NodeColumn): Box {
  if ('pod' in station) return column.pods.find(({ key }) => key === station.pod) ?? column.bridge;
  return station.kind === 'rules' || station.kind === 'uplink' ? column[station.kind] : column.bridge;
}

/** Returns the corners between the packet's last point and a station. */
function pointsTo(station: Station, at: Station | undefined, last: Point | undefined, scene: NetworkScene): readonly Point[] {
  const { wireY } = scene;
  const column = columnOf(station, scene);
  const toWire = last ? [{ x: last.x, y: wireY }] : [];
  if (!column) {
    const box = scene.externals.find(({ kind }) => kind === station.kind);
    const x = box ? box.x + box.width / 2 : (last?.x ?? 0) + 70;
    if (!box) return [...toWire, { x, y: wireY }];
    if (at?.kind === 'outside' && last)
      return [
        { x: last.x, y: box.y - 7 },
        { x: x - 12, y: box.y - 7 },
        { x: x - 12, y: box.y },
        { x, y: box.y },
      ];
    return [...toWire, ...(last ? [{ x, y: wireY }] : []), { x, y: box.y }];
  }
  const box = boxOf(station, column);
  const y = middleOf(box);
  const card = station.kind === 'pod' ? [{ x: box.x, y }] : [];
  const { down, up } = column.lanes;
  if (!last) return card.length > 0 ? card : [{ x: down, y }];
  if (columnOf(at, scene) !== column) return [...toWire, { x: up, y: wireY }, { x: up, y }, ...card];
  if (y === last.y) return card;
  const x = y > last.y ? down : up;
  return [{ x, y: last.y }, { x, y }, ...card];
}

/** A DNS query is drawn as one line from the client to the DNS pod, above the nodes. */
function lookupPoints(client: Station | undefined, scene: NetworkScene): Point[] {
  const column = columnOf(client, scene);
  if (!client || !column) return [];
  const edgeOf = (box: Box): Point => ({ x: box.x + box.width, y: middleOf(box) });
  const from = edgeOf(boxOf(client, column));
  const server = scene.columns.flatMap(({ pods }) => pods).find(({ role }) => role === 'dns');
  if (!server) return [from];
  const to = edgeOf(server);
  const over = from.x === to.x ? [] : [from, to].map(({ x }) => ({ x: x + 4, y: TOP / 2 }));
  return [from, { ...from, x: from.x + 4 }, ...over, { ...to, x: to.x + 4 }, to];
}
