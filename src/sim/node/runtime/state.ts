import type { Assumptions } from '../../wire/assumptions.ts';
import type { FactsByImage } from '#lib/calls/image-facts.ts';
import type { LazyMap } from '#lib/base/lazy-map.ts';
import type { StartRules } from '../process/start-rules.ts';
import type { StartChecker } from '../process/start-checks.ts';
import type { ProxyConfiguration } from '../../wire/nginx.ts';
import type { ActorId, Body, Context, MessageId, TimerId } from '../../kernel/actor.ts';
import type { NodeArgs } from '../args.ts';
import type { DraResponse } from '../../wire/dra.ts';
import type { HeaderChanges, RawHttpRequest } from '../../wire/http.ts';
import { errorText } from '../kubelet/calls.ts';
import { kubeletId } from '../../wire/actors.ts';
import type { ManifestsFound, MemoryLow, DiskLow, StorageUsed } from '../../wire/machine.ts';
import type {
  ContainerConfig,
  ContainerEvent,
  CriResponse,
  ListContainerStatsResponse,
  RuntimeContainer,
  RuntimeImage,
  RuntimeSandbox,
} from '../../wire/cri.ts';
import type { CniResult } from '../../wire/cni.ts';
import type { NetConnect, NetDialResponse } from '../../wire/network.ts';
import type { NodeRequest } from '../../wire/user-request.ts';
import type { Waypoint } from '../../wire/waypoints.ts';
import type { LogOptions, StreamPart } from '../../wire/streams.ts';
import type { KernelDue, LinuxState, SystemCallRequest } from '../../linux/state.ts';
import type { ProcessPlan } from '../process/process.ts';
import type { Answers, LocalClient } from '../../wire/programs.ts';
import type { LogEntry } from '../process/server-logs.ts';
import type { NfsExport } from '../../wire/volumes.ts';
import type { FileEvent } from '../../wire/files.ts';
import type { PrintedPart, Session, ShellHost } from '../../linux/host.ts';
import type { ProcessInput } from '../../linux/input.ts';
import type { ProcessHistory } from '../../linux/history.ts';
import type { MachinePrograms, JournalLine, MachineView, ServiceStates } from '../../linux/process.ts';
import type { ProxyProgram } from '../../net/proxy-program.ts';
import type { CallTimer, ContainerCalls, OpenCalls } from './call-state.ts';
import type { DockerState, DockerTimer } from './docker-state.ts';
import type { ServerSetup } from '../../wire/servers.ts';
import type { BareMachine } from '../../wire/setup.ts';
import { Slot } from '../software.ts';
import type { DatabaseServer } from './database-state.ts';
import type { Dockerd } from './dockerd.ts';
import type { PrintedLog } from './printed-log.ts';
import { dialResponse } from '../../wire/network.ts';

/** The CPU time that a server has spent on requests, and the Unix time in µs until which it is busy. */
export interface RequestLoad {
  /** The moving average of its CPU use, as of the latest request. */
  readonly recent?: { readonly milli: number; readonly unixUs: number };
  readonly cpuNs: number;
  readonly busyUnixUs: number;
  readonly flows?: readonly FlowLoad[];
  /** `cpuNs` includes the flows up to this sample. Since then the server has handled `servedShare` of their requests. */
  readonly lastSample?: { readonly unixUs: number; readonly servedShare: number };
}
/** A server's CPU demand from one flow, as of the latest sample. It expires at `untilUnixUs`. */
interface FlowLoad {
  readonly id: string;
  /** The requests in a second. */
  readonly rate: number;
  readonly milli: number;
  readonly untilUnixUs: number;
}
export const NO_REQUEST_LOAD: RequestLoad = { cpuNs: 0, busyUnixUs: 0 };

/** A container and the state of its process. Immutable: a change creates a new record. */
export interface ContainerRecord {
  readonly container: RuntimeContainer;
  readonly config: ContainerConfig;
  readonly plan: ProcessPlan;
  /** The flags of a control-plane component that has come up in this container. */
  readonly componentFlags?: Readonly<Record<string, string>> | undefined;
  /** The simulated programs of its image, such as etcdctl. */
  readonly programs?: MachinePrograms;
  /** The main process's stdin so far. */
  readonly input: ProcessInput;
  /** The network responses that it has received. */
  readonly past: ProcessHistory;
  /** Its output up to the checkpoint from which it is re-evaluated. */
  readonly printed: PrintedLog;
  /** Fires when its plan runs out. */
  readonly planTimer?: TimerId;
  readonly served: RequestLoad;
  /** Its output in response to the stop signal. */
  readonly farewell: readonly PrintedPart[];
  /** Timer for the planned exit or for the SIGKILL that ends a stop. 0 if none is scheduled. */
  readonly exitTimer: TimerId;
  readonly exitAtUs: number;
  /** The container's actor, and the port responses that the actor has declared. */
  readonly program?: ActorId;
  readonly answers?: Answers;
  readonly bodies?: Readonly<Record<string, string>>;
  /** The configuration that its server has reloaded. */
  readonly reloaded?: ServerSetup;
  /** Set if its image is that of a database. */
  readonly database?: DatabaseServer;
  /** The number of requests served. Counted only for a server that fails after a fixed number of requests. */
  readonly requests?: number;
  /** The program that is not simulated, and for whose sake a probe or a hook has passed. */
  readonly probeAssumedFor?: string;
  /** Set for a stand-in whose settings name other servers. */
  readonly calls?: ContainerCalls;
  /** StopContainer requests that are waiting for the container to exit. */
  readonly stopWaiters: readonly number[];
}

/** The process waiting for a connection: the main process, or a command identified by its stream ID or kubelet request ID. */
export interface Caller {
  readonly containerId: string;
  readonly by: 'process' | 'program' | 'stream' | 'exec';
  readonly id: number;
  readonly index: number;
  /** Waits for the next journal line. */
  readonly awaitsJournal?: boolean;
  /** The sandbox whose network it uses, or '' for the node's. */
  readonly sandboxId?: string;
}

/** A request whose server waits for another before it answers. */
export interface WaitingRequest {
  /** Absent if the request came through the network plugin. */
  readonly localClient?: LocalClient | undefined;
  /** The client's request, and the ID of the message that carried it. */
  readonly connect: NetConnect;
  readonly cause: MessageId;
  /** The network plugin that delivered the connection and receives the response. */
  readonly plugin: ActorId;
}

/** A request that an nginx proxy has forwarded to a pod. */
export interface ProxiedRequest extends WaitingRequest {
  readonly containerId: string;
  /** X-Request-ID. */
  readonly id: string;
  /** Whether the proxy port uses TLS. */
  readonly isSecure: boolean;
  readonly upstream: string;
  /** The request as sent upstream. */
  readonly asked: RawHttpRequest;
  /** Remaining upstreams as `address:port`, the current one first. */
  readonly addresses: readonly string[];
  readonly answerHeaders: HeaderChanges;
  readonly sentUs: number;
  readonly waypoints?: readonly Waypoint[];
}

/** A command that the kubelet waits for; times count from the start of the container's process. */
export interface ExecCall {
  readonly containerId: string;
  readonly command: readonly string[];
  readonly sinceUs: number;
  readonly limitUs: number;
  readonly past: ProcessHistory;
}

export interface CniCall {
  readonly kind: 'add' | 'del' | 'config';
  readonly sandboxId: string;
  /** The kubelet's request that waits for it. */
  readonly requestId: number;
}

/** A volume backed by external storage. Times are Unix microseconds. */
interface Device {
  readonly isShared: boolean;
  /** Writes up to this time have been flushed to the storage. */
  readonly sentUnixUs: number;
  /** Time of the next flush, or Infinity if there are no unflushed writes. */
  readonly dueUnixUs: number;
  readonly timer: TimerId;
}

/** The state of one node's runtime. Images and container records are on disk and survive a power failure. */
export interface RuntimeState {
  /** Registered by add-ons, and the same for every node. */
  readonly proxyPrograms: readonly ProxyProgram[];
  readonly nodeName: string;
  readonly args: NodeArgs;
  /** The settings of a machine that started bare. */
  bare?: BareMachine;
  /** The administration programs, once they are loaded. */
  programs?: MachinePrograms;
  /** Set if the kubelet's configuration names its own directory. */
  staticPodPath?: string | undefined;
  on: boolean;
  networkReady: boolean;
  podCidr: string;
  /** A counter of sandboxes, used to number their namespaces. */
  sandboxSerial: number;
  nextPid: number;
  linux: LinuxState;
  readonly cores: number;
  /** Total memory, and the timer for when it will run low (0 if it will not). */
  readonly memoryBytes: number;
  memoryTimer: TimerId;
  /** Timer for when disk space may run low, or 0 if that is not expected. */
  diskTimer: TimerId;
  nextCallId: number;
  bootUnixUs: number;
  /** CPU time of the containers that have exited since boot. */
  endedCpuNs: number;
  /** By full name: `docker.io/library/nginx:1.28`. */
  readonly images: LazyMap<string, RuntimeImage>;
  /** Docker's images, which the kubelet does not see. Read them with `dockerStore`. */
  readonly dockerImages: LazyMap<string, RuntimeImage>;
  /** The Docker daemon and the shell that are installed on the machine. */
  readonly dockerd: Pick<Slot<Dockerd<RuntimeState>>, 'get'>;
  readonly interpreter?: ShellHost['interpreter'];
  readonly buildInterpreter?: ShellHost['interpreter'];
  /** Replaces the checks of the images' entrypoints. */
  readonly checkStart?: StartChecker;
  readonly startRules?: StartRules;
  /** The servers of databases only listen, and do not use their data directories. */
  readonly hasNoDatabases?: boolean;
  /** Full names of the images that the user has chosen to treat as missing. */
  missingImages: readonly string[];
  /** The facts of the images of the user's project. */
  imageFacts?: FactsByImage;
  /** The start-up time and capacity that a trial assumes, by image. */
  assumed?: Assumptions['programs'];
  readonly sandboxes: LazyMap<string, RuntimeSandbox>;
  /**
   * Past and future file events by volume. The key `POD/NAME` is a pod-scoped volume, `DRIVER^HANDLE` a CSI volume, `/` the node's
   * filesystem, and a container ID that container's writable layer.
   */
  readonly volumes: LazyMap<string, readonly FileEvent[]>;
  readonly devices: LazyMap<string, Device>;
  /** The directories that pods have mounted over NFS. Changes up to `sentUnixUs` have been sent, and the next are at `dueUnixUs`. */
  nfsExports?: { readonly folders: readonly NfsExport[]; readonly sentUnixUs: number; readonly dueUnixUs: number };
  /** The CNI results, by sandbox. */
  readonly networks: LazyMap<string, CniResult>;
  readonly containers: LazyMap<string, ContainerRecord>;
  readonly cniCalls: LazyMap<number, CniCall>;
  /** Connections that processes wait for. */
  readonly dials: LazyMap<number, Caller>;
  /** The latest request that the user has sent from here. */
  userRequest?: NodeRequest;
  /** nginx configurations from ingress controllers, by container (undefined: none yet), and the upstream requests in flight. */
  readonly nginx: LazyMap<string, ProxyConfiguration | undefined>;
  readonly proxied: LazyMap<number, ProxiedRequest>;
  /** The stand-ins' calls in flight, by the request id of each group's first call, and that id for each call that has no response. */
  readonly openCalls: LazyMap<number, OpenCalls<WaitingRequest>>;
  readonly callGroups: LazyMap<number, number>;
  /** Running ExecSync commands, by request ID. */
  readonly execs: LazyMap<number, ExecCall>;
  /** Recent access log entries, by container. */
  readonly accesses: LazyMap<string, readonly LogEntry[]>;
  /** The read positions of programs that follow log files, as Unix times: by the reader's container, then by the file's. */
  tails?: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** Timer for measuring pods with local storage limits. 0 while no files change. */
  storageTimer: TimerId;
  /** Open client streams, by API server request ID. Node logins use negative IDs. */
  readonly streams: LazyMap<number, RuntimeStream>;
  /** Logged-in clients, by stream ID. */
  readonly logins: LazyMap<number, ActorId>;
  services: ServiceStates;
  docker: DockerState;
  /** Kubelet requests and container events queued while containerd is stopped. */
  unheard: readonly Body[];
  untold: readonly ContainerEvent[];
  /** Service log lines, oldest first. */
  journal: readonly JournalLine[];
  /** The static pod directory contents last sent to the kubelet. */
  manifestsTold: string;
}

interface ContainerStream {
  readonly containerId: string;
  readonly timer: TimerId;
}
/** A followed log. Output up to `sentUs` after the process started has been sent. */
export interface LogStream extends ContainerStream {
  readonly kind: 'log';
  readonly options: LogOptions;
  readonly sentUs: number;
}
/** An exec session. */
export interface CommandStream extends ContainerStream, Pick<Session, 'pid' | 'kills'> {
  readonly kind: 'command';
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  /** The user and directory of `docker exec`, in place of the container's. */
  readonly overrides?: Pick<ShellHost, 'user' | 'folder'>;
  /** Start time, relative to the start of the container's process. */
  readonly beganUs: number;
  readonly input: ProcessInput;
  readonly past: ProcessHistory;
  /** The machine views that it has read, by time. Kept so that re-evaluation gives the same result. */
  readonly seen: ReadonlyMap<number, MachineView>;
  /** The line that is being typed. */
  readonly typed: string;
  /** The number of output parts already sent. */
  readonly sentParts: number;
  /** The environments of the containers that it has entered, kept for the same reason as `seen`. */
  readonly entered: ReadonlyMap<string, Partial<ShellHost> | undefined>;
  /** A program such as top has the terminal, and `q` ends it. */
  readonly isFullScreen: boolean;
  /** The exit code of the last line that its shell has run. */
  readonly lastExitCode: number;
  /** Volumes that it has read. */
  readonly reads: readonly string[];
}
/** A client attached to a container's main process. */
export interface AttachStream extends ContainerStream {
  readonly kind: 'attach';
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly typed: string;
  readonly sentUs: number;
}
/** Forwarded connections to a pod, each with the buffered text of its incomplete request. */
export interface ForwardStream {
  readonly kind: 'forward';
  readonly sandboxId: string;
  readonly connections: ReadonlyMap<number, string>;
}
export type RuntimeStream = LogStream | CommandStream | AttachStream | ForwardStream;

/** The process of a container ended: by itself, by a signal, or by the OOM killer. */
export interface ProcessExit {
  readonly type: 'process-exit';
  readonly containerId: string;
  readonly exitCode: number;
  readonly reason: string;
}
export interface PullDone {
  readonly type: 'pull-done';
  readonly requestId: number;
  readonly image: string;
}
export interface ExecDone {
  readonly type: 'exec-done';
  readonly requestId: number;
  readonly exitCode: number;
  readonly output: string;
  readonly errors?: string;
  readonly timedOut: boolean;
}
/** A database server is due to lock its data directory. */
export interface DatabaseDue {
  readonly type: 'database-due';
  readonly containerId: string;
  readonly isLastTry: boolean;
}
export type RuntimeTimer =
  | ProcessExit
  | DatabaseDue
  | PullDone
  | DockerTimer
  | CallTimer
  | ExecDone
  | KernelDue
  | SystemCallRequest
  /** A stream has more output due, or a command of the kubelet is due to open a connection. */
  | { readonly type: 'stream-due'; readonly requestId: number }
  | { readonly type: 'exec-due'; readonly requestId: number }
  /** A container's main process is due to open a connection. */
  | { readonly type: 'process-dial'; readonly containerId: string }
  /** A container's main process must be replanned: it has more file writes due, or files that it reads have changed. */
  | { readonly type: 'process-due'; readonly containerId: string }
  /** Time to flush a volume's writes to its storage. */
  | { readonly type: 'write-back-due'; readonly volume: string }
  /** Files in an exported directory have changed. */
  | { readonly type: 'exports-due' }
  /** Files in the static pod directory have changed. */
  | { readonly type: 'manifests-due' }
  /** The machine's memory may be low, or its disk too full, by now. */
  | { readonly type: 'memory-due' }
  | { readonly type: 'disk-due' }
  /** Time to measure the pods with local storage limits. */
  | { readonly type: 'storage-due' };

export const setTimer = (ctx: Context, delayUs: number, timer: RuntimeTimer): TimerId => ctx.after(delayUs, timer);

export const EXIT_CODE_SIGKILL = 137;
/** The kubelet's evictionMonitoringPeriod. */
export const MONITORING_US = 10_000_000;

export function runningContainer({ containers }: RuntimeState, id: string): ContainerRecord | undefined {
  const record = containers.get(id);
  return record?.container.state === 'CONTAINER_RUNNING' ? record : undefined;
}

export function cloneRuntime(state: RuntimeState): RuntimeState {
  return {
    ...state,
    images: state.images.clone(),
    dockerImages: state.dockerImages.clone(),
    sandboxes: state.sandboxes.clone(),
    networks: state.networks.clone(),
    containers: state.containers.clone(),
    cniCalls: state.cniCalls.clone(),
    dials: state.dials.clone(),
    nginx: state.nginx.clone(),
    proxied: state.proxied.clone(),
    openCalls: state.openCalls.clone(),
    callGroups: state.callGroups.clone(),
    execs: state.execs.clone(),
    streams: state.streams.clone(),
    logins: state.logins.clone(),
    accesses: state.accesses.clone(),
    volumes: state.volumes.clone(),
    devices: state.devices.clone(),
  };
}

/** Sends a response or an event to the node's kubelet after `processingUs`. */
export function sendToKubelet(
  state: RuntimeState,
  ctx: Context,
  response:
    | CriResponse
    | DraResponse
    | ListContainerStatsResponse
    | ContainerEvent
    | ManifestsFound
    | MemoryLow
    | DiskLow
    | StorageUsed
    | StreamPart,
  processingUs = 0,
): void {
  // The caller is crictl on the node, not the kubelet.
  if ('requestId' in response && state.dials.has(-response.requestId)) {
    const error = 'error' in response ? response.error : undefined;
    return reply(-response.requestId, error ? errorText(error) : '', ctx, processingUs, error ? 'refused' : 'answered');
  }
  if (response.type === 'cri-container-event' && !state.services.containerd.isActive) state.untold = [...state.untold, response];
  else ctx.send(kubeletId(state.nodeName), response, processingUs);
}

/** Round trip over a local socket. */
const SOCKET_US = 300;

/** Sends a service's response to a program on the same node. */
export function reply(requestId: number, text: string, ctx: Context, afterUs = 0, outcome: NetDialResponse['outcome'] = 'answered'): void {
  ctx.after(SOCKET_US + afterUs, dialResponse(requestId, outcome, text));
}

/** The calls that stand-ins make, which src/sim/software/stand-in supplies. */
interface StandInCalls {
  /** Reads a container's calls from its settings. */
  onStart(state: RuntimeState, record: ContainerRecord, ctx: Context): void;
  /** Makes the calls for a request and answers it later. Returns false if the request needs none. */
  onRequest(state: RuntimeState, record: ContainerRecord, request: WaitingRequest, ctx: Context): boolean;
  receive(state: RuntimeState, message: NetDialResponse | CallTimer, ctx: Context): void;
}

export const installedCalls = new Slot<StandInCalls>();
export const installedDocker = new Slot<Dockerd<RuntimeState>>();

/** Returns the daemon if its node has a container or a network of Docker. Other nodes need no download. */
export function activeDaemon({ docker, dockerd }: RuntimeState): Dockerd<RuntimeState> | undefined {
  return docker.containers.length + docker.networks.length > 0 ? dockerd.get() : undefined;
}
