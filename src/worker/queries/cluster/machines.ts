// Reads the machines' addresses, and the containers that Docker runs on them.
import type { ClusterAnswer, DockerContainer } from '#protocol/cluster.ts';
import type { ActionEffects } from '#protocol/lanes.ts';
import type { ClusterState } from '#sim/cluster.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { internalIpOf } from '#sim/node/args.ts';
import { podBlockOf } from '#sim/node/network/pod-networks.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { type FoundContainer, dockerContainers, isRunning } from '#sim/software/docker/call.ts';
import { carriesTraffic } from '#sim/software/docker/network.ts';
import { CLUSTER, runtimeId } from '#sim/wire/actors.ts';
import { addressOf } from '../../connections/network-state.ts';
import type { History } from '../../reading/lanes/history.ts';
import type { Sources } from './sources.ts';

/** Beyond this many, machines are drawn too small for an address. */
const ADDRESSED_MACHINES_MAX = 60;
const CONTAINERS_MAX = 60;

export const machinesIn = (kernel: Kernel): ClusterState['machines'] => (kernel.stateOf(CLUSTER) as ClusterState).machines;

/** Lists the simulated machines, which need not be nodes, or else the nodes of a real cluster. */
export function listMachines({ kernel, network }: Sources, { waits }: ActionEffects): ClusterAnswer['machines'] {
  const machines = machinesIn(kernel);
  if (machines.size === 0)
    return network.nodes
      .slice(0, ADDRESSED_MACHINES_MAX)
      .map((node) => ({ name: node.metadata.name ?? '', address: addressOf(node), offSinceUs: undefined }));

  const offSince = new Map(waits.filter(({ reason }) => reason === 'poweredOff').map(({ id, sinceUs }) => [id, sinceUs]));
  const podRangeOf = (name: string): string | undefined => {
    const { podCIDR } = network.nodes.find(({ metadata }) => metadata.name === name)?.spec ?? {};
    return podCIDR && podBlockOf(network.podNetwork, podCIDR);
  };
  return [...machines]
    .filter(([, { up }], position) => position < ADDRESSED_MACHINES_MAX || !up)
    .map(([name, { index, up }]) => ({
      name,
      address: internalIpOf(index),
      podRange: podRangeOf(name),
      offSinceUs: up ? undefined : offSince.get(name),
    }));
}

/** Lists the nodes that pods name, and that are neither in the cluster nor in its history. */
export function listUnknownNodes({ kernel, network, pods }: Sources, { ghosts }: ActionEffects, { subjects }: History): readonly string[] {
  const named = new Set([...pods.map(({ spec }) => spec?.nodeName ?? ''), ...ghosts.map(({ pod }) => pod.node)]);
  const existing = new Set(['', ...network.nodes.map(({ metadata }) => metadata.name)]);
  return [...named].filter((name) => !existing.has(name) && !machinesIn(kernel).has(name) && !subjects.nodes.has(name));
}

function stateOf(found: FoundContainer, hasPower: boolean): DockerContainer['state'] {
  if (isRunning(found)) return hasPower ? 'running' : 'down';
  if (found.restartUnixUs !== 0) return hasPower ? 'restarting' : 'down';
  return found.record.container.state === 'CONTAINER_EXITED' ? 'exited' : 'created';
}

function describeContainer(node: string, found: FoundContainer, hasPower: boolean): DockerContainer {
  const { name, image, state, exitCode } = found.record.container;
  const ip = hasPower && isRunning(found) ? (found.endpoints[0]?.ip ?? '') : '';
  const ports = ip === '' ? [] : found.spec.ports.filter(carriesTraffic);

  return {
    node,
    name,
    image,
    state: stateOf(found, hasPower),
    exitCode: state === 'CONTAINER_EXITED' ? exitCode : undefined,
    restarts: found.restarts,
    ip,
    publishedPorts: [...new Set(ports.map(({ hostPort }) => hostPort))],
  };
}

export function listContainers({ kernel }: Sources): readonly DockerContainer[] {
  const containers: DockerContainer[] = [];
  for (const [node, { up }] of machinesIn(kernel)) {
    // The runtime learns of a power cut one message after its machine.
    const runtime = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
    if (runtime) containers.push(...dockerContainers(runtime).map((found) => describeContainer(node, found, up && runtime.on)));
  }
  return containers.slice(0, CONTAINERS_MAX);
}
