// Reads a pod's DNS lookups from the connections that its node has logged.
import type { NameLookup } from '#protocol/cluster.ts';
import { isAddress } from '#sim/net/names.ts';
import { candidateNames } from '#sim/net/resolver.ts';
import type { Connection, NetworkState } from '../../connections/network-state.ts';

/** The queries of one command follow each other within this time, unless one gets no answer, which ends the command. */
const SAME_COMMAND_US = 100_000;
const REVERSE_ZONE = /\.in-addr\.arpa\.?$/;

const withoutRoot = (name: string): string => name.replace(/\.$/, '');

/** Returns undefined if a connection needed no lookup, or did not come from a pod. */
export function lookupOf({ request: { dial, pod, resolver }, route }: Connection): NameLookup | undefined {
  if (pod === '' || !resolver || isAddress(dial.host)) return undefined;

  const addresses = route.way.to === 'unresolved' ? [] : (route.facts?.resolved?.addresses ?? []);
  const [firstTried = dial.host] = candidateNames(dial.host, resolver);
  const [alias] = route.aliases ?? [];
  return {
    host: withoutRoot(dial.host),
    fullName: withoutRoot(alias ?? (addresses.length > 0 ? route.name : firstTried)),
    addresses,
    ...(alias !== undefined && { aliasOf: withoutRoot(route.name) }),
  };
}

/** Takes the search domain off a name that a client has completed itself: `web.default.svc.cluster.local.` gives `web`. */
function shortName({ request: { dial, resolver } }: Connection): string {
  const name = withoutRoot(dial.host);
  const domain = resolver?.searches.find((each) => name.endsWith(`.${each}`));
  return domain === undefined ? name : name.slice(0, -domain.length - 1);
}

/**
 * Finds the last lookup that the user has made for its own sake, as with nslookup. busybox asks for a name with every search domain.
 * Of these queries, the one that found an address counts, or else the first.
 */
export function lastTypedLookup({ connections }: NetworkState): { readonly connection: Connection; readonly host: string } | undefined {
  const queries = connections.filter(
    ({ request: { isTyped, pod, dial } }) => isTyped && pod !== '' && dial.protocol === 'DNS' && !REVERSE_ZONE.test(dial.host),
  );
  const last = queries.at(-1);
  if (!last) return undefined;

  const alike = queries.filter(
    (each) => each.request.client === last.request.client && last.atUs - each.atUs < SAME_COMMAND_US && shortName(each) === shortName(last),
  );
  const connection = alike.find(({ route }) => route.addresses.length > 0) ?? alike[0] ?? last;
  const isSearched = alike.some(({ request }) => request.dial.host !== last.request.dial.host);
  return { connection, host: isSearched ? shortName(last) : withoutRoot(last.request.dial.host) };
}
