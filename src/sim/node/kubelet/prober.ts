// Startup, liveness and readiness probes (models pkg/kubelet/prober worker.go). Each probe of a running container has its own periodic
// worker, and its result changes only when a threshold is reached.
import { countResult } from './probe-counts.ts';
import type { Probe } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import type { ConnectResponse, ExecSyncResponse } from '../../wire/cri.ts';
import { errorText, newCall, takeCall, toRuntime } from './calls.ts';
import { isRunning, probeOf, setView, specOf, hasPassedStartup } from './containers.ts';
import { containerEvent } from './events.ts';
import { portOf, probedPort } from './hooks.ts';
import type { Call, ContainerView, KubeletState, PodWorker, ProbeState, ProbeTimer, ProbeType } from './state.ts';
import { reportFact } from '../../wire/facts.ts';

const TYPES: readonly ProbeType[] = ['startup', 'liveness', 'readiness'];
const INITIAL: Readonly<Record<ProbeType, ProbeState['result']>> = { startup: 'unknown', liveness: 'success', readiness: 'failure' };
const TITLES: Readonly<Record<ProbeType, string>> = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' };

function probeSpec(worker: Readonly<PodWorker>, view: ContainerView, type: ProbeType): Probe | undefined {
  const spec = specOf(worker.pod, view);
  return type === 'startup' ? spec.startupProbe : type === 'liveness' ? spec.livenessProbe : spec.readinessProbe;
}

function periodUs(probe: Probe): number {
  return (probe.periodSeconds ?? 10) * 1_000_000;
}

function setProbe(worker: PodWorker, index: number, next: ProbeState): void {
  const view = worker.containers[index] as ContainerView;
  setView(worker, index, { probes: [...view.probes.filter((probe) => probe.type !== next.type), next] });
}

/**
 * Reconciles the probe workers with the containers. Call it after each status computation. A container that has started but is not ready
 * gets an immediate readiness probe.
 */
export function syncProbes(worker: PodWorker, ctx: Context): void {
  worker.containers.forEach((view, index) => {
    const spec = specOf(worker.pod, view);
    if (!isRunning(view) || !(spec.startupProbe || spec.livenessProbe || spec.readinessProbe)) return;
    for (const type of TYPES) {
      const probe = probeSpec(worker, view, type);
      if (probe) syncProbe(worker, index, type, probe, ctx);
    }
  });
}

function syncProbe(worker: PodWorker, index: number, type: ProbeType, spec: Probe, ctx: Context): void {
  const view = worker.containers[index] as ContainerView;
  const containerId = view.current?.id ?? '';
  let probe = probeOf(view, type);
  if (probe?.containerId !== containerId) {
    if (probe && probe.timer !== 0) ctx.cancel(probe.timer);
    probe = { type, containerId, result: INITIAL[type], outcome: '', remaining: 0, isFinished: false, timer: 0, call: 0 };
    setProbe(worker, index, probe);
  }
  if (worker.phase === 'terminating' && type !== 'readiness') return;
  if (probe.isFinished || probe.call !== 0 || (type === 'startup' ? probe.result === 'success' : !hasPassedStartup(worker.pod, view)))
    return;
  if (type === 'readiness' && probe.result !== 'success') schedule(worker, index, probe, 0, ctx);
  else if (probe.timer === 0) schedule(worker, index, probe, untilTick(worker, spec, ctx), ctx);
}

/** Returns the time until the next probe. Periods are counted from the pod's first sync. */
function untilTick(worker: Readonly<PodWorker>, spec: Probe, ctx: Context): number {
  const period = periodUs(spec);
  const since = ctx.nowUs - worker.addedUs;
  return (Math.floor(since / period) + 1) * period - since;
}

function schedule(worker: PodWorker, index: number, probe: ProbeState, delayUs: number, ctx: Context): void {
  if (probe.timer !== 0) ctx.cancel(probe.timer);
  const timer: ProbeTimer = { type: 'probe-timer', uid: worker.uid, view: index, probe: probe.type };
  setProbe(worker, index, { ...probe, timer: ctx.after(delayUs, timer) });
}

export function stopProbes(state: KubeletState, worker: PodWorker, ctx: Context, types: readonly ProbeType[] = TYPES): void {
  worker.containers.forEach((view, index) => {
    if (view.probes.length === 0) return;
    for (const probe of view.probes) {
      if (!types.includes(probe.type)) continue;
      if (probe.timer !== 0) ctx.cancel(probe.timer);
      if (probe.call !== 0) takeCall(state, probe.call);
    }
    setView(worker, index, {
      probes: view.probes.map((probe) => (types.includes(probe.type) ? { ...probe, timer: 0, call: 0, isFinished: true } : probe)),
    });
  });
}

export function onProbeTimer(state: KubeletState, worker: PodWorker, { view: index, probe: type }: ProbeTimer, ctx: Context): void {
  const view = worker.containers[index];
  const probe = view && probeOf(view, type);
  const spec = view && probeSpec(worker, view, type);
  if (!view || !probe || !spec || probe.timer !== ctx.messageId) return;
  const next: ProbeState = { ...probe, timer: 0 };
  if (!isRunning(view) || view.current?.id !== probe.containerId) {
    setProbe(worker, index, next);
    return;
  }
  schedule(worker, index, next, periodUs(spec), ctx);
  const startedUs = Math.floor(view.current.startedUnixUs / 1_000_000) * 1_000_000;
  if (probe.call !== 0 || ctx.unixUs - startedUs < (spec.initialDelaySeconds ?? 0) * 1_000_000) return;
  const port = spec.httpGet?.port ?? spec.tcpSocket?.port;
  if (typeof port === 'string' && portOf(specOf(worker.pod, view), port) === 0)
    return recordProbeError(state, worker, view, type, `strconv.Atoi: parsing "${port}": invalid syntax`, ctx);
  const call = newCall(state, ctx, 'probe', worker.uid, index, type);
  setProbe(worker, index, { ...(probeOf(worker.containers[index] as ContainerView, type) as ProbeState), call });
  send(state, worker, view, spec, call, ctx);
}

/** A network probe goes to the runtime actor, which knows the container's ports. A real kubelet connects to the pod itself. */
function send(state: KubeletState, worker: PodWorker, view: ContainerView, spec: Probe, requestId: number, ctx: Context): void {
  const containerId = view.current?.id ?? '';
  const timeoutSeconds = spec.timeoutSeconds ?? 1;
  if (spec.exec) {
    toRuntime(state, ctx, { type: 'cri-exec-sync', requestId, containerId, command: spec.exec.command ?? [], timeoutSeconds });
    return;
  }
  const handler = spec.httpGet ? (spec.httpGet.scheme === 'HTTPS' ? 'httpsGet' : 'httpGet') : spec.grpc ? 'grpc' : 'tcpSocket';
  const port = probedPort(specOf(worker.pod, view), spec);
  toRuntime(state, ctx, { type: 'connect', requestId, containerId, handler, port, path: spec.httpGet?.path ?? '/', timeoutSeconds });
}

/** Records an event for a probe that could not run. The probe result does not change. */
function recordProbeError(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  type: ProbeType,
  problem: string,
  ctx: Context,
): void {
  const message = `${TITLES[type]} probe errored and resulted in unknown state: ${problem}`;
  containerEvent(state, ctx, worker.pod, view, 'Warning', 'Unhealthy', message);
}

/** Handles a probe response. Returns the new result if it changed. */
export function onProbeResponse(
  state: KubeletState,
  worker: PodWorker,
  call: Call,
  response: ExecSyncResponse | ConnectResponse,
  ctx: Context,
): ProbeState['result'] {
  const view = worker.containers[call.view] as ContainerView;
  const type = call.detail as ProbeType;
  const probe = probeOf(view, type);
  const spec = probeSpec(worker, view, type);
  if (!probe || !spec || probe.call !== response.requestId) return undefined;
  const idle: ProbeState = { ...probe, call: 0 };
  setProbe(worker, call.view, idle);
  if (!isRunning(view) || view.current?.id !== probe.containerId) return undefined;
  const verdict = probeOutcome(worker, view, spec, response);
  if (verdict.kind === 'error') {
    recordProbeError(state, worker, view, type, verdict.text, ctx);
    return undefined;
  }
  reportFact(ctx, { type: 'probe', podUid: worker.uid, container: view.name, probe: type, hasPassed: verdict.kind === 'success' });
  if (verdict.kind === 'failure')
    containerEvent(state, ctx, worker.pod, view, 'Warning', 'Unhealthy', `${TITLES[type]} probe failed: ${verdict.text}`);
  const next = countResult(idle, spec, verdict.kind);
  if (next.timer !== idle.timer) ctx.cancel(idle.timer);
  setProbe(worker, call.view, next);
  return next.result === idle.result ? undefined : next.result;
}

type ProbeOutcome = { readonly kind: 'success' } | { readonly kind: 'failure' | 'error'; readonly text: string };
const SUCCESS: ProbeOutcome = { kind: 'success' };

function probeOutcome(worker: PodWorker, view: ContainerView, spec: Probe, response: ExecSyncResponse | ConnectResponse): ProbeOutcome {
  if (response.type === 'cri-exec-sync-response') {
    if (response.error?.code === 'DeadlineExceeded') {
      return {
        kind: 'failure',
        text: `command timed out: "${(spec.exec?.command ?? []).join(' ')}" timed out after ${spec.timeoutSeconds ?? 1}s`,
      };
    }
    if (response.error) return { kind: 'error', text: errorText(response.error) };
    return response.exitCode === 0 ? SUCCESS : { kind: 'failure', text: response.output };
  }
  const port = probedPort(specOf(worker.pod, view), spec);
  const address = `${spec.httpGet?.host ?? spec.tcpSocket?.host ?? worker.status?.podIP ?? ''}:${port}`;
  if (spec.grpc) return grpcOutcome(address, spec, response);
  const refused = `dial tcp ${address}: connect: connection refused`;
  if (!spec.httpGet) return response.outcome === 'answered' ? SUCCESS : { kind: 'failure', text: refused };
  const path = spec.httpGet.path ?? '';
  const url = `${(spec.httpGet.scheme ?? 'HTTP').toLowerCase()}://${address}${path.startsWith('/') ? path : `/${path}`}`;
  if (response.outcome === 'closed') return { kind: 'failure', text: `Get "${url}": EOF` };
  if (response.outcome !== 'answered') {
    const problem = response.outcome === 'notTls' ? 'http: server gave HTTP response to HTTPS client' : refused;
    return { kind: 'failure', text: `Get "${url}": ${problem}` };
  }
  return response.statusCode < 400 ? SUCCESS : { kind: 'failure', text: `HTTP probe failed with statuscode: ${response.statusCode}` };
}

function grpcOutcome(address: string, spec: Probe, response: ConnectResponse): ProbeOutcome {
  if (response.outcome !== 'answered')
    return {
      kind: 'failure',
      text: `timeout: failed to connect service "${address}" within ${spec.timeoutSeconds ?? 1}s: context deadline exceeded`,
    };
  return response.statusCode === 200 ? SUCCESS : { kind: 'failure', text: 'service unhealthy (responded with "NOT_SERVING")' };
}
