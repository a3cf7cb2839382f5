// Explains the nodes that a DaemonSet leaves out. Its controller creates no pod for them, so the scheduler has nothing to report.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { SkippedNodes } from '#protocol/board.ts';
import type { DaemonSet, Node, Pod, Taint } from '#sim/api/generated/types.ts';
import { requiredNodeAffinityMatches } from '#sim/api/node-affinity.ts';
import { hasForbiddingTaint } from '#sim/api/taints.ts';
import type { ClusterReader } from './cluster-reader.ts';

/** Lists the nodes that a DaemonSet selects, and on which it has no pod because of the same taint. */
export function taintedNodes(
  cluster: ClusterReader,
  daemonSet: DaemonSet,
): { readonly taint: string; readonly nodes: readonly string[] } | undefined {
  const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, spec: daemonSet.spec?.template.spec ?? { containers: [] } };
  const used = new Set(cluster.podsOf(daemonSet).map(({ spec }) => spec?.nodeName));
  // The controller itself adds tolerations for a cordon and for most conditions of a node.
  const forbids = (taint: Taint): boolean =>
    !taint.key.startsWith('node.kubernetes.io/') && hasForbiddingTaint([taint], pod.spec?.tolerations);

  const skipped = (cluster.listAll('minions') as readonly Node[])
    .filter((node) => !used.has(node.metadata.name) && requiredNodeAffinityMatches(pod, node))
    .map(({ metadata, spec }) => ({ node: metadata.name ?? '', taint: spec?.taints?.find(forbids)?.key }));
  const taint = skipped.find((each) => each.taint !== undefined)?.taint;
  return taint === undefined ? undefined : { taint, nodes: skipped.filter((each) => each.taint === taint).map(({ node }) => node) };
}

/** Counts the `taintedNodes`. */
export function skippedNodes(cluster: ClusterReader, daemonSet: DaemonSet): SkippedNodes | undefined {
  const tainted = taintedNodes(cluster, daemonSet);
  return tainted && { workload: workloadOf(daemonSet), taint: tainted.taint, count: tainted.nodes.length };
}
