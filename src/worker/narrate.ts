import { instanceOf, kindOf } from '../base/actor-id.ts';
import { LOAD_BALANCER } from '../sim/addons/cloud-controller-manager/messages.ts';
import type { EnsureLoadBalancer, LoadBalancerCall } from '../sim/addons/cloud-controller-manager/messages.ts';
import { isConditionTrue } from '../sim/api/conditions.ts';
import type { Node, Pod, PodStatus } from '../sim/api/generated/types.ts';
import type { ApiObject } from '../sim/api/meta.ts';
import type { AggregatedResponse } from '../sim/apiserver/aggregation.ts';
import { objectIn } from '../sim/apiserver/body.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '../sim/apiserver/messages.ts';
import type { ApiClientGone } from '../sim/apiserver/process.ts';
import { OPTIMISTIC_LOCK } from '../sim/apiserver/status.ts';
import { CLUSTER } from '../sim/cluster.ts';
import type { CloudRequest, CloudResponse } from '../sim/controllers/controller-run.ts';
import type { EtcdRange, EtcdResponse, EtcdTxn, EtcdWatchEvent } from '../sim/etcd/messages.ts';
import type { Body, Explanation } from '../sim/kernel/actor.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';
import { runtimeId } from '../sim/node/messages.ts';
import type { ContainerEvent, ImageStatusResponse } from '../sim/node/messages.ts';
import type { NetConnect, NetConnectResponse, NetDial, NetDialResponse } from '../sim/node/network/messages.ts';
import type { RuntimeState } from '../sim/node/runtime/state.ts';
import { KUBECTL } from '../kubectl/messages.ts';
import type { Login, LoginInput } from '../sim/node/stream-messages.ts';
import { describe, foundFor, typedInto } from './describe.ts';
import { decidedDuring, requestBehind } from './request-behind.ts';
import { narrateMembers } from './members.ts';
import { podNews, podWords } from './pod-summary.ts';
import type { Narration } from '../protocol/index.ts';

const ID_LENGTH = 12;

type Params = Record<string, string | number>;

/** The sentence for one message, in codes: what happens, to what, by whom. The page words it in the reader's language. */
export function narrate(kernel: Kernel, entry: TraceEntry): Narration {
  const [code, params] = tell(kernel, entry);
  return { messageId: entry.id, code, params };
}

function tell(kernel: Kernel, entry: TraceEntry): readonly [string, Params] {
  const [from, to] = [kernel.actorId(entry.from), kernel.actorId(entry.to)];
  const base: Params = { from, to, fromKind: kindOf(from), toKind: kindOf(to), node: instanceOf(to) || instanceOf(from) };
  switch (entry.body.type) {
    case 'api-request':
      return ofRequest(kernel, entry, entry.body as ApiRequest, base);
    case 'api-response':
      return ofResponse(kernel, entry, entry.body as ApiResponse, base);
    case 'watch-event':
      return ofWatchEvent(entry.body as WatchEvent, base);
    case 'etcd-range':
      return ['etcdRange', { ...base, key: (entry.body as unknown as EtcdRange).key }];
    case 'etcd-txn':
      return ofTxn(entry.body as EtcdTxn, base);
    case 'etcd-response':
      return ofEtcdResponse(kernel, entry, entry.body as unknown as EtcdResponse, base);
    case 'etcd-watch-event':
      return ofEtcdEvent(entry.body as EtcdWatchEvent, base, (kernel.config.epochUs + entry.deliverUs) / 1000);
    case 'aggregated-request':
      return ['passedOn', base];
    case 'aggregated-response':
      return ['measured', { ...base, code: (entry.body as AggregatedResponse).code }];
    case 'cri-container-event':
      return ofContainerEvent(entry.body as ContainerEvent, base);
    case 'cloud-request':
    case 'cloud-response':
      return ofCloud(kernel, entry, base);
    case 'api-closed':
      return ['serverGone', base];
    case 'api-exit':
      return ['serverEnds', base];
    case 'api-client-gone':
      return ['clientEnds', { ...base, client: (entry.body as ApiClientGone).client }];
    case 'configure-nginx':
      return ['configureNginx', base];
    case 'login':
    case 'login-input':
      return ofLogin(entry.body as Login | LoginInput, base);
    case 'stream-chunk':
      return ['printed', base];
    case 'dns-query':
      return ['dns_handed', { ...base, ...flat(entry.body) }];
    case 'net-dial':
    case 'net-connect':
    case 'net-dial-response':
    case 'net-connect-response':
      return ofName(kernel, entry, base) ?? ofConnection(kernel, entry, base);
    default: {
      const told = narrateMembers(entry);
      return told ? [told[0], { ...base, ...told[1] }] : ofNodeCall(kernel, entry, base);
    }
  }
}

/** An object that asks for a name of its own has only the beginning of one. */
function nameOf(request: ApiRequest): string {
  const { name, generateName } = (objectIn(request.body) as ApiObject | undefined)?.metadata ?? {};
  return request.name || (name ?? (generateName ? `${generateName}…` : ''));
}

function ofRequest(kernel: Kernel, entry: TraceEntry, request: ApiRequest, base: Params): readonly [string, Params] {
  const params: Params = {
    ...base,
    verb: request.verb,
    resource: request.resource,
    subresource: request.subresource,
    namespace: request.namespace,
    name: nameOf(request),
    user: request.credentials.user,
  };
  if (request.subresource === 'binding') return ofBinding(kernel, entry, request, params);
  if (request.subresource === 'status' && base['fromKind'] === 'kubelet')
    return ['kubeletReports', { ...params, phase: phaseIn(request.body) }];
  const controller = controllerOf(request);
  if (controller && request.resource === 'nodes') {
    const news = nodeNews(request.body as Partial<Node> | undefined);
    if (news) return [news.code, { ...params, controller, taints: news.taints }];
  }
  if (request.subresource === 'status') return ['updateStatus', { ...params, controller }];
  if (controller) return [`controller_${request.verb}`, { ...params, controller, owner: ownerOf(request.body) }];
  return [`request_${request.verb}`, params];
}

/** Binding: the winner and the runner-up stand in the scheduler's explanation of the attempt. */
function ofBinding(kernel: Kernel, entry: TraceEntry, request: ApiRequest, params: Params): readonly [string, Params] {
  const node = (request.body as { readonly target?: { readonly name?: string } }).target?.name ?? '';
  const attempt = decidedDuring(kernel, entry)?.explanations.find((each) => each.about === 'attempt') as
    | (Explanation & Readonly<Record<string, unknown>>)
    | undefined;
  const bound = { ...params, node };
  const { total, second, secondTotal, feasible } = (attempt?.['summary'] ?? {}) as Readonly<Record<string, string | number | undefined>>;
  if (total === undefined) return ['bind', bound];
  if (second === undefined || second === '') return ['bindOnly', { ...bound, feasible: feasible ?? 1 }];
  const { tied = 0 } = (attempt?.['attempt'] ?? {}) as { readonly tied?: number };
  if (tied > 1) return ['bindTied', { ...bound, total, tied }];
  return ['bindScored', { ...bound, total, second, secondTotal: secondTotal ?? 0 }];
}

/** What a controller makes known about a node: that it is silent, or what keeps pods away from it. */
function nodeNews({ spec, status }: Partial<Node> = {}): { readonly code: string; readonly taints: string } | undefined {
  if (status?.conditions?.some(({ type, status: holds }) => type === 'Ready' && holds === 'Unknown'))
    return { code: 'nodeSilent', taints: '' };
  if (!spec || !('taints' in spec)) return undefined;
  const taints = (spec.taints ?? []).map(({ key, effect }) => `${key.slice(key.lastIndexOf('/') + 1)}:${effect}`).join(', ');
  return { code: taints === '' ? 'nodeUntainted' : 'nodeTainted', taints };
}

function controllerOf(request: ApiRequest): string {
  const match = /^system:serviceaccount:kube-system:(.+)$/.exec(request.credentials.user);
  return match?.[1] ?? '';
}

function ownerOf(body: unknown): string {
  const owner = (body as ApiObject | undefined)?.metadata?.ownerReferences?.find((each) => each.controller);
  return owner ? `${owner.kind}/${owner.name}` : '';
}

interface Reported {
  readonly phase?: string;
  readonly conditions?: readonly { readonly type: string; readonly status?: string }[];
  readonly containerStatuses?: PodStatus['containerStatuses'];
}

/** How a pod is doing in one word, as kubectl would put it: Ready, what its first container waits for or ended with, or the phase. */
function phaseIn(body: unknown): string {
  const status = (body as { readonly status?: Reported } | undefined)?.status;
  if (isConditionTrue(status?.conditions, 'Ready')) return 'Ready';
  const reasons = status?.containerStatuses?.map(({ state }) => state?.waiting?.reason ?? state?.terminated?.reason);
  return reasons?.find(Boolean) ?? status?.phase ?? '';
}

function ofResponse(kernel: Kernel, entry: TraceEntry, response: ApiResponse, base: Params): readonly [string, Params] {
  const request = requestBehind(kernel, entry, 'api-request')?.body as ApiRequest | undefined;
  const body = response.body as {
    readonly reason?: string;
    readonly message?: string;
    readonly metadata?: { readonly resourceVersion?: string; readonly name?: string };
  };
  const params: Params = {
    ...base,
    code: response.code,
    verb: request?.verb ?? '',
    resource: request?.resource ?? '',
    name: body.metadata?.name ?? (request ? nameOf(request) : ''),
  };
  if (response.code === 0) return ['notListening', params];
  const seconds = response.headers?.['retry-after'];
  if (seconds !== undefined) return ['tooManyRequests', { ...params, seconds }];
  if (response.code === 404 && request?.verb === 'get') return ['notFound', { ...params, name: nameOf(request) }];
  if (response.code >= 400)
    return [
      body.message?.includes(OPTIMISTIC_LOCK) ? 'outdated' : 'refused',
      { ...params, reason: body.reason ?? '', message: body.message ?? '' },
    ];
  return ['answered', { ...params, revision: body.metadata?.resourceVersion ?? '' }];
}

function ofWatchEvent(event: WatchEvent, base: Params): readonly [string, Params] {
  return [`watch_${event.event}`, { ...base, resource: event.resource, kind: event.object.kind, name: event.object.metadata.name ?? '' }];
}

const onlyReads = (txn: EtcdTxn): boolean => txn.success.every((each) => each.op === 'range');

/** Whether what etcd answers was only read. */
function answersRead(kernel: Kernel, entry: TraceEntry): boolean {
  const body = kernel.trace.get(entry.cause)?.body;
  return body?.type === 'etcd-range' || (body?.type === 'etcd-txn' && onlyReads(body as EtcdTxn));
}

function ofEtcdResponse(kernel: Kernel, entry: TraceEntry, { revision, error }: EtcdResponse, base: Params): readonly [string, Params] {
  if (error !== undefined) return ['etcdFails', { ...base, message: error }];
  if (answersRead(kernel, entry)) return ['etcdRead', { ...base, revision }];
  return [base['node'] === '' ? 'etcdCommitted' : 'etcdAgreed', { ...base, revision }];
}

function ofTxn(txn: EtcdTxn, base: Params): readonly [string, Params] {
  const operation = txn.success.find((each) => each.op !== 'range') ?? txn.success[0];
  return [onlyReads(txn) ? 'etcdRange' : operation?.op === 'delete' ? 'etcdDelete' : 'etcdPut', { ...base, key: operation?.key ?? '' }];
}

/** What is new about a pod says more than its key. */
function ofEtcdEvent(event: EtcdWatchEvent, base: Params, nowMs: number): readonly [string, Params] {
  const first = event.events[0];
  const news =
    first?.type === 'PUT' && first.kv.value.kind === 'Pod'
      ? podNews(first.previous?.value as Pod | undefined, first.kv.value as Pod, nowMs)
      : undefined;
  if (first && news) return [`etcdTellsPod_${news}`, { ...base, ...podWords(first.kv.value as Pod, nowMs), revision: event.revision }];
  return [first?.type === 'DELETE' ? 'etcdTellsDelete' : 'etcdTellsPut', { ...base, key: first?.kv.key ?? '', revision: event.revision }];
}

/** The runtime knows containers and sandboxes by ids, a reader by names; of what is gone only the id is left, as crictl shows it. */
function namesBehind(kernel: Kernel, node: string, body: object): Params {
  const { containerId = '', sandboxId = '' } = body as { readonly containerId?: string; readonly sandboxId?: string };
  const runtime = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
  return {
    container: runtime?.containers.get(containerId)?.container.name ?? containerId.slice(0, ID_LENGTH),
    sandbox: runtime?.sandboxes.get(sandboxId)?.name ?? sandboxId.slice(0, ID_LENGTH),
  };
}

function ofContainerEvent({ event, container }: ContainerEvent, base: Params): readonly [string, Params] {
  return [
    event === 'CONTAINER_STARTED_EVENT' ? 'containerStarted' : 'containerEnded',
    { ...base, container: container.name, exitCode: container.exitCode },
  ];
}

function ofLogin(body: Login | LoginInput, base: Params): readonly [string, Params] {
  const text = typedInto(body);
  return [text === '' ? 'login' : 'loginInput', { ...base, machine: body.machine, text }];
}

/** Nobody says the dot that ends a whole name. */
const spoken = (host = ''): string => host.replace(/\.$/, '');

/** Questions for names and their answers; undefined: it is about something else. */
function ofName(kernel: Kernel, entry: TraceEntry, base: Params): readonly [string, Params] | undefined {
  const { body } = entry;
  if (body.type === 'net-connect-response') {
    const { answer } = body as NetConnectResponse;
    return answer && [`dns_${answer.rcode}`, { ...base, name: answer.question, address: foundFor(answer.question, answer) }];
  }
  if (body.type === 'net-connect')
    return (body as NetConnect).question === undefined ? undefined : ['dns_asked', { ...base, ...flat(body) }];
  const request = (body.type === 'net-dial' ? entry : requestBehind(kernel, entry, 'net-dial'))?.body as NetDial | undefined;
  if (!request || request.outside !== undefined) return undefined;
  const { pod, dial } = request;
  const params: Params = { ...base, pod, host: spoken(dial.host) };
  if (body.type === 'net-dial') return dial.protocol === 'DNS' ? ['dns_wanted', params] : undefined;
  const response = body as NetDialResponse;
  const { outcome, rcode } = response;
  if (outcome === (dial.protocol === 'DNS' ? 'timeout' : 'unresolved') && rcode === undefined) return ['dns_silent', params];
  return outcome === 'answered' && dial.protocol === 'DNS'
    ? ['dns_told', { ...params, address: foundFor(dial.host, response) }]
    : undefined;
}

/** Connections between pods, by what came of them. */
function ofConnection(kernel: Kernel, entry: TraceEntry, base: Params): readonly [string, Params] {
  const { fromKind, toKind } = base;
  if (toKind === KUBECTL) return ofReply(entry.body as NetDialResponse, base);
  if (fromKind === CLUSTER || fromKind === LOAD_BALANCER || toKind === CLUSTER) {
    const { host, port } = (entry.body as NetDial).dial;
    if (toKind === CLUSTER) return ['asksFromOutside', { ...base, host, port }];
    return [
      fromKind === LOAD_BALANCER ? 'balanced' : toKind === LOAD_BALANCER ? 'reachesBalancer' : 'reachesNode',
      { ...base, host, port },
    ];
  }
  const { type, outcome = 'asked' } = entry.body as Body & { readonly outcome?: string };
  const call = type.replace('-response', '');
  const request = (outcome === 'asked' ? entry : requestBehind(kernel, entry, call))?.body ?? entry.body;
  const { dial } = request as Partial<NetDial>;
  return [`${call.replace('-', '_')}_${outcome}`, { ...base, ...flat(request), host: spoken(dial?.host) }];
}

/** To whom has asked from outside of the cluster. */
function ofReply({ outcome, name, text }: NetDialResponse, base: Params): readonly [string, Params] {
  const status = /^HTTP\/\S+ (\d+.*)/.exec(text)?.[1] ?? '';
  return [`outside_${outcome}`, { ...base, host: name, status: status.trim() }];
}

/** Between the service controller and the cloud. */
function ofCloud(kernel: Kernel, entry: TraceEntry, base: Params): readonly [string, Params] {
  const request = (requestBehind(kernel, entry, 'cloud-request') ?? entry).body as CloudRequest;
  const call = request.call as LoadBalancerCall;
  const { service = '', nodes = [] } = call as Partial<EnsureLoadBalancer>;
  const params = { ...base, service, nodes: nodes.length, name: call.name };
  const code = call.type.replaceAll('-', '_');
  if (entry.body.type === 'cloud-request') return [code, params];
  const { code: status, body } = entry.body as CloudResponse;
  const { address = '', message = '' } = body as { readonly address?: string; readonly message?: string };
  return [status >= 400 ? 'cloud_failed' : `${code}_done`, { ...params, address, message }];
}

/** CRI, CNI and CSI: the call's own parameters, and for an answer those of the call. */
function ofNodeCall(kernel: Kernel, entry: TraceEntry, base: Params): readonly [string, Params] {
  const { type } = entry.body;
  const response = type.endsWith('-response');
  const call = response ? type.slice(0, -'-response'.length) : type;
  const request = response ? (requestBehind(kernel, entry, call)?.body ?? entry.body) : entry.body;
  const params: Params = {
    ...base,
    label: describe(kernel, entry).label,
    ...flat(request),
    ...namesBehind(kernel, String(base['node']), request),
  };
  const error = (entry.body as unknown as { readonly error?: { readonly message: string } }).error;
  if (error) return [base['node'] === '' ? 'storage_failed' : 'node_failed', { ...params, message: error.message }];
  const missing = type === 'cri-image-status-response' && (entry.body as ImageStatusResponse).image === undefined;
  return [`node_${call.replaceAll('-', '_')}${missing ? '_missing' : response ? '_done' : ''}`, params];
}

/** The strings and numbers of a call, one level into its `config`, by name. */
function flat(body: object): Params {
  const params: Params = {};
  for (const [key, value] of Object.entries({ ...body, ...(body as { readonly config?: object }).config })) {
    if (key !== 'type' && (typeof value === 'string' || typeof value === 'number')) params[key] = value;
  }
  return params;
}
