// The state of a DNS lookup: the servers and names left to try, and the results so far.
import { MACHINE_DNS } from '../etc-files.ts';
import type { NameAnswer, NetDial } from '../../wire/network.ts';
import { isAddress } from '../../net/names.ts';
import { candidateNames } from '../../net/resolver.ts';
import type { DnsResult, NetworkSource, Route, Step } from './routes.ts';
import { externalHostHint, siteNamed } from '../../net/sites.ts';

/** The libc resolver's timeout per attempt. It tries each server twice. */
export const ATTEMPT_US = 5_000_000;
const ATTEMPTS = 2;

/** The current server and name come first in their lists. The lookup ends when either list is empty. */
export interface Lookup {
  readonly servers: readonly string[];
  readonly names: readonly string[];
  readonly steps: readonly Step[];
  /** The route of the current query to its server. */
  readonly way: readonly Step[];
  readonly rcode: NameAnswer['rcode'];
  readonly missing: string;
}

/** Returns undefined if there is no name to resolve, or no DNS server is installed and the network plugin resolves it. */
export function beginLookup({ dial, resolver }: NetDial, source: NetworkSource): Lookup | undefined {
  if (!resolver || isAddress(dial.host)) return undefined;
  const servers = dial.server === undefined ? resolver.servers : [dial.server];
  if (servers[0] === source.dns && source.servicesAt(source.dns).length === 0) return undefined;
  return {
    servers: Array.from({ length: ATTEMPTS }, () => servers).flat(),
    names: candidateNames(dial.host, resolver),
    steps: [],
    way: [],
    rcode: 'NXDOMAIN',
    missing: '',
  };
}

/** Answers a query to an external server, which knows no cluster names. Returns undefined for an in-cluster or nonexistent server. */
export function externalDnsAnswer(server: string, name: string, { way, missing }: Route): NameAnswer | undefined {
  const isOutside = server === MACHINE_DNS || (way.to === 'refused' && missing !== '');
  const site = isOutside ? siteNamed(name) : undefined;
  if (site) return { rcode: 'NOERROR', name: site.name, addresses: [site.address], missing: '' };
  return isOutside ? { rcode: 'NXDOMAIN', name, addresses: [], missing: externalHostHint(name) } : undefined;
}

/** Returns the resolved name, or the lookup advanced to its next candidate name. */
export function afterAnswer(lookup: Lookup, { rcode, name, addresses, missing, aliases }: NameAnswer): Lookup | DnsResult {
  const { servers, names, steps, way } = lookup;
  const [server = ''] = servers;
  if (rcode === 'NOERROR') return { name, addresses, aliases, server, steps: [...steps, ...way] };
  const [asked = '', ...left] = names;
  const absent: Step = { code: rcode === 'NXDOMAIN' ? 'nameAbsent' : 'nameFailed', params: { server, name: asked, rcode } };
  // A temporary failure takes precedence over NXDOMAIN.
  const worst = rcode === 'NXDOMAIN' ? lookup.rcode : rcode;
  return { ...lookup, names: left, steps: [...steps, absent], way: [], missing: worst === 'NXDOMAIN' ? missing : '', rcode: worst };
}

/** Advances to the next server after a timeout. */
export function afterTimeout(lookup: Lookup): Lookup {
  const [server = '', ...left] = lookup.servers;
  const silent: Step = { code: 'nameUnanswered', params: { server } };
  return { ...lookup, servers: left, steps: [...lookup.steps, ...lookup.way, silent], way: [] };
}

/** Returns the route of a lookup that ran out of servers or names. */
export function unresolvedRoute(host: string, { missing, steps, way }: Lookup): Route {
  return { way: { to: 'unresolved' }, name: host, addresses: [], missing, steps: [...steps, ...way] };
}
