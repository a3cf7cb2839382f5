import type { LogChoice, LogsAnswer } from '#protocol/diagnosis.ts';
import type { ContainerStatus, Pod } from '#sim/api/generated/types.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { peekLog } from '#sim/node/runtime/logs.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { ClusterReader } from './cluster-reader.ts';
import { relevantExit } from './container-exits.ts';

const LINES_MAX = 500;
const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** Lists the statuses of a pod's containers in the order in which they start. */
export function containerStatuses({ status }: Pod): readonly ContainerStatus[] {
  return (status?.initContainerStatuses ?? []).concat(status?.containerStatuses ?? [], status?.ephemeralContainerStatuses ?? []);
}

/** Reads the log of a container instance from its node, or returns the reason why it is unavailable. */
export function readLog(
  { kernel, unixUs }: ClusterReader,
  pod: Pod,
  containerID: string | undefined,
): readonly string[] | NonNullable<LogsAnswer['unavailable']> {
  if (containerID === undefined) return 'notStarted';
  const runtime = kernel.stateOf(runtimeId(pod.spec?.nodeName ?? '')) as RuntimeState | undefined;
  if (!runtime?.on) return 'nodeOff';
  return peekLog(runtime, containerID.replace('containerd://', ''), unixUs) ?? 'removed';
}

/** Picks the init container that is blocking the pod, or else kubectl's default container. */
function defaultContainer({ metadata, spec, status }: Pod, names: readonly string[]): string {
  const blocking = status?.phase === 'Running' ? undefined : status?.initContainerStatuses?.find(({ ready }) => !ready)?.name;
  const annotated = names.find((name) => name === metadata.annotations?.[DEFAULT_CONTAINER]);
  return blocking ?? annotated ?? spec?.containers[0]?.name ?? '';
}

/** Returns the id of the instance whose log explains a failure: the previous one just after a restart, or else the current one. */
export function failedInstance(cluster: ClusterReader, pod: Pod, status: ContainerStatus): string | undefined {
  const exitedID = relevantExit(cluster, pod, status)?.containerID;
  if (exitedID === undefined || exitedID === status.containerID) return status.containerID;

  // When the current instance exits too, the kubelet removes the previous one before it reports the exit.
  return readLog(cluster, pod, exitedID) === 'removed' ? status.containerID : exitedID;
}

function choosesPrevious(cluster: ClusterReader, pod: Pod, status: ContainerStatus, { instance }: LogChoice): boolean {
  return instance === 'failed' ? failedInstance(cluster, pod, status) !== status.containerID : instance === 'previous';
}

export function logsAnswer(kernel: Kernel, etcdKey: string, wanted: LogChoice): LogsAnswer {
  const cluster = new ClusterReader(kernel);
  const object = cluster.get(etcdKey);
  const pods = object ? cluster.podsOf(object) : [];
  const pod = pods.find(({ metadata }) => metadata.name === wanted.pod) ?? pods[0];
  const { initContainers = [], containers: main = [], ephemeralContainers = [] } = pod?.spec ?? {};
  const containers = [...initContainers, ...main, ...ephemeralContainers].map(({ name }) => name);
  const container = !pod || containers.includes(wanted.container) ? wanted.container : defaultContainer(pod, containers);
  const status = pod && containerStatuses(pod).find(({ name }) => name === container);

  const previousID = status?.lastState?.terminated?.containerID;
  const isPrevious = pod && status && previousID !== undefined ? choosesPrevious(cluster, pod, status, wanted) : false;
  const log = pod ? readLog(cluster, pod, isPrevious ? previousID : status?.containerID) : 'noPod';
  return {
    type: 'logs',
    pods: pods.map(({ metadata }) => metadata.name ?? ''),
    pod: pod?.metadata.name ?? '',
    containers,
    container,
    hasPrevious: previousID !== undefined,
    isPrevious,
    ...(typeof log === 'string'
      ? { lines: [], truncated: false, unavailable: log }
      : { lines: log.slice(-LINES_MAX), truncated: log.length > LINES_MAX }),
  };
}
