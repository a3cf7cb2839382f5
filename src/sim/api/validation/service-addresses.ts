// The rules for a Service's cluster IPs and IP families.
import type { ServiceSpec } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { validate } from './engine.ts';
import { isIpv4, parseIp } from './ip-address.ts';
import { keptOrLegacyIp } from './ip.ts';
import { collect } from './metadata.ts';
import { cases, each, invalid, isEmpty, must, oneOf, optional, reportAt, required, unique, when } from './rules.ts';

type Texts = readonly string[];

export const isHeadless = ({ clusterIPs }: ServiceSpec): boolean => clusterIPs?.length === 1 && clusterIPs[0] === 'None';

/** Text that is no address counts as IPv4. */
export function familyOf(address: string): string {
  const ip = parseIp(address);
  return ip && !isIpv4(ip) ? 'IPv6' : 'IPv4';
}

const wellFormed: Rules<Texts> = [
  must((list) => list[0] !== 'None' || list.length === 1, "'None' must be the first and only value"),
  each(when((text, { index }) => index > 0 || text !== 'None', keptOrLegacyIp)),
];

const ofItsFamily: Check<string, unknown, ServiceSpec> = must(
  (text, { parent, index }) =>
    isHeadless(parent) || !['IPv4', 'IPv6'].some((family) => family === parent.ipFamilies?.[index] && family !== familyOf(text)),
  (_, { parent, index }) => `expected an ${parent.ipFamilies?.[index]} value as indicated by \`ipFamilies[${index}]\``,
);

export const addresses: Rules<ServiceSpec> = [
  cases(({ clusterIP }) => !clusterIP, {
    true: { clusterIPs: optional(invalid('must be empty when `clusterIP` is not specified')) },
    false: { clusterIPs: required(must((list, { parent }) => list[0] === parent.clusterIP, 'first value must match `clusterIP`')) },
  }),
  {
    ipFamilies: each(oneOf(['IPv4', 'IPv6']), unique()),
    ipFamilyPolicy: oneOf(['PreferDualStack', 'RequireDualStack', 'SingleStack']),
    clusterIPs: [
      wellFormed,
      must((list) => list.length <= 2, 'may only hold up to 2 values'),
      when(
        (list, { old }) => collect((errors) => validate(wellFormed, list, errors, { old })).length === 0,
        must((list) => list.length < 2 || new Set(list.map(familyOf)).size > 1, 'may specify no more than one IP for each IP family'),
        each(ofItsFamily),
      ),
    ],
  },
];

export const ONCE = 'may not change once set';

type List = 'clusterIPs' | 'ipFamilies';

/** The first entry of a list is fixed. A second one may come and go with the policy. */
function keepsPrimary(list: List, noun: string): Rules<ServiceSpec> {
  const moved = (test: (next: Texts, old: Texts, spec: ServiceSpec) => boolean, verdict: Rules<ServiceSpec>): Check<ServiceSpec> =>
    when((spec, { old }) => test(spec[list] ?? [], old?.[list] ?? [], spec), verdict);
  const refused = (detail: string, shown: List, index = 0): Check<ServiceSpec> =>
    reportAt(
      [list, index],
      invalid(detail, (spec) => spec[shown]),
    );
  const eachDifference: Check<ServiceSpec> = (spec, at) =>
    spec[list]?.forEach((entry, i) => entry === at.old?.[list]?.[i] || refused(ONCE, list, list === 'clusterIPs' ? i : 0)(spec, at));
  return [
    moved((next, old) => next.length === old.length, eachDifference),
    moved((next, old, spec) => next.length < old.length && isEmpty(spec.clusterIPs), refused(`primary ${noun} can not be unset`, list)),
    moved(
      (next, old) => next.length !== old.length && next.length > 0 && old.length > 0 && next[0] !== old[0],
      refused(ONCE, 'clusterIPs'),
    ),
    moved(
      (next, old, spec) => next.length === 1 && old.length > 1 && spec.ipFamilyPolicy !== 'SingleStack',
      reportAt(
        'ipFamilyPolicy',
        invalid(`must be set to 'SingleStack' when releasing the secondary ${noun}`, (spec) => spec.ipFamilyPolicy),
      ),
    ),
  ];
}

export const addressChanges: Check<ServiceSpec> = when(
  (next, { old }) => next.type !== 'ExternalName' && old?.type !== 'ExternalName',
  when((next, { old = {} }) => !isHeadless(next) || !isHeadless(old), keepsPrimary('clusterIPs', 'clusterIP')),
  when((next, { old = {} }) => !isHeadless(next) && !isHeadless(old), keepsPrimary('ipFamilies', 'ipFamily')),
);
