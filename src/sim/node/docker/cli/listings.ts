// docker ps, images, history, port and inspect, and their --format templates.
import type { JsonObject } from '../../../../base/json.ts';
import { fullName, shortName } from '../../../../catalog/images/reference.ts';
import { alignCells } from '../../../../go/tab-writer.ts';
import { TemplateError, goTemplate } from '../../../../go/template/template.ts';
import type { TemplateFunctions } from '../../../../go/template/functions.ts';
import type { DockerLine } from '../../../../shell/programs/docker-line.ts';
import { formatAge, formatSize } from '../../machine/human-units.ts';
import type { ProgramProcess } from '../../shell/process.ts';
import type { ContainerDetails, ImageDetails } from '../../../wire/docker.ts';
import { CliError, call, forEachWord, lastValue } from './client.ts';
import type { CliCommand } from './client.ts';

const TABLE_STYLE = { minWidth: 10, padding: 3 };
const FUNCTIONS: TemplateFunctions = { json: { least: 1, most: 1, run: ([value]) => JSON.stringify(value ?? null) } };

const containersOf = (process: ProgramProcess): readonly ContainerDetails[] =>
  JSON.parse(call(process, { call: 'list-containers' })) as readonly ContainerDetails[];
const imagesOf = (process: ProgramProcess): readonly ImageDetails[] =>
  JSON.parse(call(process, { call: 'list-images' })) as readonly ImageDetails[];

const findContainer = (all: readonly ContainerDetails[], word: string): ContainerDetails | undefined =>
  all.find(({ name }) => name === word) ?? all.find(({ inspect: { Id } }) => word !== '' && Id.startsWith(word));
const findImage = (all: readonly ImageDetails[], word: string): ImageDetails | undefined =>
  all.find(({ names }) => names.includes(shortName(fullName(word)))) ??
  all.find(({ inspect: { Id } }) => word !== '' && Id.startsWith(`sha256:${word.replace(/^sha256:/, '')}`));

function render(format: string, value: JsonObject): string {
  try {
    return goTemplate(format === 'json' ? '{{json .}}' : format, false, FUNCTIONS)(value);
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`template parsing error: ${error.message}`);
    throw error;
  }
}

type Row = Readonly<Record<string, string>>;

/** Prints rows with `--format`, `--quiet`, or as a table of `columns`. `titles` has the heading of every field. */
function printRows(line: DockerLine, process: ProgramProcess, titles: Row, columns: string, rows: readonly Row[]): number {
  const usual = `table ${columns.replaceAll(/\w+/g, '{{.$&}}').replaceAll(' ', '\t')}`;
  const given = line.flags.has('quiet') ? '{{.ID}}' : lastValue(line, 'format');
  const format = given === undefined || given === 'table' ? usual : given.replaceAll('\\t', '\t').replaceAll('\\n', '\n');
  const [, table] = /^table\s*(.*)$/s.exec(format) ?? [];
  const cells = (row: Row): readonly string[] => render(table ?? '', row).split('\t');
  const lines = table === undefined ? rows.map((row) => render(format, row)) : alignCells([titles, ...rows].map(cells), TABLE_STYLE);
  process.emit(lines.map((text) => `${text}\n`).join(''));
  return 0;
}

const idOf = ({ flags }: DockerLine, id: string): string => (flags.has('no-trunc') ? id : id.replace('sha256:', '').slice(0, 12));
const shorten = ({ flags }: DockerLine, text: string, length: number): string =>
  flags.has('no-trunc') || text.length <= length ? text : `${text.slice(0, length - 1)}…`;
const ageOf = (process: ProgramProcess, unixUs: number): string => (unixUs === 0 ? 'N/A' : formatAge(process, unixUs));

function statusOf({ status, exitCode, changedUnixUs }: ContainerDetails, process: ProgramProcess): string {
  const age = formatAge(process, changedUnixUs);
  return status === 'created' ? 'Created' : status === 'running' ? `Up ${age.replace(/ ago$/, '')}` : `Exited (${exitCode}) ${age}`;
}

function matchesFilters(container: ContainerDetails, filters: readonly string[]): boolean {
  const { name, status, image, inspect: details } = container;
  const tests: Readonly<Record<string, (value: string) => boolean>> = {
    name: (value) => name.includes(value),
    id: (value) => details.Id.startsWith(value),
    status: (value) => status === value,
    ancestor: (value) => fullName(image) === fullName(value),
  };
  const pairs = filters.map((filter) => filter.split('='));
  const unknown = pairs.find(([key = '', value]) => !Object.hasOwn(tests, key) || value === undefined);
  if (unknown) throw new CliError(`invalid filter '${unknown.join('=')}': Wheelhouse simulates name=, id=, status= and ancestor=`);
  return pairs.every(([key = '']) => pairs.some(([other, value = '']) => other === key && tests[key]?.(value)));
}

const CONTAINER_TITLES = {
  ID: 'CONTAINER ID',
  Image: 'IMAGE',
  Command: 'COMMAND',
  RunningFor: 'CREATED',
  Status: 'STATUS',
  State: 'STATE',
  Ports: 'PORTS',
  Names: 'NAMES',
};

export const ps: CliCommand = (line, process) => {
  const { flags } = line;
  const filters = flags.get('filter') ?? [];
  const isAll = flags.has('all') || flags.has('latest') || filters.some((filter) => filter.startsWith('status='));
  const found = containersOf(process).filter((each) => matchesFilters(each, filters) && (isAll || each.status === 'running'));
  const rows = found.slice(0, flags.has('latest') ? 1 : undefined).map((each) => ({
    ID: idOf(line, each.inspect.Id),
    Image: each.image,
    Command: JSON.stringify(shorten(line, each.command, 20)),
    RunningFor: formatAge(process, each.createdUnixUs),
    Status: statusOf(each, process),
    State: each.status,
    Ports: Object.entries(each.ports)
      .flatMap(([inner, bound]) => bound?.map(({ HostIp, HostPort }) => `${HostIp}:${HostPort}->${inner}`) ?? inner)
      .join(', '),
    Names: each.name,
  }));
  return printRows(line, process, CONTAINER_TITLES, 'ID Image Command RunningFor Status Ports Names', rows);
};

export const images: CliCommand = (line, process) => {
  const [wanted] = line.words;
  const rows = imagesOf(process).flatMap(({ names, inspect: { Id }, createdUnixUs, sizeBytes }) =>
    (names.length > 0 ? names : ['<none>:<none>']).map((name) => {
      const [, repository = '', tag = '<none>'] = /^(.*?)(?::([^:/@]*))?(?:@.*)?$/.exec(name) ?? [];
      return {
        Repository: repository,
        Tag: tag,
        ID: idOf(line, Id),
        CreatedSince: ageOf(process, createdUnixUs),
        Size: formatSize(sizeBytes),
      };
    }),
  );
  const shown = rows.filter(
    ({ Repository, Tag }) => wanted === undefined || [Repository, `${Repository}:${Tag}`].includes(shortName(wanted)),
  );
  const titles = { Repository: 'REPOSITORY', Tag: 'TAG', ID: 'IMAGE ID', CreatedSince: 'CREATED', Size: 'SIZE' };
  return printRows(line, process, titles, 'Repository Tag ID CreatedSince Size', shown);
};

export const history: CliCommand = (line, process) => {
  const [name = ''] = line.words;
  const image = findImage(imagesOf(process), name);
  if (!image) throw new CliError(`Error response from daemon: No such image: ${shortName(fullName(name))}`);
  const rows = image.history
    .toReversed()
    .map(({ createdBy, createdUnixUs, sizeBytes }, index) => ({
      ID: index === 0 ? idOf(line, image.inspect.Id) : '<missing>',
      CreatedSince: ageOf(process, createdUnixUs),
      CreatedBy: shorten(line, createdUnixUs === 0 ? `# the files of ${createdBy}` : createdBy.replaceAll(/\s+/g, ' '), 45),
      Size: formatSize(sizeBytes),
    }));
  const titles = { ID: 'IMAGE', CreatedSince: 'CREATED', CreatedBy: 'CREATED BY', Size: 'SIZE' };
  return printRows(line, process, titles, 'ID CreatedSince CreatedBy Size', rows);
};

export const port: CliCommand = ({ words: [name = '', wanted] }, process) => {
  const container = findContainer(containersOf(process), name);
  if (!container) throw new CliError(`Error response from daemon: No such container: ${name}`);
  for (const [inner, bound] of Object.entries(container.ports))
    for (const { HostIp, HostPort } of bound ?? [])
      if (wanted === undefined) process.emit(`${inner} -> ${HostIp}:${HostPort}\n`);
      else if (inner === wanted || inner === `${wanted}/tcp`) process.emit(`${HostIp}:${HostPort}\n`);
  return 0;
};

export const inspect: CliCommand = (line, process) => {
  const [type, format] = [lastValue(line, 'type'), lastValue(line, 'format')];
  const containers = type === 'image' ? [] : containersOf(process);
  const stored = type === 'container' ? [] : imagesOf(process);
  const found: JsonObject[] = [];
  const exitCode = forEachWord(line, process, (word) => {
    const details = (findContainer(containers, word) ?? findImage(stored, word))?.inspect;
    if (!details) throw new CliError(`Error: No such object: ${word}`);
    if (format === undefined) found.push(details);
    else process.emit(`${render(format, details)}\n`);
  });
  if (format === undefined) process.emit(`${JSON.stringify(found, undefined, 4)}\n`);
  return exitCode;
};
