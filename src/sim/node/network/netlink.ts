// Runs `ip` in a container or on a node, with the devices and routes that the node's network plugin reports.
import { sendServiceRequest } from '../machine/services.ts';
import type { ProgramProcess } from '../shell/process.ts';
import { runIp } from './ip.ts';
import type { NetworkNamespace } from './ip.ts';

export function ip(args: readonly string[], process: ProgramProcess): number {
  const listing = sendServiceRequest(process, { to: 'netlink' });
  // A command that cannot block gets no listing.
  if (!listing?.text) return 0;
  const { text, exitCode } = runIp(args, JSON.parse(listing.text) as NetworkNamespace, /busybox|alpine|\/curl\b/.test(process.image));
  process.emit(text, exitCode === 0 ? 'out' : 'err');
  return exitCode;
}
