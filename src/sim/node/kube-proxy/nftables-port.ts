// The routes of one Service port, spelled as nftables elements and chains.
import { joinHostPort } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import { MARK } from './iptables-save.ts';
import type { NftTable } from './nft-table.ts';
import { entrancesOf, externalSteps, hasSourceRanges, poolsOf } from './port-routes.ts';
import type { ExternalStep } from './port-routes.ts';
import { digest, loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

export const MASQUERADE = `mark set mark or ${MARK}`;

const MAX_NAME_LENGTH = 240;
const REFUSALS = { drop: 'drop', reject: 'goto reject-chain' } as const;

/** The hash keeps a name unique when it is cut. */
function hashed(text: string): string {
  const name = `${digest(text, 8)}-${text}`;
  return name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH - 3)}...` : name;
}

const nameOf = ({ namespace, service, protocol, portName }: ProxyPort): string => `${namespace}/${service}/${protocol}/${portName}`;
const endpointOf = (port: ProxyPort, target: Target): string =>
  hashed(`${nameOf(port)}__${target.address.replaceAll(':', '.')}/${target.port}`);

function externalRule({ source, action }: ExternalStep, fromPod: string, statement: string): string {
  const verb = action === 'masquerade' ? 'masquerade' : 'short-circuit';
  if (source === 'any') return action === 'masquerade' ? `${statement} comment "${verb}"` : statement;
  const [match, who] = source === 'pod' ? [fromPod, 'pod'] : ['fib saddr type local', 'local'];
  return `${match} ${statement} comment "${verb} ${who} traffic"`;
}

function poolRules(port: ProxyPort, targets: readonly Target[], ip: string): readonly string[] {
  const random = (kind: string, choices: readonly string[]): string =>
    `numgen random mod ${choices.length} ${kind} { ${choices.map((choice, index) => `${index} : ${choice}`).join(' , ')} }`;
  if (port.affinitySeconds === 0) {
    const destinations = targets.map((target) => `${target.address} . ${target.port}`);
    return [`meta l4proto ${port.protocol} dnat ${ip} addr . port to ${random('map', destinations)}`];
  }
  const endpoints = targets.map((target) => endpointOf(port, target));
  const jumps = endpoints.map((name) => `goto endpoint-${name}`);
  return [...endpoints.map((name) => `${ip} saddr @affinity-${name} goto endpoint-${name}`), random('vmap', jumps)];
}

export function addPort(table: NftTable, port: ProxyPort, node: ProxyNode, ip: string): void {
  const { protocol, affinitySeconds } = port;
  const name = hashed(nameOf(port));
  const chains = { cluster: `service-${name}`, local: `local-${name}`, external: `external-${name}`, firewall: `firewall-${name}` };
  table.element('cluster-ips', port.clusterIp);
  for (const { kind, address, next, refusal } of entrancesOf(port)) {
    const [key, routes, refusals] =
      kind === 'node port'
        ? [`${protocol} . ${port.nodePort}`, 'service-nodeports', 'no-endpoint-nodeports']
        : [`${address} . ${protocol} . ${port.port}`, 'service-ips', 'no-endpoint-services'];
    if (next) table.element(routes, key, `goto ${chains[next]}`);
    if (refusal) table.element(refusals, key, REFUSALS[refusal], port.id);
    if (kind === 'loadbalancer IP' && hasSourceRanges(port)) table.element('firewall-ips', key, `goto ${chains.firewall}`);
  }
  if (hasSourceRanges(port))
    table.rule(chains.firewall, `${ip} saddr != { ${[...port.sourceRanges, ...loopbackSources(port, node)].join(' , ')} } drop`);
  for (const step of externalSteps(port)) {
    const statement = step.action === 'masquerade' ? MASQUERADE : `goto ${chains[step.action]}`;
    table.rule(chains.external, externalRule(step, `${ip} saddr ${node.podCidr}`, statement));
  }
  for (const [pool, targets] of poolsOf(port)) table.rule(chains[pool], ...poolRules(port, targets, ip));
  for (const target of port.reachable) {
    const { address } = target;
    if (target.node === node.node) table.element('hairpin-connections', `${address} . ${address} . ${protocol} . ${target.port}`);
    if (affinitySeconds === 0) continue;
    const endpoint = endpointOf(port, target);
    const settings = `type ${node.family.toLowerCase()}_addr ; flags dynamic,timeout ; timeout ${affinitySeconds}s`;
    table.container('set', `affinity-${endpoint}`, settings);
    const dnat = `meta l4proto ${protocol} dnat to ${joinHostPort(target)}`;
    table.rule(`endpoint-${endpoint}`, `update @affinity-${endpoint} { ${ip} saddr }`, dnat);
  }
}
