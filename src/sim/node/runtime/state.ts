import type { LazyMap } from '../../../base/lazy-map.ts';
import type { ProxyConfiguration } from '../../wire/nginx.ts';
import type { ActorId, Body, Context, MessageId, TimerId } from '../../kernel/actor.ts';
import type { NodeArgs } from '../args.ts';
import type { DraResponse } from '../../wire/dra.ts';
import type { HeaderChanges, HttpAsked } from '../../wire/http.ts';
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
import type { LogOptions, StreamPart } from '../../wire/streams.ts';
import type { ProcessPlan } from '../process/process.ts';
import type { Answers } from '../../wire/programs.ts';
import type { Logged } from '../process/server-logs.ts';
import type { FileEvent } from '../../wire/files.ts';
import type { PrintedPart } from '../shell/host.ts';
import type { ProcessInput } from '../shell/input.ts';
import type { Past } from '../shell/past.ts';
import type { JournalLine, MachineView, ServiceStates } from '../shell/process.ts';
import type { ProxyProgram } from '../../net/proxying.ts';

/** What a server did for others: how much processor time that took, and until when it works at it (µs since 1970). */
export interface Served {
  readonly cpuNs: number;
  readonly busyUnixUs: number;
}
export const NOTHING_SERVED: Served = { cpuNs: 0, busyUnixUs: 0 };

/** A container with what the runtime knows of its process. Immutable: a change makes a new record. */
export interface ContainerRecord {
  readonly container: RuntimeContainer;
  readonly config: ContainerConfig;
  readonly plan: ProcessPlan;
  /** What its own process could read so far. */
  readonly input: ProcessInput;
  /** What it has heard from the network. */
  readonly past: Past;
  /** What it had printed up to the point from which it is worked out. */
  readonly printed: readonly PrintedPart[];
  readonly served: Served;
  /** What it prints because it was told to end. */
  readonly farewell: readonly PrintedPart[];
  /** The planned end of the process, or the SIGKILL of a stop; 0 when none is due. */
  readonly exitTimer: TimerId;
  readonly exitAtUs: number;
  /** What acts by itself in it, and what that has said of its ports. */
  readonly program?: ActorId;
  readonly answers?: Answers;
  /** StopContainer requests that wait for the end. */
  readonly stopWaiters: readonly number[];
}

/** Who waits for a connection: the container's own process, or a command by the number of its stream or of the kubelet's request. */
export interface Caller {
  readonly containerId: string;
  readonly by: 'process' | 'stream' | 'exec';
  readonly id: number;
  readonly index: number;
  /** It is told of the next line of the journal. */
  readonly awaitsJournal?: boolean;
}

/** A request that an nginx before pods has passed on. */
export interface Proxied {
  /** What it answers, and the message that brought that. */
  readonly connect: NetConnect;
  readonly cause: MessageId;
  /** Who brought the connection, and gets the answer. */
  readonly plugin: ActorId;
  readonly containerId: string;
  /** X-Request-ID. */
  readonly id: string;
  /** Whether TLS is spoken at its port. */
  readonly isSecure: boolean;
  readonly upstream: string;
  /** As the pods get it. */
  readonly asked: HttpAsked;
  /** `address:port`, the one that is asked now first. */
  readonly addresses: readonly string[];
  readonly answerHeaders: HeaderChanges;
  readonly sentUs: number;
}

/** A command that the kubelet waits for; times count from the start of the container's process. */
export interface ExecCall {
  readonly containerId: string;
  readonly command: readonly string[];
  readonly sinceUs: number;
  readonly limitUs: number;
  readonly past: Past;
}

export interface CniCall {
  readonly kind: 'add' | 'del' | 'config';
  readonly sandboxId: string;
  /** The kubelet's request that waits for it. */
  readonly requestId: number;
}

/** A volume whose storage is elsewhere. Times are microseconds since 1970. */
interface Device {
  readonly isShared: boolean;
  /** What was written until then is in the storage. */
  readonly sentUnixUs: number;
  /** When more of it goes there; Infinity if nothing has been written. */
  readonly dueUnixUs: number;
  readonly timer: TimerId;
}

/** All that one machine's runtime holds. Images and records of containers are on its disk and outlive a power failure. */
export interface RuntimeState {
  /** Registered by add-ons, and the same for every node. */
  readonly proxyPrograms: readonly ProxyProgram[];
  readonly nodeName: string;
  readonly args: NodeArgs;
  on: boolean;
  networkReady: boolean;
  podCidr: string;
  /** Counts sandboxes: their namespaces get their numbers from it. */
  sandboxSerial: number;
  nextPid: number;
  readonly cores: number;
  /** The machine's memory, and when it will be low; 0 when it will not. */
  readonly memoryBytes: number;
  memoryTimer: TimerId;
  /** When the disk may be too full; 0 if that is not to be expected. */
  diskTimer: TimerId;
  nextCallId: number;
  bootUnixUs: number;
  /** Processor time of containers that have ended since. */
  endedCpuNs: number;
  /** By full name: `docker.io/library/nginx:1.28`. */
  readonly images: LazyMap<string, RuntimeImage>;
  /** Full names of the images that the user has chosen to treat as missing. */
  missingImages: readonly string[];
  readonly sandboxes: LazyMap<string, RuntimeSandbox>;
  /**
   * What happened, and will happen, to files: `POD/NAME` is a volume that lives as long as its pod, `DRIVER^HANDLE` one of a CSI
   * driver, `/` the machine's own file system, and the id of a container its layer.
   */
  readonly volumes: LazyMap<string, readonly FileEvent[]>;
  readonly devices: LazyMap<string, Device>;
  /** What CNI set up, by sandbox. */
  readonly networks: LazyMap<string, CniResult>;
  readonly containers: LazyMap<string, ContainerRecord>;
  readonly cniCalls: LazyMap<number, CniCall>;
  /** Connections that processes wait for. */
  readonly dials: LazyMap<number, Caller>;
  /** What ingress controllers have told their nginx, by container (undefined: nothing yet), and what that waits for. */
  readonly nginx: LazyMap<string, ProxyConfiguration | undefined>;
  readonly proxied: LazyMap<number, Proxied>;
  /** By the number of the ExecSync request. */
  readonly execs: LazyMap<number, ExecCall>;
  /** The last requests that servers with a log of them answered, by container. */
  readonly accesses: LazyMap<string, readonly Logged[]>;
  /** When pods with limits on local storage are measured; 0 when nothing changes. */
  storageTimer: TimerId;
  /** What clients have open, by the API server's number; those who have logged in to the machine give numbers below 0. */
  readonly streams: LazyMap<number, RuntimeStream>;
  /** Who has logged in, by the number of the stream. */
  readonly logins: LazyMap<number, ActorId>;
  services: ServiceStates;
  /** While containerd is stopped: what the kubelet has asked, and what it has not been told. */
  unheard: readonly Body[];
  untold: readonly ContainerEvent[];
  /** What the machine's services have said, the newest last. */
  journal: readonly JournalLine[];
  /** What the kubelet has last heard of its folder for static pods. */
  manifestsTold: string;
}

interface OfContainer {
  readonly containerId: string;
  readonly timer: TimerId;
}
/** A log that is followed. What was printed until `sentUs` after the start has been sent. */
export interface LogStream extends OfContainer {
  readonly kind: 'log';
  readonly options: LogOptions;
  readonly sentUs: number;
}
/** A command that somebody waits for. */
export interface CommandStream extends OfContainer {
  readonly kind: 'command';
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  /** When it began, after the start of the container's process. */
  readonly beganUs: number;
  readonly input: ProcessInput;
  readonly past: Past;
  /** What it has seen of the machine, and when: it stays so when it is worked out anew. */
  readonly seen: ReadonlyMap<number, MachineView>;
  /** The line that is being typed. */
  readonly typed: string;
  /** How much of what it prints has been sent. */
  readonly sentParts: number;
  /** Volumes that it has looked into. */
  readonly reads: readonly string[];
}
/** Somebody at the streams of a container's own process. */
export interface AttachStream extends OfContainer {
  readonly kind: 'attach';
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly typed: string;
  readonly sentUs: number;
}
/** Connections to ports of a pod: what has come of each and was no whole request yet. */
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
/** Something more of a stream is due. */
export interface StreamDue {
  readonly type: 'stream-due';
  readonly requestId: number;
}
/** The machine's memory may be low by now. */
export interface MemoryDue {
  readonly type: 'memory-due';
}
/** The machine's disk may be too full by now. */
export interface DiskDue {
  readonly type: 'disk-due';
}
/** Pods with limits on local storage are to be measured. */
export interface StorageDue {
  readonly type: 'storage-due';
}
/** The process of a container asks the network. */
export interface ProcessDial {
  readonly type: 'process-dial';
  readonly containerId: string;
}
/** The process of a container is to be worked out anew: it goes on writing files, or others have changed what it reads. */
export interface ProcessDue {
  readonly type: 'process-due';
  readonly containerId: string;
}
/** What has been written into a volume goes to its storage. */
export interface WriteBackDue {
  readonly type: 'write-back-due';
  readonly volume: string;
}
/** Files in the folder for static pods are others now. */
export interface ManifestsDue {
  readonly type: 'manifests-due';
}
/** A command comes to a connection that it wants. */
export interface ExecDue {
  readonly type: 'exec-due';
  readonly requestId: number;
}
export type RuntimeTimer =
  | ProcessExit
  | PullDone
  | ExecDone
  | ExecDue
  | StreamDue
  | ProcessDial
  | ProcessDue
  | WriteBackDue
  | ManifestsDue
  | MemoryDue
  | DiskDue
  | StorageDue;

export function cloneRuntime(state: RuntimeState): RuntimeState {
  return {
    ...state,
    images: state.images.clone(),
    sandboxes: state.sandboxes.clone(),
    networks: state.networks.clone(),
    containers: state.containers.clone(),
    cniCalls: state.cniCalls.clone(),
    dials: state.dials.clone(),
    nginx: state.nginx.clone(),
    proxied: state.proxied.clone(),
    execs: state.execs.clone(),
    streams: state.streams.clone(),
    logins: state.logins.clone(),
    accesses: state.accesses.clone(),
    volumes: state.volumes.clone(),
    devices: state.devices.clone(),
  };
}

/** Sends an answer or an event to the node's kubelet, after `processingUs` of work. */
export function answer(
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
  // A program of the machine itself has called: crictl.
  if ('requestId' in response && state.dials.has(-response.requestId)) {
    const error = 'error' in response ? response.error : undefined;
    return reply(-response.requestId, error ? errorText(error) : '', ctx, processingUs, error ? 'refused' : 'answered');
  }
  if (response.type === 'cri-container-event' && !state.services.containerd.isActive) state.untold = [...state.untold, response];
  else ctx.send(kubeletId(state.nodeName), response, processingUs);
}

/** A socket of the machine and back. */
const SOCKET_US = 300;

/** A service answers a program of its machine. */
export function reply(requestId: number, text: string, ctx: Context, afterUs = 0, outcome: NetDialResponse['outcome'] = 'answered'): void {
  const response: NetDialResponse = {
    type: 'net-dial-response',
    requestId,
    outcome,
    name: '',
    addresses: [],
    missing: '',
    secure: false,
    text,
  };
  ctx.after(SOCKET_US + afterUs, response);
}
