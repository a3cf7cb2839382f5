// Observes a container's failure in its status and in its pod's events.
import { parseTime, SECOND_US } from '#lib/base/time.ts';
import { lookUpImage } from '#lib/catalog/images/lookup.ts';
import type { ImageMistake } from '#lib/catalog/images/lookup.ts';
import { isNegatedTag } from '#lib/catalog/images/tags.ts';
import type { ProbeName } from '#protocol/root-causes.ts';
import type { Symptom, SymptomCode } from '#protocol/symptoms.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { ConfigMap, Container, ContainerStateTerminated, ContainerStatus, Event, Pod } from '#sim/api/generated/types.ts';
import { lastSeenUs } from '../../reading/cluster-reader.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { STABLE_US, relevantExit } from '../../reading/container-exits.ts';
import { imageUse, isOnNode, userImage } from '../../reading/stand-ins.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import { isRealCluster } from '../examination.ts';

const EXIT_CODE_SIGKILL = 137;
/** The runtime reports this code for the containers that it finds dead after its machine has restarted. */
const EXIT_CODE_UNKNOWN = 255;

const IMAGE_CODES = {
  format: 'imageFormat',
  typo: 'imageTypo',
  official: 'imageOfficial',
  name: 'imageName',
  tag: 'imageTag',
} as const satisfies Record<ImageMistake['mistake'], SymptomCode>;

const PROBES: Readonly<Record<string, ProbeName>> = {
  probe_liveness: 'livenessProbe',
  probe_readiness: 'readinessProbe',
  probe_startup: 'startupProbe',
};

export function containerSymptom(cluster: ClusterReader, pod: Pod, status: ContainerStatus): Symptom | undefined {
  const { name: container, state } = status;
  const { reason, message } = state?.waiting ?? {};
  const image = specOf(pod, container)?.image ?? '';

  // A container that was killed because its image was removed alternates between crash back-off and pull back-off.
  const isStopped = !state?.running && state?.terminated?.exitCode !== 0;
  if (isStopped && imageUse(cluster.kernel, image).missing) return { code: 'imageMarkedMissing', params: { image }, message };

  // The image has been loaded since the kubelet last looked.
  const waitsForImage = reason === 'ErrImageNeverPull' || reason === 'ErrImagePull' || reason === 'ImagePullBackOff';
  if (waitsForImage && specOf(pod, container)?.imagePullPolicy !== 'Always' && isOnNode(cluster.kernel, pod, image))
    return { code: 'retryPending', params: {} };

  // A container that was stopped because its pod's image was changed also alternates between the two back-offs.
  switch (reason === 'CrashLoopBackOff' && lastPullFailed(cluster, pod, image) ? 'ErrImagePull' : reason) {
    case 'ErrImagePull':
    case 'ImagePullBackOff':
    case 'InvalidImageName':
      return { ...imageSymptom(cluster, image), message };
    case 'ErrImageNeverPull':
      return { code: 'imageNeverPull', params: { image }, message };
    case 'CreateContainerConfigError':
    case 'CreateContainerError':
    case 'PostStartHookError':
      return missingReference(cluster, pod, message) ?? { code: 'containerConfig', params: { container }, message };
    default:
      return exitSymptom(cluster, pod, status) ?? probeSymptom(cluster, pod, status);
  }
}

/** Reports the ConfigMap, Secret or key that the kubelet missed, or the wait for its next attempt if that exists by now. */
export function missingReference(cluster: ClusterReader, pod: Pod, message: string | undefined): Symptom | undefined {
  const known = classifyMessage('cluster', message);
  if (known?.code !== 'noConfigMap' && known?.code !== 'noSecret' && known?.code !== 'noKey') return undefined;

  const isSecret = known.code === 'noKey' ? known.params.source === 'Secret' : known.code === 'noSecret';
  const params = { kind: isSecret ? 'Secret' : 'ConfigMap', name: known.params.missing } as const;
  const source = cluster.get(`/registry/${isSecret ? 'secrets' : 'configmaps'}/${pod.metadata.namespace}/${params.name}`);

  if (known.code !== 'noKey') return source ? { code: 'retryPending', params: {} } : { code: 'missingObject', params, message };
  const { entry } = known.params;
  const hasKey = (source as ConfigMap | undefined)?.data?.[entry] !== undefined;
  return hasKey ? { code: 'retryPending', params: {} } : { code: 'missingKey', params: { ...params, entry }, message };
}

function lastPullFailed(cluster: ClusterReader, pod: Pod, image: string): boolean {
  const isPull = ({ reason, message }: Event): boolean => (reason === 'Failed' || reason === 'Pulled') && !!message?.includes(`"${image}"`);
  return cluster.events(pod).find(isPull)?.reason === 'Failed';
}

function specOf({ spec }: Pod, container: string): Pick<Container, 'image' | 'imagePullPolicy' | 'resources'> | undefined {
  const isNamed = ({ name }: { readonly name: string }): boolean => name === container;
  return spec?.initContainers?.find(isNamed) ?? spec?.containers?.find(isNamed) ?? spec?.ephemeralContainers?.find(isNamed);
}

function imageSymptom(cluster: ClusterReader, image: string): Symptom {
  const params = { image };
  if (isRealCluster(cluster)) return { code: 'imagePull', params };

  const own = userImage(cluster.kernel, image);
  if (own?.entry && !own.pushed) return { code: 'imageNotPushed', params: { image, node: own.entry.node } };
  if (own) return { code: own.pushed ? 'imageJustPushed' : 'imageTag', params };

  const found = lookUpImage(image);
  if (!('mistake' in found))
    return { code: isNegatedTag(image.slice(image.lastIndexOf(':') + 1)) ? 'imageTag' : 'imageNotSimulated', params };
  return { code: IMAGE_CODES[found.mistake], params, suggestion: found.suggestion };
}

/** Whether a ConfigMap that the pod mounts has changed since a run began. */
function isReconfigured(cluster: ClusterReader, { metadata, spec }: Pod, { startedAt = '' }: ContainerStateTerminated): boolean {
  const writes = (spec?.volumes ?? []).flatMap(
    ({ configMap }) =>
      (configMap && cluster.get(`/registry/configmaps/${metadata.namespace}/${configMap.name}`)?.metadata.managedFields) ?? [],
  );
  return writes.some(({ time = '' }) => time > startedAt);
}

function exitSymptom(cluster: ClusterReader, pod: Pod, status: ContainerStatus): Symptom | undefined {
  const exit = relevantExit(cluster, pod, status);
  if (!exit) return undefined;

  const { name: container } = status;
  const { exitCode, reason } = exit;
  if (reason === 'StartError') return { code: 'startError', params: { container }, message: exit.message };

  const limit = specOf(pod, container)?.resources?.limits?.['memory'] ?? pod.spec?.resources?.limits?.['memory'];
  if (reason === 'OOMKilled' && limit !== undefined) return { code: 'outOfMemory', params: { container, limit: String(limit) } };

  const probe = failedProbe(cluster, pod, container, exit.startedAt, ['livenessProbe', 'startupProbe']);
  if (probe) return probe;

  // A container that was stopped from outside and is ready again has no failure.
  if (isPodReady(pod) && (exitCode === EXIT_CODE_SIGKILL || exitCode === EXIT_CODE_UNKNOWN)) return undefined;

  const params = { container, exitCode };
  if (exitCode === 0) return { code: 'exitsAtOnce', params };
  if (exitCode === EXIT_CODE_SIGKILL) return { code: 'killed', params };
  const awaitsRestart = !status.state?.running && pod.status?.phase !== 'Failed';
  return { code: awaitsRestart && isReconfigured(cluster, pod, exit) ? 'crashBeforeChange' : 'crash', params };
}

const hasProbes = ({ spec }: Pod): boolean =>
  [spec?.containers, spec?.initContainers].some((list) =>
    list?.some((each) => each.livenessProbe ?? each.readinessProbe ?? each.startupProbe),
  );

function probeSymptom(cluster: ClusterReader, pod: Pod, { name, state, lastState, ready, started }: ContainerStatus): Symptom | undefined {
  if (!state?.running || !hasProbes(pod)) return undefined;
  const { startedAt } = state.running;

  // A liveness failure matters while it is recent. If it has restarted the container, it is also why that is not ready.
  // Without a restart, it matters only until the probe has passed again, as it does after a slow start.
  const since = lastState?.terminated?.startedAt ?? startedAt;
  const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])];
  const { periodSeconds = 10, timeoutSeconds = 1 } = containers.find((each) => each.name === name)?.livenessProbe ?? {};
  const recentUs = lastState?.terminated ? STABLE_US : (2 * periodSeconds + timeoutSeconds) * SECOND_US;
  const unhealthy = failedProbe(cluster, pod, name, since, ['livenessProbe'], cluster.unixUs - recentUs);
  const unready = ready ? undefined : failedProbe(cluster, pod, name, startedAt, [started ? 'readinessProbe' : 'startupProbe']);
  if (!lastState?.terminated) return unready ?? unhealthy;

  const isRepeating = !ready && !hasOutlived(cluster, startedAt, lastState.terminated);
  const killer = isRepeating ? failedProbe(cluster, pod, name, since, ['livenessProbe', 'startupProbe']) : undefined;
  return unhealthy ?? killer ?? unready;
}

/** Whether a container has run clearly longer than its previous run, and so has escaped whatever ended that. */
function hasOutlived({ unixUs }: ClusterReader, startedAt: string | undefined, previous: ContainerStateTerminated): boolean {
  const timeOf = (text = ''): number => parseTime(text) ?? 0;
  return unixUs - timeOf(startedAt) > timeOf(previous.finishedAt) - timeOf(previous.startedAt) + STABLE_US;
}

/** Finds the latest failure of one of a container's probes since it started. */
function failedProbe(
  cluster: ClusterReader,
  pod: Pod,
  container: string,
  startedAt: string | undefined,
  probes: readonly ProbeName[],
  notBeforeUs = 0,
): Symptom | undefined {
  const sinceUs = Math.max(parseTime(startedAt ?? '') ?? 0, notBeforeUs);
  for (const event of cluster.events(pod)) {
    const isOwn = event.involvedObject.fieldPath?.endsWith(`{${container}}`);
    if (event.reason !== 'Unhealthy' || !isOwn || lastSeenUs(event) < sinceUs) continue;

    const code = PROBES[classifyMessage('cluster', event.message)?.code ?? ''];
    if (code && probes.includes(code)) return { code, params: { container }, message: event.message };
  }
  return undefined;
}
