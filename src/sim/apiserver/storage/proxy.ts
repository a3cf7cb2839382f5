// The proxy subresources of pods, Services and nodes, where the API server connects to the target port itself (models those subresources
// and ResourceLocation).
import type { EndpointSlice, JsonObject, Node, Pod, Service } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import { cniId } from '../../wire/actors.ts';
import { usableEndpoints } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import type { NetDial, NetDialResponse } from '../../wire/network.ts';
import { record, resourceOf, resumeCall, subjectOf } from '../call.ts';
import type { Call } from '../call.ts';
import type { PlainText } from '../../rest/present.ts';
import { cacheNamed, cacheOf, registerPending, explainWaiting, finish, guard } from '../server.ts';
import type { Server } from '../server.ts';
import { StatusError, badRequest, failure, notFound } from '../../api/status.ts';
import { forwardToKubelet } from './pod-streams.ts';

const DIAL_TIMEOUT_US = 30_000_000;
const PROXY_US = 200;
const ANYWHERE = { node: '', zone: '' };

const unavailable = (message: string): StatusError => new StatusError(failure(503, 'ServiceUnavailable', message));

/** Serves any method on pods/NAME/proxy/PATH, and likewise for services and nodes. Throws StatusError. */
export function proxy(server: Server, call: Call, ctx: Context): void {
  const { namespace, name, options, resource } = call.request;
  const [object, port] = splitTarget(resource, name);
  const found = cacheOf(server, resourceOf(call)).get(namespace, object);
  if (!found) throw new StatusError(notFound(subjectOf(call), object));
  if (resource === 'nodes' && (port === '' || Number(port) === kubeletPortOf(found as Node))) return toKubelet(server, call, object, ctx);
  const target =
    resource === 'nodes'
      ? { address: addressOf(found as Node), port: Number(port), node: object }
      : resource === 'pods'
        ? portOfPod(found as Pod, port)
        : serviceTarget(server, found as Service, port, ctx);
  if (!ctx.exists(cniId(target.node))) throw unavailable(`error trying to reach service: ${dialErrorPrefix(target)}: i/o timeout`);
  const dial: NetDial = {
    type: 'net-dial',
    requestId: registerPending(server, { step: 'proxied', call, target }, ctx),
    dial: { host: target.address, port: target.port, protocol: 'TCP', asked: options.proxied, timeoutUs: DIAL_TIMEOUT_US },
    pod: '',
    namespace: '',
    client: server.config.address.replace(/:\d+$/, ''),
    isTyped: true,
    outside: ctx.self,
  };
  ctx.send(cniId(target.node), dial, PROXY_US);
  record(call, { stage: 'etcd', outcome: 'skipped', code: 'passedOn', params: { to: `${target.address}:${target.port}` } });
  explainWaiting(call, ctx);
}

/** Splits `scheme:name:port`, in which only the name is required. Throws StatusError (400). */
function splitTarget(resource: string, target: string): readonly [name: string, port: string] {
  const parts = target.split(':');
  const [scheme, name = '', port = ''] = parts.length > 2 ? parts : ['', ...parts];
  if (parts.length > 3 || name === '' || (scheme !== '' && scheme !== 'http' && scheme !== 'https'))
    throw new StatusError(badRequest(`invalid ${resource.slice(0, -1)} request ${JSON.stringify(target)}`));
  return [name, port];
}

function toKubelet(server: Server, call: Call, node: string, ctx: Context): void {
  const { method = 'GET', path = '/' } = call.request.options.proxied ?? {};
  forwardToKubelet(server, { call, node, path }, (requestId) => ({ type: 'kubelet-http', requestId, method, path }), ctx);
}

const kubeletPortOf = ({ status }: Node): number | undefined => status?.daemonEndpoints?.kubeletEndpoint?.Port;
const addressOf = ({ status }: Node): string => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';

const dialErrorPrefix = ({ address, port }: Target): string => `dial tcp ${address}:${port}`;

/** Defaults to the first declared container port. */
function portOfPod({ spec, status }: Pod, port: string): Target {
  const ports = (spec?.containers ?? []).flatMap((container) => container.ports ?? []);
  if (!status?.podIP || !spec?.nodeName) throw new StatusError(badRequest('address not allowed'));
  return { address: status.podIP, port: Number(port) || (ports[0]?.containerPort ?? 80), node: spec.nodeName };
}

function serviceTarget(server: Server, { metadata: { namespace, name = '' }, spec }: Service, wanted: string, ctx: Context): Target {
  const port = spec?.ports?.find((each) => wanted === '' || each.name === wanted || String(each.port) === wanted);
  if (!port) throw unavailable(`no service port ${wanted} found for service ${JSON.stringify(name)}`);
  const slices = (cacheNamed(server, 'endpointslices.discovery.k8s.io')?.list(ALL) ?? []) as readonly EndpointSlice[];
  const { cluster } = usableEndpoints(
    slices.filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name),
    port,
    ANYWHERE,
  );
  const target = cluster[cluster.length > 1 ? ctx.random.below(cluster.length) : 0];
  if (!target) throw unavailable(`no endpoints available for service ${JSON.stringify(name)}`);
  return target;
}

const ALL = { namespace: '', name: '', labels: undefined, fields: undefined, view: undefined };

/** Relays the pod's raw response. */
export function onProxied(server: Server, { requestId, outcome, text }: NetDialResponse, ctx: Context): void {
  const pending = server.pending.get(requestId)?.pending;
  server.pending.delete(requestId);
  if (pending?.step !== 'proxied') return;
  const call = resumeCall(pending.call);
  const why = outcome === 'refused' ? 'connect: connection refused' : 'i/o timeout';
  if (outcome !== 'answered')
    return guard(server, call, ctx, () => {
      throw unavailable(`error trying to reach service: ${dialErrorPrefix(pending.target)}: ${why}`);
    });
  const end = text.indexOf('\r\n\r\n');
  const answer: PlainText = {
    plainText: text.slice(end + 4),
    mediaType: /^content-type: *(.*?)\r$/im.exec(text.slice(0, end + 2))?.[1] ?? '',
  };
  finish(server, call, Number(/^HTTP\/\S+ (\d+)/.exec(text)?.[1] ?? 502), answer as unknown as JsonObject, PROXY_US, ctx);
}
