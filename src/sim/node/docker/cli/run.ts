// docker run: pulls the image if it is missing, then creates the container, starts it and attaches to it.
import { fullName, parseImage, shortName } from '../../../../catalog/images/reference.ts';
import { EXIT_CODE_DOCKER_ERROR } from '../../../../shell/programs/docker-line.ts';
import type { DockerLine } from '../../../../shell/programs/docker-line.ts';
import type { ContainerSpec, PortBinding, VolumeBinding } from '../../../wire/docker.ts';
import { absolute } from '../../shell/files.ts';
import type { ProgramProcess } from '../../shell/process.ts';
import { CliError, attachOptions, call, lastValue, relay, variablesOf } from './client.ts';
import type { CliCommand } from './client.ts';
import { startContainer } from './containers.ts';

const PORT_MAX = 65_535;
const MEMORY_MIN_BYTES = 6 * 1024 * 1024;

function parsePort(text: string): PortBinding {
  const [, hostIp = '0.0.0.0', host = '0', container] = /^(?:(\d+(?:\.\d+){3}):)?(?:(\d+)?:)?(\d+)(?:\/tcp)?$/.exec(text) ?? [];
  const [hostPort, containerPort] = [Number(host), Number(container)];
  if (containerPort >= 1 && containerPort <= PORT_MAX && hostPort <= PORT_MAX) return { hostIp, hostPort, containerPort };
  throw new CliError(`invalid port "${text}": use HOST_PORT:CONTAINER_PORT with TCP ports, such as 8080:80`);
}

/** Parses a `-v` value. A container path without a source creates a volume named after that path. */
function parseVolume(text: string, { folder, nowUs }: ProgramProcess): VolumeBinding {
  const parts = text.split(':');
  const [source = '', target = '', options = ''] = parts.length === 1 ? [`${nowUs}${text.replaceAll(/\W/g, '-')}`, text] : parts;
  const isPath = /^[./]/.test(source);
  if (!target.startsWith('/') || absolute(target, '/') === '/' || parts.length > 3 || !(isPath || /^\w[\w.-]*$/.test(source)))
    throw new CliError(`invalid volume specification "${text}": use /PATH, ./PATH or a volume name, then :/PATH_IN_CONTAINER`);
  return { source: isPath ? absolute(source, folder) : source, target: absolute(target, '/'), readOnly: options.split(',').includes('ro') };
}

function parseMemory(text = '0'): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([kmg]?)i?b?$/i.exec(text) ?? [];
  if (amount === undefined) throw new CliError(`invalid argument "${text}" for "-m, --memory" flag: use a size such as 100m or 1g`);
  const bytes = Math.floor(Number(amount) * 1024 ** (unit === '' ? 0 : 1 + 'kmg'.indexOf(unit.toLowerCase())));
  if (bytes > 0 && bytes < MEMORY_MIN_BYTES) throw new CliError('Error response from daemon: Minimum memory limit allowed is 6MB');
  return bytes;
}

function parseCpus(text: string | undefined, process: ProgramProcess): number {
  if (text === undefined) return 0;
  if (!/^\d*\.?\d+$/.test(text)) throw new CliError(`invalid argument "${text}" for "--cpus" flag: use a number such as 0.5`);
  const [cpus, { cores }] = [Number(text), process.machine];
  if (cpus > cores || (cpus > 0 && cpus < 0.01))
    throw new CliError(
      `Error response from daemon: range of CPUs is from 0.01 to ${cores.toFixed(2)}, as there are only ${cores} CPUs available`,
    );
  return Math.round(cpus * 1000);
}

function specOf(line: DockerLine, process: ProgramProcess): ContainerSpec {
  const { flags, words } = line;
  const [image = '', ...args] = words;
  const text = (name: string): string => lastValue(line, name) ?? '';
  const network = text('network') || text('net') || 'bridge';
  if (network !== 'bridge' && network !== 'host') throw new CliError(`Wheelhouse simulates the networks bridge and host, not ${network}`);
  const reference = parseImage(image);
  if (typeof reference === 'string') throw new CliError(reference);
  return {
    image,
    args,
    name: text('name'),
    entrypoint: text('entrypoint'),
    env: variablesOf(line, 'env', process),
    ports: (flags.get('publish') ?? []).map(parsePort),
    volumes: (flags.get('volume') ?? []).map((volume) => parseVolume(volume, process)),
    workingDir: text('workdir') && absolute(text('workdir'), '/'),
    user: text('user'),
    hostname: text('hostname'),
    hostNetwork: network === 'host',
    autoRemove: flags.has('rm'),
    stdin: flags.has('interactive'),
    tty: flags.has('tty'),
    memoryLimitBytes: parseMemory(lastValue(line, 'memory')),
    cpuLimitMilli: parseCpus(lastValue(line, 'cpus'), process),
  };
}

/** Returns the new container's id. */
function create(spec: ContainerSpec, process: ProgramProcess): string {
  try {
    return call(process, { call: 'create', spec });
  } catch (error) {
    if (!(error instanceof CliError && error.message.includes('No such image'))) throw error;
  }
  process.emit(`Unable to find image '${shortName(fullName(spec.image))}' locally\n`, 'err');
  process.emit(call(process, { call: 'pull', image: spec.image }), 'err');
  return call(process, { call: 'create', spec });
}

export const run: CliCommand = (line, process) => {
  const isDetached = line.flags.has('detach');
  try {
    const spec = specOf(line, process);
    const id = create(spec, process);
    if (isDetached) process.emit(`${id}\n`);
    startContainer(process, id, isDetached ? undefined : attachOptions(process, spec.stdin));
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`docker: ${error.message}`, error.exitCode === 1 ? EXIT_CODE_DOCKER_ERROR : error.exitCode);
  }
  return isDetached ? 0 : relay(process);
};
