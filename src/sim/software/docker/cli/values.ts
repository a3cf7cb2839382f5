// Parses the values of flags: ports, addresses, sizes, CPUs and restart policies.
import { DOES_NOT_SIMULATE, HAS_NO_EFFECT } from '#lib/kubernetes/messages/phrases.ts';
import type { DockerLine } from '#lib/shell/programs/docker-line.ts';
import { isAddress } from '#sim/net/names.ts';
import type { PortBinding, RestartPolicy } from '#sim/wire/docker.ts';
import type { ProgramProcess } from '#sim/linux/process.ts';
import { CliError } from '../../system/command.ts';
import { fromDaemon, invalidFlag, lastValue } from './client.ts';
import { notSimulated } from './not-simulated.ts';

const PORT_MAX = 65_535;
const RANGE_MAX = 200;
const MEMORY_MIN_BYTES = 6 * 1024 * 1024;

/** Expands `80` or `8000-8002`. Returns no ports if the range is invalid. */
function portRange(text: string): readonly number[] {
  const [first = 0, last = first] = text.split('-').map(Number);
  if (last - first >= RANGE_MAX) throw new CliError(notSimulated(text, `Use at most ${RANGE_MAX} ports in a range.`));
  return last <= PORT_MAX ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [];
}

export function parsePorts(given: string): readonly PortBinding[] {
  if (given.endsWith('/sctp')) throw new CliError(notSimulated(given, 'Publish TCP or UDP ports.'));
  const [, ipv6, text = given, udp] = /^(?:\[([\da-f:]+)\]:)?(.*?)(\/udp)?$/is.exec(given) ?? [];
  const pattern = /^(?:(\d+(?:\.\d+){3}):)?(?:(\d+(?:-\d+)?)?:)?(\d+(?:-\d+)?)(?:\/tcp)?$/;
  const [, hostIp = ipv6 ?? '0.0.0.0', host, container] = pattern.exec(text) ?? [];
  const inner = container === undefined ? [] : portRange(container);
  const outer = host === undefined ? inner.map(() => 0) : portRange(host);
  if (inner.length === 1 && outer.length > 1) throw new CliError(notSimulated(given, 'Give one port of the host, or leave it out.'));
  if (inner.length > 0 && !inner.includes(0) && outer.length === inner.length)
    return inner.map((containerPort, i) => ({ hostIp, hostPort: outer[i] ?? 0, containerPort, ...(udp && { isUdp: true }) }));
  throw new CliError(`invalid port "${given}": use HOST_PORT:CONTAINER_PORT with TCP ports, such as 8080:80`);
}

/** Returns '' if the flag is not given. */
export function parseAddressFlag(line: DockerLine, flag: string): string {
  const text = lastValue(line, flag) ?? '';
  if (text !== '' && !isAddress(text)) throw invalidFlag(text, `--${flag}`, 'invalid IP address');
  return text;
}

export function parseSize(text: string, flag: string): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([kmg]?)i?b?$/i.exec(text) ?? [];
  if (amount === undefined) throw invalidFlag(text, flag, 'use a size such as 100m or 1g');
  return Math.floor(Number(amount) * 1024 ** (unit === '' ? 0 : 1 + 'kmg'.indexOf(unit.toLowerCase())));
}

export function parseMemory(text = '0'): number {
  const bytes = parseSize(text, '-m, --memory');
  if (bytes > 0 && bytes < MEMORY_MIN_BYTES) throw fromDaemon('Minimum memory limit allowed is 6MB');
  return bytes;
}

export const parseMemorySwap = (text = '0'): number => (text === '-1' ? -1 : parseSize(text, '--memory-swap'));

/** Reports the flags that would let a container use swap, which the nodes do not have. */
export function warnOfSwap(line: DockerLine, process: ProgramProcess): void {
  const total = parseMemorySwap(lastValue(line, 'memory-swap'));
  if (line.flags.has('memory-swappiness') || (total !== 0 && total !== parseMemory(lastValue(line, 'memory'))))
    process.emit(`${DOES_NOT_SIMULATE} swap, so it ${HAS_NO_EFFECT} here.\n`, 'err');
}

export function parseCpus(text: string | undefined, process: ProgramProcess): number {
  if (text === undefined) return 0;
  if (!/^\d*\.?\d+$/.test(text)) throw invalidFlag(text, '--cpus', 'use a number such as 0.5');
  const [cpus, { cores }] = [Number(text), process.machine];
  if (cpus > cores || (cpus > 0 && cpus < 0.01))
    throw fromDaemon(`range of CPUs is from 0.01 to ${cores.toFixed(2)}, as there are only ${cores} CPUs available`);
  return Math.round(cpus * 1000);
}

export function parseSeconds(text: string, flag: string): number {
  if (!/^\d{1,6}$/.test(text)) throw invalidFlag(text, flag, 'use a number of seconds');
  return Number(text);
}

const POLICIES = ['no', 'always', 'on-failure', 'unless-stopped'] as const;

export function parseRestart(text = 'no'): RestartPolicy {
  const [given, count] = text.split(':');
  const name = POLICIES.find((each) => each === given);
  if (!name)
    throw new CliError(`invalid restart policy: unknown policy '${given}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`);
  if (count !== undefined && !/^\d+$/.test(count))
    throw new CliError('invalid restart policy format: maximum retry count must be an integer');
  if (count !== undefined && name !== 'on-failure')
    throw new CliError("invalid restart policy: maximum retry count can only be used with 'on-failure'");
  return { name, maxRetries: Number(count ?? 0) };
}
