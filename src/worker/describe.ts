import { kindOf } from '../base/actor-id.ts';
import { CLOUD_CONTROLLER_MANAGER } from '../sim/addons/cloud-controller-manager/messages.ts';
import type { Service } from '../sim/api/generated/types.ts';
import { METRICS_SERVER } from '../sim/apiserver/aggregation.ts';
import type { AggregatedResponse } from '../sim/apiserver/aggregation.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '../sim/apiserver/messages.ts';
import type { Body, MessageId } from '../sim/kernel/actor.ts';
import type { Kernel } from '../sim/kernel/kernel.ts';
import type { TraceEntry } from '../sim/kernel/trace.ts';
import type { EtcdTxn, EtcdRange, EtcdWatchEvent, Operation } from '../sim/etcd/messages.ts';
import type { Proposal } from '../sim/etcd/state.ts';
import { NETWORK_PLUGIN } from '../sim/node/network/agent.ts';
import type { DnsQuery, NameAnswer, NetConnect, NetConnectResponse, NetDial, NetDialResponse } from '../sim/node/network/messages.ts';
import type { PodTimer } from '../sim/node/kubelet/state.ts';
import type { Login, LoginInput } from '../sim/node/stream-messages.ts';
import { CLUSTER } from '../sim/cluster.ts';
import type { CloudRequest, CloudResponse } from '../sim/controllers/controller-run.ts';
import type { RunCommand } from '../kubectl/messages.ts';
import type { TerminalRequest } from '../kubectl/terminal.ts';
import { describeMembers } from './members.ts';
import type { MessageKind } from '../protocol/index.ts';
import { requestBehind } from './request-behind.ts';

/** How one message is told: which kind of line, what its capsule says, and whether it is everyday background. */
export interface MessageInfo {
  readonly kind: MessageKind;
  readonly label: string;
  /** Heartbeats, events, health checks, probes, cache filling: hidden unless asked for. */
  readonly background: boolean;
  readonly response: boolean;
  readonly refused: boolean;
}

const HTTP_VERB: Readonly<Record<string, string>> = {
  get: 'GET',
  list: 'LIST',
  watch: 'WATCH',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
};
/** Resources whose traffic never stops: leases are heartbeats, events are notes about what is shown anyway. */
const QUIET_RESOURCES = new Set(['leases', 'events', 'compact_rev_key']);
const QUIET_NODE_CALLS = new Set([
  'cri-status',
  'cri-list',
  'cri-list-container-stats',
  'cri-update-runtime-config',
  'cri-exec-sync',
  'connect',
  'cni-config',
  'csi-node-get-info',
]);
const RPC_PROTOCOLS = new Set(['cri', 'csi', 'dra']);
/** What the kubelet does on its machine without such an interface. */
const OTHER_NODE_CALLS = new Set(['connect', 'disk-low', 'find-path', 'manifests-found', 'memory-low', 'storage-used', 'write-files']);
/** Who only has to know what there is: a change makes them do nothing. */
const QUIET_WATCHERS = new Set([METRICS_SERVER, 'cni']);
const RESPONSE = '-response';

const info = (kind: MessageKind, label: string, background: boolean, response = false, refused = false): MessageInfo => ({
  kind,
  label,
  background,
  response,
  refused,
});

/** Describes a message between two actors; timers (from = to) have no description. */
export function describe(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const body = entry.body;
  switch (body.type) {
    case 'api-request':
      return ofRequest(kernel, entry);
    case 'api-response':
      return ofResponse(kernel, entry, body as ApiResponse);
    case 'watch-event':
      return ofWatchEvent(kernel, entry, body as WatchEvent);
    case 'etcd-txn':
      return ofOperations(kernel, entry, (body as EtcdTxn).success);
    case 'etcd-range':
      return info('read', `range ${resourceOf((body as EtcdRange).key)}`, true);
    case 'etcd-response':
      return ofEtcdResponse(kernel, entry);
    case 'etcd-watch-event':
      return ofEtcdWatchEvent(kernel, entry, body as EtcdWatchEvent);
    case 'aggregated-request':
    case 'aggregated-response':
      return ofAggregated(kernel, entry);
    case 'cloud-request':
    case 'cloud-response':
      return ofCloud(body as CloudRequest | CloudResponse);
    case 'api-closed':
      return info('read', 'closed', false, true, true);
    case 'api-exit':
    case 'api-client-gone':
      return info('node', 'exit', true);
    case 'configure-nginx':
      return info('node', 'nginx -s reload', false);
    case 'net-dial':
    case 'net-connect':
      return ofConnection(kernel, entry);
    case 'login':
    case 'login-input':
      return ofLogin(kernel, entry);
    case 'dns-query':
      // On the same machine, and just after it has come there.
      return info('node', questionLabel((body as DnsQuery).question), true);
    case 'net-dial-response':
    case 'net-connect-response':
      return ofConnected(kernel, entry, body as NetDialResponse | NetConnectResponse);
    case 'cri-image-status':
    case 'cri-image-status-response':
    case 'cri-pull-image':
    case 'cri-pull-image-response':
      return ofImage(kernel, entry);
    default:
      return describeMembers(kernel, entry, (of, request) => isQuietWrite(kernel, of, request)) ?? ofOther(body);
  }
}

/** `/registry/pods/default/web` → `pods`; the resource comes after the group where the key has one: `/registry/example.org/widgets/default/a`. */
export function resourceOf(key: string): string {
  const [, , first, second] = key.split('/');
  return (first?.includes('.') ? second : first) ?? key;
}

function ofRequest(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const request = entry.body as ApiRequest;
  const write = request.verb !== 'get' && request.verb !== 'list' && request.verb !== 'watch';
  return info(write ? 'write' : 'read', requestLabel(request), isQuiet(kernel, entry));
}

function requestLabel({ verb, resource, subresource, name }: Pick<ApiRequest, 'verb' | 'resource' | 'subresource' | 'name'>): string {
  return `${HTTP_VERB[verb] ?? verb} ${subresource ? `${resource}/${subresource}` : resource || name}`;
}

/** What an input's mark says: a command as it was typed, a terminal's request by what it asks, a fault by its kind and what it hit. */
export function inputLabel(body: Body): string {
  if (body.type === 'terminal-request') return requestLabel((body as TerminalRequest).request);
  if (body.type === 'kubectl-run') {
    const { program = 'kubectl', args } = body as RunCommand;
    return [program, ...args].join(' ');
  }
  return Object.values(body)
    .filter((value) => typeof value === 'string')
    .join(' ');
}

function isQuiet(kernel: Kernel, entry: TraceEntry): boolean {
  const request = entry.body as ApiRequest;
  const sender = kernel.actorId(entry.from);
  if (QUIET_RESOURCES.has(request.resource)) return true;
  if (request.resource === '') return true;
  if (request.subresource === 'token' && kindOf(sender) === 'kubelet') return true;
  // For containers, of which it is known whether somebody waits for them.
  if (kindOf(sender) === 'cni' && request.userAgent !== NETWORK_PLUGIN)
    return (requestBehind(kernel, entry, 'net-dial')?.body as NetDial | undefined)?.isTyped !== true;
  if (kindOf(sender) !== 'kubectl' && (request.verb === 'list' || request.verb === 'watch' || request.verb === 'get')) return true;
  return kindOf(sender) === 'kubelet' && request.resource === 'nodes' && isHeartbeat(request.body);
}

/** Whether a message is about such a resource, or follows from the heartbeat of a node. */
function isQuietAbout(kernel: Kernel, entry: TraceEntry, resource: string): boolean {
  if (resource !== 'minions' && resource !== 'nodes') return QUIET_RESOURCES.has(resource);
  const request = requestBehind(kernel, entry, 'api-request');
  return request !== undefined && isQuiet(kernel, request);
}

/** A node status patch that moves nothing but heartbeat times. */
function isHeartbeat(body: unknown): boolean {
  const status = (body as { readonly status?: { readonly conditions?: readonly Readonly<Record<string, unknown>>[] } } | undefined)?.status;
  return (status?.conditions ?? []).every((condition) => !('lastTransitionTime' in condition) && !('status' in condition));
}

function ofResponse(kernel: Kernel, entry: TraceEntry, response: ApiResponse): MessageInfo {
  const request = requestBehind(kernel, entry, 'api-request');
  const about = request && ofRequest(kernel, request);
  // That there is no such object is an answer to a question, not a refusal.
  const missing = response.code === 404 && (request?.body as ApiRequest | undefined)?.verb === 'get';
  const refused = (response.code >= 400 && !missing) || response.code === 0;
  return info(about?.kind ?? 'read', response.code === 0 ? 'refused' : `${response.code}`, about?.background ?? true, true, refused);
}

function ofWatchEvent(kernel: Kernel, entry: TraceEntry, event: WatchEvent): MessageInfo {
  const watcher = kindOf(kernel.actorId(entry.to));
  const isQuiet = watcher === CLOUD_CONTROLLER_MANAGER ? !concernsCloud(event) : QUIET_WATCHERS.has(watcher);
  return info(
    'watch',
    `${event.event} ${event.resource}`,
    event.event === 'BOOKMARK' || isQuiet || isQuietAbout(kernel, entry, event.resource),
  );
}

/** Most Services are none of a cloud's business. */
function concernsCloud({ resource, object }: WatchEvent): boolean {
  return resource === 'services' && (object as Service).spec?.type === 'LoadBalancer';
}

/** Between the API server and who serves a group for it: worth as much as what the client has asked. */
function ofAggregated(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const request = requestBehind(kernel, entry, 'api-request');
  const { label, background } = request ? ofRequest(kernel, request) : info('read', '', true);
  if (entry.body.type === 'aggregated-request') return info('read', label, background);
  const { code } = entry.body as AggregatedResponse;
  return info('read', `${code}`, background, true, code >= 400 && code !== 404);
}

function ofOperations(kernel: Kernel, entry: TraceEntry, operations: readonly Operation[]): MessageInfo {
  const operation = operations.find((each) => each.op !== 'range') ?? operations[0];
  const resource = resourceOf(operation?.key ?? '');
  return info('write', `${operation?.op ?? 'txn'} ${resource}`, isQuietAbout(kernel, entry, resource) || operation?.op === 'range');
}

function isQuietWrite(kernel: Kernel, entry: TraceEntry, request: Proposal): boolean {
  return request.type !== 'etcd-txn' || ofOperations(kernel, entry, request.success).background;
}

function ofEtcdResponse(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const cause = kernel.trace.get(entry.cause);
  const txn = cause?.body.type === 'etcd-txn' ? cause : requestBehind(kernel, entry, 'etcd-txn');
  const about = txn && ofOperations(kernel, txn, (txn.body as EtcdTxn).success);
  const body = entry.body as unknown as { readonly succeeded: boolean; readonly revision: number; readonly error?: string };
  return info(
    about ? 'write' : 'read',
    `rev ${body.revision}`,
    about?.background ?? true,
    true,
    body.error !== undefined || (about !== undefined && !body.succeeded),
  );
}

function ofEtcdWatchEvent(kernel: Kernel, entry: TraceEntry, event: EtcdWatchEvent): MessageInfo {
  const first = event.events[0];
  const resource = resourceOf(first?.kv.key ?? '');
  return info('watch', `${first?.type ?? 'event'} ${resource}`, first === undefined || isQuietAbout(kernel, entry, resource));
}

/** Between the cloud controller manager and its cloud. */
function ofCloud(body: CloudRequest | CloudResponse): MessageInfo {
  if (body.type === 'cloud-response') return info('write', `${body.code}`, body.code === 404, true, body.code >= 400 && body.code !== 404);
  const words = body.call.type.split('-').map((word) => word.charAt(0).toUpperCase() + word.slice(1));
  return info('write', words.join(''), false);
}

/** What a container's own program asks again and again is everyday background; somebody waits for what was typed. */
function ofConnection(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const body = entry.body as NetDial | NetConnect;
  if (body.type === 'net-connect' && body.question !== undefined) return info('node', questionLabel(body.question), !body.isTyped);
  const { asked, host, port, protocol } = body.type === 'net-dial' ? body.dial : { ...body, host: body.address };
  const place = port === 80 || port === 443 ? host : `${host}:${port}`;
  return info('node', asked ? `${asked.method} ${place}${asked.path}` : `${protocol} ${host}`, !body.isTyped || isCable(kernel, entry));
}

/** What somebody does on a machine, with the keys that they press between lines left out. */
function ofLogin(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const typed = typedInto(entry.body as Login | LoginInput);
  return info('node', typed || 'ssh', isCable(kernel, entry) || (typed === '' && entry.body.type === 'login-input'));
}

export const typedInto = (body: Login | LoginInput): string => (body.type === 'login' ? (body.command ?? '') : body.text.trim());

/** All names of the cluster end in the same way. */
const questionLabel = (question: string): string => `DNS ${question.replace(/\.cluster\.local$/, '')}`;

/** What a name leads to, and an address back to; '' if nowhere. */
export function foundFor(question: string, { name, addresses }: Pick<NameAnswer, 'name' | 'addresses'>): string {
  return addresses.length > 0 && /\.arpa\.?$/.test(question) ? name : addresses.join(', ');
}

/** From somebody's machine to the first that does something with the connection. */
const isCable = (kernel: Kernel, { to }: TraceEntry): boolean => kernel.actorId(to) === CLUSTER;

function ofConnected(kernel: Kernel, entry: TraceEntry, body: NetDialResponse | NetConnectResponse): MessageInfo {
  const { type, outcome, text } = body;
  const request = requestBehind(kernel, entry, type.slice(0, -RESPONSE.length));
  const answer = 'answer' in body ? body.answer : undefined;
  const status = answer ? foundFor(answer.question, answer) || answer.rcode : /^HTTP\/\S+ (\d+)/.exec(text)?.[1];
  return info(
    'node',
    status ?? outcome,
    request === undefined || !(request.body as NetDial | NetConnect).isTyped,
    true,
    outcome !== 'answered',
  );
}

/** For a container that could not be started a kubelet asks for the image again every few seconds, for ever: no news unless that fails. */
function ofImage(kernel: Kernel, entry: TraceEntry): MessageInfo {
  const told = ofOther(entry.body);
  const request = told.response ? requestBehind(kernel, entry, entry.body.type.slice(0, -RESPONSE.length)) : entry;
  const why = kernel.trace.get(request?.cause ?? 0)?.body;
  return { ...told, background: !told.refused && why?.type === 'pod-timer' && (why as PodTimer).what === 'requeue' };
}

/** CRI, CNI, CSI and DRA calls by the names of their methods: `cri-run-pod-sandbox` → `RunPodSandbox`. */
function ofOther(body: Body): MessageInfo {
  const response = body.type.endsWith(RESPONSE);
  const call = response ? body.type.slice(0, -RESPONSE.length) : body.type;
  const [protocol = '', ...words] = call.split('-');
  const onNode = protocol === 'cni' || RPC_PROTOCOLS.has(protocol) || OTHER_NODE_CALLS.has(call);
  const refused = 'error' in body && body.error !== undefined;
  const background = !onNode || QUIET_NODE_CALLS.has(call);
  return info(onNode ? 'node' : 'read', methodName(protocol, words, call), background, response, refused);
}

function methodName(protocol: string, words: readonly string[], call: string): string {
  if (protocol === 'cni') return words.join(' ').toUpperCase();
  return RPC_PROTOCOLS.has(protocol) ? words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('') : call;
}

/** Two deliveries belong to one beat when they are one fan-out: same cause, same kind of message, same instant. */
export function sameBeat(kernel: Kernel, first: MessageId, second: MessageId): boolean {
  const [a, b] = [kernel.trace.get(first), kernel.trace.get(second)];
  return a !== undefined && b !== undefined && a.cause === b.cause && a.deliverUs === b.deliverUs && a.body.type === b.body.type;
}
