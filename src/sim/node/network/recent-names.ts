// The names that stand-ins have just resolved. A busy program does not look a name up again for each request.
//
// Without this cache, lookups would be a third of the cost of simulating such requests.
import type { NetDial } from '../../wire/network.ts';
import type { DnsResult } from './routes.ts';

export interface RecentName {
  readonly client: string;
  readonly host: string;
  readonly result: DnsResult;
  readonly untilUs: number;
}

/** Shorter than the TTL of the cluster's records, so that a fault of DNS soon shows. */
const KEPT_US = 2_000_000;

/** A request that the user watches is resolved in full, so that its story has the lookup. */
const mayReuse = ({ dial, isTyped }: NetDial): boolean => dial.stated !== undefined && !isTyped;

export function recentResult(names: readonly RecentName[], request: NetDial, nowUs: number): DnsResult | undefined {
  if (!mayReuse(request)) return undefined;
  return names.find(({ client, host, untilUs }) => client === request.client && host === request.dial.host && untilUs > nowUs)?.result;
}

export function withRecentName(names: readonly RecentName[], request: NetDial, result: DnsResult, nowUs: number): readonly RecentName[] {
  if (!mayReuse(request)) return names;
  const added = { client: request.client, host: request.dial.host, result, untilUs: nowUs + KEPT_US };
  return [...names.filter(({ untilUs }) => untilUs > nowUs), added];
}
