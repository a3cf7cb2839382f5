// Reads a container's /etc/resolv.conf: the name servers, and the fully qualified names to try (models resolv.conf(5)).
import type { Resolver } from '../wire/network.ts';

export const DNS_PORT = 53;
/** The default when no nameserver is listed. */
const DEFAULT_NAMESERVER = ['127.0.0.1'];

/** Cached by text, because nearly all pods in a namespace have the same file. */
const resolverCache = new Map<string, Resolver>();
const CACHE_MAX = 1000;

export function readResolver(text: string): Resolver {
  let resolver = resolverCache.get(text);
  if (resolver) return resolver;
  if (resolverCache.size >= CACHE_MAX) resolverCache.clear();
  resolverCache.set(text, (resolver = resolverOf(text)));
  return resolver;
}

function resolverOf(text: string): Resolver {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const valuesOf = (key: string): readonly (readonly string[])[] => lines.filter(([first]) => first === key).map(([, ...values]) => values);
  const servers = valuesOf('nameserver').flatMap((values) => values.slice(0, 1));
  return {
    servers: servers.length > 0 ? servers : DEFAULT_NAMESERVER,
    searches: valuesOf('search').at(-1) ?? [],
    ndots: Number(/^options\b.*\bndots:(\d+)/m.exec(text)?.[1] ?? 1),
  };
}

/** Returns the names to look up for a host, in the order in which the resolver tries them. */
export function candidateNames(host: string, { searches, ndots }: Resolver): readonly string[] {
  const name = host.toLowerCase();
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const longer = searches.map((domain) => `${name}.${domain}`);
  return name.split('.').length > ndots ? [name, ...longer] : [...longer, name];
}
