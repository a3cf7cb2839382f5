// Compares the pods' placement with a lesson's target. It reads etcd and the trace, and replays nothing.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { PlacementAnswer, PlacementBoardAnswer, PlacementFlaw, PlacementSlot, PlacementTarget } from '#protocol/index.ts';
import { findCondition } from '#sim/api/conditions.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { activeInstance } from '#sim/control-plane.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { AttemptExplanation } from '#sim/scheduler/actor.ts';
import type { Attempt } from '#sim/scheduler/framework/attempt.ts';
import { NAME, type SchedulerState } from '#sim/scheduler/state.ts';
import { nodesOf } from './attempt-facts.ts';
import { storedAnswer } from '../../reading/stored.ts';

const PENDING = '';
const HOSTNAME = 'kubernetes.io/hostname';
const BLANK_POD: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, spec: { containers: [] } };

const nodeOf = ({ spec }: Pod): string => spec?.nodeName ?? PENDING;
const nameOf = ({ metadata }: Pod): string => metadata.name ?? '';
const roomOf = ({ nodes, pending }: PlacementTarget): Map<string, number> => new Map([...Object.entries(nodes), [PENDING, pending]]);

/** Lists the selected pods, without those that have failed or are being deleted. */
function podsOf(kernel: Kernel, { namespace, selector }: PlacementTarget): readonly Pod[] {
  const pods = (storedAnswer(kernel, { type: 'stored', kind: 'pods', namespace, selector }).items ?? []) as readonly Pod[];
  return pods.filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase !== 'Failed');
}

/** Returns the scheduler's reason, if it has found no node for the pod and is not making room for it. */
function refusalOf({ status }: Pod): string | undefined {
  const condition = findCondition(status?.conditions, 'PodScheduled');
  if (condition?.reason !== 'Unschedulable' || status?.nominatedNodeName) return undefined;
  return condition.message?.split(/ (?:no new claims to deallocate|preemption:)/)[0] ?? '';
}

function mismatchOf(pods: readonly Pod[], target: PlacementTarget): PlacementFlaw | undefined {
  if (pods.length === 0) return { code: 'noObject', params: { what: `pods -l ${target.selector}`, kind: 'Pod' } };
  const room = roomOf(target);
  for (const node of new Set(pods.map(nodeOf))) {
    const [here, wanted] = [pods.filter((pod) => nodeOf(pod) === node), room.get(node) ?? 0];
    if (node === PENDING || here.length <= wanted) continue;
    const params = { name: here.map(nameOf)[0] ?? '', node, number: here.length, wanted };
    return { code: wanted === 0 ? 'wrongNode' : 'tooManyOnNode', params };
  }
  const pending = pods.filter((pod) => nodeOf(pod) === PENDING);
  const undecided = pending.find((pod) => refusalOf(pod) === undefined);
  if (undecided) return { code: 'undecided', params: { name: nameOf(undecided) } };
  const refused = pending[target.pending];
  if (refused)
    return { code: 'unschedulable', params: { name: nameOf(refused), namespace: target.namespace, reason: refusalOf(refused) ?? '' } };
  if (pods.length === [...room.values()].reduce((sum, each) => sum + each)) return undefined;
  return { code: 'objects', params: { kind: 'Pod', number: pods.length, names: pods.map(nameOf).join(', ') } };
}

/** Lists the pods' attempts, oldest first. The search goes back only as far as their first attempts. */
function attemptsOf(kernel: Kernel, pods: readonly Pod[]): readonly Attempt[] {
  const sought = new Set(pods.map(({ metadata }) => metadata.uid));
  const attempts: Attempt[] = [];
  for (let source: Kernel | undefined = kernel; source; source = source.original) {
    const { trace } = source;
    for (let id = source.lastId; id > (source.original?.lastId ?? trace.firstId - 1) && sought.size > 0; id--) {
      if (trace.bodyOf(id)?.type !== 'schedule-cycle') continue;
      const found = trace.get(id)?.explanations.find((each): each is AttemptExplanation => each.about === 'attempt');
      if (!found || !sought.has(found.attempt.uid)) continue;
      attempts.push(found.attempt);
      if (found.attempts <= 1) sought.delete(found.attempt.uid);
    }
  }
  return attempts.toReversed();
}

/** Finds a pod that the scheduler did not bind, or that tied with a node on which the target had no place left for it. */
function luckOf(kernel: Kernel, pods: readonly Pod[], target: PlacementTarget): PlacementFlaw | undefined {
  const attempts = attemptsOf(kernel, pods);
  const skipped = pods.find((pod) => attempts.findLast(({ uid }) => uid === pod.metadata.uid)?.node !== nodeOf(pod));
  if (skipped) return { code: 'notScheduled', params: { name: nameOf(skipped), node: nodeOf(skipped) } };
  const room = roomOf(target);
  const placed = new Set<string>();
  for (const attempt of attempts) {
    const { pod, preemption, node = preemption?.nominated?.node } = attempt;
    if (node === undefined) continue;
    // A large cluster does not record which nodes tied, so every tie counts as luck there.
    const { tied, tiedNodes = tied > 1 ? ['…'] : [] } = preemption ?? attempt;
    const rival = tiedNodes.find((each) => each !== node && (room.get(each) ?? 0) <= 0);
    if (rival !== undefined) return { code: 'luckyTie', params: { name: pod.split('/')[1] ?? '', node, rival } };
    // A pod that preempts takes its place when it is nominated, and not again when it is bound.
    if (!placed.has(pod)) room.set(node, (room.get(node) ?? 0) - 1);
    placed.add(pod);
  }
  return undefined;
}

export function placementAnswer(kernel: Kernel, target: PlacementTarget): PlacementAnswer {
  const pods = podsOf(kernel, target);
  const bound = pods.filter((pod) => nodeOf(pod) !== PENDING);
  return { type: 'placement', flaw: mismatchOf(pods, target) ?? luckOf(kernel, bound, target) };
}

function slotsOf(kernel: Kernel, target: PlacementTarget): readonly PlacementSlot[] {
  const pods = podsOf(kernel, target);
  // Before a pod exists, the selector's last word stands for its workload: `web` in `app=web`.
  const workload = pods[0]?.metadata.ownerReferences ? workloadOf(pods[0]) : `${target.namespace}/${target.selector.split('=').at(-1)}`;
  const decided = pods.filter((pod) => nodeOf(pod) !== PENDING || refusalOf(pod) !== undefined).map(nodeOf);
  const room = roomOf(target);
  return [...new Set([...room.keys(), ...decided])].flatMap((node) => {
    const [wanted, present] = [room.get(node) ?? 0, decided.filter((each) => each === node).length];
    return Array.from({ length: Math.max(wanted, present) }, (_, index): PlacementSlot => ({
      node,
      workload,
      state: index >= wanted ? 'extra' : index < present ? 'filled' : 'open',
    }));
  });
}

export function placementBoardAnswer(kernel: Kernel, targets: readonly PlacementTarget[]): PlacementBoardAnswer {
  const state = kernel.stateOf(activeInstance(kernel, NAME)) as SchedulerState | undefined;
  const nodes = state ? nodesOf(state, BLANK_POD).toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })) : [];
  const labels = nodes.map(({ name }) => state?.cache.node(name)?.labels ?? {});
  const differs = ([key, value]: readonly [string, string]): boolean => key !== HOSTNAME && labels.some((other) => other[key] !== value);
  return {
    type: 'placementBoard',
    nodes: nodes.map((node, index) => ({ ...node, labels: Object.fromEntries(Object.entries(labels[index] ?? {}).filter(differs)) })),
    slots: targets.flatMap((target) => slotsOf(kernel, target)),
  };
}
