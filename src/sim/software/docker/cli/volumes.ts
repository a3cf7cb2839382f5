// docker volume.
import { CliError } from '../../system/command.ts';
import { call, forEachName, labelsOf, lastValue, query } from './client.ts';
import type { CliCommand } from './client.ts';
import { notSimulated } from './not-simulated.ts';
import { filterBy, formatLabels, hasLabel, hasName, isTrue, printRows } from './tables.ts';

export const createVolume: CliCommand = (line, process) => {
  const driver = lastValue(line, 'driver') ?? 'local';
  if (driver !== 'local') throw new CliError(notSimulated(`--driver ${driver}`));
  const name = line.words[0] ?? lastValue(line, 'name') ?? '';
  process.emit(`${call(process, { call: 'create-volume', name, labels: labelsOf(line) })}\n`);
};

export const listVolumes: CliCommand = (line, process) => {
  const volumes = filterBy(line, query(process, { call: 'list-volumes' }), {
    name: hasName,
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
  printRows(line, process, titles, 'Driver Name', rows);
};

export const removeVolumes = forEachName((name, { flags }, process) =>
  call(process, { call: 'remove-volume', name, force: flags.has('force') }),
);
