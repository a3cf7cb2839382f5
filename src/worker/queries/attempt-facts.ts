// What a pod asked for and what each node offered when an attempt began, before any plugin had said anything.
import { workloadOf } from '../../base/workload.ts';
import type {
  LabelSelector,
  NodeSelectorTerm,
  Pod,
  PodAffinityTerm,
  Taint,
  Toleration,
  WeightedPodAffinityTerm,
} from '../../sim/api/generated/types.ts';
import { formatLabelSelector, formatSelector, matchesLabelSelector, selectorOf } from '../../sim/api/selectors.ts';
import type { NodeInfo } from '../../sim/scheduler/node-info.ts';
import type { PodInfo } from '../../sim/scheduler/pod-info.ts';
import type { SchedulerState } from '../../sim/scheduler/state.ts';
import type { AttemptNode, PodAsk } from '../../protocol/index.ts';

/** A taint or toleration as kubectl writes taints: `team=a:NoSchedule`. */
function taintText({ key, value, effect }: Taint | Toleration): string {
  return `${key ?? ''}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
}

function termText({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return formatSelector(selectorOf({ matchExpressions: [...matchFields, ...matchExpressions] }));
}

const podsText = ({ labelSelector, topologyKey }: PodAffinityTerm): string => `${formatLabelSelector(labelSelector)} (${topologyKey})`;
const weighed = ({ weight, podAffinityTerm }: WeightedPodAffinityTerm): string => `${podsText(podAffinityTerm)}: weight ${weight}`;

/** Everything by which the pod chooses its node, in the notation of kubectl; what it does not ask for is left out. */
export function asksOf({ spec }: Pod): readonly PodAsk[] {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const required = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  // Those with a limit in time are about eviction: every pod gets them.
  const tolerations = (spec?.tolerations ?? []).filter(({ tolerationSeconds }) => tolerationSeconds === undefined);
  const asks: readonly PodAsk[] = [
    {
      kind: 'selects',
      texts: [
        ...Object.entries(spec?.nodeSelector ?? {}).map(([key, value]) => `${key}=${value}`),
        ...(required.length > 0 ? [required.map(termText).join(' || ')] : []),
      ],
    },
    {
      kind: 'prefers',
      texts: (nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        ({ weight, preference }) => `${termText(preference)}: weight ${weight}`,
      ),
    },
    { kind: 'tolerates', texts: tolerations.map((each) => taintText(each) || '*') },
    {
      kind: 'spreads',
      texts: (spec?.topologySpreadConstraints ?? []).map(
        ({ topologyKey, maxSkew, whenUnsatisfiable }) => `${topologyKey}: maxSkew ${maxSkew}, ${whenUnsatisfiable}`,
      ),
    },
    { kind: 'near', texts: (podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(podsText) },
    { kind: 'away', texts: (podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(podsText) },
    { kind: 'ratherNear', texts: (podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(weighed) },
    { kind: 'ratherAway', texts: (podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(weighed) },
  ];
  return asks.filter(({ texts }) => texts.length > 0);
}

/** Labels of nodes that the pod speaks of. */
function labelKeysOf({ spec }: Pod): readonly string[] {
  const { requiredDuringSchedulingIgnoredDuringExecution: required, preferredDuringSchedulingIgnoredDuringExecution: preferred = [] } =
    spec?.affinity?.nodeAffinity ?? {};
  const terms = [...(required?.nodeSelectorTerms ?? []), ...preferred.map(({ preference }) => preference)];
  return [
    ...new Set([
      ...Object.keys(spec?.nodeSelector ?? {}),
      ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
    ]),
  ];
}

/** Selectors, by their text, of the pods that count where this one is spread, or kept near to or away from others. */
function countedBy({ spec }: Pod): ReadonlyMap<string, LabelSelector | undefined> {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const terms = [podAffinity, podAntiAffinity].flatMap((each) => [
    ...(each?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(each?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ]);
  return new Map(
    [...(spec?.topologySpreadConstraints ?? []), ...terms].map(({ labelSelector }) => [formatLabelSelector(labelSelector), labelSelector]),
  );
}

const ZONE = 'topology.kubernetes.io/zone';

function roomOn(info: NodeInfo, resource: string): AttemptNode['cpu'] {
  const all = info.allocatable(resource);
  return { free: all - info.requested(resource), all };
}

/** All nodes in the order in which that attempt looked at them. */
export function nodesOf({ cache }: Pick<SchedulerState, 'cache'>, pod: Pod): readonly AttemptNode[] {
  const keys = labelKeysOf(pod);
  const selectors = [...countedBy(pod)];
  const count = (pods: readonly PodInfo[], selector: LabelSelector | undefined): number =>
    pods.filter((each) => each.namespace === pod.metadata.namespace && matchesLabelSelector(selector, each.labels)).length;
  return [...cache.order()].map((slot) => {
    const info = cache.at(slot);
    const { name, node, pods, labels } = info;
    return {
      name,
      zone: labels[ZONE] ?? '',
      pods: pods.length,
      residents: pods.map(({ key, pod: resident, requests }) => ({
        key,
        workload: workloadOf(resident),
        cpu: requests.get('cpu'),
        memory: requests.get('memory'),
      })),
      cpu: roomOn(info, 'cpu'),
      memory: roomOn(info, 'memory'),
      taints: (node?.spec?.taints ?? []).map(taintText),
      labels: Object.fromEntries(keys.map((key) => [key, labels[key] ?? ''])),
      counted: Object.fromEntries(selectors.map(([text, selector]) => [text, count(pods, selector)])),
    };
  });
}
