// Whether a kubelet admits a pod that was bound to its node. The allocatable resources must cover its requests, and the predicates hold.
import type { Node, Pod } from '../../api/generated/types.ts';
import { requiredNodeAffinityMatches } from '../../api/node-affinity.ts';
import { Resources, amountOf, podRequests } from '../../api/resource-requests.ts';
import { tolerationOf } from '../../api/taints.ts';
import { requestsOf } from './requests.ts';

export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

interface ResourceUsage {
  readonly name: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

interface Predicate {
  readonly name: string;
  readonly failure: string;
  holds(pod: Pod, node: Node, others: readonly Pod[]): boolean;
}

/** A node that does not list one of these has none of it. Any other resource that it does not list has no limit. */
const BASIC_RESOURCES = ['pods', 'cpu', 'memory', 'ephemeral-storage'];

const PREDICATES: readonly Predicate[] = [
  { name: 'NodeAffinity', failure: "didn't match Pod's node affinity/selector", holds: requiredNodeAffinityMatches },
  {
    name: 'NodeName',
    failure: "didn't match the requested node name",
    holds: ({ spec }, { metadata }) => spec?.nodeName === undefined || spec.nodeName === metadata.name,
  },
  {
    name: 'NodePorts',
    failure: "didn't have free ports for the requested pod ports",
    holds: (pod, _node, others) => hostPortsOf(pod).every((port) => !others.flatMap(hostPortsOf).includes(port)),
  },
  {
    name: 'TaintToleration',
    failure: "had taints that the pod didn't tolerate",
    holds: (pod, { spec }) =>
      (spec?.taints ?? []).every((taint) => taint.effect !== 'NoExecute' || tolerationOf(pod.spec?.tolerations, taint) !== undefined),
  },
];

function hostPortsOf({ spec }: Pod): readonly string[] {
  return (spec?.containers ?? [])
    .flatMap(({ ports }) => ports ?? [])
    .flatMap(({ protocol, hostIP, hostPort }) => (hostPort ? [`${protocol ?? 'TCP'} ${hostIP ?? ''} ${hostPort}`] : []));
}

/** The requests in the pod's spec, regardless of what it still holds during a resize. */
export function specRequests(pod: Pod): Resources {
  return podRequests({ ...pod, status: {} }, { nonMissing: [], podLevel: true });
}

function usageOf(pod: Pod, node: Node, others: readonly Pod[]): readonly ResourceUsage[] {
  const requested = specRequests(pod);
  const used = new Resources();
  for (const other of others) used.add(requestsOf(other));
  const allocatable = node.status?.allocatable ?? {};
  const listed = [...(requested.scalar?.keys() ?? [])].filter((name) => allocatable[name] !== undefined);
  return [...BASIC_RESOURCES, ...listed].map((name) => ({
    name,
    requested: name === 'pods' ? 1 : requested.get(name),
    used: name === 'pods' ? others.length : used.get(name),
    capacity: amountOf(name, allocatable[name] ?? 0),
  }));
}

const isInsufficient = ({ requested, used, capacity }: ResourceUsage): boolean => requested > Math.max(0, capacity - used);

const outOfResource = ({ name, requested, used, capacity }: ResourceUsage): Rejection => ({
  reason: `OutOf${name}`,
  message: `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
});

const predicateFailure = ({ name, failure }: Predicate): Rejection => ({
  reason: name,
  message: `Predicate ${name} failed: node(s) ${failure}`,
});

/** Whether the other pods of a node with up to `podCount` in all can be the reason to reject this one. */
export function competes(pod: Pod, node: Node, podCount: number): boolean {
  const requested = specRequests(pod);
  const hasRequests = requested.scalar !== undefined || BASIC_RESOURCES.some((name) => requested.get(name) > 0);
  return hasRequests || hostPortsOf(pod).length > 0 || podCount > amountOf('pods', node.status?.allocatable?.['pods'] ?? 0);
}

/** The first reason not to run `pod` beside `others`. */
export function rejectionOf(pod: Pod, node: Node, others: readonly Pod[]): Rejection | undefined {
  return [
    ...usageOf(pod, node, others).filter(isInsufficient).map(outOfResource),
    ...PREDICATES.filter((predicate) => !predicate.holds(pod, node, others)).map(predicateFailure),
  ][0];
}
