// A name on its way to an address: which DNS server is asked for what, and what has come of it so far.
import { MACHINE_DNS } from '../etc-files.ts';
import type { NameAnswer, NetDial } from '../../wire/network.ts';
import { isAddress } from '../../net/names.ts';
import { wholeNames } from '../../net/resolver.ts';
import type { KnownName, NetworkSource, Route, Step } from './routes.ts';
import { elsewhere, siteNamed } from '../../net/sites.ts';

/** The C library asks again after so long, each of its servers twice in all. */
export const ATTEMPT_US = 5_000_000;
const ATTEMPTS = 2;

/** What is asked now comes first, of the servers as of the names; where either has come to its end, so has the lookup. */
export interface Lookup {
  readonly servers: readonly string[];
  readonly names: readonly string[];
  readonly steps: readonly Step[];
  /** How the question that is under way went to its server. */
  readonly way: readonly Step[];
  readonly rcode: NameAnswer['rcode'];
  readonly missing: string;
}

/** undefined: there is no name to ask for, or nobody but the network plugin to know it. */
export function beginLookup({ dial, resolver }: NetDial, source: NetworkSource): Lookup | undefined {
  if (!resolver || isAddress(dial.host)) return undefined;
  const servers = dial.server === undefined ? resolver.servers : [dial.server];
  if (servers[0] === source.dns && source.servicesAt(source.dns).length === 0) return undefined;
  return {
    servers: Array.from({ length: ATTEMPTS }, () => servers).flat(),
    names: wholeNames(dial.host, resolver),
    steps: [],
    way: [],
    rcode: 'NXDOMAIN',
    missing: '',
  };
}

/** Servers outside know nothing of the cluster; undefined: the question goes to somebody in it, or to nobody. */
export function answeredOutside(server: string, name: string, { way, missing }: Route): NameAnswer | undefined {
  const isOutside = server === MACHINE_DNS || (way.to === 'refused' && missing !== '');
  const site = isOutside ? siteNamed(name) : undefined;
  if (site) return { rcode: 'NOERROR', name: site.name, addresses: [site.address], missing: '' };
  return isOutside ? { rcode: 'NXDOMAIN', name, addresses: [], missing: elsewhere(name) } : undefined;
}

/** The name is known, or the next one is to be asked for. */
export function afterAnswer(lookup: Lookup, { rcode, name, addresses, missing }: NameAnswer): Lookup | KnownName {
  const { servers, names, steps, way } = lookup;
  const [server = ''] = servers;
  if (rcode === 'NOERROR') return { name, addresses, server, steps: [...steps, ...way] };
  const [asked = '', ...left] = names;
  const absent: Step = { code: rcode === 'NXDOMAIN' ? 'nameAbsent' : 'nameFailed', params: { server, name: asked, rcode } };
  // Of several reasons the one counts that may pass.
  const worst = rcode === 'NXDOMAIN' ? lookup.rcode : rcode;
  return { ...lookup, names: left, steps: [...steps, absent], way: [], missing: worst === 'NXDOMAIN' ? missing : '', rcode: worst };
}

/** Nobody has answered: the next server is to be asked. */
export function afterSilence(lookup: Lookup): Lookup {
  const [server = '', ...left] = lookup.servers;
  const silent: Step = { code: 'nameUnanswered', params: { server } };
  return { ...lookup, servers: left, steps: [...lookup.steps, ...lookup.way, silent], way: [] };
}

/** Nothing has come of it: no server or no name is left. */
export function namelessRoute(host: string, { missing, steps, way }: Lookup): Route {
  return { way: { to: 'unresolved' }, name: host, addresses: [], missing, steps: [...steps, ...way] };
}
