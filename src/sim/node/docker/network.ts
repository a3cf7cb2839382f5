// Docker's bridge network, which exists only on its own node, and the ports that it publishes on the node's addresses.
import type { PortBinding } from '../../wire/docker.ts';
import type { NetConnect } from '../../wire/network.ts';
import { internalIpOf } from '../args.ts';
import { LOOPBACK } from '../network/reach.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { daemonError } from './state.ts';

export const BRIDGE_GATEWAY = '172.17.0.1';
export const ANY_ADDRESS = '0.0.0.0';
const FIRST_EPHEMERAL_PORT = 32_768;

interface Endpoint {
  readonly sandboxId: string;
  readonly ip: string;
  readonly ports: readonly PortBinding[];
}

/** The running containers that are on the bridge. */
function endpointsOf({ docker, containers, sandboxes }: RuntimeState): readonly Endpoint[] {
  return docker.containers.flatMap(({ id, spec: { ports } }) => {
    const container = containers.get(id)?.container;
    const sandbox = container?.state === 'CONTAINER_RUNNING' ? sandboxes.get(container.sandboxId) : undefined;
    return sandbox && !sandbox.hostNetwork ? [{ sandboxId: sandbox.id, ip: sandbox.ip, ports }] : [];
  });
}

export function freeAddress(state: RuntimeState): string {
  const used = new Set(endpointsOf(state).map(({ ip }) => ip));
  for (let host = 2; ; host++) {
    const address = `172.17.${host >> 8}.${host & 255}`;
    if (!used.has(address)) return address;
  }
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

export function checkPortsAreFree(state: RuntimeState, ports: readonly PortBinding[]): void {
  const used = endpointsOf(state).flatMap((endpoint) => endpoint.ports.map(({ hostPort }) => hostPort));
  const taken = ports.find(({ hostPort }) => used.includes(hostPort));
  if (taken)
    throw daemonError(
      `failed to set up container networking: Bind for ${taken.hostIp}:${taken.hostPort} failed: port is already allocated`,
    );
}

/** Returns the sandbox that has an address on the bridge. */
export function bridgeSandbox(state: RuntimeState, address: string): string | undefined {
  return state.docker.containers.length === 0 ? undefined : endpointsOf(state).find(({ ip }) => ip === address)?.sandboxId;
}

/** Rewrites a connection to a published port of the node so that it goes to the container. */
export function forwardPublishedPort(state: RuntimeState, connection: NetConnect): NetConnect {
  if (state.docker.containers.length === 0) return connection;
  const { address, port, client } = connection;
  const isLocal = LOOPBACK.test(address);
  if (!isLocal && address !== internalIpOf(state.args.index)) return connection;
  for (const { ip, ports } of endpointsOf(state)) {
    const found = ports.find(({ hostIp, hostPort }) => hostPort === port && (hostIp === ANY_ADDRESS || LOOPBACK.test(hostIp) === isLocal));
    if (found) return { ...connection, address: ip, port: found.containerPort, client: client || BRIDGE_GATEWAY, isServicePort: true };
  }
  return connection;
}
