import type { LazyMap } from '#lib/base/lazy-map.ts';
import type { Node, Pod, PodCondition, PodStatus, ResourceRequirements } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { ApiClient } from '../../client/client.ts';
import type { EventRecorder } from '../../client/events.ts';
import type { ActorId, MessageId, TimerId } from '../../kernel/actor.ts';
import type { NodeArgs } from '../args.ts';
import type { DeviceClaimReference } from '../../wire/dra.ts';
import type { ListContainerStatsResponse, RuntimeContainer, RuntimeImage, RuntimeSandbox, Variable, KillReason } from '../../wire/cri.ts';
import type { CsiDriverInfo } from '../../wire/csi-node.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { SeatWatch } from '../../wire/seat.ts';
import { CowRecords } from './cow-records.ts';
import type { Owned } from './cow-records.ts';

/**
 * A pod worker's phase. The first seven are the steps of one SyncPod, in order. `synced` and `waiting` fall between syncs. The last three
 * are the steps of termination.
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

/** One probe worker. `result` is the cached probe result, or undefined if there is none yet. */
export interface ProbeState {
  readonly type: ProbeType;
  readonly containerId: string;
  readonly result: 'success' | 'failure' | 'unknown' | undefined;
  /** The latest attempt's outcome, and how often it must still repeat to become the result. */
  readonly outcome: 'success' | 'failure' | '';
  readonly remaining: number;
  readonly isFinished: boolean;
  readonly timer: TimerId;
  /** ID of the pending call, or 0. */
  readonly call: number;
}

/** One item's entry in client-go's Backoff. */
export interface BackoffEntry {
  readonly backoffUs: number;
  readonly updatedUs: number;
}

export type ContainerKind = 'init' | 'sidecar' | 'container' | 'ephemeral';

/** The worker's state for one container of the pod. Immutable. */
export interface ContainerView {
  readonly name: string;
  readonly kind: ContainerKind;
  /** Index in its container list in the pod spec. */
  readonly index: number;
  /** The latest container in the runtime, and the one before it. */
  readonly current: RuntimeContainer | undefined;
  readonly previous: RuntimeContainer | undefined;
  /** The resources last sent to the runtime. */
  readonly actuated: ResourceRequirements | undefined;
  /** The reason for the last failed start (the kubelet's reason cache). */
  readonly waiting: { readonly reason: string; readonly message: string } | undefined;
  readonly restartBackoff: BackoffEntry | undefined;
  readonly pullBackoff: BackoffEntry | undefined;
  /** The last pull error, used in the back-off message. */
  readonly pullError: string;
  readonly failedPulls?: number;
  /** The size of the image that was pulled for the latest start; 0 if the node already had it. Undefined until the image is there. */
  readonly pulledBytes?: number | undefined;
  readonly probes: readonly ProbeState[];
}

export type VolumePhase = 'pending' | 'waitingForAttach' | 'staging' | 'publishing' | 'mounted' | 'unpublishing' | 'unmounted';

/** File contents by path within the volume. Undefined if the content is unknown. */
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
  /** The part of the storage that the volume is: the path on an NFS server, and otherwise ''. */
  readonly path: string;
  readonly readOnly: boolean;
  /** Files that the kubelet has written to the volume. */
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

/** The container that a SyncPod is starting and those queued after it, as indexes into `containers`. Immutable. */
export interface StartProgress {
  readonly queue: readonly number[];
  readonly step: StartStep;
  readonly containerId: string;
  /** Why a container that has started is being killed. */
  readonly problem: string;
}

/** A container that is being killed. Immutable. */
export interface KillProgress {
  readonly view: number;
  readonly containerId: string;
  readonly reason: KillReason | undefined;
  readonly step: 'preStop' | 'ordering' | 'stopping' | 'stopped';
  readonly graceSeconds: number;
  readonly startedUs: number;
  /** This sync starts the container again, whatever its restart policy says about the exit. */
  readonly restarts: boolean;
}

/** The resource updates that the current sync has yet to apply, memory before cpu. Immutable. */
export interface ResizeProgress {
  readonly updates: readonly { readonly view: number; readonly name: 'cpu' | 'memory' }[];
}

/** The state of one pod on this node: its pod worker, and its entries in the kubelet's managers. */
export interface PodWorker extends Owned {
  readonly uid: string;
  readonly key: string;
  /** The newest version of the pod that the kubelet has seen, with its allocated resources. */
  pod: Pod;
  /** The pod as it is in the API. It differs from `pod` only while it requests different resources. */
  desired: Pod;
  /** Resize conditions. Pending: the node has no room yet. In progress: not yet applied to the containers. */
  resizePending: PodCondition | undefined;
  resizeInProgress: PodCondition | undefined;
  resize: ResizeProgress | undefined;
  /** Service account tokens. */
  tokens: PodTokens;
  /** Deleted from the API while it was still running here. */
  gone: boolean;
  phase: WorkerPhase;
  /** A sync is under way. */
  busy: boolean;
  /** Sync again after the current sync and the relist that follows it. */
  pending: boolean;
  /** Terminate the pod as soon as the current step completes. */
  endRequested: boolean;
  syncError: boolean;
  /** The pod has run to completion. The next sync tears it down. */
  finished: boolean;
  /** The earliest end of any back-off hit in this sync, or 0 if there is none. */
  backoffUntilUs: number;
  requeueTimer: TimerId;
  /** Timer for the next comparison of the cached status with the API's. */
  statusTimer: TimerId;
  /** Timer for activeDeadlineSeconds. */
  deadlineTimer: TimerId;
  addedUs: number;
  sandbox: RuntimeSandbox | undefined;
  /** Earlier sandboxes, kept with their containers until the pod is removed. */
  oldSandboxes: readonly string[];
  containers: ContainerView[];
  volumes: VolumeView[];
  /** The back-off for retrying volumes that failed to mount. */
  mountBackoffUs: number;
  mountTimer: TimerId;
  start: StartProgress | undefined;
  /** When the latest sync began to start containers. */
  startBeganUs: number;
  kills: KillProgress[];
  /** Overrides the grace period, in seconds, for pods that no longer exist in the API. -1 means no override. */
  graceOverride: number;
  /** Why the kubelet failed the pod. In the status, this overrides the containers' results. */
  failure:
    | {
        readonly reason: string;
        readonly message: string;
        /** The pod was evicted because of node pressure, not for exceeding its own limits. */ readonly isDisruption?: boolean;
      }
    | undefined;
  /** The status manager's cached status, to be written to the API. */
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

/** A pending call to another node component. `detail` is the probe type, the volume name or the driver name. */
export interface Call {
  readonly kind: CallKind;
  readonly uid: string;
  readonly view: number;
  readonly detail: string;
  readonly sentUs: number;
  readonly timeoutUs: number;
}

/** A queued image pull. */
export interface PullJob {
  readonly uid: string;
  readonly view: number;
  readonly image: string;
  readonly cause: MessageId;
  readonly queuedUs: number;
}

/** A static pod manifest file, as last read. `pod` is undefined if there is a `problem`. */
export interface Manifest {
  readonly text: string;
  readonly pod: Pod | undefined;
  readonly problem: string;
}

/** The state of a static pod. Immutable. */
export interface StaticPod {
  /** The pod from the manifest, or undefined if the file was deleted. */
  readonly pod: Pod | undefined;
  readonly file: string;
  readonly mirror: Pod | undefined;
  /** A request to create or delete the mirror pod is in flight. */
  readonly isAsked: boolean;
  readonly waitsUntilUs: number;
}

/** The result of fetching an object for a pod: the object or an error. */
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
  /** Target paths published before the kubelet restarted that no pod worker has adopted. */
  readonly inherited?: readonly string[];
}

/** A ResourceClaim used by pods on this node, and the drivers that have yet to prepare it. */
export interface PreparedClaim {
  readonly reference: DeviceClaimReference;
  readonly drivers: readonly string[];
  readonly awaits: readonly string[];
  /** Pod UIDs. The first pod triggered the preparation. */
  readonly users: readonly string[];
}

/** Tags an API request so that its response can be dispatched. */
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
  /** By namespace. The key '' is for pods with service links disabled. */
  readonly serviceVariables: LazyMap<string, readonly Variable[]>;
  readonly client: ApiClient<KubeletTag>;
  readonly recorder: EventRecorder;
  readonly pods: CowRecords<PodWorker>;
  /** Sandboxes and containers found in the runtime at startup, by pod UID. They are held here until their pod is seen. */
  readonly found: LazyMap<string, { readonly sandboxes: readonly RuntimeSandbox[]; readonly containers: readonly RuntimeContainer[] }>;
  readonly calls: LazyMap<number, Call>;
  nextCallId: number;
  startedUs: number;
  bootId: string;
  node: Node | undefined;
  /** The initial list from the runtime has arrived, so the kubelet can start. */
  listed: boolean;
  registered: boolean;
  registerTries: number;
  /** The runtime error, worded as the kubelet reports it. Empty when ready, as is `networkTrouble`. */
  runtimeTrouble: string;
  /** When the runtime stopped responding, if it is considered down. */
  runtimeLostUs: number;
  networkTrouble: string;
  runtimeVersion: string;
  images: readonly RuntimeImage[];
  drivers: readonly CsiDriverInfo[];
  nodeStatusTimer: TimerId;
  nodeStatusDueUs: number;
  nodeStatusSentUs: number;
  nodeStatusInFlight: boolean;
  /** The node's schedulability as last reported in an event. */
  isNodeSchedulable: boolean;
  /** The Lease's metadata, or undefined if it is not known. */
  lease: { readonly resourceVersion: string; readonly creationTimestamp: string; readonly uid: string } | undefined;
  /** Containers that have exited since the last relist. */
  exits: readonly RuntimeContainer[];
  /** The queue of image pulls. The first is in progress. */
  pulls: readonly PullJob[];
  /** Pods whose status needs writing, with the message that caused it. One write is in flight at a time. */
  readonly statusQueue: LazyMap<string, MessageId>;
  statusInFlight: string;
  /** Pods with a pending resize, in retry order. */
  pendingResizes: readonly string[];
  resizeTimer: TimerId;
  /** Timers that clear each pressure condition. 0 if the condition is not set. */
  pressures: Readonly<Record<Pressure, TimerId>>;
  /** The virtual time at which the image garbage collector first sees each image, by image reference. */
  imagesSeenUs: ReadonlyMap<string, number>;
  readonly objects: LazyMap<string, CachedObject>;
  /** Pods that wait for an object. */
  readonly objectWaiters: LazyMap<string, readonly string[]>;
  readonly devices: LazyMap<string, StagedDevice>;
  /** ResourceClaims by `namespace/name`. */
  readonly claims: LazyMap<string, PreparedClaim>;
  /** For each disconnected DRA driver: the timer that deletes its ResourceSlices, and the retry delay if that fails. */
  readonly wipes: LazyMap<string, { readonly timer: TimerId; readonly retryUs: number }>;
  /** Static pod manifests by file name, and the timer for rereading them all (0 if nothing has changed). */
  readonly manifests: LazyMap<string, Manifest>;
  manifestsTimer: TimerId;
  /** By `namespace/name`. */
  readonly staticPods: LazyMap<string, StaticPod>;
  housekeepingTimer: TimerId;
  /** Counts of start attempts. */
  started: StartCounts;
  /** The latest container stats from the runtime. */
  measured: ListContainerStatsResponse | undefined;
  /** Requests that came over the network. */
  readonly visitors: LazyMap<number, HttpClient>;
  /** Set while the user does the kubelet's job. No step of a pod's start then leads to the next, and nothing is reported unasked. */
  seat: SeatWatch | undefined;
}

/** Start counts for sandboxes and for each kind of container. */
export type StartCounts = Readonly<Record<'pods' | ContainerKind, number>>;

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

/** Finds a pod by `namespace/name`. */
export function workerOf(state: KubeletState, key: string): Readonly<PodWorker> | undefined {
  return [...state.pods.values()].find((worker) => worker.key === key);
}

export function countStart(state: KubeletState, what: keyof StartCounts): void {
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
export const podTimer = (uid: string, what: PodTimer['what'], view = 0): PodTimer => ({ type: 'pod-timer', uid, what, view });
export const nodeTimer = (what: NodeTimer['what']): NodeTimer => ({ type: 'node-timer', what });

export interface StatusRetryTimer {
  readonly type: 'status-retry';
  readonly uid: string;
}
export interface WipeTimer {
  readonly type: 'wipe-timer';
  readonly driver: string;
}
export type KubeletTimer = PodTimer | ProbeTimer | NodeTimer | StatusRetryTimer | WipeTimer;

/** Tokens by request key. The text is undefined if no token could be obtained. */
export type PodTokens = Readonly<Record<string, { readonly text: string | undefined } | 'asked' | undefined>>;

/** A pending network request to the kubelet's server. Immutable. */
export interface HttpClient {
  /** The network plugin that delivered the request, and its request ID there. */
  readonly from: ActorId;
  readonly requestId: number;
  readonly asked: RawHttpRequest;
  readonly isSecure: boolean;
  /** The response body so far. */
  readonly text: string;
}
