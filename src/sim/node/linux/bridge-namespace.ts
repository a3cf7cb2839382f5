// The network namespace of a container on Docker's bridge, which the network plugin knows nothing about.
import type { RuntimeSandbox } from '../../wire/cri.ts';
import { BRIDGE_GATEWAY } from '../docker/network.ts';
import type { NetworkNamespace } from '../network/ip.ts';
import { podNamespace } from '../network/pod-networks.ts';

const ETHERNET_MTU = 1500;

/** Returns undefined for a pod's sandbox and for one on the host's network. */
export function bridgeNamespace({ podUid, hostNetwork, ip }: RuntimeSandbox): NetworkNamespace | undefined {
  if (podUid !== '' || hostNetwork) return undefined;
  const mac = ['02', '42', ...ip.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'))].join(':');
  const link = { address: `${ip}/16`, gateway: BRIDGE_GATEWAY, bridge: 'docker0', hostVeth: '', containerVeth: 'eth0', mac, routes: [] };
  const { devices, routes } = podNamespace('flannel', link);
  return { devices: devices.map((device) => (device.kind === 'ether' ? { ...device, mtu: ETHERNET_MTU } : device)), routes };
}
