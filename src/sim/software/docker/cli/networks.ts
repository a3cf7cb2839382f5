// docker network.
import { containsAddress, rangeOf } from '../../../net/addresses.ts';
import { MACHINE_DNS } from '../../../node/etc-files.ts';
import { CliError, call, forEachWord, labelsOf, lastValue, query } from './client.ts';
import type { CliCommand } from './client.ts';
import { ADVICE, notSimulated } from './not-simulated.ts';
import { filterBy, formatLabels, hasLabel, idOf, isTrue, matchesName, printRows } from './tables.ts';
import { parseAddressFlag } from './values.ts';

function checkSubnet(subnet: string): void {
  if (subnet.includes(':')) throw new CliError(notSimulated('IPv6'));
  if (!rangeOf(subnet)) throw new CliError(`invalid subnet: invalid CIDR address: ${subnet}`);
  if (containsAddress(subnet, MACHINE_DNS) || containsAddress(`${MACHINE_DNS}/16`, subnet.replace(/\/.*/, '')))
    throw new CliError(notSimulated(`--subnet ${subnet}`, ADVICE.subnet));
}

export const createNetwork: CliCommand = (line, process) => {
  const [driver = 'bridge', subnet = ''] = [lastValue(line, 'driver'), lastValue(line, 'subnet')];
  if (driver !== 'bridge') throw new CliError(notSimulated(`--driver ${driver}`, ADVICE.bridge));
  if (subnet !== '') checkSubnet(subnet);
  const gateway = parseAddressFlag(line, 'gateway');
  if (gateway !== '' && (subnet === '' || !containsAddress(subnet, gateway)))
    throw new CliError(`no matching subnet for gateway ${gateway}`);
  const [isInternal, isAttachable] = [line.flags.has('internal'), line.flags.has('attachable')];
  const network = { name: line.words[0] ?? '', subnet, gateway, isInternal, isAttachable, labels: labelsOf(line) };
  process.emit(`${call(process, { call: 'create-network', network })}\n`);
  return 0;
};

export const listNetworks: CliCommand = (line, process) => {
  const networks = filterBy(line, query(process, { call: 'list-networks' }), {
    name: ({ name }, value) => matchesName(name, value),
    id: ({ inspect: { Id } }, value) => Id.startsWith(value),
    driver: ({ inspect: { Driver } }, value) => Driver === value,
    scope: (_, value) => value === 'local',
    type: ({ isBuiltIn }, value) => value === (isBuiltIn ? 'builtin' : 'custom'),
    dangling: ({ isUsed, isBuiltIn }, value) => (isUsed || isBuiltIn) !== isTrue(value),
    label: hasLabel,
  });
  const rows = networks.map(({ name, labels, inspect: { Id, Driver, Internal } }) => ({
    ID: idOf(line, Id),
    Name: name,
    Driver,
    Scope: 'local',
    Internal: String(Internal),
    Labels: formatLabels(labels),
  }));
  const titles = { ID: 'NETWORK ID', Name: 'NAME', Driver: 'DRIVER', Scope: 'SCOPE', Internal: 'INTERNAL', Labels: 'LABELS' };
  return printRows(line, process, titles, 'ID Name Driver Scope', rows);
};

export const connect: CliCommand = (line, process) => {
  const [network = '', container = ''] = line.words;
  const endpoint = { network, aliases: line.flags.get('alias') ?? [], fixedIp: parseAddressFlag(line, 'ip') };
  call(process, { call: 'connect', container, endpoint });
  return 0;
};

export const disconnect: CliCommand = ({ words: [network = '', container = ''] }, process) => {
  call(process, { call: 'disconnect', container, network });
  return 0;
};

export const removeNetworks: CliCommand = (line, process) =>
  forEachWord(line, process, (name) => {
    call(process, { call: 'remove-network', name, force: line.flags.has('force') });
    process.emit(`${name}\n`);
  });
