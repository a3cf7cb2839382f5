// The layers of the Cluster picture. With none, it has only names and states.
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { PodSummary } from '#protocol/index.ts';
import { isOnMachine } from '#lib/kubernetes/control-plane.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { ClusterLayer } from '#protocol/cluster-layers.ts';
import { wasUpdated } from '../diagram/revisions.ts';
import type { Model } from '../model.ts';
import { nameParts } from './tiles.ts';

export type Layers = ReadonlySet<ClusterLayer>;

/** The layers that a user, a lesson or a demo has switched on or off. The others come and go by themselves. */
export type LayerChoices = Readonly<Partial<Record<ClusterLayer, boolean> & Record<Entrance, false>>>;

/** The parts in front of the nodes. They are no layers, but a slide that is about something else can leave them out. */
const ENTRANCES = ['visitors', 'services'] as const;
type Entrance = (typeof ENTRANCES)[number];

/** @param without the names that a chapter switches off */
export function entranceChoices(without: readonly string[] = []): LayerChoices {
  return Object.fromEntries(ENTRANCES.filter((name) => without.includes(name)).map((name) => [name, false]));
}

export function withChosenEntrances(answer: ClusterAnswer, { visitors, services }: LayerChoices): ClusterAnswer {
  if (services === false) return { ...answer, traffic: [], services: [], routers: [] };
  return visitors === false ? { ...answer, traffic: [] } : answer;
}

/** The failures that are explained by an address or a port. */
const ADDRESS_FAILURES: ReadonlySet<string> = new Set(['portClosed', 'noServicePort', 'podGone', 'noRoute', 'internal', 'noPing']);
/** Among more pods, opening one would take the room of the others. */
const FEW_PODS = 3;
const NUMERIC_ADDRESS = /^\d+\.\d+\.\d+\.\d+/;

export const showsPodRanges = (layers: Layers): boolean => layers.has('pod-network') && layers.has('addresses');

const isPlaneComponent = (id: string): boolean => isOnMachine(id) || kindOf(id) !== 'kube-proxy';

/** Whether one workload, or the pods behind one Service, have more than one version. */
export function hasSeveralVersions({ services, ghosts }: ClusterAnswer, pods: readonly PodSummary[], all: Model['pods']): boolean {
  const revisions = new Map<string, string>();
  for (const { workload, revisionName } of [...pods, ...ghosts.map(({ pod }) => pod)]) {
    if (revisionName !== (revisions.get(workload) ?? revisionName)) return true;
    revisions.set(workload, revisionName);
  }

  return services.some(({ endpoints }) => new Set(endpoints.flatMap(({ id }) => all.get(id)?.version ?? [])).size > 1);
}

function isShortOfResources({ pods, ghosts }: ClusterAnswer): boolean {
  const isShort = pods.some(({ queued }) => queued?.type === 'nominated' || (queued?.type === 'rejected' && queued.resources.length > 0));
  return isShort || ghosts.some(({ removal }) => removal.type === 'preemption');
}

/** Whether a Service selects no pod although its namespace has some, or a pod waits for a node with certain labels. */
function hasUnmatchedSelector({ services, pods: details }: ClusterAnswer, pods: readonly PodSummary[]): boolean {
  const isUnmatched = services.some(
    ({ selector, endpoints, namespace, workload }) =>
      selector !== '' && endpoints.length === 0 && workload === undefined && pods.some((pod) => pod.namespace === namespace),
  );
  return isUnmatched || details.some(({ queued }) => queued?.type === 'rejected' && queued.plugins.includes('NodeAffinity'));
}

function isAboutAddresses({ request }: ClusterAnswer): boolean {
  if (!request || request.isOutdated || request.loopback) return false;

  const isToPodAddress = NUMERIC_ADDRESS.test(request.address) && request.route[1]?.type === 'pod';
  return isToPodAddress || ADDRESS_FAILURES.has(request.failure?.code ?? '');
}

/** Whether a pod that has been deleted gets a successor. Without their whole names, the two would look like one pod. */
function hasReplacedDeletedPod({ ghosts }: ClusterAnswer): boolean {
  return ghosts.some(({ pod, removal }) => removal.type === 'deleted' && nameParts(pod).id !== undefined);
}

function spansNamespaces({ services, routers }: ClusterAnswer, pods: readonly PodSummary[]): boolean {
  const proxies = new Set(routers.flatMap(({ controllerPods }) => controllerPods));
  const named = [...pods.filter(({ key }) => !proxies.has(key)), ...services, ...routers];
  return new Set(named.map(({ namespace }) => namespace)).size > 1;
}

/** Returns the only pod in which a container has ended, if it ended cleanly and has left its files in an emptyDir. */
export function podWithLastingFiles({ pods }: ClusterAnswer): string | undefined {
  const [ended, ...others] = pods.filter(({ endedRuns }) => endedRuns);
  const isClean = ended?.endedRuns?.reason === 'exited' && ended.endedRuns.exitCode === 0;
  return isClean && ended.hasEmptyDir && others.length === 0 ? ended.key : undefined;
}

/**
 * Returns the layers that decide something in this cluster, such as versions in a rollout.
 * @param pods the pods that are drawn
 * @param showsCauses false in a puzzle, where a layer would give the cause away
 */
export function decidingLayers(model: Model, answer: ClusterAnswer, pods: readonly PodSummary[], showsCauses: boolean): Layers {
  const { request, usesZones, usesNodeLabels, hasChangedLabels } = answer;
  const decides: Readonly<Record<ClusterLayer, boolean>> = {
    requests: showsCauses && isShortOfResources(answer),
    labels: hasChangedLabels || (showsCauses && (usesNodeLabels || hasUnmatchedSelector(answer, pods))),
    addresses: showsCauses && isAboutAddresses(answer),
    'pod-network': false,
    versions: hasSeveralVersions(answer, pods, model.pods) || pods.some((pod) => wasUpdated(pod, model.objects)),
    zones: usesZones,
    namespaces: spansNamespaces(answer, pods),
    'control-plane': showsCauses && model.facts.parts.some(({ id, stopped }) => stopped && isPlaneComponent(id)),
    inside:
      (request?.loopback !== undefined && !request.isOutdated) || (pods.length <= FEW_PODS && podWithLastingFiles(answer) !== undefined),
    processes: false,
    'process-ids': false,
    qos: false,
    claims: false,
    settings: showsCauses && (answer.settings?.sources.length ?? 0) > 0,
    access: showsCauses && answer.access !== undefined,
    policies: showsCauses && (answer.policies?.length ?? 0) > 0,
    names: hasReplacedDeletedPod(answer),
    'cpu-use': showsCauses && answer.pods.some(({ levels }) => levels?.cpu.isThrottled),
    'memory-use': showsCauses && answer.pods.some(({ levels }) => levels?.memory.endedAt !== undefined),
  };
  return new Set((Object.keys(decides) as ClusterLayer[]).filter((layer) => decides[layer]));
}

export function withChoices(deciding: Layers, choices: LayerChoices): Layers {
  const chosen = Object.keys(choices) as ClusterLayer[];
  return new Set([...deciding, ...chosen].filter((layer) => choices[layer] !== false));
}
