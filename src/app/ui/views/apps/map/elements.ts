// Turns the map and its layout into React Flow's nodes and edges.
import type { Edge, Node } from '@xyflow/react';
import type { MapCard } from '#app/scenes/apps/map/cards.ts';
import { type Detail, hidesServices, isOverview, isStacked } from '#app/scenes/apps/map/detail.ts';
import { type MapLayout, isBackward } from '#app/scenes/apps/map/layout.ts';
import type { MapEdge } from '#app/scenes/apps/map/edge.ts';
import type { AppMap } from '#app/scenes/apps/map/map.ts';
import { portOffsets } from '#app/scenes/apps/map/ports.ts';
import type { EdgeRoute, Size } from '#app/scenes/apps/map/tiers.ts';

export type CardNode = Node<{
  readonly card: MapCard;
  /** The edges that start at the card's outlets, from top to bottom. */
  readonly edges: readonly MapEdge[];
  /** Another workload calls it. */
  readonly isCalled: boolean;
  /** The ids of the findings that the lines of its calls explain, which for a browser's call is on another card. */
  readonly callFindings: readonly string[];
  /** The card shares a frame with those of another namespace. */
  readonly showsNamespace: boolean;
}>;

export type RoutedEdge = Edge<{
  readonly edge: MapEdge;
  readonly route: EdgeRoute;
  /** A call has the colour of its caller, whom its arrowhead does not show. A route has that of the workload at its end. */
  readonly workload: string | undefined;
  /** How far below its two handles the edge starts and ends. */
  readonly offsets: readonly [start: number, end: number];
}>;

/** Compares the props of a node or an edge. Every answer of the worker has new objects, although few of them have changed. */
export const haveSameContent = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b);

type Side = 'left' | 'right';

/** Returns the id of the handle at one side of an outlet, a Service or, without a key, a whole card. */
export const handleId = (side: Side, key = ''): string => `${side} ${key}`;

/** Orders a card's outlets like the places that they lead to, so that their edges do not cross. */
function outletEdges(id: string, { edges }: AppMap, layout: MapLayout | undefined): readonly MapEdge[] {
  const heading = (edge: MapEdge): number => {
    const route = layout?.routes.get(edge.id);
    if (route?.type === 'beside') return -route.x;
    return route?.passes[0]?.y ?? layout?.boxes.get(edge.to)?.y ?? 0;
  };
  return edges.filter(({ from, outlet }) => from === id && outlet).sort((a, b) => heading(a) - heading(b));
}

/** The nodes are in the order of the tiers, which the Tab key follows. A card is invisible until it has been measured and placed. */
export function nodesOf(map: AppMap, layout: MapLayout | undefined, measured: ReadonlyMap<string, Size>): CardNode[] {
  const shared = new Set(layout?.frames.flatMap(({ namespaces }) => (namespaces.length > 1 ? namespaces : [])));
  const called = new Set(map.edges.flatMap(({ type, to, outlet }) => (type === 'calls' && !outlet?.calls[0]?.isFromBrowser ? to : [])));
  const nodes = map.cards.map((card): CardNode => {
    const box = layout?.boxes.get(card.id);
    const size = measured.get(card.id);
    const callFindings = map.edges.flatMap(({ outlet }) => (outlet?.calls[0]?.caller.key === card.id && outlet.finding?.id) || []);
    return {
      id: card.id,
      type: 'card',
      position: { x: box?.x ?? 0, y: box?.y ?? 0 },
      data: {
        card,
        edges: outletEdges(card.id, map, layout),
        isCalled: called.has(card.id),
        callFindings,
        showsNamespace: shared.has(card.namespace),
      },
      style: box ? { pointerEvents: 'all' } : { visibility: 'hidden', transition: 'none' },
      ...(size && { measured: size }),
    };
  });
  return nodes.sort(({ position: a }, { position: b }) => a.x - b.x || a.y - b.y);
}

/** An overview hides the calls that have no finding, and the smallest ones the Services too. Those edges join the cards themselves. */
export function edgesOf({ cards, edges }: AppMap, layout: MapLayout | undefined, detail: Detail | undefined): RoutedEdge[] {
  const workloads = new Map(cards.flatMap((card) => (card.type === 'workload' ? [[card.id, card.root.workload]] : [])));
  if (!layout) return [];

  const startOf = (edge: MapEdge): string | undefined => {
    const isOptional = isStacked(detail) ? edge.state !== 'broken' : !edge.outlet?.finding;
    return isOverview(detail) && edge.type === 'calls' && isOptional ? undefined : edge.outlet?.id;
  };
  const endOf = (edge: MapEdge): string | undefined => (hidesServices(detail) ? undefined : edge.service);
  const fromCards = edges.filter((edge) => startOf(edge) === undefined);
  const toCards = edges.filter((edge) => endOf(edge) === undefined);
  const [starts, ends] = [portOffsets(fromCards, 'from', layout), portOffsets(toCards, 'to', layout)];

  return edges.flatMap((edge): RoutedEdge[] => {
    const route = layout.routes.get(edge.id);
    if (!route || !layout.boxes.has(edge.to)) return [];

    const startSide = isBackward(route) ? 'left' : 'right';
    const endSide = route.type === 'beside' || isBackward(route) ? 'right' : 'left';
    const workload = workloads.get(edge.from) ?? workloads.get(edge.to);
    return [
      {
        id: edge.id,
        type: 'routed',
        source: edge.from,
        target: edge.to,
        sourceHandle: handleId(startSide, startOf(edge)),
        targetHandle: handleId(endSide, endOf(edge)),
        domAttributes: { 'aria-hidden': true },
        data: { edge, route, workload, offsets: [starts.get(edge.id) ?? 0, ends.get(edge.id) ?? 0] },
      },
    ];
  });
}
