// A stand-in makes the calls that its settings state: for each request, or now and then if it has no port.
//
// A stand-in does not know its program's routes. It makes every call for every path except that of a probe, and asks the next tier for `/`.
// A call that connects fails only if its status is 500 or above, or if it times out.
import { SECOND_US } from '#lib/base/time.ts';
import { engineOf } from '#lib/calls/engines.ts';
import type { ContainerSources } from '#lib/calls/settings.ts';
import { containerCalls } from '#lib/calls/stated-calls.ts';
import type { StatedCall } from '#lib/calls/stated-calls.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { Container, Pod, Service } from '../../api/generated/types.ts';
import { controllerOf } from '../../api/meta.ts';
import type { Context } from '../../kernel/actor.ts';
import { headerOf } from '../../net/http-text.ts';
import { selects } from '../../net/service-directory.ts';
import type { CallTimer, ContainerCalls, OpenCalls } from '../../node/runtime/call-state.ts';
import { connectToPort } from '../../node/runtime/serving.ts';
import { runningContainer, setTimer } from '../../node/runtime/state.ts';
import type { ContainerRecord, RuntimeState, WaitingRequest } from '../../node/runtime/state.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { NetDialResponse } from '../../wire/network.ts';
import { answerRequest, logResults } from './answer.ts';
import { containerSources } from './container-sources.ts';
import { isWatched, makeCalls } from './dial.ts';
import { planCalls, storedObjects } from './plan.ts';
import { overdueResult, resultOf, withAlternatives } from './results.ts';

/** How often a stand-in without a port calls. */
const CALL_INTERVAL_US = 10 * SECOND_US;
const FIRST_CALL_US = SECOND_US;
/** How long a plan serves requests that nobody watches. */
const PLAN_LIFETIME_US = 2 * SECOND_US;

function podOf(state: RuntimeState, { container }: ContainerRecord, ctx: Context): Pod | undefined {
  const sandbox = state.sandboxes.get(container.sandboxId);
  return ctx.readStore(`/registry/pods/${sandbox?.namespace}/${sandbox?.name}`)?.[0] as Pod | undefined;
}

/**
 * The browser makes its own calls, and the shell those of `nc` and `curl`. The files and flags of a well-known program list more than
 * what it needs, such as the targets of Prometheus.
 */
function isOwnCall({ role, source }: StatedCall, isWellKnown: boolean): boolean {
  if (role === 'browser' || (role === 'address' && source === 'command')) return false;
  return !isWellKnown || (source !== 'file' && source !== 'command');
}

function probePathsOf({ startupProbe, readinessProbe, livenessProbe }: Container): readonly string[] {
  return [startupProbe, readinessProbe, livenessProbe].flatMap((probe) => probe?.httpGet?.path ?? []).filter((path) => path !== '/');
}

function servicesBeside({ metadata }: Pod, ctx: Context): readonly Service[] {
  return (ctx.readStore(`/registry/services/specs/${metadata.namespace}/`) ?? []) as readonly Service[];
}

/** A pod does not call its own Service. */
function portsOfServicesBeside(pod: Pod, ctx: Context): ContainerSources['portsOfService'] {
  let services: readonly Service[] | undefined;
  return (name) => {
    services ??= servicesBeside(pod, ctx);
    const named = services.find((service) => service.metadata.name === name && !selects(service, pod));
    return named?.spec?.ports?.map(({ port }) => port);
  };
}

export function onStart(state: RuntimeState, record: ContainerRecord, ctx: Context): void {
  const { container, config, plan } = record;
  const pod = podOf(state, record, ctx);
  const spec = [...(pod?.spec?.containers ?? []), ...(pod?.spec?.initContainers ?? [])].find(({ name }) => name === container.name);
  if (!pod || !spec || engineOf(spec) !== undefined) return;

  const isWellKnown = !pulledImage(config.image).isStandIn && !plan.unsimulated?.some(({ kind }) => kind === 'code');
  const portsOfService = state.startRules?.ignoresServiceNames ? undefined : portsOfServicesBeside(pod, ctx);
  const sources = { ...containerSources(state, record, pod, spec), portsOfService };
  const stated = containerCalls(sources).filter((call) => isOwnCall(call, isWellKnown));
  if (stated.length === 0) return;

  const caller = `${pod.metadata.namespace}/${controllerOf(pod)?.name ?? pod.metadata.name}/${container.name}`;
  const calls: ContainerCalls = { stated, probePaths: probePathsOf(spec), planned: [], plannedUnixUs: 0, caller };
  state.containers.set(container.id, { ...(state.containers.get(container.id) ?? record), calls });

  const startsInUs = container.startedUnixUs - ctx.unixUs + plan.listensFromUs;
  if (!spec.ports?.length) setTimer(ctx, startsInUs + FIRST_CALL_US, { type: 'calls-due', containerId: container.id });
}

/** A pod that has been removed from the cluster keeps its last plan. */
function replanned(state: RuntimeState, record: ContainerRecord, calls: ContainerCalls, ctx: Context): ContainerCalls {
  const pod = podOf(state, record, ctx);
  if (!pod) return calls;

  const { id } = record.container;
  const next = { ...calls, planned: planCalls(calls.stated, pod, storedObjects(ctx)), plannedUnixUs: ctx.unixUs };
  state.containers.set(id, { ...(state.containers.get(id) ?? record), calls: next });
  return next;
}

/** Waits for the calls that have no result, or else reports them all. */
function proceed(state: RuntimeState, open: OpenCalls<WaitingRequest>, ctx: Context): void {
  const { containerId, client, planned, firstId, deadline } = open;
  const known = open.results.filter((result) => result !== undefined);
  if (known.length < planned.length) return state.openCalls.set(firstId, open);

  state.openCalls.delete(firstId);
  if (deadline !== 0) ctx.cancel(deadline);

  const results = withAlternatives(planned, known);
  const record = runningContainer(state, containerId);
  if (client) answerRequest(state, record, client, results, ctx);
  else if (record) logResults(state, containerId, results, ctx);
}

function isWithoutCalls(asked: RawHttpRequest, { probePaths }: ContainerCalls): boolean {
  const isProbe = headerOf(asked, 'user-agent').startsWith('kube-probe/') || probePaths.includes(asked.path);
  return isProbe || asked.visit === 'resource';
}

export function onRequest(state: RuntimeState, record: ContainerRecord, request: WaitingRequest, ctx: Context): boolean {
  const { asked, port } = request.connect;
  if (!asked || !record.calls || isWithoutCalls(asked, record.calls)) return false;

  const own = connectToPort(record, ctx.unixUs, 'httpGet', port, asked.path);
  if (own.outcome !== 'answered' || own.statusCode !== 200) return false;

  const isFresh = !isWatched(request) && ctx.unixUs - record.calls.plannedUnixUs < PLAN_LIFETIME_US;
  const calls = isFresh ? record.calls : replanned(state, record, record.calls, ctx);
  if (calls.planned.length === 0) return false;

  proceed(state, makeCalls(state, record, calls, request, ctx), ctx);
  return true;
}

/** A container that declares no port has one all the same if a Service leads to it. */
function onCallsDue(state: RuntimeState, containerId: string, ctx: Context): void {
  const record = runningContainer(state, containerId);
  const pod = record && podOf(state, record, ctx);
  if (!record?.calls || !pod) return;

  if (servicesBeside(pod, ctx).some((service) => selects(service, pod) && service.spec?.ports?.length)) return;

  proceed(state, makeCalls(state, record, replanned(state, record, record.calls, ctx), undefined, ctx), ctx);
  setTimer(ctx, CALL_INTERVAL_US, { type: 'calls-due', containerId });
}

function onResponse(state: RuntimeState, response: NetDialResponse, ctx: Context): void {
  const { requestId } = response;
  const open = state.openCalls.get(state.callGroups.get(requestId) ?? 0);
  state.callGroups.delete(requestId);

  const index = requestId - (open?.firstId ?? 0);
  const call = open?.planned[index];
  if (open && call) proceed(state, { ...open, results: open.results.with(index, resultOf(call, response)) }, ctx);
}

function onOverdue(state: RuntimeState, firstId: number, ctx: Context): void {
  const open = state.openCalls.get(firstId);
  if (!open) return;

  const results = open.planned.map((call, index) => open.results[index] ?? overdueResult(call));
  proceed(state, { ...open, results, deadline: 0 }, ctx);
}

export function receive(state: RuntimeState, message: NetDialResponse | CallTimer, ctx: Context): void {
  switch (message.type) {
    case 'net-dial-response':
      return onResponse(state, message, ctx);
    case 'calls-due':
      return onCallsDue(state, message.containerId, ctx);
    case 'calls-overdue':
      return onOverdue(state, message.firstId, ctx);
  }
}
