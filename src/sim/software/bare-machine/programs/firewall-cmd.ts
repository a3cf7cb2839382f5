// firewall-cmd: the ports of firewalld's default zone.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import type { Args } from '#lib/shell/programs/args.ts';
import type { MachineSettings } from '#sim/wire/setup.ts';
import type { ProgramProcess } from '#sim/linux/process.ts';
import { exitWith } from '../../system/output.ts';
import { callMachine, machineOf } from './call.ts';

/** firewall-cmd's exit codes. */
const USAGE = 2;
const INVALID_PORT = 102;
const INVALID_ZONE = 112;
const NOT_RUNNING = 252;
const MAX_PORT = 65_535;

const WITH_VALUE = ['add-port', 'remove-port', 'query-port', 'zone'];
const OPTIONS = [...WITH_VALUE, 'permanent', 'reload', 'runtime-to-permanent', 'list-ports', 'list-all', 'state'];

function isValidPort(text: string): boolean {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?\/(?:tcp|udp)$/.exec(text) ?? [];
  return Number(first) <= Number(last) && Number(last) <= MAX_PORT;
}

export function firewallCmd(given: readonly string[], process: ProgramProcess): number {
  const args = readArgs(given, '', WITH_VALUE);
  const unknown = given.find((word) => word.startsWith('-') && !OPTIONS.includes(word.slice(2).replace(/=.*/, ''))) ?? args.words[0];
  const supported = `The options are ${OPTIONS.map((name) => `--${name}`).join(', ')}.`;
  if (unknown !== undefined) return exitWith(process, `firewall-cmd: ${DOES_NOT_SIMULATE} ${unknown}. ${supported}`, USAGE);
  if (!process.machine.node?.services.firewalld.isActive)
    return exitWith(process, args.has('', 'state') ? 'not running' : 'FirewallD is not running', NOT_RUNNING);
  if ((args.value('zone') ?? 'public') !== 'public') return exitWith(process, `Error: INVALID_ZONE: ${args.value('zone')}`, INVALID_ZONE);
  const invalid = args.all('add-port', 'remove-port', 'query-port').find((port) => !isValidPort(port));
  if (invalid !== undefined)
    return exitWith(process, `Error: INVALID_PORT: bad port '${invalid}', correct syntax is portid[-portid]/protocol`, INVALID_PORT);
  const settings = changeOf(args, machineOf(process));
  if (settings) return callMachine(process, { op: 'configure', settings }) ? exitWith(process, 'success') : 0;
  return query(args, process) ?? exitWith(process, `No option specified. ${supported}`, USAGE);
}

function changeOf(args: Args, { ports, permanentPorts }: MachineSettings): Partial<MachineSettings> | undefined {
  if (args.has('', 'reload')) return { ports: permanentPorts };
  if (args.has('', 'runtime-to-permanent')) return { permanentPorts: ports };
  if (args.all('add-port', 'remove-port').length === 0) return undefined;
  const changed = (before: readonly string[]): readonly string[] =>
    [...new Set([...before, ...args.all('add-port')])].filter((port) => !args.all('remove-port').includes(port));
  return args.has('', 'permanent') ? { permanentPorts: changed(permanentPorts) } : { ports: changed(ports) };
}

function query(args: Args, process: ProgramProcess): number | undefined {
  const ports = machineOf(process)[args.has('', 'permanent') ? 'permanentPorts' : 'ports'];
  if (args.has('', 'state')) return exitWith(process, 'running');
  if (args.has('', 'list-ports')) return exitWith(process, ports.join(' '));
  if (args.has('', 'list-all'))
    return exitWith(
      process,
      `public (default, active)\n  target: default\n  interfaces: eth0\n  services: ssh\n  ports: ${ports.join(' ')}`,
    );
  const asked = args.value('query-port');
  if (asked === undefined) return undefined;
  return ports.includes(asked) ? exitWith(process, 'yes') : exitWith(process, 'no', 1);
}
