// The daemon's calls about networks, and the addresses and host ports that it assigns to containers.
import { containsAddress, formatAddress, rangeOf } from '../../net/addresses.ts';
import type { EndpointSpec, NetworkSpec, PortBinding } from '../../wire/docker.ts';
import { internalIpOf } from '../../node/args.ts';
import { newId } from '../../node/runtime/ids.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { overlaps } from '../system/subnets.ts';
import { dockerContainers, isRunning, updateContainer } from './call.ts';
import type { DockerCall, FoundContainer } from './call.ts';
import { namesOf } from './name-files.ts';
import { ANY_ADDRESS, containerAt, interfacesOf, networksOf, publishedAddress } from './network.ts';
import { daemonError, updateDocker } from '../../node/runtime/docker-state.ts';
import type { DockerNetwork, DockerResult, Endpoint } from '../../node/runtime/docker-state.ts';

const FIRST_EPHEMERAL_PORT = 32_768;
/** Docker's default pools, without 172.18.0.0/16, which the nodes are on. */
const POOLS = [
  ...Array.from({ length: 13 }, (_, i) => `172.${19 + i}.0.0/16`),
  ...Array.from({ length: 16 }, (_, i) => `192.168.${16 * i}.0/20`),
];

const HOST_NETWORK = 'container cannot be disconnected from host network or connected to host network';

const setUpError = (why: string): Error => daemonError(`failed to set up container networking: ${why}`);

/** Finds a network by its name or a prefix of its id. */
function lookUp(state: RuntimeState, name: string): DockerNetwork | undefined {
  const all = networksOf(state);
  return all.find((each) => each.name === name) ?? all.find(({ id }) => name !== '' && id.startsWith(name));
}

function findNetwork(state: RuntimeState, name: string): DockerNetwork {
  const found = lookUp(state, name);
  if (!found) throw daemonError(`network ${name} not found`);
  return found;
}

/** The running containers on a network. */
export const membersOf = (state: RuntimeState, name: string): readonly FoundContainer[] =>
  dockerContainers(state).filter((found) => isRunning(found) && found.endpoints.some(({ network }) => network === name));

export function createNetwork({ state, ctx }: DockerCall, spec: NetworkSpec): DockerResult {
  const { name } = spec;
  const existing = networksOf(state).find((each) => each.name === name);
  if (existing?.isBuiltIn || name === 'default') throw daemonError(`operation is not permitted on predefined ${name} network`);
  if (existing) throw daemonError(`network with name ${name} already exists`);
  if (name.trim() === '') throw daemonError('invalid name: name is empty');
  const isFree = (wanted: string): boolean => networksOf(state).every(({ subnet }) => subnet === '' || !overlaps(subnet, wanted));
  const subnet = spec.subnet || POOLS.find(isFree);
  if (subnet === undefined) throw daemonError('all predefined address pools have been fully subnetted');
  if (!isFree(subnet)) throw daemonError('invalid pool request: Pool overlaps with other one on this address space');
  const gateway = spec.gateway || formatAddress(rangeOf(subnet)?.gateway ?? 0);
  const id = newId(`docker-network/${state.nodeName}`, ctx);
  const network = { ...spec, id, subnet, gateway, isBuiltIn: false, hasOwnSubnet: spec.subnet !== '', createdUnixUs: ctx.unixUs };
  updateDocker(state, { networks: [...state.docker.networks, network] });
  return { text: id };
}

export function removeNetwork(state: RuntimeState, given: string, force: boolean): void {
  if (force && !lookUp(state, given)) return;
  const { name, id, isBuiltIn } = findNetwork(state, given);
  if (isBuiltIn) throw daemonError(`${name} is a pre-defined network and cannot be removed`);
  const members = membersOf(state, name).map(({ spec }) => `name:"${spec.name}"`);
  if (members.length > 0) throw daemonError(`error while removing network: network ${name} has active endpoints (${members.join(', ')})`);
  updateDocker(state, { networks: state.docker.networks.filter((each) => each.id !== id) });
}

/** Validates a container's place on a network. A missing network is reported only when the container starts. */
export function newEndpoint(state: RuntimeState, spec: EndpointSpec): Endpoint {
  const network = lookUp(state, spec.network);
  if (network?.isBuiltIn && spec.aliases.length > 0)
    throw daemonError('network-scoped aliases are only supported for user-defined networks');
  if (network?.isBuiltIn && spec.fixedIp !== '') throw daemonError('user specified IP address is supported on user defined networks only');
  if (network && spec.fixedIp !== '' && !network.hasOwnSubnet)
    throw daemonError('user specified IP address is supported only when connecting to networks with user configured subnets');
  if (network && spec.fixedIp !== '' && !containsAddress(network.subnet, spec.fixedIp))
    throw daemonError(`invalid endpoint settings: no configured subnet or ip-range contain the IP address ${spec.fixedIp}`);
  return { ...spec, network: network?.name ?? spec.network, ip: '' };
}

export function withAddress(state: RuntimeState, endpoint: Endpoint): Endpoint {
  const network = lookUp(state, endpoint.network);
  if (!network) throw setUpError(`network ${endpoint.network} not found`);
  const range = rangeOf(network.subnet);
  if (!range) return endpoint;
  const isFree = (ip: string): boolean => ip !== network.gateway && !containerAt(state, ip);
  if (endpoint.fixedIp !== '' && !isFree(endpoint.fixedIp)) throw setUpError('Address already in use');
  for (let address = range.gateway; address <= range.last; address++) {
    const ip = endpoint.fixedIp || formatAddress(address);
    if (isFree(ip)) return { ...endpoint, ip };
  }
  throw setUpError(`no available IPv4 addresses on this network's address pools: ${network.name}`);
}

/** Stores a container's networks. If it runs, its address and its name files follow at once. */
function setEndpoints(state: RuntimeState, found: FoundContainer, endpoints: readonly Endpoint[]): void {
  const changed = { ...found, endpoints };
  const { record } = found;
  updateContainer(state, found.id, { endpoints });
  const sandbox = isRunning(found) ? state.sandboxes.get(record.container.sandboxId) : undefined;
  if (!sandbox) return;
  state.sandboxes.set(sandbox.id, { ...sandbox, ip: publishedAddress(state, changed) ?? interfacesOf(state, changed)[0]?.ip ?? '' });
  state.containers.set(found.id, { ...record, config: { ...record.config, names: namesOf(state, changed) } });
}

export function connectContainer(state: RuntimeState, found: FoundContainer, spec: EndpointSpec): void {
  const { name } = findNetwork(state, spec.network);
  const names = [name, ...found.endpoints.map(({ network }) => network)];
  if (names.lastIndexOf(name) > 0) throw daemonError(`endpoint with name ${found.spec.name} already exists in network ${name}`);
  if (names.includes('host')) throw daemonError(HOST_NETWORK);
  if (names.includes('none') && names.length > 1)
    throw daemonError('container cannot be connected to multiple networks with one of the networks in private (none) mode');
  const endpoint = newEndpoint(state, spec);
  setEndpoints(state, found, [...found.endpoints, isRunning(found) ? withAddress(state, endpoint) : endpoint]);
}

export function disconnectContainer(state: RuntimeState, found: FoundContainer, given: string): void {
  const { name } = found.endpoints.some(({ network }) => network === given) ? { name: given } : findNetwork(state, given);
  if (name === 'host') throw daemonError(HOST_NETWORK);
  const others = found.endpoints.filter(({ network }) => network !== name);
  if (others.length === found.endpoints.length) throw daemonError(`container ${found.id} is not connected to network ${name}`);
  setEndpoints(state, found, others);
}

/** Assigns the host ports that the user did not specify. */
export function assignPorts({ docker }: RuntimeState, ports: readonly PortBinding[]): readonly PortBinding[] {
  const used = docker.containers.flatMap(({ spec }) => spec.ports.map(({ hostPort }) => hostPort));
  let next = FIRST_EPHEMERAL_PORT;
  return ports.map((port) => {
    while (used.includes(next)) next++;
    return port.hostPort === 0 ? { ...port, hostPort: next++ } : port;
  });
}

/** Whether two bindings need the same socket. */
function collide(a: PortBinding, b: PortBinding): boolean {
  const sharesAddress = a.hostIp === b.hostIp || [a, b].some(({ hostIp }) => hostIp === ANY_ADDRESS);
  return a.hostPort === b.hostPort && a.isUdp === b.isUdp && a.hostIp.includes(':') === b.hostIp.includes(':') && sharesAddress;
}

export function checkPortsAreFree(state: RuntimeState, ports: readonly PortBinding[]): void {
  const own = [ANY_ADDRESS, internalIpOf(state.args.index), ...networksOf(state).map(({ gateway }) => gateway)];
  const foreign = ports.find(({ hostIp }) => !own.includes(hostIp) && !/^(?:127\.|::1?$)/.test(hostIp));
  if (foreign) throw setUpError(`failed to bind host port for ${foreign.hostIp}:${foreign.hostPort}: cannot assign requested address`);
  const used = dockerContainers(state).flatMap((found) => (publishedAddress(state, found) ? found.spec.ports : []));
  const taken = ports.find((port) => used.some((each) => collide(each, port)));
  if (taken) throw setUpError(`Bind for ${taken.hostIp}:${taken.hostPort} failed: port is already allocated`);
}
