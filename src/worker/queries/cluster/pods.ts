// Reads the facts about pods that their summaries lack.
import { isSidecar } from '#lib/kubernetes/sidecars.ts';
import type { PodWait } from '#protocol/board.ts';
import type { ClusterPodDetails } from '#protocol/cluster.ts';
import type { ActionEffects } from '#protocol/lanes.ts';
import { findCondition, isPodReady } from '#sim/api/conditions.ts';
import type { NetworkPolicy, Node, Pod, Taint } from '#sim/api/generated/types.ts';
import { keyOf } from '#sim/api/meta.ts';
import { requiredNodeAffinityMatches } from '#sim/api/node-affinity.ts';
import { tolerationOf } from '#sim/api/taints.ts';
import { activeInstance } from '#sim/control-plane.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { probeOf } from '#sim/node/kubelet/containers.ts';
import { NAME, type SchedulerState } from '#sim/scheduler/state.ts';
import { hasDisk, isDataStore } from '../../connections/data-stores.ts';
import { ZONE_LABEL } from '../../diagnosis/storage/volume-symptoms.ts';
import { isKubernetesKey } from '../../reading/pod-summary.ts';
import { podWorkerOf } from '../../reading/probes.ts';
import { podsOf } from '../network/map.ts';
import { rejectedWait } from '../scheduling/board/recorder.ts';
import { drawnFiles, filesInContainer, filesInPod } from '../storage/files.ts';
import { podEvents } from './effects.ts';
import { podLevels } from './levels.ts';
import type { Sources } from './sources.ts';
import { hasRules, policyKeyOf } from './topics.ts';
import { visitLoadOf } from './visit-load.ts';

/** Whether a taint, a cordon or a label stops the scheduler before it looks at a node's room. */
function isRuledOutBeforeResources(pod: Pod, node: Node): boolean {
  const isUntolerated = (taint: Taint): boolean => taint.effect !== 'PreferNoSchedule' && !tolerationOf(pod.spec?.tolerations, taint);
  return (node.spec?.taints ?? []).some(isUntolerated) || !requiredNodeAffinityMatches(pod, node);
}

/** The pod's stored status decides, so that a story does not show an attempt before it has told it. */
function queuedOf({ kernel, cluster }: Sources, pod: Pod): PodWait {
  const { spec, status } = pod;
  if (spec?.schedulingGates?.length) return { type: 'gated' };

  // A pod that only waits for its volumes is nominated too, but has not been refused.
  const condition = findCondition(status?.conditions, 'PodScheduled');
  if (condition?.status !== 'False') return { type: 'untried' };
  if (status?.nominatedNodeName) return { type: 'nominated', node: status.nominatedNodeName };

  const scheduler = kernel.stateOf(activeInstance(kernel, NAME)) as SchedulerState | undefined;
  const wait = rejectedWait(scheduler?.queue.find(keyOf(pod))?.item.unschedulablePlugins ?? [], condition.message);
  if (wait.type !== 'rejected' || wait.resources.length === 0 || wait.plugins.length < 2) return wait;

  const ruledOut = (cluster.listAll('minions') as readonly Node[]).filter((node) => isRuledOutBeforeResources(pod, node));
  return { ...wait, ruledOutEarlier: ruledOut.map(({ metadata }) => metadata.name ?? '') };
}

function failingProbeOf(kernel: Kernel, pod: Pod): ClusterPodDetails['failingProbe'] {
  if (isPodReady(pod) || pod.metadata.deletionTimestamp) return undefined;

  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const unready = statuses.filter(({ ready, state }) => !ready && state?.running);
  const views = podWorkerOf(kernel, pod)?.containers ?? [];

  for (const { name, containerID = '' } of unready) {
    const view = views.find((each) => each.name === name);
    for (const type of ['startup', 'readiness'] as const) {
      const probe = view && probeOf(view, type);
      if (probe?.outcome === 'failure' && containerID.endsWith(probe.containerId)) return type;
    }
  }
  return undefined;
}

function specFacts({ metadata, spec }: Pod): Pick<ClusterPodDetails, 'nodeSelector' | 'isOrphan' | 'hasEmptyDir'> {
  const selected = Object.entries(spec?.nodeSelector ?? {}).filter(([key]) => !isKubernetesKey(key));
  return {
    ...(selected.length > 0 && { nodeSelector: selected.map(([key, value]) => `${key}=${value}`) }),
    ...(metadata.generateName !== undefined && !metadata.ownerReferences?.length && { isOrphan: true }),
    ...(spec?.volumes?.some(({ emptyDir }) => emptyDir) && { hasEmptyDir: true }),
  };
}

function containerFacts({ spec }: Pod): Pick<ClusterPodDetails, 'containers' | 'sharedFolders'> {
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? []).filter(isSidecar)];
  if (containers.length < 2) return {};

  const isShared = (name: string): boolean =>
    containers.filter(({ volumeMounts }) => volumeMounts?.some((mount) => mount.name === name)).length > 1;
  const writable = (spec?.volumes ?? []).filter((volume) => !(volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI));
  const sharedFolders = writable.map(({ name }) => name).filter(isShared);
  return { containers: containers.map(({ name }) => name), ...(sharedFolders.length > 0 && { sharedFolders }) };
}

function emptyDirFilesOf({ kernel, cluster }: Sources, pod: Pod): readonly string[] {
  const names = (pod.spec?.volumes ?? []).filter(({ emptyDir }) => emptyDir).map(({ name }) => name);
  const worker = names.length > 0 ? podWorkerOf(kernel, pod) : undefined;
  const files = worker?.volumes.filter(({ name }) => names.includes(name)).flatMap((view) => filesInPod(cluster, worker, view));
  return drawnFiles(files ?? []).map(({ path }) => path.replace(/^.*\//, ''));
}

/** A file that is written this soon after the start is written again by every new container, so nothing is lost with it. */
const START_UP_MS = 2_000;

function ownFilesOf({ cluster }: Sources, { spec, status }: Pod): readonly string[] {
  const running = (status?.containerStatuses ?? []).filter(({ state }) => state?.running);
  const files = running.flatMap(({ containerID = '', state }) => {
    const fromUnixUs = (Date.parse(state?.running?.startedAt ?? '') + START_UP_MS) * 1000;
    return filesInContainer(cluster, spec?.nodeName ?? '', containerID.replace(/^.*\//, ''), fromUnixUs);
  });
  return drawnFiles(files).map(({ path }) => path.replace(/^.*\//, ''));
}

export function listPods(sources: Sources, effects: ActionEffects): readonly ClusterPodDetails[] {
  const { kernel, cluster, pods, isDetailed } = sources;
  if (!isDetailed) return [];

  const networkPolicies = cluster.listAll('networkpolicies') as readonly NetworkPolicy[];
  const withRules = new Set(networkPolicies.filter(hasRules).map(policyKeyOf));
  const described = podsOf(pods, networkPolicies);
  const eventsOf = podEvents(effects);
  const levelsOf = podLevels(sources);

  return pods.map((pod, index) => {
    const { labels = [], policies = [] } = described[index] ?? {};
    const failingProbe = failingProbeOf(kernel, pod);
    const emptyDirFiles = emptyDirFilesOf(sources, pod);
    const ownFiles = ownFilesOf(sources, pod);
    const levels = levelsOf(pod);
    const visitLoad = visitLoadOf(sources, pod);
    return {
      key: keyOf(pod),
      labels,
      ...(!pod.spec?.nodeName && { queued: queuedOf(sources, pod) }),
      ...eventsOf(pod),
      ...specFacts(pod),
      ...containerFacts(pod),
      ...(!hasDisk(pod) && isDataStore(pod) && { keepsDataInPod: true }),
      ...(emptyDirFiles.length > 0 && { emptyDirFiles }),
      ...(ownFiles.length > 0 && { ownFiles }),
      ...(levels && { levels }),
      ...(visitLoad && { visitLoad }),
      qosClass: pod.status?.qosClass as ClusterPodDetails['qosClass'],
      ...(failingProbe && { failingProbe }),
      ...(policies.length > 0 && { isolation: { policies, isOpen: policies.some((key) => withRules.has(key)) } }),
    };
  });
}

/** Lists the label keys in a pod's node selector and node affinity. */
function nodeLabelKeys({ spec }: Pod): readonly string[] {
  const affinity = spec?.affinity?.nodeAffinity;
  if (!affinity && !spec?.nodeSelector) return [];

  const terms = [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ preference }) => preference),
  ];
  return [
    ...Object.keys(spec?.nodeSelector ?? {}),
    ...terms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
  ];
}

/** Lists the topology keys of a pod's spread constraints, affinity and anti-affinity. */
function topologyKeys({ spec }: Pod): readonly string[] {
  if (!spec?.affinity && !spec?.topologySpreadConstraints) return [];

  const terms = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ]);
  return [...(spec.topologySpreadConstraints ?? []), ...terms].map(({ topologyKey }) => topologyKey);
}

export const namesZones = (pod: Pod): boolean => nodeLabelKeys(pod).includes(ZONE_LABEL) || topologyKeys(pod).includes(ZONE_LABEL);

/** Kubernetes' own labels, such as `kubernetes.io/os`, are not drawn and do not count. */
export const namesNodeLabels = (pod: Pod): boolean => nodeLabelKeys(pod).some((key) => !isKubernetesKey(key));
