// Logs, exec, attach, port forwarding and ssh: from the client through the API server and the kubelet to the runtime.
import type { ActorId } from '../kernel/actor.ts';
import type { ListContainerStatsResponse } from './cri.ts';
import type { Request } from './rpc.ts';

export interface LogOptions {
  readonly follow: boolean;
  /** Of the container before this one. */
  readonly previous: boolean;
  readonly timestamps: boolean;
  /** The last lines only; undefined: all. */
  readonly tailLines: number | undefined;
  /** Lines of the last seconds only; 0: all. */
  readonly sinceSeconds: number;
  /** Lines since then only, in microseconds since 1970; 0: all. */
  readonly sinceUnixUs: number;
  readonly limitBytes: number | undefined;
}

/** What `kubectl logs` asks for without flags. */
export const WHOLE_LOG: LogOptions = {
  follow: false,
  previous: false,
  timestamps: false,
  tailLines: undefined,
  sinceSeconds: 0,
  sinceUnixUs: 0,
  limitBytes: undefined,
};
/** What a client wants of the streams of a process. */
export interface TerminalOptions {
  readonly stdin: boolean;
  readonly tty: boolean;
}
/** What the client sends on: typed text, or bytes of a connection to a port. */
export interface Sent {
  /** Of a forwarded port: which connection, from 1; else 0. */
  readonly connection: number;
  readonly port: number;
  /** Bytes as text (see byte-text.ts). */
  readonly text: string;
  /** Nothing comes after it. */
  readonly end: boolean;
}

/** A part of a log that is followed, of what a process prints, or of a connection to a port. `exitCode` counts with the last part. */
export interface StreamChunk {
  readonly type: 'stream-chunk';
  readonly requestId: number;
  /** Bytes as text (see byte-text.ts). */
  readonly text: string;
  readonly to: 'out' | 'err';
  /** Of a forwarded port: which connection, and whether the other end has closed it; else 0. */
  readonly connection: number;
  readonly closes: boolean;
  readonly done: boolean;
  readonly exitCode: number;
}
/** What a client sends on a stream that it has open: typed text, or bytes of a connection to a port. */
export interface StreamSent extends Sent {
  readonly type: 'stream-sent';
  readonly requestId: number;
}

interface OfContainer {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}
/** GET /containerLogs/NAMESPACE/POD/CONTAINER; the number is the API server's. */
export interface ContainerLogsRequest extends Request<'kubelet-logs'>, OfContainer {
  readonly options: LogOptions;
}
/** POST /exec/NAMESPACE/POD/CONTAINER. */
export interface ContainerExecRequest extends Request<'kubelet-exec'>, OfContainer, TerminalOptions {
  readonly command: readonly string[];
}
/** POST /attach/NAMESPACE/POD/CONTAINER. */
export interface ContainerAttachRequest extends Request<'kubelet-attach'>, OfContainer, TerminalOptions {}
/** POST /portForward/NAMESPACE/POD. */
export interface PodForwardRequest extends Request<'kubelet-port-forward'> {
  readonly namespace: string;
  readonly pod: string;
}
export interface KubeletInput extends Request<'kubelet-input'>, Sent {}
/** The client is gone, or has seen enough. */
export type StreamStop = Request<'kubelet-stop'>;
/** Any other request to the kubelet's own server: the answer is one part. */
export interface KubeletHttpRequest extends Request<'kubelet-http'> {
  readonly method: string;
  /** With its query. */
  readonly path: string;
}
export type KubeletServerRequest =
  | ContainerLogsRequest
  | ContainerExecRequest
  | ContainerAttachRequest
  | PodForwardRequest
  | KubeletInput
  | StreamStop
  | KubeletHttpRequest
  | ResourceMetricsRequest;
/** What comes back: a part of a log, of what a process prints, or of a connection to a port. */
export interface Part {
  /** 200: more may follow until `done`; else `text` says what was wrong. */
  readonly status: number;
  /** Bytes as text (see byte-text.ts). */
  readonly text: string;
  /** `err` of a forwarded connection says why there is none. */
  readonly to: 'out' | 'err';
  readonly connection: number;
  /** The process has closed this connection. */
  readonly closes: boolean;
  readonly done: boolean;
  readonly exitCode: number;
}
export interface KubeletStream extends Request<'kubelet-stream'>, Part {
  /** Where it is more than plain text. */
  readonly mediaType?: string;
}

/** GET /metrics/resource: the number is that of whoever measures the cluster. The answer has its numbers as they are, and not as text. */
export type ResourceMetricsRequest = Request<'kubelet-metrics'>;
export interface ResourceMetrics extends Omit<ListContainerStatsResponse, 'type'> {
  readonly type: 'kubelet-metrics-response';
}

/** The kubelet reads a log file as it grows; the runtime's side of the node has it. */
export interface ReadLogRequest extends Request<'read-log'> {
  readonly containerId: string;
  readonly options: LogOptions;
}
/** CRI Exec, Attach and PortForward, whose streams the kubelet hands on. */
interface ToContainer extends TerminalOptions {
  readonly containerId: string;
  /** What the kubelet says if it finds then that the container does not run any more. */
  readonly ifEnded: string;
}
export interface ExecRequest extends Request<'cri-exec'>, ToContainer {
  readonly command: readonly string[];
}
export type AttachRequest = Request<'cri-attach'> & ToContainer;
export interface PortForwardRequest extends Request<'cri-port-forward'> {
  readonly sandboxId: string;
}
export interface StreamInput extends Request<'stream-input'>, Sent {}
export type StreamEnd = Request<'stream-end'>;
export type StreamRequest = ReadLogRequest | ExecRequest | AttachRequest | PortForwardRequest | StreamInput | StreamEnd;
export interface StreamPart extends Request<'stream-part'>, Part {}

/** Somebody outside speaks to the machine itself, as ssh does: the cables bring it there, and what comes back goes to the client at once. */
interface ToMachine<T extends string> extends Request<T> {
  /** As the client calls it. */
  readonly machine: string;
  readonly client: ActorId;
}
export interface Login extends ToMachine<'login'>, TerminalOptions {
  readonly user: string;
  /** Undefined: a shell. */
  readonly command: string | undefined;
}
export interface LoginInput extends ToMachine<'login-input'>, Sent {}
export type LoginEnd = ToMachine<'login-end'>;
export type LoginMessage = Login | LoginInput | LoginEnd;

/** What the client's system says where a connection does not come to anything, or breaks. */
export const UNKNOWN_NAME = 'Name or service not known';
export const NO_ROUTE = 'No route to host';
export const RESET = 'Connection reset by peer';
export const DENIED = 'Permission denied (publickey).';

/** The last part of a connection that has failed: nothing but why. */
export function brokenOff(requestId: number, why: string): StreamChunk {
  return { type: 'stream-chunk', requestId, text: why, to: 'err', connection: 0, closes: true, done: true, exitCode: 255 };
}
