// Programs that exist on a node but not in a container.
import type { MachineProgram, MachinePrograms } from '../../linux/process.ts';
import { crictl } from './crictl.ts';
import { journalctl } from './journalctl.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './netfilter.ts';
import { systemctl } from './systemctl.ts';
import { dockerCli } from '../docker/cli/lazy-modules.ts';

const docker: MachineProgram = (args, process, name) => dockerCli.get().docker(name, args, process);

const BY_NAME = {
  crictl,
  docker,
  podman: docker,
  'docker-compose': docker,
  iptables,
  'iptables-save': iptablesSave,
  ipvsadm,
  journalctl,
  nft,
  systemctl,
};
export type MachineProgramName = keyof typeof BY_NAME;

export const MACHINE_PROGRAMS: MachinePrograms = new Map(Object.entries(BY_NAME));
