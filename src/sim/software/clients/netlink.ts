// Runs `ip` in a container or on a node, with the devices and routes that the node's network plugin reports.
import { sendServiceRequest } from '../../node/machine/services.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { runIp } from '../../linux/ip.ts';
import type { NetworkNamespace } from '../../linux/ip.ts';

export function ip(args: readonly string[], process: ProgramProcess): number {
  const listing = sendServiceRequest(process, { to: 'netlink' });
  // A command that cannot block gets no listing.
  if (!listing?.text) return 0;
  const own = JSON.parse(listing.text) as NetworkNamespace;
  // In a container's namespace, eth0 is one end of a veth pair.
  const bridges = own.devices.some(({ name, link }) => name === 'eth0' && !link) ? process.machine.node?.dockerBridges : undefined;
  const namespace = bridges ? { devices: [...own.devices, ...bridges.devices], routes: [...own.routes, ...bridges.routes] } : own;
  const { text, exitCode } = runIp(args, namespace, /busybox|alpine|\/curl\b/.test(process.image));
  process.emit(text, exitCode === 0 ? 'out' : 'err');
  return exitCode;
}
