// Tracks the kubelet's calls to other node components: request IDs, pending calls and deadlines.
import type { Context } from '../../kernel/actor.ts';
import type { DraRequest, DraResponse } from '../../wire/dra.ts';
import type { CriRequest, CriResponse, ListContainerStatsRequest } from '../../wire/cri.ts';
import type { CsiRequest, CsiResponse } from '../../wire/csi-node.ts';
import type { CallSubject, RpcError } from '../../wire/rpc.ts';
import { csiNodeId, runtimeId } from '../../wire/actors.ts';
import type { Call, CallKind, KubeletState, PodWorker } from './state.ts';
import type { StreamRequest } from '../../wire/streams.ts';

type RuntimeRequest = CriRequest | DraRequest | StreamRequest | ListContainerStatsRequest;
/** A response from another node component. */
export type NodeResponse = CriResponse | CsiResponse | DraResponse;

/** --runtime-request-timeout. RunPodSandbox gets twice this, and stopping a container adds the grace period. */
const REQUEST_TIMEOUT_US = 120_000_000;
/** Pulls and hooks have no deadline of their own. After this long the connection is considered broken. */
const SLOW_TIMEOUT_US = 900_000_000;
/** Calls that are expected to be slow, so a missing response does not mean that the runtime is down. */
const SLOW_CALLS: ReadonlySet<CallKind> = new Set<CallKind>(['pull', 'stop', 'post-start', 'pre-stop', 'stage']);

function timeoutOf(kind: CallKind): number {
  if (kind === 'run-sandbox') return 2 * REQUEST_TIMEOUT_US;
  return kind === 'pull' || kind === 'post-start' || kind === 'pre-stop' ? SLOW_TIMEOUT_US : REQUEST_TIMEOUT_US;
}

/** The runtime is considered down after this long without a response (maxWaitForContainerRuntime). */
export const RUNTIME_SILENT_US = 30_000_000;

/** Registers a call and returns its request ID. `graceSeconds` is added to its timeout. */
export function newCall(
  state: KubeletState,
  ctx: Context,
  kind: CallKind,
  uid: string,
  view: number,
  detail = '',
  graceSeconds = 0,
): number {
  const requestId = state.nextCallId++;
  state.calls.set(requestId, { kind, uid, view, detail, sentUs: ctx.nowUs, timeoutUs: timeoutOf(kind) + graceSeconds * 1_000_000 });
  return requestId;
}

/** Names a pod's container, by its index among the worker's containers, as the subject of a call. */
export function subjectOf(worker: Readonly<PodWorker> | undefined, viewIndex: number): CallSubject | undefined {
  const view = worker?.containers[viewIndex];
  if (!worker || !view) return undefined;
  const hasRunBefore = view.previous !== undefined || view.current?.state === 'CONTAINER_EXITED';
  return { pod: worker.key, container: view.name, kind: view.kind, index: view.index, hasRunBefore };
}

export function toRuntime(state: KubeletState, ctx: Context, request: RuntimeRequest): void {
  ctx.send(runtimeId(state.nodeName), request);
}

export function toCsi(state: KubeletState, ctx: Context, request: CsiRequest): void {
  ctx.send(csiNodeId(state.nodeName), request);
}

export function removeContainer(state: KubeletState, ctx: Context, uid: string, view: number, containerId: string): void {
  toRuntime(state, ctx, { type: 'cri-remove-container', requestId: newCall(state, ctx, 'remove', uid, view), containerId });
}

/** Whether a call of this kind is pending, for the given pod or for any. */
export function isPending({ calls }: KubeletState, kind: CallKind, uid?: string): boolean {
  for (const call of calls.values()) if (call.kind === kind && (uid === undefined || call.uid === uid)) return true;
  return false;
}

/** Removes and returns the pending call for a response, or undefined if it is no longer pending. */
export function takeCall(state: KubeletState, requestId: number): Call | undefined {
  const call = state.calls.get(requestId);
  state.calls.delete(requestId);
  return call;
}

/** Whether a normally fast call has been pending long enough to consider the runtime down. */
export function isRuntimeSilent(state: KubeletState, nowUs: number): boolean {
  for (const call of state.calls.values()) if (!SLOW_CALLS.has(call.kind) && nowUs - call.sentUs >= RUNTIME_SILENT_US) return true;
  return false;
}

const DEADLINE: RpcError = { code: 'DeadlineExceeded', message: 'context deadline exceeded' };

/** Returns the gRPC DeadlineExceeded responses for calls that have timed out. */
export function expiredCalls(state: KubeletState, nowUs: number): readonly NodeResponse[] {
  const responses: NodeResponse[] = [];
  for (const [requestId, call] of state.calls) {
    if (nowUs - call.sentUs >= call.timeoutUs) responses.push(deadlineResponse(call.kind, requestId));
  }
  return responses;
}

function deadlineResponse(kind: CallKind, requestId: number): NodeResponse {
  const error = DEADLINE;
  switch (kind) {
    case 'status': {
      const condition = { ready: false, reason: '', message: '' };
      return { type: 'cri-status-response', requestId, runtimeReady: condition, networkReady: condition, version: '', error };
    }
    case 'list':
      return { type: 'cri-list-response', requestId, sandboxes: [], containers: [], images: [], error };
    case 'config':
      return { type: 'cri-update-runtime-config-response', requestId, error };
    case 'run-sandbox':
      return { type: 'cri-run-pod-sandbox-response', requestId, sandbox: undefined, error };
    case 'stop-sandbox':
      return { type: 'cri-stop-pod-sandbox-response', requestId, error };
    case 'remove-sandbox':
      return { type: 'cri-remove-pod-sandbox-response', requestId, error };
    case 'image-status':
      return { type: 'cri-image-status-response', requestId, image: undefined, error };
    case 'pull':
      return { type: 'cri-pull-image-response', requestId, image: undefined, error };
    case 'create':
      return { type: 'cri-create-container-response', requestId, containerId: '', error };
    case 'start':
      return { type: 'cri-start-container-response', requestId, error };
    case 'stop':
      return { type: 'cri-stop-container-response', requestId, error };
    case 'remove':
      return { type: 'cri-remove-container-response', requestId, error };
    case 'remove-image':
      return { type: 'cri-remove-image-response', requestId, error };
    case 'image-fs-info':
      return { type: 'cri-image-fs-info-response', requestId, availableBytes: 0, pods: [], error };
    case 'update':
      return { type: 'cri-update-container-resources-response', requestId, error };
    case 'stats':
      return { type: 'read-memory-response', requestId, containers: [], error };
    case 'find-path':
      return { type: 'find-path-response', requestId, found: '', error };
    case 'post-start':
    case 'pre-stop':
    case 'probe':
      return { type: 'cri-exec-sync-response', requestId, exitCode: 0, output: '', error };
    case 'csi-info':
      return { type: 'csi-node-get-info-response', requestId, drivers: [], mounted: [], error };
    case 'stage':
      return { type: 'csi-node-stage-volume-response', requestId, error };
    case 'publish':
      return { type: 'csi-node-publish-volume-response', requestId, error };
    case 'unpublish':
      return { type: 'csi-node-unpublish-volume-response', requestId, error };
    case 'unstage':
      return { type: 'csi-node-unstage-volume-response', requestId, error };
    case 'prepare-claims':
      return { type: 'dra-node-prepare-resources-response', requestId, error };
    case 'unprepare-claims':
      return { type: 'dra-node-unprepare-resources-response', requestId, error };
  }
}

/** Formats a gRPC error as the kubelet prints it. */
export function errorText(error: RpcError): string {
  return `rpc error: code = ${error.code} desc = ${error.message}`;
}
