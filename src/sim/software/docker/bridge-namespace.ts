// The network devices of Docker's bridges and containers, which the network plugin knows nothing about.
import type { RuntimeSandbox } from '../../wire/cri.ts';
import { dockerContainers } from './call.ts';
import { bridgeOf, inSubnet, interfacesOf, macOf, networksOf } from './network.ts';
import type { NetworkNamespace } from '../../linux/ip.ts';
import { LOOPBACK, podNamespace, subnetRoute } from '../../node/network/pod-networks.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';

const ETHERNET_MTU = 1500;
/** Above the indexes of the pods' devices. */
const FIRST_BRIDGE_INDEX = 300;

/** Returns undefined for a pod's sandbox and for one on the host's network. */
export function bridgeNamespace(state: RuntimeState, { id, hostNetwork }: RuntimeSandbox): NetworkNamespace | undefined {
  const found = dockerContainers(state).find(({ record }) => record.container.sandboxId === id);
  if (!found || hostNetwork) return undefined;
  const interfaces = interfacesOf(state, found);
  const outward = interfaces.find(({ network }) => !network.isInternal);
  const parts = interfaces.map((each, i) => {
    const { network, ip } = each;
    const link = { address: inSubnet(ip, network.subnet), gateway: network.gateway, bridge: '', hostVeth: '', containerVeth: `eth${i}` };
    const { devices, routes } = podNamespace('flannel', { ...link, mac: macOf(ip), routes: [] });
    return {
      devices: devices.filter(({ kind }) => kind === 'ether').map((device) => ({ ...device, index: 2 + i, mtu: ETHERNET_MTU })),
      routes: routes.filter(({ destination }) => destination !== 'default' || each === outward),
    };
  });
  return { devices: [LOOPBACK, ...parts.flatMap(({ devices }) => devices)], routes: parts.flatMap(({ routes }) => routes) };
}

/** Returns Docker's bridges on the node. They appear with its first container or network. */
export function nodeBridges(state: RuntimeState): NetworkNamespace {
  const bridges = networksOf(state)
    .filter(({ subnet }) => subnet !== '')
    .map((network) => ({ name: bridgeOf(network), address: inSubnet(network.gateway, network.subnet), mac: macOf(network.gateway) }));
  return {
    devices: bridges.map((bridge, i) => ({ ...bridge, index: FIRST_BRIDGE_INDEX + i, kind: 'ether', mtu: ETHERNET_MTU })),
    routes: bridges.map(({ name, address }) => subnetRoute(address, name)),
  };
}
