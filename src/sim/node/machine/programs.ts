// Programs that exist on a node but not in a container.
import type { ProgramProcess } from '../shell/process.ts';
import { crictl } from './crictl.ts';
import { journalctl } from './journalctl.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './netfilter.ts';
import { systemctl } from './systemctl.ts';
import { docker } from '../docker/cli/docker.ts';

/** Maps each program's name to a function that runs it and returns the exit code. */
export const MACHINE_PROGRAMS: ReadonlyMap<string, (args: readonly string[], process: ProgramProcess) => number> = new Map([
  ['crictl', crictl],
  ['docker', docker],
  ['iptables', iptables],
  ['iptables-save', iptablesSave],
  ['ipvsadm', ipvsadm],
  ['journalctl', journalctl],
  ['nft', nft],
  ['systemctl', systemctl],
]);
