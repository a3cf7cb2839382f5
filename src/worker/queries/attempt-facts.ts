// The pod's constraints and each node's resources at the start of a scheduling attempt, before any plugin has run.
import { isBuiltInWorkload, workloadOf } from '../../base/workload.ts';
import type {
  LabelSelector,
  NodeSelectorTerm,
  Pod,
  PodAffinityTerm,
  Taint,
  Toleration,
  WeightedPodAffinityTerm,
} from '../../sim/api/generated/types.ts';
import { formatLabelSelector, formatSelector, matchesLabelSelector, matchesNodeSelector, selectorOf } from '../../sim/api/selectors.ts';
import type { NodeInfo } from '../../sim/scheduler/node-info.ts';
import { type PodInfo, podInfoOf } from '../../sim/scheduler/pod-info.ts';
import type { SchedulerState } from '../../sim/scheduler/state.ts';
import type { AttemptNode, PodConstraint } from '../../protocol/index.ts';

/** A taint or toleration as kubectl writes taints: `team=a:NoSchedule`. */
function taintText({ key, value, effect }: Taint | Toleration): string {
  return `${key ?? ''}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
}

function termText({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return formatSelector(selectorOf({ matchExpressions: [...matchFields, ...matchExpressions] }));
}

const podsText = ({ labelSelector, topologyKey }: PodAffinityTerm): string => `${formatLabelSelector(labelSelector)} (${topologyKey})`;
const weightedTermText = ({ weight, podAffinityTerm }: WeightedPodAffinityTerm): string => `${podsText(podAffinityTerm)}: weight ${weight}`;

/** Lists the pod's placement constraints in kubectl's notation, omitting unset ones. */
export function placementConstraints({ spec }: Pod): readonly PodConstraint[] {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const required = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  // Skip tolerations with tolerationSeconds: they concern eviction, and every pod gets them.
  const tolerations = (spec?.tolerations ?? []).filter(({ tolerationSeconds }) => tolerationSeconds === undefined);
  const asks: readonly PodConstraint[] = [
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
    { kind: 'ratherNear', texts: (podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(weightedTermText) },
    { kind: 'ratherAway', texts: (podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(weightedTermText) },
  ];
  return asks.filter(({ texts }) => texts.length > 0);
}

/** Lists the node label keys that the pod refers to. */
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

/** Returns the selectors of the pod's spread constraints and pod (anti-)affinity terms, keyed by their text. */
function spreadSelectors({ spec }: Pod): ReadonlyMap<string, LabelSelector | undefined> {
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

const HOSTNAME = 'kubernetes.io/hostname';

/** Returns the topology label by which the view groups nodes, if the pod uses one. */
function regionKeyOf(info: PodInfo): string | undefined {
  const terms = [...info.requiredAffinity, ...info.requiredAntiAffinity, ...info.preferredAffinity, ...info.preferredAntiAffinity];
  return (
    info.pod.spec?.topologySpreadConstraints?.[0]?.topologyKey ??
    terms.find(({ topologyKey }) => topologyKey !== HOSTNAME)?.topologyKey ??
    (info.claimKeys.length > 0 || labelKeysOf(info.pod).includes(ZONE) ? ZONE : undefined)
  );
}

function relationsOf({ metadata, spec }: Pod, other: PodInfo): readonly ('near' | 'away' | 'spread')[] {
  const matches = ({ labelSelector, namespaces, namespaceSelector }: Omit<PodAffinityTerm, 'topologyKey'>): boolean =>
    (namespaceSelector && !namespaces
      ? Object.keys(namespaceSelector).length === 0
      : (namespaces ?? [metadata.namespace]).includes(other.namespace)) && matchesLabelSelector(labelSelector, other.labels);
  const [near, away] = [spec?.affinity?.podAffinity, spec?.affinity?.podAntiAffinity].map((each) =>
    [
      ...(each?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(each?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
    ].some(matches),
  );
  const constraint = spec?.topologySpreadConstraints?.[0];
  const holds = { near, away, spread: constraint && !other.terminating && matches(constraint) };
  return (['near', 'away', 'spread'] as const).filter((relation) => holds[relation]);
}

function resourceUsageOn(info: NodeInfo, resource: string): AttemptNode['cpu'] {
  const all = info.allocatable(resource);
  return { free: all - info.requested(resource), all };
}

/** Lists all nodes in the order in which the attempt evaluated them. */
export function nodesOf(
  { cache, listers }: Pick<SchedulerState, 'cache'> & Partial<Pick<SchedulerState, 'listers'>>,
  pod: Pod,
): readonly AttemptNode[] {
  const keys = labelKeysOf(pod);
  const waiting = podInfoOf(pod);
  const regionKey = regionKeyOf(waiting);
  const selectors = [...spreadSelectors(pod)];
  const volumes = waiting.claimKeys.flatMap((key) => {
    const claim = listers?.get('persistentvolumeclaims', key);
    const selector = listers?.get('persistentvolumes', claim?.spec?.volumeName ?? '')?.spec?.nodeAffinity?.required;
    return selector ? { claim: claim?.metadata.name ?? '', selector } : [];
  });
  const count = (pods: readonly PodInfo[], selector: LabelSelector | undefined): number =>
    pods.filter((each) => each.namespace === pod.metadata.namespace && matchesLabelSelector(selector, each.labels)).length;
  return [...cache.order()].map((slot) => {
    const info = cache.at(slot);
    const { name, node, pods, labels } = info;
    return {
      name,
      zone: labels[ZONE] ?? '',
      pods: pods.length,
      region: regionKey && labels[regionKey],
      ports: waiting.hostPorts
        .filter(({ port, protocol }) =>
          pods.some(({ hostPorts }) => hostPorts.some((used) => used.port === port && used.protocol === protocol)),
        )
        .map(({ port }) => port),
      claims: volumes.filter(({ selector }) => node && matchesNodeSelector(selector, node)).map(({ claim }) => claim),
      residents: pods
        .map((resident) => ({
          key: resident.key,
          workload: workloadOf(resident.pod),
          cpu: resident.requests.get('cpu'),
          memory: resident.requests.get('memory'),
          priority: resident.priority,
          relations: relationsOf(pod, resident),
        }))
        .filter(({ workload, cpu, memory, relations }) => !isBuiltInWorkload(workload) || cpu + memory + relations.length > 0),
      cpu: resourceUsageOn(info, 'cpu'),
      memory: resourceUsageOn(info, 'memory'),
      taints: (node?.spec?.taints ?? []).map(taintText),
      labels: Object.fromEntries(keys.map((key) => [key, labels[key] ?? ''])),
      counted: Object.fromEntries(selectors.map(([text, selector]) => [text, count(pods, selector)])),
    };
  });
}
