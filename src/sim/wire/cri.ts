// CRI calls from the kubelet to the container runtime, with the method and field names of the real interface.
import type { HostAlias, Sysctl } from '../api/generated/types.ts';
import type { QosClass } from '../api/qos.ts';
import type { DeviceClaimReference } from './dra.ts';
import type { PodStorage } from './machine.ts';
import type { Mount, UserView } from './files.ts';
import type { Request, Response } from './rpc.ts';

/** The ids of the Linux namespaces that the pause container of a sandbox holds open. */
export interface SandboxNamespaces {
  readonly network: string;
  readonly ipc: string;
  readonly uts: string;
  readonly pid: string;
}

export interface RuntimeSandbox {
  readonly id: string;
  readonly podUid: string;
  readonly namespace: string;
  readonly name: string;
  /** Counts the sandboxes of one pod from 0. */
  readonly attempt: number;
  readonly state: 'SANDBOX_READY' | 'SANDBOX_NOTREADY';
  readonly hostNetwork: boolean;
  /** '' for host network. */
  readonly ip: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly namespaces: SandboxNamespaces;
  readonly pausePid: number;
  readonly createdUnixUs: number;
  /** What it writes is measured. */
  readonly countsStorage: boolean;
}

export type ContainerState = 'CONTAINER_CREATED' | 'CONTAINER_RUNNING' | 'CONTAINER_EXITED';

/** A container as ContainerStatus tells it. Times are microseconds since 1970, 0 when it has not come to that. */
export interface RuntimeContainer {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly name: string;
  /** How often the container was started before (its restart count). */
  readonly attempt: number;
  /** As the pod names it. */
  readonly image: string;
  /** Repository and digest: what imageID in a pod's status says. */
  readonly imageRef: string;
  readonly state: ContainerState;
  readonly pid: number;
  readonly createdUnixUs: number;
  readonly startedUnixUs: number;
  readonly finishedUnixUs: number;
  readonly exitCode: number;
  /** Completed, Error, OOMKilled, StartError, Unknown; '' while it runs. */
  readonly reason: string;
  readonly message: string;
}

export interface RuntimeImage {
  readonly ref: string;
  readonly names: readonly string[];
  readonly sizeBytes: number;
}

/** What the kubelet tells the runtime of a pod: everything that a sandbox depends on. */
export interface PodSandboxConfig extends SandboxDemands {
  readonly podUid: string;
  /** The pod's. */
  readonly labels: Readonly<Record<string, string>>;
  readonly namespace: string;
  readonly name: string;
  readonly attempt: number;
  readonly hostNetwork: boolean;
  readonly qosClass: QosClass;
  /** It has limits on local storage. */
  readonly countsStorage: boolean;
}

/** cgroup limits; 0 is none. */
export interface ContainerLimits {
  readonly memoryLimitBytes: number;
  readonly cpuLimitMilli: number;
}

/** Where a container may say why it has ended. */
export interface TerminationMessage {
  readonly path: string;
  /** If it has written nothing there and failed, the end of its log is taken (FallbackToLogsOnError). */
  readonly orLog: boolean;
}

export interface FileVariable {
  readonly name: string;
  readonly volume: string;
  /** Where the volume is on the machine. */
  readonly folder: string;
  readonly path: string;
  readonly key: string;
  readonly optional: boolean;
}

export interface ContainerConfig extends ContainerLimits, Privileges {
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly Variable[];
  /** More of them, whose values stand in files. */
  readonly fileVariables?: readonly FileVariable[];
  readonly containerPorts: readonly number[];
  readonly mounts: readonly Mount[];
  readonly readOnlyRoot: boolean;
  readonly stdin: boolean;
  /** Its input ends with the first who was attached to it. */
  readonly stdinOnce: boolean;
  readonly tty: boolean;
  /** The pod's name, unless it says another. */
  readonly hostname: string;
  readonly workingDir: string;
  readonly names: PodNames;
  readonly terminationMessage: TerminationMessage;
  /** The name of another container, '' for none, all of the `pod`, or of the machine (HOST). */
  readonly seesProcessesOf: string;
  /** The pod's annotation that chooses how the process behaves (see behavior.ts); '' when it has none. */
  readonly behavior: string;
  /** Claims whose devices it gets (the CRI names them as CDI devices). */
  readonly devices?: readonly DeviceClaimReference[];
  /** Somebody waits for its end: the other containers of its pod, or a Job. */
  readonly isTask?: boolean;
}

export interface RuntimeCondition {
  readonly ready: boolean;
  readonly reason: string;
  readonly message: string;
}

export type StatusRequest = Request<'cri-status'>;
export interface StatusResponse extends Response<'cri-status-response'> {
  readonly runtimeReady: RuntimeCondition;
  readonly networkReady: RuntimeCondition;
  readonly version: string;
}
/** ListPodSandbox, ListContainers and ListImages at once: what the kubelet asks when it starts. */
export type ListRequest = Request<'cri-list'>;
export interface ListResponse extends Response<'cri-list-response'> {
  readonly sandboxes: readonly RuntimeSandbox[];
  readonly containers: readonly RuntimeContainer[];
  readonly images: readonly RuntimeImage[];
}
export interface UpdateRuntimeConfigRequest extends Request<'cri-update-runtime-config'> {
  readonly podCidr: string;
}
export type UpdateRuntimeConfigResponse = Response<'cri-update-runtime-config-response'>;

export interface RunPodSandboxRequest extends Request<'cri-run-pod-sandbox'> {
  readonly config: PodSandboxConfig;
}
/** The sandbox as PodSandboxStatus would tell it, which saves asking. */
export interface RunPodSandboxResponse extends Response<'cri-run-pod-sandbox-response'> {
  readonly sandbox: RuntimeSandbox | undefined;
}
export interface StopPodSandboxRequest extends Request<'cri-stop-pod-sandbox'> {
  readonly sandboxId: string;
}
export type StopPodSandboxResponse = Response<'cri-stop-pod-sandbox-response'>;
export interface RemovePodSandboxRequest extends Request<'cri-remove-pod-sandbox'> {
  readonly sandboxId: string;
}
export type RemovePodSandboxResponse = Response<'cri-remove-pod-sandbox-response'>;

export interface ImageStatusRequest extends Request<'cri-image-status'> {
  readonly image: string;
}
export interface ImageStatusResponse extends Response<'cri-image-status-response'> {
  readonly image: RuntimeImage | undefined;
}
export interface PullImageRequest extends Request<'cri-pull-image'> {
  readonly image: string;
}
export interface PullImageResponse extends Response<'cri-pull-image-response'> {
  readonly image: RuntimeImage | undefined;
}

export interface CreateContainerRequest extends Request<'cri-create-container'> {
  readonly sandboxId: string;
  readonly config: ContainerConfig;
}
export interface CreateContainerResponse extends Response<'cri-create-container-response'> {
  readonly containerId: string;
}
export interface StartContainerRequest extends Request<'cri-start-container'> {
  readonly containerId: string;
}
export type StartContainerResponse = Response<'cri-start-container-response'>;
/** SIGTERM (or the image's stop signal), and SIGKILL after `timeoutSeconds`. */
export interface StopContainerRequest extends Request<'cri-stop-container'> {
  readonly containerId: string;
  readonly timeoutSeconds: number;
}
export type StopContainerResponse = Response<'cri-stop-container-response'>;
export interface RemoveContainerRequest extends Request<'cri-remove-container'> {
  readonly containerId: string;
}
export type RemoveContainerResponse = Response<'cri-remove-container-response'>;
export interface RemoveImageRequest extends Request<'cri-remove-image'> {
  readonly image: string;
}
export type RemoveImageResponse = Response<'cri-remove-image-response'>;
/** Images, containers and the kubelet's volumes share the machine's one disk. */
export type ImageFsInfoRequest = Request<'cri-image-fs-info'>;
export interface ImageFsInfoResponse extends Response<'cri-image-fs-info-response'> {
  readonly availableBytes: number;
  /** What the kubelet measures besides. */
  readonly pods: readonly PodStorage[];
}
export interface UpdateContainerResourcesRequest extends Request<'cri-update-container-resources'>, ContainerLimits {
  readonly containerId: string;
}
export type UpdateContainerResourcesResponse = Response<'cri-update-container-resources-response'>;
/** The kubelet reads the control groups of a pod; the runtime's side of the node has them. */
export interface ReadMemoryRequest extends Request<'read-memory'> {
  readonly sandboxId: string;
}
export interface ReadMemoryResponse extends Response<'read-memory-response'> {
  readonly containers: readonly { readonly name: string; readonly memoryBytes: number }[];
}
/** The kubelet looks what the machine has at a path, for volumes that expect something there. */
export interface FindPathRequest extends Request<'find-path'> {
  readonly path: string;
  /** What is made where there is nothing. */
  readonly makes: 'folder' | 'file' | undefined;
}
export interface FindPathResponse extends Response<'find-path-response'> {
  /** '' is nothing; of what a machine brings along nobody knows more. */
  readonly found: '' | 'file' | 'folder' | 'anything';
}
export interface ExecSyncRequest extends Request<'cri-exec-sync'> {
  readonly containerId: string;
  readonly command: readonly string[];
  /** 0 is no limit. */
  readonly timeoutSeconds: number;
}
export interface ExecSyncResponse extends Response<'cri-exec-sync-response'> {
  readonly exitCode: number;
  readonly output: string;
  /** What of that came on the error stream. */
  readonly errors?: string;
}

/** Tells the kubelet at once what its once-a-second relist would find (CRI GetContainerEvents). */
export interface ContainerEvent {
  readonly type: 'cri-container-event';
  readonly event: 'CONTAINER_STARTED_EVENT' | 'CONTAINER_STOPPED_EVENT';
  readonly container: RuntimeContainer;
}

/** A connection from the kubelet to a port of a pod, for a probe or a hook: not CRI, but the processes are on the runtime's side. */
export interface ConnectRequest extends Request<'connect'> {
  readonly containerId: string;
  readonly handler: 'httpGet' | 'httpsGet' | 'tcpSocket' | 'grpc';
  readonly port: number;
  readonly path: string;
  readonly timeoutSeconds: number;
}
export interface ConnectResponse extends Response<'connect-response'> {
  readonly outcome: 'answered' | 'refused' | 'timeout' | 'notTls';
  /** HTTP status; 200 for an accepted TCP connection or a serving gRPC server. */
  readonly statusCode: number;
}

/** What the running containers of the machine have used so far. */
export interface ListContainerStatsRequest extends Request<'cri-list-container-stats'> {
  /** What the kubelet was asked that it answers with these numbers; '' for metrics-server, which takes them as they are. */
  readonly path: string;
}
export interface MachineStats {
  /** Processor time since the start. */
  readonly cpuNs: number;
  readonly memoryBytes: number;
}
export interface ContainerStats extends MachineStats {
  readonly container: RuntimeContainer;
}
export interface ListContainerStatsResponse extends Response<'cri-list-container-stats-response'> {
  /** Of the request. */
  readonly path: string;
  readonly unixUs: number;
  readonly machine: MachineStats;
  readonly containers: readonly ContainerStats[];
}

export type CriRequest =
  | StatusRequest
  | ListRequest
  | UpdateRuntimeConfigRequest
  | RunPodSandboxRequest
  | StopPodSandboxRequest
  | RemovePodSandboxRequest
  | ImageStatusRequest
  | PullImageRequest
  | CreateContainerRequest
  | StartContainerRequest
  | StopContainerRequest
  | RemoveContainerRequest
  | RemoveImageRequest
  | ImageFsInfoRequest
  | UpdateContainerResourcesRequest
  | ReadMemoryRequest
  | FindPathRequest
  | ExecSyncRequest
  | ConnectRequest;
export type CriResponse =
  | StatusResponse
  | ListResponse
  | UpdateRuntimeConfigResponse
  | RunPodSandboxResponse
  | StopPodSandboxResponse
  | RemovePodSandboxResponse
  | ImageStatusResponse
  | PullImageResponse
  | CreateContainerResponse
  | StartContainerResponse
  | StopContainerResponse
  | RemoveContainerResponse
  | RemoveImageResponse
  | ImageFsInfoResponse
  | UpdateContainerResourcesResponse
  | ReadMemoryResponse
  | FindPathResponse
  | ExecSyncResponse
  | ConnectResponse;

/** A variable of the environment. */
export interface Variable {
  readonly name: string;
  readonly value: string;
}

/** What of a pod stands in these files. */
export interface PodNames {
  readonly ip: string;
  /** Behind the host's name where the pod has a subdomain; else ''. */
  readonly domain: string;
  readonly aliases: readonly HostAlias[];
  readonly resolvConf: string;
}

export interface Privileges {
  readonly user: UserView;
  /** Bits in the order of the kernel's numbers, for root; absent: the usual ones. */
  readonly capabilities?: number;
  /** allowPrivilegeEscalation: false */
  readonly noNewPrivileges?: boolean;
  /** Which system calls it may use: absent: all, '': the runtime's usual ones, else a file of the machine. */
  readonly seccompProfile?: string;
  /** Kernel parameters of the pod, as /proc/sys shows them. */
  readonly sysctls?: readonly Sysctl[];
  /** hostUsers: false: the machine's number for the root of a user namespace of its own. */
  readonly rootOnMachine?: number;
  /** A profile that somebody must have loaded on the machine. */
  readonly appArmorProfile?: string;
}

/** What a pod wants that a runtime may refuse. */
export interface SandboxDemands {
  /** The handler of its RuntimeClass; absent: the runtime's usual one. */
  readonly runtimeHandler?: string;
  /** A group without a user. */
  readonly groupAlone?: number;
}
