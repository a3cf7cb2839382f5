// Rules for IP addresses and ranges. A text has at most one flaw that matters, and each use of it has a table from flaws to messages.
import type { Check } from './engine.ts';
import { asFunction, warningsOf } from './engine.ts';
import type { Path } from './field.ts';
import { formatCidr, formatIp, isIpv4, parseCidr, parseIp } from './ip-address.ts';
import { format, wasInList, when } from './rules.ts';

export * from './ip-address.ts';

type Flaw = 'syntax' | 'zeros' | 'mapped' | 'hostBits' | 'spelling';

interface Reading {
  /** The flaws of the text, from the most to the least serious. */
  readonly flaws: readonly Flaw[];
  readonly canonical: string;
  /** For a range, the range of its address alone. */
  readonly single?: string;
}

type Wording = Partial<Record<Flaw, string | ((text: string, reading: Reading) => string)>>;

const unreadable: Reading = { flaws: ['syntax'], canonical: '' };
const present = (flaws: Partial<Record<Flaw, boolean>>): Flaw[] => (Object.keys(flaws) as Flaw[]).filter((flaw) => flaws[flaw]);

function readIp(text: string): Reading {
  const ip = parseIp(text);
  if (ip === undefined) return unreadable;
  if (isIpv4(ip) && !ip.leadingZeros && !ip.mapped) return { flaws: [], canonical: text };
  const canonical = formatIp(ip);
  return { canonical, flaws: present({ zeros: ip.leadingZeros, mapped: ip.mapped, spelling: text !== canonical }) };
}

function readCidr(text: string): Reading {
  const range = parseCidr(text);
  if (range === undefined) return unreadable;
  const { ip, network, prefixZeros } = range;
  const canonical = formatCidr(range);
  const address = formatIp(ip);
  const hostBits = address !== formatIp(network);
  const flaws = present({ zeros: ip.leadingZeros || prefixZeros, mapped: ip.mapped, hostBits, spelling: text !== canonical });
  return { canonical, flaws, single: `${address}/${ip.bytes.length * 8}` };
}

/** Returns a format that gives the message for the most serious flaw that `wording` knows. */
function checker(read: (text: string) => Reading, wording: Wording): (text: string) => readonly string[] {
  return (text) => {
    const reading = read(text);
    const flaw = reading.flaws.find((each) => each in wording);
    const message = flaw && wording[flaw];
    return message === undefined ? [] : [typeof message === 'string' ? message : message(text, reading)];
  };
}

const ipErrors: Wording = {
  syntax: 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
  zeros: 'must not have leading 0s',
  mapped: 'must not be an IPv4-mapped IPv6 address',
};
const cidrErrors: Wording = {
  syntax: 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)',
  zeros: 'must not have leading 0s in IP or prefix length',
  mapped: 'must not have an IPv4-mapped IPv6 address',
  hostBits: 'must not have bits set beyond the prefix length',
};
const canonicalOnly: Wording = { spelling: (_, { canonical }) => `must be in canonical form ("${canonical}")` };

/** Older fields accept any spelling of an IPv6 address. */
export const legacyIp: Check<string> = format(checker(readIp, ipErrors));
export const legacyCidr: Check<string> = format(checker(readCidr, cidrErrors));
/** An address in a list, where a stored one is accepted whatever it is. */
export const keptOrLegacyIp: Check<string> = when((text, at) => !wasInList(text, at), legacyIp);
export const canonicalIp: Check<string> = format(checker(readIp, { ...ipErrors, ...canonicalOnly }));
export const canonicalCidr: Check<string> = format(checker(readCidr, { ...cidrErrors, ...canonicalOnly }));

function advice(noun: string, ipv6Noun: string): Wording {
  const nonStandard: Wording['zeros'] = (text, { canonical }) => `non-standard ${noun} "${text}" is invalid: use "${canonical}"`;
  return {
    zeros: nonStandard,
    mapped: nonStandard,
    spelling: (text, { canonical, flaws }) =>
      flaws.includes('hostBits') ? '' : `${ipv6Noun} "${text}" should be in RFC 5952 canonical format ("${canonical}")`,
  };
}

const ambiguity: Wording = {
  hostBits: (text, { canonical, single }) => `CIDR value "${text}" is ambiguous in this context (should be "${canonical}" or "${single}"?)`,
};

function warnings(...formats: readonly ((text: string) => readonly string[])[]): Check<string> {
  return (text, at) => {
    for (const each of formats) for (const message of each(text)) if (message !== '') at.findings.warnings.push(at.path.warning(message));
  };
}

export const ipAdvice = warnings(checker(readIp, advice('IP address', 'IPv6 address')));
export const cidrAdvice = warnings(checker(readCidr, ambiguity), checker(readCidr, advice('CIDR value', 'IPv6 CIDR value')));

/** The addresses that an endpoint may not have. The patterns match canonical text. */
const reservedRanges: readonly (readonly [RegExp, (text: string) => string])[] = [
  [/^(0\.0\.0\.0|::)$/, (text) => `may not be unspecified (${text})`],
  [/^(127\.|::1$)/, () => 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  [/^(169\.254\.|fe[89ab].:)/, () => 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  [/^(224\.0\.0\.|ff.2:)/, () => 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
];

export const endpointIp: Check<string> = format((text) => {
  const reading = readIp(text);
  if (reading === unreadable) return ['must be a valid IP address'];
  return reservedRanges.filter(([range]) => range.test(reading.canonical)).map(([, message]) => message(text));
});

export const validateIp = asFunction<string>(canonicalIp);
export const ipWarnings = (text: string, path: Path): readonly string[] => warningsOf(ipAdvice, text, { path });
export const cidrWarnings = (text: string, path: Path): readonly string[] => warningsOf(cidrAdvice, text, { path });
