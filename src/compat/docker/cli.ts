// The docker command before version 4.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { fullName } from '#lib/catalog/images/reference.ts';
import { readDockerLine, type DockerLine } from '#lib/shell/programs/docker-line.ts';
import { build, findDockerfile, readContext, withoutIgnored } from '#sim/software/docker/cli/build.ts';
import { lastValue, valuesOf } from '#sim/software/docker/cli/client.ts';
import { removeContainers } from '#sim/software/docker/cli/containers.ts';
import { COMMANDS, print } from '#sim/software/docker/cli/docker.ts';
import { explainRefusal } from '#sim/software/docker/cli/help.ts';
import { inspectAmong, portLines, ps } from '#sim/software/docker/cli/listings.ts';
import { parseVolume } from '#sim/software/docker/cli/mounts.ts';
import { basicSpecOf, run } from '#sim/software/docker/cli/run.ts';
import { shortVersion } from '#sim/software/docker/cli/system.ts';
import { filterBy, hasId, type Filters } from '#sim/software/docker/cli/tables.ts';
import type { ProgramProcess } from '#sim/linux/process.ts';
import { CliError, exitCodeOf } from '#sim/software/system/command.ts';
import type { BuildSpec, ContainerDetails, ContainerSpec, VolumeBinding } from '#sim/wire/docker.ts';
import { patternWithoutSets } from './path-pattern.ts';
import { FIRST_SYNTAX } from './syntax.ts';

/** Any mode is accepted, and the client names an anonymous volume. */
function readVolume(text: string, process: ProgramProcess): VolumeBinding {
  const parts = text.split(':');
  const { source, target } = parseVolume(parts.length === 3 ? parts.slice(0, 2).join(':') : text, process);
  const readOnly = parts[2]?.split(',').includes('ro') ?? false;
  return { source: source || `${process.nowUs}${text.replaceAll(/\W/g, '-')}`, target, readOnly };
}

function readSpec(line: DockerLine, process: ProgramProcess): ContainerSpec {
  const network = lastValue(line, 'network') || lastValue(line, 'net') || 'bridge';
  if (network !== 'bridge' && network !== 'host') throw new CliError(`${SIMULATES} the networks bridge and host, not ${network}`);
  const invalid = line.flags.get('publish')?.find((text) => !/^[\d.:]+(?:\/tcp)?$/.test(text));
  if (invalid !== undefined) throw new CliError(`invalid port "${invalid}": use HOST_PORT:CONTAINER_PORT with TCP ports, such as 8080:80`);
  return { ...basicSpecOf(line, process), volumes: valuesOf(line, 'volume').map((text) => readVolume(text, process)) };
}

function readSources(line: DockerLine, process: ProgramProcess): Pick<BuildSpec, 'dockerfile' | 'context'> {
  const [path = ''] = line.words;
  const context = withoutIgnored(readContext(path, process), undefined, patternWithoutSets);
  const found = findDockerfile(path, lastValue(line, 'file'), process);
  return { dockerfile: process.files.contentOf(found, process.nowUs) ?? '', context };
}

const FIRST_FILTERS: Filters<ContainerDetails> = {
  name: ({ name }, value) => name.includes(value),
  id: hasId,
  status: ({ status }, value) => status === value,
  ancestor: ({ image }, value) => fullName(image) === fullName(value),
};

function selectContainers(line: DockerLine, all: readonly ContainerDetails[]): readonly ContainerDetails[] {
  const unknown = line.flags.get('filter')?.find((filter) => !/^(?:name|id|status|ancestor)=/.test(filter));
  if (unknown !== undefined) throw new CliError(`invalid filter '${unknown}': ${SIMULATES} name=, id=, status= and ancestor=`);
  return filterBy(line, all, FIRST_FILTERS);
}

const OLDER_COMMANDS: typeof COMMANDS = {
  ...COMMANDS,
  build: (line, process) => build(line, process, readSources),
  // As a source, `-` is the name of a file.
  cp: (line, process) => COMMANDS.cp(line.words[0] === '-' ? { ...line, words: line.words.with(0, './-') } : line, process),
  // `*` is no wildcard, so it matches as little as a space does.
  images: (line, process) => COMMANDS.images({ ...line, words: line.words.map((word) => word.replaceAll('*', ' ')) }, process),
  inspect(line, process) {
    const type = lastValue(line, 'type');
    return inspectAmong(type === 'container' || type === 'image' ? [type] : ['container', 'image'], line, process);
  },
  // A port that is not published is no failure.
  port({ words: [name = '', wanted] }, process) {
    for (const text of portLines(name, wanted, process)) process.emit(text);
  },
  ps: (line, process) => ps(line, process, selectContainers),
  // A missing container is a failure even with --force.
  rm: removeContainers,
  run: (line, process) => run(line, process, readSpec),
  version: shortVersion,
};

const IGNORED_FLAGS = new Set(['platform', 'progress']);

export function docker(args: readonly string[], process: ProgramProcess): number {
  const line = readDockerLine(args, FIRST_SYNTAX);
  if ('refusal' in line) return print(explainRefusal(line, FIRST_SYNTAX), process);
  const flags = new Map([...line.flags].filter(([name]) => !IGNORED_FLAGS.has(name)));
  return exitCodeOf(process, () => OLDER_COMMANDS[line.command]({ ...line, flags }, process));
}
