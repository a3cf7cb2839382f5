// Chooses the one event of the current action that the Cluster picture draws as its cause.
//
// During a story, the latest event that fits the step wins. At rest, the event that explains most wins: a kill comes before the restart
// that follows it, and an autoscaler before the pods that it asked for. An explainer can ask for a kind of event, but the words always come
// from the trace.
import type { CauseChoice, CauseTarget, ClusterCause, NamedCause } from '#protocol/cluster-cause.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { ClusterReader } from '../cluster-reader.ts';
import type { History } from '../lanes/history.ts';
import type { Moment } from '../lanes/records.ts';
import type { Scope, ScopedPod } from '../lanes/scope.ts';
import type { Span } from '../lanes/timeline.ts';
import { type Candidate, WEIGHTS } from './candidate.ts';
import { creations } from './creations.ts';
import { nodeEvent, placement, workloadEvent } from './decisions.ts';
import { nodeAgentEvents, standingProbes } from './node-agents.ts';
import { operatorEvent, resizeByUser } from './operators.ts';
import { refusal } from './refusals.ts';
import { removalOf } from './removals.ts';
import { routeOf } from './route.ts';
import { containerRun, dockerRestart } from './runtimes.ts';

export interface CauseSources {
  readonly kernel: Kernel;
  readonly history: History;
  readonly scope: Scope;
  /** The pods that the picture draws. */
  readonly pods: readonly ScopedPod[];
  /** The workloads that the picture draws, each with whether its pods are still being refused. */
  readonly workloads: ReadonlyMap<string, { readonly isRefused: boolean }>;
}

/** Only this many of a list's latest records are looked at, because a controller retries and measures without end. */
const RECORDS_MAX = 200;

function latestWithin<T extends Moment>(records: readonly T[], { from, to }: Span, limit = RECORDS_MAX): readonly T[] {
  const end = records.findLastIndex(({ position }) => position <= to.position) + 1;
  return records.slice(Math.max(0, end - limit), end).filter(({ position }) => position > from.position);
}

/** Lists the scheduler's latest attempt for each pod. A story tells a placement in its own step, before the binding is stored. */
function placements({ history, scope, pods }: CauseSources, isBeingTold: boolean): readonly Candidate[] {
  const attempts = latestWithin(history.placements, scope.span, Infinity).filter((record) => record.type === 'attempt');
  const byPod = new Map(attempts.map((record) => [record.explanation.attempt.uid, record]));

  return pods.flatMap((pod) => {
    const record = byPod.get(pod.uid);
    const isBound = pod.write.object.spec?.nodeName !== undefined;
    const isStored = isBound || (record?.explanation.attempt.outcome !== 'scheduled' && pod.write.position > (record?.position ?? 0));
    const isHeldBack = pod.span.to.position < scope.span.to.position;
    return record && (isStored || isBeingTold || !isHeldBack) ? placement(record, pod) : [];
  });
}

/** Lists the events besides the creation, the placement and the running of pods. */
export function otherEvents(sources: CauseSources): readonly Candidate[] {
  const { kernel, history, scope, pods, workloads } = sources;
  const { span, subjects } = scope;
  const isStillRefused = ({ target }: Candidate): boolean =>
    target.type !== 'workload' || workloads.get(target.workload)?.isRefused === true;

  const ofWorkloads = [...workloads.keys()].flatMap((workload) =>
    latestWithin(subjects.workloads.get(workload)?.records ?? [], span).flatMap((record) => workloadEvent(workload, record)),
  );
  const ofNodes = scope.nodes().flatMap((node) => {
    if (node.life.phases.countWithin(node.span) === 0) return [];
    const records = latestWithin(subjects.nodes.get(node.name)?.records ?? [], node.span);
    return records.flatMap((record) => (record.type === 'node' ? nodeEvent(record, kernel) : []));
  });

  return [
    ...pods.flatMap((pod) => removalOf(pod, kernel)),
    ...latestWithin(history.refusals, span)
      .flatMap((record) => refusal(record, pods))
      .filter(isStillRefused),
    ...latestWithin(history.resizedDeployments, span)
      .filter(({ object }) => workloads.has(keyOf(object)))
      .flatMap((write) => [operatorEvent(write, kernel), resizeByUser(write, kernel)].flat()),
    ...latestWithin(history.dockerRestarts, span, 1).flatMap((record) => dockerRestart(record, kernel)),
    ...ofWorkloads,
    ...ofNodes,
  ];
}

function listCandidates(sources: CauseSources, { step }: CauseChoice): readonly Candidate[] {
  const { kernel, pods } = sources;
  return [
    ...creations(pods, kernel, 'latest'),
    ...placements(sources, step?.kinds.includes('schedule') ?? false),
    ...pods.flatMap((pod) => nodeAgentEvents(pod, kernel.trace)),
    ...otherEvents(sources),
  ];
}

/** Lists what only a stop can ask for, even if it began before the action: passing probes, running containers and measurements. */
function standingEvents({ kernel, scope, pods, workloads }: CauseSources): readonly Candidate[] {
  const measurements = [...workloads.keys()].flatMap((workload) => {
    const { records = [] } = scope.subjects.workloads.get(workload) ?? {};
    const last = records.findLast(({ position }) => position <= scope.span.to.position);
    const events = last?.type === 'fact' && last.fact.type === 'autoscale' ? [workloadEvent(workload, last)].flat() : [];
    return events.map((event): Candidate => ({ ...event, detail: { code: 'measuredEarlier', params: event.detail?.params } }));
  });
  return [...pods.flatMap((pod) => standingProbes(pod, kernel.trace)), ...pods.flatMap(containerRun), ...measurements];
}

/** Whether a target has a name. A pod also goes by that of its workload. */
function isNamed(target: CauseTarget, name: string): boolean {
  if ('name' in target) return target.name === name;
  return target.workload.endsWith(`/${name}`) || (target.type === 'pod' && target.key.endsWith(`/${name}`));
}

const latest = (candidates: readonly Candidate[]): Candidate | undefined => candidates.toSorted((a, b) => a.position - b.position).at(-1);

function weightiest(candidates: readonly Candidate[]): Candidate | undefined {
  const heaviest = WEIGHTS.findLast((weight) => candidates.some((candidate) => candidate.weight === weight));
  return latest(candidates.filter(({ weight }) => weight === heaviest));
}

function findNamed(candidates: readonly Candidate[], { kind, of }: NamedCause): Candidate | undefined {
  return weightiest(candidates.filter((candidate) => candidate.kind === kind && (of === undefined || isNamed(candidate.target, of))));
}

function findForStep(candidates: readonly Candidate[], { kinds, focus }: NonNullable<CauseChoice['step']>): Candidate | undefined {
  const isInFocus = ({ target }: Candidate): boolean => target.type === 'pod' && focus.includes(`pods/${target.key}`);
  const ofKind = candidates.filter(({ kind }) => kinds.some((wanted) => wanted === kind));
  return latest(ofKind.filter(isInFocus)) ?? latest(ofKind) ?? latest(candidates.filter(isInFocus)) ?? latest(candidates);
}

/** That a controller found no pods at all is its reason while it creates them. Beside the running pods, it would read as their number. */
const isFirstCount = ({ detail }: Candidate): boolean => detail?.code === 'wanted' && detail.params?.['had'] === 0;

/** Once an outdated pod has gone, the picture rests on the new pods, and not on its deletion. */
function isFinishedUpdate({ deed, target }: Candidate, kernel: Kernel): boolean {
  return deed.code === 'deleteOld' && target.type === 'pod' && !new ClusterReader(kernel).get(`/registry/pods/${target.key}`);
}

/** @param notBefore events up to this position are over, unless they are asked for by name */
export function chooseCause(sources: CauseSources, choice: CauseChoice, notBefore = 0): ClusterCause | undefined {
  const { named, step } = choice;
  if (named?.kind === 'none') return undefined;

  const candidates = listCandidates(sources, choice);
  const byName = named && (findNamed(candidates, named) ?? findNamed(standingEvents(sources), named));
  const current = candidates.filter(({ position }) => position > notBefore);
  const chosen = byName ?? (step ? findForStep(current, step) : weightiest(current));
  if (!chosen || (!byName && !step && isFinishedUpdate(chosen, sources.kernel))) return undefined;

  const { kind, actor, target, deed, amount, sum, tone, messageIds } = chosen;
  const detail = !step && isFirstCount(chosen) ? undefined : chosen.detail;
  return { kind, actor, target, deed, detail, amount, sum, tone, messageIds, route: routeOf(chosen, sources.pods, sources.kernel) };
}
