// The kubelet's server on port 10250. Serves the logs, exec, attach and port-forward requests that the API server proxies.
import type { ContainerStatus } from '../../api/generated/types.ts';
import { serverOfStream } from '../../wire/actors.ts';
import type { Context } from '../../kernel/actor.ts';
import type {
  ContainerAttachRequest,
  ContainerExecRequest,
  ContainerLogsRequest,
  KubeletHttpRequest,
  KubeletServerRequest,
  KubeletStream,
  PodForwardRequest,
  StreamPart,
} from '../../wire/streams.ts';
import { LISTS } from './containers.ts';
import type { ContainerView, KubeletState, PodWorker } from './state.ts';
import { respondToHttpClient } from './http-clients.ts';
import { logOf } from './log-source.ts';
import { toRuntime } from './calls.ts';
import { workerOf } from './state.ts';

export function onServerRequest(state: KubeletState, request: Exclude<KubeletServerRequest, KubeletHttpRequest>, ctx: Context): void {
  switch (request.type) {
    case 'kubelet-logs':
      readLogs(state, request, ctx);
      return;
    case 'kubelet-exec':
    case 'kubelet-attach':
      connect(state, request, ctx);
      return;
    case 'kubelet-port-forward':
      portForward(state, request, ctx);
      return;
    case 'kubelet-input':
      toRuntime(state, ctx, { ...request, type: 'stream-input' });
      return;
    case 'kubelet-metrics':
      toRuntime(state, ctx, { type: 'cri-list-container-stats', requestId: request.requestId, path: '' });
      return;
    case 'kubelet-stop':
      toRuntime(state, ctx, { type: 'stream-end', requestId: request.requestId });
  }
}

/** Forwards stream data from the runtime to the client. */
export function onStreamPart(state: KubeletState, part: StreamPart, ctx: Context): void {
  sendToClient(state, { ...part, type: 'kubelet-stream' }, ctx);
}

function sendToClient(state: KubeletState, message: KubeletStream, ctx: Context): void {
  const httpClient = state.visitors.get(message.requestId);
  if (httpClient) respondToHttpClient(state, httpClient, message, ctx);
  else ctx.send(serverOfStream(message.requestId), message);
}

/** Sends a complete response. */
export function respondWith(
  state: KubeletState,
  requestId: number,
  reply: Pick<KubeletStream, 'status' | 'text' | 'mediaType'>,
  ctx: Context,
): void {
  sendToClient(
    state,
    { type: 'kubelet-stream', requestId, ...reply, to: 'out', connection: 0, closes: false, done: true, exitCode: 0 },
    ctx,
  );
}

type ContainerLookup = { readonly worker: Readonly<PodWorker>; readonly view: ContainerView } | undefined;

function find(state: KubeletState, namespace: string, pod: string, container: string): ContainerLookup {
  for (const worker of state.pods.values()) {
    if (worker.key !== `${namespace}/${pod}`) continue;
    const view = worker.containers.find(({ name }) => name === container);
    if (view) return { worker, view };
  }
  return undefined;
}

function readLogs(state: KubeletState, { requestId, namespace, pod, container, options }: ContainerLogsRequest, ctx: Context): void {
  const found = find(state, namespace, pod, container);
  const status = found && statusOf(found);
  const names = `container ${JSON.stringify(container)} in pod ${JSON.stringify(pod)}`;
  const log = logOf(status, names, options.previous);
  if ('problem' in log) return respondWith(state, requestId, { status: 400, text: log.problem }, ctx);
  toRuntime(state, ctx, { type: 'read-log', requestId, containerId: log.id.slice(log.id.indexOf('://') + 3), options });
}

function statusOf({ worker, view }: NonNullable<ContainerLookup>): ContainerStatus | undefined {
  return (worker.status ?? worker.pod.status)?.[LISTS[view.kind].status]?.find(({ name }) => name === view.name);
}

/** Handles exec and attach. */
function connect(state: KubeletState, request: ContainerExecRequest | ContainerAttachRequest, ctx: Context): void {
  const { requestId, namespace, pod, container, stdin, tty } = request;
  const current = find(state, namespace, pod, container)?.view.current;
  const ifEnded =
    request.type === 'kubelet-exec'
      ? `container not found (${JSON.stringify(container)})`
      : `container ${container} not found in pod ${pod}_${namespace}`;
  if (current?.state !== 'CONTAINER_RUNNING') return respondWith(state, requestId, { status: 404, text: ifEnded }, ctx);
  const streams = { requestId, containerId: current.id, ifEnded, stdin, tty };
  toRuntime(
    state,
    ctx,
    request.type === 'kubelet-exec' ? { type: 'cri-exec', ...streams, command: request.command } : { type: 'cri-attach', ...streams },
  );
}

function portForward(state: KubeletState, { requestId, namespace, pod }: PodForwardRequest, ctx: Context): void {
  const sandbox = workerOf(state, `${namespace}/${pod}`)?.sandbox;
  if (sandbox) return toRuntime(state, ctx, { type: 'cri-port-forward', requestId, sandboxId: sandbox.id });
  respondWith(state, requestId, { status: 404, text: 'pod does not exist' }, ctx);
}
