// Runs one scheduling attempt: PreFilter, Filter, PostFilter, PreScore, Score and node selection (models Scheduler.schedulingCycle and
// schedulePod). Pure: the caller assumes, nominates and evicts pods.
import type { Prng } from '../../base/prng.ts';
import { fitErrorMessage } from './fit-error.ts';
import type { Attempt, AttemptDetail, BindWrite, FilterRow, ScoreColumnHead, ScoreRow, ScoreTerm } from './framework/attempt.ts';
import type { ActiveScore } from './framework/cycle.ts';
import { Cycle } from './framework/cycle.ts';
import type { Framework } from './framework/framework.ts';
import type { Handle } from './framework/plugin.ts';
import type { Status } from './framework/status.ts';
import { isRejected, messageOf, status, unresolvable } from './framework/status.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { identityTieBreaker, randomTieBreaker } from './framework/tie-breaker.ts';

const MIN_FEASIBLE_NODES = 100;
const MIN_FEASIBLE_PERCENTAGE = 5;
const NO_NODES_MESSAGE = 'no nodes available to schedule pods';

export interface ScheduleInput {
  readonly framework: Framework;
  readonly handle: Handle;
  readonly pod: PodInfo;
  readonly random: Prng;
  /** Breaks ties by the pod's UID and the node's name instead of `random`. */
  readonly tiesByIdentity?: boolean;
  /** Index of the node at which the search starts. It carries over between attempts. */
  readonly startNodeIndex: number;
  /** 0 adapts the percentage to the size of the cluster. */
  readonly percentageOfNodesToScore: number;
  /** Whether to record the filter and score tables as well as the decision. */
  readonly detail: boolean;
}

/** Returns the number of feasible nodes at which the search stops (numFeasibleNodesToFind), such as 500 of 5,000. */
export function feasibleNodesToFind(nodes: number, configuredPercentage: number): number {
  if (nodes < MIN_FEASIBLE_NODES) return nodes;
  let percentage = configuredPercentage;
  if (percentage === 0) percentage = Math.max(MIN_FEASIBLE_PERCENTAGE, 50 - Math.trunc(nodes / 125));
  return Math.max(MIN_FEASIBLE_NODES, Math.trunc((nodes * percentage) / 100));
}

interface Search {
  /** Slots of the feasible nodes. Slots avoid loading the nodes, which dominates the cost in large clusters. */
  readonly feasible: Int32Array;
  readonly filterRows: FilterRow[];
  /** Set if PreFilter rejected the pod outright. */
  readonly refusal: Status | undefined;
  /** A filter returned an error, which ends the attempt. */
  readonly failure?: Status | undefined;
  readonly nextStartNodeIndex: number;
}

interface Choice {
  readonly node: NodeInfo;
  /** Which of the feasible nodes have the highest total. */
  readonly best: readonly number[];
  readonly total?: number;
  readonly runnerUp?: { readonly node: string; readonly total: number } | undefined;
  readonly scoreRows?: readonly ScoreRow[];
  readonly columns?: readonly ScoreColumnHead[];
}

/** Schedules one pod against the cluster that `handle` shows. */
export function schedulePod(input: ScheduleInput): Attempt {
  const { handle, pod } = input;
  const attempt = {
    pod: pod.key,
    uid: pod.uid,
    tied: 0,
    evaluatedNodes: 0,
    feasibleNodes: 0,
    nextStartNodeIndex: input.startNodeIndex,
    writes: [],
    unschedulablePlugins: [],
  };
  if (handle.cache.nodeCount === 0) return { ...attempt, outcome: 'noNodes', message: NO_NODES_MESSAGE };
  const tieBreaker = input.tiesByIdentity ? identityTieBreaker(pod.uid) : randomTieBreaker(input.random);
  const cycle = new Cycle(input.framework, handle, pod, tieBreaker, input.detail);
  const search = findFeasibleNodes(cycle, input);
  const { nextStartNodeIndex } = search;
  const errorAttempt = (error: Status): Attempt => ({
    ...attempt,
    outcome: 'error',
    message: messageOf(error),
    nextStartNodeIndex,
    detail: detailOf(cycle, search, undefined),
  });
  const error = search.failure ?? search.refusal;
  if (error !== undefined && !isRejected(error)) return errorAttempt(error);
  if (search.feasible.length === 0) return { ...attempt, ...unschedulable(cycle, search), nextStartNodeIndex };
  const choice = choose(cycle, search.feasible);
  if ('code' in choice) return errorAttempt(choice);
  return {
    pod: pod.key,
    uid: pod.uid,
    outcome: 'scheduled',
    node: choice.node.name,
    tied: choice.best.length,
    evaluatedNodes: search.feasible.length + cycle.refused.length,
    feasibleNodes: search.feasible.length,
    nextStartNodeIndex,
    writes: writesFor(cycle, choice.node),
    unschedulablePlugins: rejectingPlugins(cycle, search.refusal),
    detail: detailOf(cycle, search, choice),
    ...(choice.total !== undefined && { total: choice.total }),
    ...(choice.runnerUp && { runnerUp: choice.runnerUp }),
  };
}

// ---- search ----

const NO_SLOTS = new Int32Array();

function findFeasibleNodes(cycle: Cycle, input: ScheduleInput): Search {
  const filterRows: FilterRow[] = [];
  const nowhere = { feasible: NO_SLOTS, filterRows, nextStartNodeIndex: input.startNodeIndex };
  const refusal = cycle.runPreFilter();
  if (refusal !== undefined) {
    cycle.absent = refusal;
    return { ...nowhere, refusal };
  }
  const nominated = nominatedNode(cycle, filterRows);
  if (nominated !== undefined) return { ...nowhere, feasible: Int32Array.of(nominated.slot), refusal };
  if (cycle.candidates !== undefined) {
    const plugins = cycle.narrowedBy.toSorted().join(' ');
    cycle.absent = unresolvable('', `node(s) didn't satisfy plugin(s) [${plugins}]`);
    return searchNodes(cycle, input, filterRows, candidateSlots(cycle, cycle.candidates));
  }
  return searchNodes(cycle, input, filterRows, cycle.handle.cache.order());
}

/** Tries the pod's nominated node first, since preemption may have made room there. */
function nominatedNode(cycle: Cycle, filterRows: FilterRow[]): NodeInfo | undefined {
  const name = cycle.pod.pod.status?.nominatedNodeName;
  if (!name) return undefined;
  const node = cycle.handle.cache.node(name);
  if (node === undefined) return undefined;
  const refusal = cycle.filter(node);
  if (refusal !== undefined) {
    if (isRejected(refusal) && cycle.candidates !== undefined) addNominatedRejection(cycle, node, refusal, cycle.candidates);
    return undefined;
  }
  if (cycle.detail) filterRows.push(filterRow(cycle, node, refusal));
  return node;
}

/** When PreFilter narrowed the search, the real scheduler also names the plugin that rejected the nominated node. */
function addNominatedRejection(cycle: Cycle, node: NodeInfo, refusal: Status, candidates: ReadonlySet<string>): void {
  if (!cycle.narrowedBy.includes(refusal.plugin)) cycle.narrowedBy.push(refusal.plugin);
  if (!candidates.has(node.name)) cycle.rejectNode(node, refusal);
}

function candidateSlots(cycle: Cycle, names: ReadonlySet<string>): Int32Array {
  const { cache } = cycle.handle;
  // A DaemonSet's pod has one candidate, which needs no ordering.
  if (names.size === 1) return Int32Array.from([...names].flatMap((name) => cache.node(name)?.slot ?? []));
  return cache.order().filter((slot) => names.has(cache.at(slot).name));
}

function searchNodes(cycle: Cycle, input: ScheduleInput, filterRows: FilterRow[], slots: Int32Array): Search {
  const { cache } = cycle.handle;
  const percentage = input.framework.percentageOfNodesToScore ?? input.percentageOfNodesToScore;
  const enough = input.framework.score.length === 0 ? 1 : feasibleNodesToFind(slots.length, percentage);
  const feasible = new Int32Array(Math.min(enough, slots.length));
  let found = 0;
  let looked = 0;
  let next = input.startNodeIndex % slots.length;
  let failure: Status | undefined;
  for (; failure === undefined && looked < slots.length && found < enough; looked++) {
    const slot = slots[next] ?? 0;
    next = next + 1 === slots.length ? 0 : next + 1;
    const refusal = cycle.check(slot);
    if (cycle.detail) filterRows.push(filterRow(cycle, cache.at(slot), refusal));
    if (refusal === undefined) feasible[found++] = slot;
    else if (isRejected(refusal)) cycle.rejectNode(cache.at(slot), refusal);
    else failure = status(refusal.plugin, 'Error', `running "${refusal.plugin}" filter plugin: ${messageOf(refusal)}`);
  }
  const nextStartNodeIndex = (input.startNodeIndex + looked) % cache.nodeCount;
  return {
    feasible: found === feasible.length ? feasible : feasible.slice(0, found),
    filterRows,
    refusal: undefined,
    failure,
    nextStartNodeIndex,
  };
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

// ---- choice ----

/**
 * Scores the feasible nodes and picks the best, skipping scoring if there is only one. Ties are broken by reservoir sampling (selectHost).
 */
function choose(cycle: Cycle, feasible: Int32Array): Choice | Status {
  const nodeAt = (place: number): NodeInfo => cycle.handle.cache.at(feasible[place] ?? -1);
  if (feasible.length === 1) return { node: nodeAt(0), best: [0] };
  const active = cycle.runPreScore(feasible);
  if ('code' in active) return active;
  const totals = new Float64Array(feasible.length);
  const columns = scoreColumns(cycle, active, feasible, totals);
  const { best, second } = topScorers(totals);
  const winner = best[cycle.tieBreaker.pick(best.length, (index) => nodeAt(best[index] ?? 0).name)] ?? 0;
  const next = best.length === 1 ? second : best[0] === winner ? best[1] : best[0];
  const runnerUp = next === undefined ? undefined : { node: nodeAt(next).name, total: totals[next] ?? 0 };
  const choice = { node: nodeAt(winner), best, total: totals[winner] ?? 0, runnerUp };
  if (!cycle.detail) return choice;
  return {
    ...choice,
    scoreRows: Array.from(feasible, (_, i) => scoreRow(cycle, nodeAt(i), i, columns, totals[i] ?? 0)),
    columns: columns.map(columnHead),
  };
}

/** Returns the indices with the highest total, and the first index with the second highest, in node order. */
function topScorers(totals: Float64Array): { readonly best: readonly number[]; readonly second: number | undefined } {
  let best = [0];
  let highest = totals[0] ?? 0;
  let second: number | undefined;
  let next = -1;
  for (let i = 1; i < totals.length; i++) {
    const total = totals[i] ?? 0;
    if (total > highest) {
      second = best[0];
      next = highest;
      best = [i];
      highest = total;
    } else if (total === highest) best.push(i);
    else if (total > next) {
      second = i;
      next = total;
    }
  }
  return { best, second };
}

interface ScoreColumn {
  readonly entry: ActiveScore;
  readonly raw: Float64Array;
  readonly normalized: Float64Array;
}

/** Each plugin's scores for all feasible nodes, normalised and added to the totals with its weight. Returns them for the table. */
function scoreColumns(cycle: Cycle, active: readonly ActiveScore[], feasible: Int32Array, totals: Float64Array): readonly ScoreColumn[] {
  const columns: ScoreColumn[] = [];
  let scores = new Float64Array(feasible.length);
  for (const entry of active) {
    const { plugin, state, weight } = entry;
    fillRawScores(cycle, entry, feasible, scores);
    const raw = cycle.detail ? scores.slice() : scores;
    plugin.normalizeScore?.(state, scores, feasible);
    for (let i = 0; i < scores.length; i++) totals[i] = (totals[i] ?? 0) + (scores[i] ?? 0) * weight;
    if (!cycle.detail) continue;
    columns.push({ entry, raw, normalized: scores });
    scores = new Float64Array(feasible.length);
  }
  return columns;
}

function fillRawScores(cycle: Cycle, { plugin, state }: ActiveScore, feasible: Int32Array, scores: Float64Array): void {
  if (plugin.scoreAll) return plugin.scoreAll(state, feasible, scores);
  const { pod, handle } = cycle;
  const { cache } = handle;
  const memo = cycle.scoreMemo(plugin);
  const scoreSlot = (slot: number): number => plugin.score?.(state, pod, slot, handle) ?? 0;
  for (let i = 0; i < scores.length; i++) {
    const slot = feasible[i] ?? -1;
    const version = cache.versionAt(slot);
    scores[i] = memo === undefined ? scoreSlot(slot) : (memo.get(slot, version) ?? memo.set(slot, version, scoreSlot(slot)));
  }
}

function columnHead({ entry: { plugin, weight } }: ScoreColumn): ScoreColumnHead {
  return { plugin: plugin.name, weight, normalization: plugin.normalization ?? 'none' };
}

function scoreRow(cycle: Cycle, node: NodeInfo, index: number, columns: readonly ScoreColumn[], total: number): ScoreRow {
  const plugins: Record<string, readonly [number, number, number]> = {};
  const how: Record<string, readonly ScoreTerm[]> = {};
  for (const {
    entry: { plugin, weight, state },
    raw,
    normalized,
  } of columns) {
    const score = normalized[index] ?? 0;
    plugins[plugin.name] = [raw[index] ?? 0, score, score * weight];
    if (plugin.explainScore !== undefined) how[plugin.name] = plugin.explainScore(state, cycle.pod, node, cycle.handle);
  }
  return { node: node.name, plugins, total, how };
}

function preBindWrites(cycle: Cycle, node: NodeInfo): BindWrite[] {
  const writes: BindWrite[] = [];
  for (const entry of cycle.framework.preBind)
    for (const write of entry.plugin.preBind(cycle.stateOf(entry), cycle.pod, node, cycle.handle)) writes.push(write);
  return writes;
}

function writesFor(cycle: Cycle, node: NodeInfo): readonly BindWrite[] {
  const writes = preBindWrites(cycle, node);
  const [binder] = cycle.framework.bind;
  if (binder !== undefined) writes.push(binder.bind(cycle.pod, node.name));
  return writes;
}

// ---- failure ----

function rejectingPlugins(cycle: Cycle, refusal: Status | undefined): readonly string[] {
  const names = new Set(cycle.narrowedBy);
  if (refusal !== undefined) names.add(refusal.plugin);
  for (const each of cycle.rejectionCounts().keys()) names.add(each.plugin);
  names.delete('');
  return [...names].sort();
}

function unschedulable(
  cycle: Cycle,
  search: Search,
): Omit<Attempt, 'pod' | 'uid' | 'tied' | 'feasibleNodes' | 'nextStartNodeIndex' | 'writes'> {
  const fitError = fitErrorMessage({
    nodes: cycle.handle.cache.nodeCount,
    preFilterMessage: messageOf(search.refusal),
    refusals: cycle.rejectionCounts(),
    absent: cycle.absent,
  });
  const preemption = cycle.runPostFilter();
  return {
    outcome: 'unschedulable',
    evaluatedNodes: cycle.refused.length,
    fitError,
    message: preemption.message === '' ? fitError : `${fitError} ${preemption.message}`,
    unschedulablePlugins: rejectingPlugins(cycle, search.refusal),
    preemption,
    detail: detailOf(cycle, search, undefined),
  };
}

function detailOf(cycle: Cycle, search: Search, choice: Choice | undefined): AttemptDetail | undefined {
  if (!cycle.detail) return undefined;
  const { refusal } = search;
  const scored = choice?.scoreRows !== undefined;
  const feasible = Array.from(search.feasible, (slot) => cycle.handle.cache.at(slot));
  const preBind = feasible.map((node) => [node.name, preBindWrites(cycle, node)] as const).filter(([, writes]) => writes.length > 0);
  return {
    preFilter: {
      plugins: cycle.preFilterRows,
      status: refusal?.code ?? 'Success',
      ...(refusal !== undefined && { plugin: refusal.plugin, message: messageOf(refusal) }),
      ...(cycle.candidates !== undefined && { nodes: [...cycle.candidates].sort() }),
    },
    ...(refusal === undefined && { filter: search.filterRows }),
    feasible: feasible.map((node) => node.name),
    ...(scored && { preScore: cycle.preScoreRows, score: choice.scoreRows, columns: choice.columns }),
    scored,
    ...(preBind.length > 0 && { preBind: Object.fromEntries(preBind) }),
    best: choice?.best.map((i) => feasible[i]?.name ?? '') ?? [],
  };
}
