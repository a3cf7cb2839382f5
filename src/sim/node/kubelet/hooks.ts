// postStart and preStop hooks: exec, httpGet, tcpSocket or sleep (models pkg/kubelet/lifecycle handlers.go).
import type { Container, LifecycleHandler, Probe } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import type { ConnectResponse, ExecSyncResponse } from '../../wire/cri.ts';
import { errorText, newCall, toRuntime } from './calls.ts';
import { specOf } from './containers.ts';
import type { ContainerView, KubeletState, PodWorker } from './state.ts';
import { podTimer } from './state.ts';

/** Resolves a port number or name. Returns 0 if the container has no port with that name. */
export function portOf(spec: Container, port: number | string | undefined): number {
  if (typeof port === 'number') return port;
  const named = spec.ports?.find(({ name }) => name === port)?.containerPort;
  return named ?? (Number(port) || 0);
}

/** Returns the port that a probe or hook connects to. */
export function probedPort(spec: Container, { httpGet, grpc, tcpSocket }: Pick<Probe, 'httpGet' | 'grpc' | 'tcpSocket'> = {}): number {
  return portOf(spec, httpGet?.port ?? grpc?.port ?? tcpSocket?.port);
}

/** Starts a hook. It completes with the response to a call of that kind, or with a pod timer. */
export function runHook(
  state: KubeletState,
  worker: PodWorker,
  index: number,
  handler: LifecycleHandler,
  containerId: string,
  kind: 'post-start' | 'pre-stop',
  ctx: Context,
): void {
  if (handler.sleep) {
    ctx.after(handler.sleep.seconds * 1_000_000, podTimer(worker.uid, kind, index));
    return;
  }
  const requestId = newCall(state, ctx, kind, worker.uid, index);
  if (handler.exec) {
    toRuntime(state, ctx, { type: 'cri-exec-sync', requestId, containerId, command: handler.exec.command ?? [], timeoutSeconds: 0 });
    return;
  }
  const spec = specOf(worker.pod, worker.containers[index] as ContainerView);
  const port = probedPort(spec, handler);
  toRuntime(state, ctx, {
    type: 'connect',
    requestId,
    containerId,
    handler: handler.httpGet ? 'httpGet' : 'tcpSocket',
    port,
    path: handler.httpGet?.path ?? '',
    timeoutSeconds: 0,
  });
}

/** A hook fails if its command fails or the connection gets no response. The HTTP status code is ignored. */
export function hookSucceeded(response: ExecSyncResponse | ConnectResponse): boolean {
  if (response.error) return false;
  return response.type === 'cri-exec-sync-response' ? response.exitCode === 0 : response.outcome === 'answered';
}

/** Returns the status message for a failed postStart hook. */
export function hookFailure(
  worker: PodWorker,
  view: ContainerView,
  handler: LifecycleHandler,
  response: ExecSyncResponse | ConnectResponse,
  podName: string,
): string {
  if (handler.exec && response.type === 'cri-exec-sync-response') {
    const error = response.error
      ? errorText(response.error)
      : `command '${(handler.exec.command ?? []).join(' ')}' exited with ${response.exitCode}: ${response.errors ?? ''}`;
    return `Exec lifecycle hook ([${(handler.exec.command ?? []).join(' ')}]) for Container "${view.name}" in Pod "${podName}" failed - error: ${error}, message: ${JSON.stringify(response.output)}`;
  }
  const port = portOf(specOf(worker.pod, view), handler.httpGet?.port);
  const address = `${handler.httpGet?.host ?? worker.sandbox?.ip ?? ''}:${port}`;
  const path = handler.httpGet?.path ?? '';
  return `HTTP lifecycle hook (${path}) for Container "${view.name}" in Pod "${podName}" failed - error: Get "http://${address}${path.startsWith('/') ? path : `/${path}`}": dial tcp ${address}: connect: connection refused`;
}
