// Adds what the scheduler did during a story to its outcome, where the state at rest does not show it.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import { groupBy } from '#lib/base/group-by.ts';
import type { DaemonSet, Node, Pod, Taint } from '#sim/api/generated/types.ts';
import { requiredNodeAffinityMatches } from '#sim/api/node-affinity.ts';
import { hasForbiddingTaint, tolerationOf } from '#sim/api/taints.ts';
import { taintedNodes } from '../../reading/daemon-nodes.ts';
import { ofType } from '../milestone.ts';
import { type Outcome, listOf } from '../outcome.ts';
import { type Ending, nameOf } from './ending.ts';

export function withPreemptedPods(outcome: Outcome, { milestones }: Ending): Outcome {
  const victims = ofType(milestones, 'preempt');
  const { cause, workloads } = outcome.caption;
  const isStated = cause?.code === 'predecessorPreempted' && victims.every(({ workload }) => workloads.includes(workload));
  if (victims.length === 0 || isStated) return outcome;

  // Several replicas are counted, as in `web ×4`, because their names would not fit in a caption.
  const names = [...groupBy(victims, ({ workload }) => workload)].flatMap(([workload, pods]) =>
    pods.length > 1 ? `${workload.slice(workload.indexOf('/') + 1)} ×${pods.length}` : pods.map(({ pod }) => pod),
  );
  const preempted = { pods: listOf(names), areBare: victims.every(({ ownerKind }) => ownerKind === '') };
  return { ...outcome, caption: { ...outcome.caption, preempted } };
}

/** Lists the nodes that a pod may use because it tolerates their taint by name. Empty if it runs on one of them. */
function unusedToleratedNodes(pod: Pod, nodes: readonly Node[]): readonly string[] {
  const { tolerations = [], nodeName = '', topologySpreadConstraints, affinity } = pod.spec ?? {};
  // Kubernetes adds tolerations for the conditions of nodes by itself.
  const written = tolerations.filter(({ key }) => key && !key.startsWith('node.kubernetes.io/'));
  const isMeantToSpread = topologySpreadConstraints !== undefined || affinity?.podAntiAffinity !== undefined;
  if (written.length === 0 || isMeantToSpread) return [];

  const isNamed = (taint: Taint): boolean => tolerationOf(written, taint) !== undefined;
  const permitted = nodes
    .filter(({ spec }) => spec?.taints?.some(isNamed) && !hasForbiddingTaint(spec.taints, tolerations))
    .filter((node) => requiredNodeAffinityMatches(pod, node))
    .map(nameOf);
  return permitted.includes(nodeName) ? [] : permitted;
}

/** A pod that passes over the node which it tolerates is sound, and so has no finding. Its author often expects otherwise. */
export function withUnusedToleration(outcome: Outcome, { cluster, milestones }: Ending): Outcome {
  const { caption } = outcome;
  const isPlainSuccess = caption.code === 'doneRunning' || caption.code === 'workload_reconfigured';
  if (!isPlainSuccess || caption.note || caption.preempted) return outcome;

  const nodes = cluster.listAll('minions') as readonly Node[];
  for (const { key, ownerKind } of ofType(milestones, 'bind')) {
    const pod = cluster.get(`/registry/${key}`) as Pod | undefined;
    const unused = pod && ownerKind !== 'DaemonSet' ? unusedToleratedNodes(pod, nodes) : [];
    if (unused.length > 0) return { ...outcome, caption: { ...caption, toleratedNodes: listOf(unused) } };
  }
  return outcome;
}

/** A DaemonSet that leaves out a tainted node is sound, and so has no finding. Its author often expects a pod there. */
export function withSkippedNodes(outcome: Outcome, { cluster }: Ending): Outcome {
  const { caption } = outcome;
  if (caption.code !== 'doneRunning') return outcome;

  const daemonSets = (cluster.listAll('daemonsets') as readonly DaemonSet[]).filter((each) => caption.workloads.includes(workloadOf(each)));
  const [tainted] = daemonSets.flatMap((daemonSet) => taintedNodes(cluster, daemonSet) ?? []);
  return tainted ? { ...outcome, caption: { ...caption, skippedNodes: { nodes: listOf(tainted.nodes), taint: tainted.taint } } } : outcome;
}
