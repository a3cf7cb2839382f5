// docker volume.
import { CliError, call, forEachWord, labelsOf, lastValue, query } from './client.ts';
import type { CliCommand } from './client.ts';
import { notSimulated } from './not-simulated.ts';
import { filterBy, formatLabels, hasLabel, isTrue, matchesName, printRows } from './tables.ts';

export const createVolume: CliCommand = (line, process) => {
  const driver = lastValue(line, 'driver') ?? 'local';
  if (driver !== 'local') throw new CliError(notSimulated(`--driver ${driver}`));
  const name = line.words[0] ?? lastValue(line, 'name') ?? '';
  process.emit(`${call(process, { call: 'create-volume', name, labels: labelsOf(line) })}\n`);
  return 0;
};

export const listVolumes: CliCommand = (line, process) => {
  const volumes = filterBy(line, query(process, { call: 'list-volumes' }), {
    name: ({ name }, value) => matchesName(name, value),
    dangling: ({ isUsed }, value) => isUsed !== isTrue(value),
    driver: (_, value) => value === 'local',
    label: hasLabel,
  });
  const rows = volumes.map(({ name, labels, inspect: { Mountpoint } }) => ({
    Driver: 'local',
    Name: name,
    Scope: 'local',
    Mountpoint,
    Labels: formatLabels(labels),
  }));
  const titles = { Driver: 'DRIVER', Name: 'VOLUME NAME', Scope: 'SCOPE', Mountpoint: 'MOUNTPOINT', Labels: 'LABELS' };
  return printRows(line, process, titles, 'Driver Name', rows);
};

export const removeVolumes: CliCommand = (line, process) =>
  forEachWord(line, process, (name) => {
    call(process, { call: 'remove-volume', name, force: line.flags.has('force') });
    process.emit(`${name}\n`);
  });
