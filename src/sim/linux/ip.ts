// The `ip` command. Prints the devices and routes of the network namespace that is passed in.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { containsAddress, formatAddress, rangeOf } from '../net/addresses.ts';
import { isAddress } from '../net/names.ts';

export interface NetworkDevice {
  readonly index: number;
  readonly name: string;
  readonly kind: 'loopback' | 'ether' | 'ipip';
  readonly mtu: number;
  readonly mac: string;
  /** With prefix length: `10.244.1.5/24`. */
  readonly address?: string;
  /** Printed after `@`: the other end of a veth pair. */
  readonly link?: string;
  /** The bridge that it is plugged into. */
  readonly master?: string;
}

export interface NetworkRoute {
  /** `default`, a CIDR or one address. */
  readonly destination: string;
  readonly via?: string;
  /** Absent for a blackhole. */
  readonly device?: string;
  readonly protocol?: 'kernel' | 'bird';
  readonly source?: string;
  readonly isOnLink?: boolean;
}

export interface NetworkNamespace {
  readonly devices: readonly NetworkDevice[];
  readonly routes: readonly NetworkRoute[];
}

/** `text` goes to stderr unless the exit code is 0. */
export interface IpOutput {
  readonly text: string;
  readonly exitCode: number;
}

const SUPPORTED = `ip: ${SIMULATES} only "ip addr", "ip link", "ip route" and "ip route get ADDRESS", which change nothing`;
const FLAGS = { loopback: 'LOOPBACK,UP,LOWER_UP', ether: 'BROADCAST,MULTICAST,UP,LOWER_UP', ipip: 'NOARP,UP,LOWER_UP' };
const BROADCAST = { loopback: '00:00:00:00:00:00', ether: 'ff:ff:ff:ff:ff:ff', ipip: '0.0.0.0' };

const print = (lines: readonly string[]): IpOutput => ({ text: lines.map((line) => `${line}\n`).join(''), exitCode: 0 });
const fail = (text: string): IpOutput => ({ text: `${text}\n`, exitCode: 1 });
/** `ip` accepts any prefix of a keyword. */
const abbreviates = (word: string, ...keywords: readonly string[]): boolean =>
  word !== '' && keywords.some((each) => each.startsWith(word));

/** `isBusybox` selects busybox's output, which omits a few fields of iproute2's. */
export function runIp(args: readonly string[], namespace: NetworkNamespace, isBusybox: boolean): IpOutput {
  const [object = '', verb = 'show', ...rest] = args.filter((word) => !word.startsWith('-'));
  const isShow = abbreviates(verb, 'show', 'list');
  if (abbreviates(object, 'route')) {
    if (abbreviates(verb, 'get')) return printRouteTo(rest[0] ?? '', namespace);
    const routes = namespace.routes.filter(({ destination, device }) => rest.length === 0 || [destination, device].includes(rest.at(-1)));
    return isShow ? print(routes.map((route) => formatRoute(route, isBusybox))) : fail(SUPPORTED);
  }
  if (!isShow || !abbreviates(object, 'address', 'link')) return fail(SUPPORTED);
  const wanted = rest.at(-1);
  const devices = namespace.devices.filter(({ name, master }) => wanted === undefined || wanted === (rest[0] === 'master' ? master : name));
  if (devices.length === 0) return fail(isBusybox ? `ip: can't find device '${wanted}'` : `Device "${wanted}" does not exist.`);
  const hasAddresses = abbreviates(object, 'address');
  if (args.some((word) => /^--?br(?:ief)?$/.test(word))) return print(devices.map((device) => formatBrief(device, hasAddresses)));
  return print(devices.flatMap((device) => [...formatLink(device, isBusybox), ...(hasAddresses ? formatInet(device) : [])]));
}

const fullName = ({ name, link }: NetworkDevice): string => (link === undefined ? name : `${name}@${link}`);
const stateOf = ({ kind }: NetworkDevice): string => (kind === 'ether' ? 'UP' : 'UNKNOWN');

function formatBrief(device: NetworkDevice, hasAddress: boolean): string {
  return `${fullName(device).padEnd(16)} ${stateOf(device).padEnd(14)} ${hasAddress ? (device.address ?? '') : device.mac}`;
}

function formatLink(device: NetworkDevice, isBusybox: boolean): readonly string[] {
  const { index, kind, mtu, mac, master } = device;
  const state = isBusybox ? '' : ` state ${stateOf(device)} group default`;
  return [
    `${index}: ${fullName(device)}: <${FLAGS[kind]}> mtu ${mtu} qdisc noqueue${master ? ` master ${master}` : ''}${state} qlen 1000`,
    `    link/${kind} ${mac} brd ${BROADCAST[kind]}`,
  ];
}

function formatInet({ name, kind, address }: NetworkDevice): readonly string[] {
  if (address === undefined) return [];
  const range = kind === 'ether' ? rangeOf(address) : undefined;
  const broadcast = range ? ` brd ${formatAddress(range.last + 1)}` : '';
  return [
    `    inet ${address}${broadcast} scope ${kind === 'loopback' ? 'host' : 'global'} ${name}`,
    '       valid_lft forever preferred_lft forever',
  ];
}

export function formatRoute({ destination, via, device, protocol, source, isOnLink }: NetworkRoute, isBusybox = false): string {
  return [
    device === undefined ? `blackhole ${destination}` : destination,
    via && `via ${via}`,
    device && `dev ${device}`,
    protocol && !isBusybox && `proto ${protocol}`,
    device && !via && 'scope link',
    source && `${isBusybox ? ' ' : ''}src ${source}`,
    isOnLink && 'onlink',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Returns the route with the longest prefix that contains the address. */
export function findRoute({ routes }: NetworkNamespace, address: string): NetworkRoute | undefined {
  const lengthOf = ({ destination }: NetworkRoute): number => (destination === 'default' ? 0 : Number(destination.split('/')[1] ?? 32));
  return routes
    .filter(({ destination }) => destination === 'default' || containsAddress(destination, address))
    .sort((a, b) => lengthOf(b) - lengthOf(a))[0];
}

function printRouteTo(address: string, namespace: NetworkNamespace): IpOutput {
  if (!isAddress(address)) return fail(`Error: any valid prefix is expected rather than "${address}".`);
  const addressOf = (device: NetworkDevice | undefined): string | undefined => device?.address?.split('/')[0];
  if (address.startsWith('127.') || namespace.devices.some((each) => addressOf(each) === address))
    return print([`local ${address} dev lo src ${address}`]);
  const { via, device } = findRoute(namespace, address) ?? {};
  if (device === undefined) return fail('RTNETLINK answers: Invalid argument');
  const named = (name: string): NetworkDevice | undefined => namespace.devices.find((each) => each.name === name);
  return print([`${address}${via ? ` via ${via}` : ''} dev ${device} src ${addressOf(named(device)) ?? addressOf(named('eth0'))}`]);
}
