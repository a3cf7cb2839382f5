// Programs that exist on a node but not in a container.
import type { ProgramProcess } from '../../linux/process.ts';
import { crictl } from './crictl.ts';
import { journalctl } from './journalctl.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './netfilter.ts';
import { systemctl } from './systemctl.ts';
import { dockerCli } from '../docker/cli/lazy-modules.ts';

type Program = (args: readonly string[], process: ProgramProcess) => number;

const dockerAs =
  (name: string): Program =>
  (args, process) =>
    dockerCli.get().docker(name, args, process);

const DOCKER = { docker: dockerAs('docker'), podman: dockerAs('podman'), 'docker-compose': dockerAs('docker-compose') };
const BY_NAME = { crictl, ...DOCKER, iptables, 'iptables-save': iptablesSave, ipvsadm, journalctl, nft, systemctl };
export type MachineProgramName = keyof typeof BY_NAME;

/** Maps each program's name to a function that runs it and returns the exit code. */
export const MACHINE_PROGRAMS: ReadonlyMap<string, Program> = new Map(Object.entries(BY_NAME));
