// Searches for feasible nodes. The first pass tries the pod's nominated node, if it has one. If that fails, the second tries the cluster.
//
// Example: of 1,000 nodes, 50 − 1000 / 125 = 42% are enough. If the search starts at index 900 and has to filter 500 nodes to find 420
// feasible ones, it wraps around, and the next pod's search starts at index 400.
import type { FilterRow } from './framework/attempt.ts';
import type { Cycle } from './framework/cycle.ts';
import type { Status } from './framework/status.ts';
import { unresolvable } from './framework/status.ts';
import type { NodeInfo } from './node-info.ts';

export interface SearchSettings {
  /** Index of the node at which the search starts. It carries over between attempts. */
  readonly startNodeIndex: number;
  /** 0 adapts the percentage to the size of the cluster. */
  readonly percentageOfNodesToScore: number;
}

export interface Search {
  /** Slots of the feasible nodes. Slots avoid loading the nodes, which dominates the cost in large clusters. */
  readonly feasible: Int32Array;
  readonly filterRows: readonly FilterRow[];
  /** A filter returned an error, which ends the attempt. */
  readonly failure: Status | undefined;
  /** The number of nodes visited, by which the next search's start moves. Undefined if at most the nominated node was tried. */
  readonly advance: number | undefined;
}

/** Nodes to filter from `offset` on, wrapping around, until `enough` of them are feasible. */
interface Pass {
  readonly slots: Int32Array;
  readonly offset: number;
  readonly enough: number;
  /** Trying the nominated node does not move the next search's start. */
  readonly isNominated: boolean;
}

export const NO_SEARCH: Search = { feasible: new Int32Array(0), filterRows: [], failure: undefined, advance: undefined };

/** The number of feasible nodes that is enough to choose from. By default the share falls from 50% to 5% as the cluster grows. */
export function feasibleNodesToFind(nodes: number, percentage: number): number {
  const share = percentage || Math.max(5, 50 - Math.trunc(nodes / 125));
  return Math.min(nodes, Math.max(100, Math.trunc((nodes * share) / 100)));
}

/** The node on which an earlier attempt made room for the pod. */
function nominatedNodePass({ pod, handle }: Cycle): Pass | undefined {
  const name = pod.pod.status?.nominatedNodeName;
  const node = name ? handle.cache.node(name) : undefined;
  return node && { slots: Int32Array.of(node.slot), offset: 0, enough: 1, isNominated: true };
}

/** The nodes that PreFilter left, from where the last search stopped. */
function clusterPass(cycle: Cycle, settings: SearchSettings): Pass {
  const { framework } = cycle;
  const slots = candidateSlots(cycle);
  const percentage = framework.percentageOfNodesToScore ?? settings.percentageOfNodesToScore;
  const enough = framework.score.length === 0 ? 1 : feasibleNodesToFind(slots.length, percentage);
  return { slots, offset: settings.startNodeIndex % Math.max(slots.length, 1), enough, isNominated: false };
}

function candidateSlots({ candidates, handle: { cache } }: Cycle): Int32Array {
  if (candidates === undefined) return cache.order();
  const named = new Set([...candidates].flatMap((name) => cache.node(name)?.slot ?? []));
  // A DaemonSet's pod names one node, which needs no ordering.
  return named.size <= 1 ? Int32Array.from(named) : cache.order().filter((slot) => named.has(slot));
}

const PASSES = [nominatedNodePass, clusterPass];

/** Call this only after a successful PreFilter. Rejections are recorded in the cycle. */
export function searchNodes(cycle: Cycle, settings: SearchSettings): Search {
  let search = NO_SEARCH;
  for (const plan of PASSES) {
    const pass = search.feasible.length === 0 ? plan(cycle, settings) : undefined;
    if (pass) search = runPass(cycle, pass);
  }
  if (cycle.candidates)
    cycle.unevaluatedStatus = unresolvable('', `node(s) didn't satisfy plugin(s) [${cycle.narrowedBy.toSorted().join(' ')}]`);
  return search;
}

/** Space for the feasible slots, which are valid until the next search. Allocating it would take a large part of each attempt. */
let scratch = new Int32Array(0);

function runPass(cycle: Cycle, { slots, offset, enough, isNominated }: Pass): Search {
  const { cache } = cycle.handle;
  if (scratch.length < enough) scratch = new Int32Array(enough);
  const feasible = scratch;
  const filterRows: FilterRow[] = [];
  let failure: Status | undefined;
  let found = 0;
  let visited = 0;
  for (let at = offset; visited < slots.length && found < enough && failure === undefined; visited++) {
    const slot = slots[at] ?? 0;
    if (++at === slots.length) at = 0;
    const verdict = cycle.filterCached(slot);
    if (cycle.detail) filterRows.push(filterRow(cycle, cache.at(slot), verdict));
    if (verdict === undefined) feasible[found++] = slot;
    else if (verdict.code === 'Error') failure = verdict;
    else if (isNominated) rejectNominatedNode(cycle, cache.at(slot), verdict);
    else cycle.rejectNode(cache.at(slot), verdict);
  }
  return { feasible: feasible.subarray(0, found), filterRows, failure, advance: isNominated ? undefined : visited };
}

/** The next pass visits the node again and records it then, unless PreFilter has ruled it out. */
function rejectNominatedNode(cycle: Cycle, node: NodeInfo, refusal: Status): void {
  const { candidates, narrowedBy } = cycle;
  if (candidates === undefined) return;
  if (!narrowedBy.includes(refusal.plugin)) narrowedBy.push(refusal.plugin);
  if (!candidates.has(node.name)) cycle.rejectNode(node, refusal);
}

function filterRow(cycle: Cycle, node: NodeInfo, refusal: Status | undefined): FilterRow {
  const nominated = cycle.nominatedOn(node.name).map((info) => info.key);
  return {
    node: node.name,
    plugins: cycle.verdicts(node),
    ...(refusal !== undefined && { why: cycle.explainRejection(node) }),
    ...(refusal !== undefined && { first: { plugin: refusal.plugin, code: refusal.code, reasons: refusal.reasons } }),
    ...(nominated.length > 0 && { nominated }),
  };
}
