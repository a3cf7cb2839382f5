// Connections on Docker's networks. Containers reach each other only on a network that they share, and by name only on a user-defined one.
import type { Context } from '../../kernel/actor.ts';
import { isAddress } from '../../net/names.ts';
import { externalHostHint, siteNamed } from '../../net/sites.ts';
import { cniId } from '../../wire/actors.ts';
import { BRIDGE_TTL, NETWORK_UNREACHABLE } from '../../wire/network.ts';
import type { DialResult, NetDial, NetDialResponse } from '../../wire/network.ts';
import { internalIpOf } from '../../node/args.ts';
import { MACHINE_DNS } from '../../node/etc-files.ts';
import { isLoopbackOnly } from '../../linux/listeners.ts';
import { localConnection, passToUpstream } from '../../node/runtime/proxies.ts';
import { serveRequest } from '../../node/runtime/requests.ts';
import { listenerOf } from '../../node/runtime/serving.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { dockerContainers } from './call.ts';
import type { FoundContainer } from './call.ts';
import { containerAt, interfacesOf, networkAt } from './network.ts';
import type { Interface } from './network.ts';
import type { DockerDial } from '../../node/runtime/docker-state.ts';
import { shortId } from './text.ts';

const BRIDGE_US = 100;

type Result = Partial<DialResult> & Pick<DialResult, 'outcome'>;

export function respond({ requestId, dial }: NetDial, result: Result, ctx: Context, delayUs = BRIDGE_US): void {
  const defaults = { name: dial.host, addresses: [], missing: '', secure: false, text: '' };
  const response: NetDialResponse = { type: 'net-dial-response', requestId, ...defaults, ...result };
  ctx.after(result.outcome === 'timeout' ? dial.timeoutUs : delayUs, response);
}

/** The names by which Docker's DNS server knows a container on a user-defined network. */
export const dnsNamesOf = ({ id, spec, record }: FoundContainer, aliases: readonly string[]): readonly string[] => [
  ...new Set([spec.name, ...aliases, shortId(id), record.config.hostname]),
];

/** Looks a name up on the first of a container's networks that knows it. Several containers can share an alias. */
function resolve(state: RuntimeState, own: readonly Interface[], host: string): readonly string[] {
  const wanted = host.toLowerCase().replace(/\.$/, '');
  const addressesOn = ({ network: { name, isBuiltIn } }: Interface): readonly string[] =>
    (isBuiltIn ? [] : dockerContainers(state)).flatMap((found) => {
      const peer = interfacesOf(state, found).find(({ network }) => network.name === name);
      const names = peer ? dnsNamesOf(found, peer.aliases).flatMap((each) => [each, `${each}.${name}`]) : [];
      return peer && names.some((each) => each.toLowerCase() === wanted) ? peer.ip : [];
    });
  return own.map(addressesOn).find(({ length }) => length > 0) ?? [];
}

function deliver(state: RuntimeState, request: NetDial, address: string, client: string, ctx: Context): void {
  const { port, asked, protocol } = request.dial;
  const addresses = [address];
  if (protocol === 'ICMP') return respond(request, { outcome: 'answered', addresses, text: BRIDGE_TTL }, ctx);
  const server = listenerOf(state, containerAt(state, address)?.record.container.sandboxId ?? '', port, ctx.unixUs);
  if (!server || isLoopbackOnly(server.plan, port)) return respond(request, { outcome: 'refused', addresses }, ctx);
  if (passToUpstream(state, server, localConnection(request.requestId, port, asked, client), 'pod', ctx)) return;
  const text = (asked && serveRequest(state, server, port, asked, client, ctx)?.text) ?? '';
  respond(request, { outcome: 'answered', addresses, text }, ctx);
}

/** Passes a connection on to the node's own network. */
function leave(state: RuntimeState, request: NetDial, host: string, ctx: Context): void {
  const resolver = isAddress(host) ? undefined : { servers: [MACHINE_DNS], searches: [], ndots: 0 };
  ctx.send(cniId(state.nodeName), { ...request, dial: { ...request.dial, host }, resolver });
}

/** `own` is undefined for a connection from the node, which is on every bridge. */
function connect(state: RuntimeState, own: readonly Interface[] | undefined, request: NetDial, address: string, ctx: Context): void {
  const addresses = [address];
  const network = networkAt(state, address);
  const client = own ? own.find((each) => each.network.name === network?.name)?.ip : network?.gateway;
  if (client === undefined && own?.every((each) => each.network.isInternal))
    return respond(request, { outcome: 'refused', addresses, text: NETWORK_UNREACHABLE }, ctx);
  if (!network) return leave(state, request, request.dial.host, ctx);
  if (address === network.gateway && request.dial.protocol === 'TCP') return leave(state, request, internalIpOf(state.args.index), ctx);
  if (address === network.gateway || (client !== undefined && containerAt(state, address)))
    deliver(state, request, address, client ?? '', ctx);
  else respond(request, { outcome: 'timeout', addresses }, ctx);
}

export function routeDial(state: RuntimeState, { sandboxId, request }: DockerDial, ctx: Context): void {
  const source = dockerContainers(state).find(({ record, spec }) => record.container.sandboxId === sandboxId && !spec.hostNetwork);
  const own = source && interfacesOf(state, source);
  const { host, protocol, server = request.resolver?.servers[0] ?? '' } = request.dial;
  if (isAddress(host)) return connect(state, own, request, host, ctx);
  const site = own?.some(({ network }) => !network.isInternal) ? siteNamed(host) : undefined;
  const addresses = site ? [site.address] : resolve(state, own ?? [], host);
  const name = host.replace(/\.$/, '');
  if (addresses.length === 0)
    respond(request, { outcome: 'unresolved', text: server, rcode: 'NXDOMAIN', missing: externalHostHint(name) }, ctx);
  else if (protocol === 'DNS') respond(request, { outcome: 'answered', name, addresses, text: server }, ctx);
  else connect(state, own, request, addresses[addresses.length > 1 ? ctx.random.below(addresses.length) : 0] ?? '', ctx);
}
