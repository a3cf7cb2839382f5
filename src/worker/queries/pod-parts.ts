// Reads the parts of a pod from its kubelet and its container runtime.
import { SECOND_US } from '#lib/base/time.ts';
import type {
  ContainerPart,
  PartDeadline,
  PartProblem,
  PodParts,
  PodPartsAnswer,
  ProbePart,
  ProcessPart,
  ReasonCode,
  VolumePart,
} from '#protocol/index.ts';
import type { EndpointSlice, Event, PersistentVolume, Pod, Volume } from '#sim/api/generated/types.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { LinuxProcess } from '#sim/linux/model.ts';
import { backoffLeftUs } from '#sim/node/kubelet/backoff.ts';
import { isExited, isHostNetwork, newViews, specOf } from '#sim/node/kubelet/containers.ts';
import type { ContainerView, KillProgress, PodWorker } from '#sim/node/kubelet/state.ts';
import { snapshotOf } from '#sim/node/os/snapshot.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import type { RuntimeContainer } from '#sim/wire/cri.ts';
import { containerStatusesOf } from '../story/pod-milestones.ts';
import { reasonOf } from '../diagnosis/reasons.ts';
import { ClusterReader } from '../reading/cluster-reader.ts';
import { podWorkerOf, probeStates, uidOnNode } from '../reading/probes.ts';
import { drawnFiles, filesInContainer, filesInPod, filesOf } from './storage/files.ts';

interface PodSources {
  readonly cluster: ClusterReader;
  readonly pod: Pod;
  readonly worker: Readonly<PodWorker> | undefined;
  /** Every run of the pod's containers that the runtime still has, oldest first. */
  readonly runs: readonly RuntimeContainer[];
  /** Newest first. */
  readonly warnings: readonly Event[];
  /** The processes of its node, if they are wanted. */
  readonly processes: readonly LinuxProcess[];
  /** The process that wrote last, which is named after its container's ID. */
  readonly lastWriter: string | undefined;
}

const PROCESSES_MAX = 4;
const TOKEN_PREFIX = 'kube-api-access-';
const VOLUME_WARNINGS: ReadonlySet<string> = new Set(['FailedMount', 'FailedAttachVolume']);
const START_ERRORS: ReadonlySet<string> = new Set(['CreateContainerConfigError', 'RunContainerError']);

function problemOf(source: Pick<Event, 'reason' | 'message'> | undefined, fallback: ReasonCode): PartProblem | undefined {
  return source && { reason: source.reason ?? '', message: source.message ?? '', cause: reasonOf(source.message, fallback) };
}

function probesOf({ pod, warnings }: PodSources, view: ContainerView, run: RuntimeContainer | undefined): readonly ProbePart[] {
  return probeStates(pod, view, run).map((probe) => {
    const isOwn = ({ message = '', involvedObject }: Event): boolean | undefined =>
      message.toLowerCase().startsWith(probe.type) && involvedObject.fieldPath?.endsWith(`{${view.name}}`);
    const warning = probe.state === 'failing' ? warnings.find(isOwn) : undefined;
    return { ...probe, answer: warning?.message?.split(': ').at(-1)?.trim() ?? '' };
  });
}

function deadlineOf({ cluster }: PodSources, view: ContainerView, kill: KillProgress | undefined): PartDeadline | undefined {
  if (kill) {
    const totalUs = kill.graceSeconds * SECOND_US;
    return { until: 'kill', totalUs, leftUs: Math.max(0, kill.startedUs + totalUs - cluster.kernel.nowUs) };
  }
  const isPull = view.pullError !== '';
  const backoff = isPull ? view.pullBackoff : view.restartBackoff;
  const sinceUs = isPull ? backoff?.updatedUs : view.current?.finishedUnixUs;
  const leftUs = sinceUs ? backoffLeftUs(backoff, sinceUs, cluster.unixUs) : 0;
  return backoff && leftUs > 0 ? { until: 'retry', totalUs: backoff.backoffUs, leftUs } : undefined;
}

function containerProblem(
  { pod }: PodSources,
  { name, waiting: latest, kind }: ContainerView,
  run: RuntimeContainer | undefined,
): PartProblem | undefined {
  if (run?.state === 'CONTAINER_RUNNING' || pod.metadata.deletionTimestamp) return undefined;
  // The kubelet has often moved on to a back-off when it reports the error, so prefer the reason in the pod's status.
  const reported = containerStatusesOf(pod).find((status) => status.name === name)?.state?.waiting;
  const waiting = latest && reported?.message ? { reason: reported.reason ?? '', message: reported.message } : latest;
  if (waiting) return START_ERRORS.has(waiting.reason) ? problemOf(waiting, 'containerConfig') : waiting;
  // A sidecar is killed when the pod's work is done.
  if (kind === 'sidecar' && pod.status?.phase === 'Succeeded') return undefined;
  return isExited(run) && run.exitCode !== 0 ? { reason: run.reason, message: run.message } : undefined;
}

function containerState(run: RuntimeContainer | undefined, kill: KillProgress | undefined): ContainerPart['state'] {
  if (kill?.step === 'preStop' || kill?.step === 'stopping') return kill.step;
  if (!run) return 'waiting';
  return isExited(run) ? 'exited' : 'running';
}

function imageState(
  { worker }: PodSources,
  { pulledBytes, pullError }: ContainerView,
  index: number,
  hasRun: boolean,
): ContainerPart['imageState'] {
  if (pullError) return 'failed';
  if (pulledBytes) return 'pulled';
  if (pulledBytes === 0 || hasRun) return 'cached';
  return worker?.start?.step === 'pullingImage' && worker.start.queue[0] === index ? 'pulling' : 'absent';
}

function processParts(processes: readonly LinuxProcess[]): readonly ProcessPart[] {
  const shown = processes.filter(({ role, state }, index) => role !== 'shim' && (index < PROCESSES_MAX || state === 'Z'));
  return shown.slice(0, PROCESSES_MAX + 1).map(({ pid, innerPid, name, state }) => ({ pid: innerPid, hostPid: pid, name, state }));
}

function containerPart(sources: PodSources, view: ContainerView, index: number): ContainerPart {
  const runs = sources.runs.filter(({ name, state }) => name === view.name && state !== 'CONTAINER_CREATED');
  const run = runs.at(-1);
  const lastExit = runs.findLast(isExited);
  const kill = sources.worker?.kills.find((each) => each.view === index && each.step !== 'stopped');
  const state = containerState(run, kill);
  const isBeingStarted = sources.worker?.start?.queue[0] === index;
  const mayRetry = view.waiting && !isBeingStarted && !sources.pod.metadata.deletionTimestamp;
  return {
    name: view.name,
    kind: view.kind,
    image: specOf(sources.pod, view).image ?? '',
    imageState: imageState(sources, view, index, run !== undefined),
    failedPulls: view.failedPulls ?? 0,
    pulledBytes: view.pulledBytes ?? 0,
    state,
    exitCode: lastExit?.exitCode,
    exits: run ? run.attempt + Number(isExited(run)) : 0,
    probes: probesOf(sources, view, run),
    problem: containerProblem(sources, view, run),
    deadline: state !== 'running' && (kill || mayRetry) ? deadlineOf(sources, view, kill) : undefined,
    mountPaths: (specOf(sources.pod, view).volumeMounts ?? []).flatMap(({ name, mountPath }) =>
      name.startsWith(TOKEN_PREFIX) ? [] : mountPath,
    ),
    isLastWriter: runs.some(({ id }) => sources.lastWriter?.startsWith(id)),
    ownFiles: run && !isExited(run) ? drawnFiles(filesInContainer(sources.cluster, sources.pod.spec?.nodeName ?? '', run.id)) : [],
    processes: processParts(sources.processes.filter(({ containerId }) => containerId === run?.id)),
  };
}

function volumePart({ cluster, pod, worker, warnings, runs }: PodSources, { name, ...source }: Volume): VolumePart {
  const view = worker?.volumes.find((each) => each.name === name);
  const phase = view?.phase ?? 'pending';
  const stored = cluster.get(`/registry/persistentvolumes/${view?.pvName}`) as PersistentVolume | undefined;
  const running = new Set(runs.filter(({ state }) => state === 'CONTAINER_RUNNING').map((run) => run.name));
  const mounts = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
    .filter((container) => running.has(container.name))
    .flatMap(({ volumeMounts = [] }) => volumeMounts.filter((mount) => mount.name === name));
  const warning = warnings.find(({ reason = '', message = '' }) => VOLUME_WARNINGS.has(reason) && message.includes(view?.pvName || name));
  const ownFiles = worker && view && !stored ? filesInPod(cluster, worker, view) : [];
  const files = stored && phase === 'mounted' ? filesOf(cluster, stored, [pod.spec?.nodeName ?? '']) : ownFiles;
  const isSettled = phase === 'mounted' || pod.metadata.deletionTimestamp !== undefined;
  return {
    name,
    source: Object.entries(source).find(([, value]) => value !== undefined)?.[0] ?? '',
    size: String(stored?.spec?.capacity?.['storage'] ?? ''),
    isToken: name.startsWith(TOKEN_PREFIX),
    isCsi: Boolean(view?.driver),
    phase,
    paths: [...new Set(mounts.map(({ mountPath }) => mountPath))],
    files: drawnFiles(files),
    problem: isSettled ? undefined : problemOf(warning, 'mount'),
  };
}

function servicesOf({ cluster, pod }: PodSources): PodParts['services'] {
  const slices = cluster.list('endpointslices', pod.metadata.namespace) as readonly EndpointSlice[];
  return slices.flatMap(({ metadata, endpoints }) => {
    const endpoint = endpoints?.find(({ targetRef }) => targetRef?.uid === pod.metadata.uid);
    const name = metadata.labels?.['kubernetes.io/service-name'];
    return endpoint && name ? [{ name, isReady: endpoint.conditions?.ready === true }] : [];
  });
}

export function podPartsAnswer(kernel: Kernel, key: string, withProcesses = false): PodPartsAnswer {
  const cluster = new ClusterReader(kernel);
  const pod = cluster.get(`/registry/pods/${key}`) as Pod | undefined;
  if (!pod) return { type: 'podParts', parts: undefined };
  const node = pod.spec?.nodeName ?? '';
  const uid = uidOnNode(pod);
  const worker = podWorkerOf(kernel, pod);
  const runtime = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
  const runs = [...(runtime?.containers.values() ?? [])]
    .map(({ container }) => container)
    .filter(({ podUid }) => podUid === uid)
    .sort((a, b) => a.attempt - b.attempt);
  const warnings = cluster.events(pod).filter(({ type }) => type === 'Warning');
  const processes = withProcesses && runtime ? snapshotOf(runtime, cluster.unixUs).processes : [];
  const writes = (worker?.volumes ?? []).flatMap(({ name }) => runtime?.volumes.get(`${uid}/${name}`) ?? []);
  const lastWriter = writes.findLast(({ is, by, unixUs }) => is === 'file' && by !== '' && unixUs <= cluster.unixUs)?.by;
  const sources: PodSources = { cluster, pod, worker, runs, warnings, processes, lastWriter };
  const sandbox = [...(runtime?.sandboxes.values() ?? [])].findLast(({ podUid }) => podUid === uid);
  // A new sandbox is not ready either, until it has its network.
  const isNew = worker?.phase === 'creatingSandbox';
  const isPresent = sandbox?.state === 'SANDBOX_READY' || isNew;
  const sandboxWarning = sources.warnings.find(({ reason }) => reason === 'FailedCreatePodSandBox');
  const parts: PodParts = {
    phase: pod.status?.phase ?? 'Pending',
    sandbox: !sandbox ? 'absent' : isPresent ? 'present' : 'stopped',
    sandboxAttempt: sandbox?.attempt ?? 0,
    sandboxProblem: sandbox ? undefined : problemOf(sandboxWarning, 'sandbox'),
    ip: sandbox?.ip ?? '',
    isHostNetwork: isHostNetwork(pod),
    pauseProcesses: processParts(processes.filter(({ role, sandboxId }) => role === 'pause' && sandboxId === sandbox?.id)),
    containers: (worker?.containers ?? newViews(pod)).map((view, index) => containerPart(sources, view, index)),
    volumes: (pod.spec?.volumes ?? []).map((volume) => volumePart(sources, volume)),
    services: servicesOf(sources),
  };
  return { type: 'podParts', parts };
}
