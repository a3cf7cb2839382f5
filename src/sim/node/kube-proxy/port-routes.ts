// The way of a packet through a Service port, whichever mode writes the rules. It comes in at an entrance, passes the external stage if it
// is from outside, and ends in a pool of endpoints.
import type { Target } from '../../net/endpoints.ts';
import type { ProxyPort, Traffic } from './service-ports.ts';

type Pool = Traffic['policy'];
export type Stage = Pool | 'external';

export interface Entrance {
  readonly kind: 'cluster IP' | 'external IP' | 'loadbalancer IP' | 'node port';
  /** Empty for a node port. */
  readonly address: string;
  /** Undefined if packets go nowhere. */
  readonly next: Stage | undefined;
  /** The handling of packets that reach no endpoint; undefined if all do. */
  readonly refusal: 'drop' | 'reject' | undefined;
}

/** A rule of the external stage: packets from `source` are marked for masquerading, or go to a pool. */
export interface ExternalStep {
  readonly source: 'any' | 'pod' | 'node';
  readonly action: 'masquerade' | Pool;
}

const refusalOf = ({ verdict }: Traffic): Entrance['refusal'] => (verdict === 'accept' ? undefined : verdict);

export function entrancesOf(port: ProxyPort): readonly Entrance[] {
  const { internal, external } = port;
  const outside =
    (kind: Entrance['kind']) =>
    (address: string): Entrance => ({ kind, address, next: port.exists ? 'external' : undefined, refusal: refusalOf(external) });
  const refusal = refusalOf(internal);
  return [
    { kind: 'cluster IP', address: port.clusterIp, next: refusal ? undefined : internal.policy, refusal },
    ...port.externalIps.map(outside('external IP')),
    ...port.loadBalancerIps.map(outside('loadbalancer IP')),
    ...(port.nodePort > 0 ? [outside('node port')('')] : []),
  ];
}

/** By external traffic policy. Local keeps the client's address, and does not bind clients inside the cluster. */
const POLICY_STEPS: Readonly<Record<Pool, readonly ExternalStep[]>> = {
  cluster: [{ source: 'any', action: 'masquerade' }],
  local: [
    { source: 'pod', action: 'cluster' },
    { source: 'node', action: 'masquerade' },
    { source: 'node', action: 'cluster' },
  ],
};

export function externalSteps({ exists, isAccessible, external: { policy, verdict } }: ProxyPort): readonly ExternalStep[] {
  if (!exists || !isAccessible) return [];
  return verdict === 'accept' ? [...POLICY_STEPS[policy], { source: 'any', action: policy }] : POLICY_STEPS[policy];
}

/** The pools that have endpoints. */
export const poolsOf = (port: ProxyPort): readonly (readonly [Pool, readonly Target[]])[] =>
  (['cluster', 'local'] as const).map((pool) => [pool, port[pool]] as const).filter(([, targets]) => targets.length > 0);

/** Whether only some sources may use the load balancer. */
export const hasSourceRanges = ({ sourceRanges, loadBalancerIps }: ProxyPort): boolean =>
  sourceRanges.length > 0 && loadBalancerIps.length > 0;
