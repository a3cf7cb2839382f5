// Topology spread constraints of a pod, parsed, and how many matching pods each node holds.
import type { Pod, Toleration, TopologySpreadConstraint } from '../api/generated/types.ts';
import type { Labels, Selector } from '../api/selectors.ts';
import { intersectSelectors, matchesSelector, selectorOf, selectorOfLabels } from '../api/selectors.ts';
import { defaultSelector } from './default-selector.ts';
import type { Handle } from './framework/plugin.ts';
import { hasRequiredNodeAffinity } from './node-affinity.ts';
import { requiredNodeAffinityMatches } from '../api/node-affinity.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodTopologySpreadArgs } from './plugin-args.ts';
import type { PodInfo } from './pod-info.ts';
import { hasForbiddingTaint } from '../api/taints.ts';

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

/** The default cluster-level constraints: soft spreading by node and by zone. */
const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 3 },
  { topologyKey: ZONE, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 5 },
];

export interface SpreadConstraint {
  /** The index in the pod's constraint list, or −1 for a default constraint. */
  readonly index: number;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly topologyKey: string;
  readonly selector: Selector;
  readonly honorNodeAffinity: boolean;
  readonly honorNodeTaints: boolean;
}

/** matchLabelKeys stand for the incoming pod's own values of those labels. */
function selectorWithKeys(constraint: TopologySpreadConstraint, labels: Labels): Selector {
  const selector = selectorOf(constraint.labelSelector);
  const present = (constraint.matchLabelKeys ?? []).filter((key) => Object.hasOwn(labels, key));
  if (present.length === 0) return selector;
  return intersectSelectors(selectorOfLabels(Object.fromEntries(present.map((key) => [key, labels[key] ?? '']))), selector);
}

function parse(constraint: TopologySpreadConstraint, selector: Selector, index: number): SpreadConstraint {
  return {
    index,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    topologyKey: constraint.topologyKey,
    selector,
    honorNodeAffinity: (constraint.nodeAffinityPolicy ?? 'Honor') === 'Honor',
    honorNodeTaints: constraint.nodeTaintsPolicy === 'Honor',
  };
}

/** Returns the pod's constraints of that kind, or the defaults if it has no constraints and has a Service or controller. */
export function constraintsOf(
  pod: PodInfo,
  { listers }: Pick<Handle, 'listers'>,
  args: PodTopologySpreadArgs,
  action: TopologySpreadConstraint['whenUnsatisfiable'],
): readonly SpreadConstraint[] {
  const own = pod.pod.spec?.topologySpreadConstraints;
  if (own !== undefined && own.length > 0)
    return own.flatMap((c, i) => (c.whenUnsatisfiable === action ? [parse(c, selectorWithKeys(c, pod.labels), i)] : []));
  const defaults = (args.defaultingType === 'System' ? SYSTEM_DEFAULTS : args.defaultConstraints).filter(
    (c) => c.whenUnsatisfiable === action,
  );
  if (defaults.length === 0) return [];
  const selector = defaultSelector(pod.pod, listers);
  return selector.requirements.length === 0 ? [] : defaults.map((constraint) => parse(constraint, selector, -1));
}

/** Whether the node is eligible under the constraint's nodeAffinityPolicy and nodeTaintsPolicy. */
export type NodeInclusion = (constraint: SpreadConstraint, node: NodeInfo) => boolean;

export function nodeInclusion(pod: Pod): NodeInclusion {
  const checkAffinity = hasRequiredNodeAffinity(pod);
  const tolerations: readonly Toleration[] | undefined = pod.spec?.tolerations;
  return (constraint, info) => {
    const { node } = info;
    if (node === undefined) return false;
    if (checkAffinity && constraint.honorNodeAffinity && !requiredNodeAffinityMatches(pod, node)) return false;
    return !constraint.honorNodeTaints || !hasForbiddingTaint(node.spec?.taints, tolerations);
  };
}

/** Whether every node is eligible for the constraint, so that per-node checks can be skipped. */
export function includesEveryNode(pod: Pod, constraint: SpreadConstraint): boolean {
  return !constraint.honorNodeTaints && !(constraint.honorNodeAffinity && hasRequiredNodeAffinity(pod));
}

/** Counts the matching, non-terminating pods of a namespace by slot. An empty selector matches none (countPodsMatchSelector). */
export function matchingPodsPerSlot(handle: Handle, namespace: string, selector: Selector): Int32Array {
  const { cache } = handle;
  const perSlot = new Int32Array(cache.slotCount);
  if (selector.requirements.length === 0) return perSlot;
  for (const group of cache.groups().inNamespace(namespace)) {
    if (group.sample.terminating || !matchesSelector(selector, group.sample.labels)) continue;
    const { slots, counts } = group;
    for (let i = 0; i < slots.length; i++) {
      const slot = slots[i] ?? 0;
      perSlot[slot] = (perSlot[slot] ?? 0) + (counts[i] ?? 0);
    }
  }
  return perSlot;
}
