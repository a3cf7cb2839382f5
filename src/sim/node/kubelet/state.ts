import type { LazyMap } from '../../../base/lazy-map.ts';
import type { Node, Pod, PodCondition, PodStatus, ResourceRequirements } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { ApiClient } from '../../client/client.ts';
import type { EventRecorder } from '../../client/events.ts';
import type { ActorId, MessageId, TimerId } from '../../kernel/actor.ts';
import type { NodeArgs } from '../args.ts';
import type { DeviceClaimReference } from '../../wire/dra.ts';
import type { ListContainerStatsResponse, RuntimeContainer, RuntimeImage, RuntimeSandbox, Variable } from '../../wire/cri.ts';
import type { CsiDriverInfo } from '../../wire/csi-node.ts';
import type { HttpAsked } from '../../wire/http.ts';
import { CowRecords } from './cow-records.ts';
import type { Owned } from './cow-records.ts';

/**
 * Where a pod worker is. The first seven belong to one SyncPod, in its order; `synced` and `waiting` are between two of
 * them; the last three follow each other when the pod ends.
 */
export type WorkerPhase =
  | 'mountingVolumes'
  | 'killingPod'
  | 'killingContainers'
  | 'creatingSandbox'
  | 'resizing'
  | 'startingContainers'
  | 'synced'
  | 'waiting'
  | 'rejected'
  | 'terminating'
  | 'unmounting'
  | 'terminated';

export type ProbeType = 'startup' | 'liveness' | 'readiness';

/** One probe worker. `result` is what the results manager holds for the container; undefined: nothing yet. */
export interface ProbeState {
  readonly type: ProbeType;
  readonly containerId: string;
  readonly result: 'success' | 'failure' | 'unknown' | undefined;
  readonly lastResult: 'success' | 'failure' | '';
  readonly resultRun: number;
  readonly onHold: boolean;
  readonly timer: TimerId;
  /** The call under way, 0 if none. */
  readonly call: number;
}

/** client-go's Backoff entry of one item. */
export interface BackoffEntry {
  readonly backoffUs: number;
  readonly updatedUs: number;
}

export type ContainerKind = 'init' | 'sidecar' | 'container' | 'ephemeral';

/** What the worker knows of one container of the pod. Immutable. */
export interface ContainerView {
  readonly name: string;
  readonly kind: ContainerKind;
  /** Position in its list of the spec. */
  readonly index: number;
  /** The latest container in the runtime, and the one before it. */
  readonly current: RuntimeContainer | undefined;
  readonly previous: RuntimeContainer | undefined;
  /** The resources that the runtime was last told for it. */
  readonly actuated: ResourceRequirements | undefined;
  /** Why it could not be started last time: the kubelet's reason cache. */
  readonly waiting: { readonly reason: string; readonly message: string } | undefined;
  readonly restartBackoff: BackoffEntry | undefined;
  readonly pullBackoff: BackoffEntry | undefined;
  /** What the last failed pull said, for the message of the back-off. */
  readonly pullError: string;
  readonly probes: readonly ProbeState[];
}

export type VolumePhase = 'pending' | 'waitingForAttach' | 'staging' | 'publishing' | 'mounted' | 'unpublishing' | 'unmounted';

/** By their path in the volume; the content of some is not known. */
export type VolumeFiles = Readonly<Record<string, string | undefined>>;

/** A volume of a pod. `driver` is set for volumes of CSI drivers only. Immutable. */
export interface VolumeView {
  readonly name: string;
  readonly phase: VolumePhase;
  readonly driver: string;
  readonly handle: string;
  /** `kubernetes.io/csi/DRIVER^HANDLE`. */
  readonly uniqueName: string;
  readonly pvName: string;
  readonly readOnly: boolean;
  /** What the kubelet itself has written into it. */
  readonly written: VolumeFiles | undefined;
}

export type StartStep =
  | 'next'
  | 'inspectingImage'
  | 'pullingImage'
  | 'resolvingEnvironment'
  | 'creating'
  | 'starting'
  | 'postStart'
  | 'killing';

/** The container that a SyncPod is starting, and those behind it, as positions in `containers`. Immutable. */
export interface StartProgress {
  readonly queue: readonly number[];
  readonly step: StartStep;
  readonly pullStartedUs: number;
  readonly containerId: string;
  /** Why a container that has started is being killed. */
  readonly problem: string;
}

/** A container that is being killed. Immutable. */
export interface KillProgress {
  readonly view: number;
  readonly containerId: string;
  readonly step: 'preStop' | 'ordering' | 'stopping' | 'stopped';
  readonly graceSeconds: number;
  readonly startedUs: number;
}

/** Changes of resources that a SyncPod has yet to make, memory before cpu. Immutable. */
export interface ResizeProgress {
  readonly updates: readonly { readonly view: number; readonly name: 'cpu' | 'memory' }[];
}

/** Everything about one pod of this node: the pod worker, and its part of each of the kubelet's managers. */
export interface PodWorker extends Owned {
  readonly uid: string;
  readonly key: string;
  /** The newest version that the kubelet has seen, with the resources that it has allocated. */
  pod: Pod;
  /** The same as the API has it: another object only while it asks for other resources. */
  desired: Pod;
  /** Conditions of that: the node has no room yet; the containers do not have it yet. */
  resizePending: PodCondition | undefined;
  resizeInProgress: PodCondition | undefined;
  resize: ResizeProgress | undefined;
  /** Of its service account. */
  tokens: PodTokens;
  /** Deleted from the API while it was still running here. */
  gone: boolean;
  phase: WorkerPhase;
  /** A sync is under way. */
  busy: boolean;
  /** Sync again when the one under way is done, and containers were listed after it. */
  pending: boolean;
  /** End the pod as soon as the step under way is answered. */
  endRequested: boolean;
  syncError: boolean;
  /** All that it had to do is done: the next sync takes it down. */
  finished: boolean;
  /** Earliest time at which a back-off of this sync ends; 0: no back-off. */
  backoffUntilUs: number;
  requeueTimer: TimerId;
  /** When the status is to be compared with the API's again. */
  statusTimer: TimerId;
  /** activeDeadlineSeconds. */
  deadlineTimer: TimerId;
  addedUs: number;
  sandbox: RuntimeSandbox | undefined;
  /** Earlier sandboxes, kept with their containers until the pod is removed. */
  oldSandboxes: readonly string[];
  containers: ContainerView[];
  volumes: VolumeView[];
  /** Retries of volumes that could not be set up. */
  mountBackoffUs: number;
  mountTimer: TimerId;
  start: StartProgress | undefined;
  kills: KillProgress[];
  /** Seconds that override the grace period (pods that are gone); -1: none. */
  graceOverride: number;
  /** Why the kubelet itself has failed the pod; whatever its containers did, that is what the status says. */
  failure:
    | {
        readonly reason: string;
        readonly message: string;
        /** Not its own fault: the node was short of something. */ readonly isDisruption?: boolean;
      }
    | undefined;
  /** The status manager's status: what the API shall say. */
  status: PodStatus | undefined;
}

export type CallKind =
  | 'status'
  | 'list'
  | 'config'
  | 'csi-info'
  | 'run-sandbox'
  | 'stop-sandbox'
  | 'remove-sandbox'
  | 'image-status'
  | 'pull'
  | 'create'
  | 'start'
  | 'stop'
  | 'remove'
  | 'remove-image'
  | 'image-fs-info'
  | 'update'
  | 'stats'
  | 'find-path'
  | 'post-start'
  | 'pre-stop'
  | 'probe'
  | 'stage'
  | 'publish'
  | 'unpublish'
  | 'unstage'
  | 'prepare-claims'
  | 'unprepare-claims';

/** A call to another part of the node that is not answered yet. `detail` is the probe type, the volume's name or the driver's. */
export interface Call {
  readonly kind: CallKind;
  readonly uid: string;
  readonly view: number;
  readonly detail: string;
  readonly sentUs: number;
  readonly timeoutUs: number;
}

/** An image pull that waits for its turn. */
export interface PullJob {
  readonly uid: string;
  readonly view: number;
  readonly image: string;
  readonly cause: MessageId;
  readonly queuedUs: number;
}

/** A file of the folder for static pods, as it was read last; `pod` is undefined if there is a `problem`. */
export interface Manifest {
  readonly text: string;
  readonly pod: Pod | undefined;
  readonly problem: string;
}

/** What is known of a static pod. Immutable. */
export interface StaticPod {
  /** As its file has it, and the file's name; undefined: the file is gone. */
  readonly pod: Pod | undefined;
  readonly file: string;
  /** What stands for it in the API. */
  readonly mirror: Pod | undefined;
  /** The API server has been asked to make or delete that, and has not answered yet. */
  readonly isAsked: boolean;
  readonly waitsUntilUs: number;
}

/** What the kubelet fetched for a pod: an object, or what was wrong. */
export interface CachedObject {
  readonly object: ApiObject | undefined;
  readonly problem: string;
  readonly fetchedUs: number;
}

/** A volume that is staged on this node, or about to be, and the pods that need it. */
export interface StagedDevice {
  readonly phase: 'staging' | 'staged' | 'unstaging';
  readonly driver: string;
  readonly handle: string;
  readonly users: readonly string[];
  /** Target paths at which an earlier life of the kubelet published it, and that no pod worker has taken over. */
  readonly inherited?: readonly string[];
}

/** A claim to devices that pods of this node use, and the drivers that have yet to prepare it. */
export interface PreparedClaim {
  readonly reference: DeviceClaimReference;
  readonly drivers: readonly string[];
  readonly awaits: readonly string[];
  /** Uids of pods; the first one had it prepared. */
  readonly users: readonly string[];
}

/** What the kubelet asks the API server for, to be told apart when the answer comes. */
export interface KubeletTag {
  readonly kind:
    | 'register'
    | 'get-node'
    | 'node-status'
    | 'csi-node'
    | 'lease-get'
    | 'lease-create'
    | 'lease-update'
    | 'pod-status'
    | 'pod-delete'
    | 'mirror-create'
    | 'mirror-delete'
    | 'event'
    | 'object'
    | 'token'
    | 'token-review'
    | 'access-review'
    | 'wipe';
  readonly uid: string;
}

export interface KubeletState {
  readonly nodeName: string;
  readonly args: NodeArgs;
  /** --cluster-dns. */
  readonly clusterDns: string;
  /** By namespace; '' for pods that want no links. */
  readonly serviceVariables: LazyMap<string, readonly Variable[]>;
  readonly client: ApiClient<KubeletTag>;
  readonly recorder: EventRecorder;
  readonly pods: CowRecords<PodWorker>;
  /** Sandboxes and containers found in the runtime at the start, by pod, until their pod turns up. */
  readonly found: LazyMap<string, { readonly sandboxes: readonly RuntimeSandbox[]; readonly containers: readonly RuntimeContainer[] }>;
  readonly calls: LazyMap<number, Call>;
  nextCallId: number;
  startedUs: number;
  bootId: string;
  node: Node | undefined;
  /** The runtime has told what it holds: the kubelet can begin. */
  listed: boolean;
  registered: boolean;
  registerTries: number;
  /** Empty when ready; else the runtime's and the network's trouble, in the kubelet's words. */
  runtimeTrouble: string;
  /** Since when the runtime has been silent, if it is called down. */
  runtimeLostUs: number;
  networkTrouble: string;
  runtimeVersion: string;
  images: readonly RuntimeImage[];
  drivers: readonly CsiDriverInfo[];
  nodeStatusTimer: TimerId;
  nodeStatusDueUs: number;
  nodeStatusSentUs: number;
  nodeStatusInFlight: boolean;
  /** What was last told of it. */
  isNodeSchedulable: boolean;
  /** metadata.resourceVersion and uid of the lease; '' when it is not known. */
  lease: { readonly resourceVersion: string; readonly creationTimestamp: string; readonly uid: string } | undefined;
  /** Containers that have ended since all were listed. */
  exits: readonly RuntimeContainer[];
  /** Pulls in their order; the first is under way. */
  pulls: readonly PullJob[];
  /** Pods whose status shall be written, with the reason for it; one write at a time. */
  readonly statusQueue: LazyMap<string, MessageId>;
  statusInFlight: string;
  /** Pods whose resize waits for room, in the order in which they get it. */
  pendingResizes: readonly string[];
  resizeTimer: TimerId;
  /** When the node is no longer short of something; 0 when it is not. */
  pressures: Readonly<Record<Pressure, TimerId>>;
  /** When the image garbage collector first sees an image (microseconds of virtual time), by the image's reference. */
  imagesSeenUs: ReadonlyMap<string, number>;
  readonly objects: LazyMap<string, CachedObject>;
  /** Pods that wait for an object. */
  readonly objectWaiters: LazyMap<string, readonly string[]>;
  readonly devices: LazyMap<string, StagedDevice>;
  /** Claims to devices, by `namespace/name`. */
  readonly claims: LazyMap<string, PreparedClaim>;
  /** Drivers of devices that are gone: when what they have published is deleted, and how long to wait if that fails. */
  readonly wipes: LazyMap<string, { readonly timer: TimerId; readonly retryUs: number }>;
  /** Files of static pods by name, and when all are read again; 0 when nothing has changed. */
  readonly manifests: LazyMap<string, Manifest>;
  manifestsTimer: TimerId;
  /** By `namespace/name`. */
  readonly staticPods: LazyMap<string, StaticPod>;
  housekeepingTimer: TimerId;
  /** What this kubelet has tried to start so far. */
  started: Started;
  /** The last answer of the runtime to what containers use. */
  measured: ListContainerStatsResponse | undefined;
  /** Requests that came over the network. */
  readonly visitors: LazyMap<number, Visitor>;
}

/** Sandboxes, and containers by their kind. */
export type Started = Readonly<Record<'pods' | ContainerKind, number>>;

export function copyWorker(worker: PodWorker): PodWorker {
  return { ...worker, containers: worker.containers.slice(), volumes: worker.volumes.slice(), kills: worker.kills.slice() };
}

export function cloneKubelet(state: KubeletState): KubeletState {
  return {
    ...state,
    client: state.client.clone(),
    recorder: state.recorder.clone(),
    pods: state.pods.clone(),
    found: state.found.clone(),
    serviceVariables: state.serviceVariables.clone(),
    calls: state.calls.clone(),
    statusQueue: state.statusQueue.clone(),
    objects: state.objects.clone(),
    objectWaiters: state.objectWaiters.clone(),
    devices: state.devices.clone(),
    claims: state.claims.clone(),
    wipes: state.wipes.clone(),
    manifests: state.manifests.clone(),
    staticPods: state.staticPods.clone(),
    visitors: state.visitors.clone(),
  };
}

export function countStart(state: KubeletState, what: keyof Started): void {
  state.started = { ...state.started, [what]: state.started[what] + 1 };
}

export function newPods(): CowRecords<PodWorker> {
  return new CowRecords<PodWorker>(copyWorker);
}

// ---- the kubelet's own timers ----

export interface PodTimer {
  readonly type: 'pod-timer';
  readonly uid: string;
  readonly what: 'requeue' | 'deadline' | 'mount' | 'unmounted' | 'post-start' | 'pre-stop' | 'ordering';
  readonly view: number;
}
export interface ProbeTimer {
  readonly type: 'probe-timer';
  readonly uid: string;
  readonly view: number;
  readonly probe: ProbeType;
}
export type Pressure = 'MemoryPressure' | 'DiskPressure';
export interface NodeTimer {
  readonly type: 'node-timer';
  readonly what:
    | 'runtime'
    | 'container-gc'
    | 'register'
    | 'lease'
    | 'status'
    | 'events'
    | 'resizes'
    | Pressure
    | 'manifests'
    | 'housekeeping'
    | 'relist';
}
export interface StatusRetryTimer {
  readonly type: 'status-retry';
  readonly uid: string;
}
export interface WipeTimer {
  readonly type: 'wipe-timer';
  readonly driver: string;
}
export type KubeletTimer = PodTimer | ProbeTimer | NodeTimer | StatusRetryTimer | WipeTimer;

/** By what was asked; the text is undefined if there is none to be had. */
export type PodTokens = Readonly<Record<string, { readonly text: string | undefined } | 'asked' | undefined>>;

/** A request that waits for its answer. Immutable. */
export interface Visitor {
  /** The network plugin that has brought it, and its number there. */
  readonly from: ActorId;
  readonly requestId: number;
  readonly asked: HttpAsked;
  readonly isSecure: boolean;
  /** What has come of the answer. */
  readonly text: string;
}
