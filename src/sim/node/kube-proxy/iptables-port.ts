// The routes of one Service port, spelled as iptables rules.
import { joinHostPort } from '../../net/endpoints.ts';
import type { Target } from '../../net/endpoints.ts';
import { comment } from './iptables-save.ts';
import { entrancesOf, externalSteps, hasSourceRanges, poolsOf } from './port-routes.ts';
import type { Entrance, ExternalStep, Stage } from './port-routes.ts';
import { digest, loopbackSources } from './service-ports.ts';
import type { ProxyNode, ProxyPort } from './service-ports.ts';

type Rule = readonly [table: 'nat' | 'filter', chain: string, text: string];
/** The empty parts are left out. */
const rule = (table: Rule[0], chain: string, ...parts: readonly string[]): Rule => [table, chain, parts.filter(Boolean).join(' ')];
type Chains = Readonly<Record<Stage | 'firewall', string>>;

const MASQUERADE = '-j KUBE-MARK-MASQ';
const REFUSALS = { reject: ['has no endpoints', '-j REJECT'], drop: ['has no local endpoints', '-j DROP'] } as const;

const ofProtocol = ({ protocol }: ProxyPort): string => `-m ${protocol} -p ${protocol}`;
const toAddress = (port: ProxyPort, address: string): string => `${ofProtocol(port)} -d ${address} --dport ${port.port}`;

function entranceRules(port: ProxyPort, node: ProxyNode, chains: Chains, { kind, address, next, refusal }: Entrance): readonly Rule[] {
  const { id, nodePort } = port;
  const isNodePort = kind === 'node port';
  const match = isNodePort ? `${ofProtocol(port)} --dport ${nodePort}` : toAddress(port, address);
  const rules: Rule[] = [];
  if (refusal) {
    const [reason, jump] = REFUSALS[refusal];
    const chain = kind === 'cluster IP' ? 'KUBE-SERVICES' : 'KUBE-EXTERNAL-SERVICES';
    rules.push(rule('filter', chain, comment(`${id} ${reason}`), isNodePort ? '-m addrtype --dst-type LOCAL' : '', match, jump));
  }
  if (!next) return rules;
  if (isNodePort) {
    const loopback = `${ofProtocol(port)} -d 127.0.0.0/8 --dport ${nodePort} -m nfacct --nfacct-name localhost_nps_accepted_pkts`;
    const matches = node.family === 'IPv4' ? [loopback, match] : [match];
    return [...rules, ...matches.map((each) => rule('nat', 'KUBE-NODEPORTS', comment(id), each, '-j', chains[next]))];
  }
  const isChecked = kind === 'loadbalancer IP' && hasSourceRanges(port);
  if (isChecked)
    rules.push(rule('filter', 'KUBE-PROXY-FIREWALL', comment(`${id} traffic not accepted by ${chains.firewall}`), match, '-j DROP'));
  return [...rules, rule('nat', 'KUBE-SERVICES', comment(`${id} ${kind}`), match, '-j', chains[isChecked ? 'firewall' : next])];
}

function firewallRules(port: ProxyPort, node: ProxyNode, { firewall, external }: Chains): readonly Rule[] {
  if (!port.exists || !hasSourceRanges(port)) return [];
  const sources = [...port.sourceRanges, ...loopbackSources(port, node)];
  return [
    ...sources.map((source) => rule('nat', firewall, comment(`${port.id} loadbalancer IP`), `-s ${source} -j ${external}`)),
    rule('nat', firewall, comment(`other traffic to ${port.id} will be dropped by KUBE-PROXY-FIREWALL`)),
  ];
}

function externalRule({ id }: ProxyPort, node: ProxyNode, chains: Chains, { source, action }: ExternalStep): Rule {
  const match = { any: '', pod: `-s ${node.podCidr}`, node: '-m addrtype --src-type LOCAL' }[source];
  const labels =
    action === 'masquerade' ? { any: 'masquerade', pod: '', node: 'masquerade LOCAL' } : { any: '', pod: 'pod', node: 'route LOCAL' };
  const label = labels[source] && comment(`${labels[source]} traffic for ${id} external destinations`);
  return rule('nat', chains.external, label, match, action === 'masquerade' ? MASQUERADE : `-j ${chains[action]}`);
}

/**
 * The chains that choose an endpoint, and a chain for each endpoint.
 *
 * Example: the rules for three endpoints are tried in order with the probabilities 1/3, 1/2 and 1, so each gets a third of the connections.
 */
function endpointRules(port: ProxyPort, node: ProxyNode, chains: Chains, isLarge: boolean): readonly Rule[] {
  const { id, internal, affinitySeconds } = port;
  const note = (text: string): string => (isLarge ? '' : comment(text));
  const names = new Map(port.reachable.map((target) => [target, `KUBE-SEP-${digest(id + port.protocol + joinHostPort(target), 16)}`]));
  const chainOf = (target: Target): string => names.get(target) ?? '';
  const recent = (target: Target): string => `-m recent --name ${chainOf(target)}`;
  const pools = poolsOf(port).flatMap(([pool, targets]) => {
    const jump = (target: Target, match: string): Rule =>
      rule('nat', chains[pool], note(`${id} -> ${joinHostPort(target)}`), match, '-j', chainOf(target));
    const fromOutside = `${comment(`${id} cluster IP`)} ${toAddress(port, port.clusterIp)} ! -s ${node.podCidr}`;
    const oneOf = (left: number): string => (left > 1 ? `-m statistic --mode random --probability ${(1 / left).toFixed(10)}` : '');
    return [
      ...(internal.verdict === 'accept' && internal.policy === pool ? [rule('nat', chains[pool], fromOutside, MASQUERADE)] : []),
      ...(affinitySeconds > 0 ? targets.map((each) => jump(each, `${recent(each)} --rcheck --seconds ${affinitySeconds} --reap`)) : []),
      ...targets.map((each, index) => jump(each, oneOf(targets.length - index))),
    ];
  });
  const endpoints = [...names].flatMap(([target, chain]) => {
    const remember = affinitySeconds > 0 ? `${recent(target)} --set` : '';
    return [
      rule('nat', chain, note(id), `-s ${target.address}`, MASQUERADE),
      rule('nat', chain, note(id), remember, ofProtocol(port), '-j DNAT --to-destination', joinHostPort(target)),
    ];
  });
  return [...pools, ...endpoints];
}

/** `isLarge` leaves out the comments that repeat for each endpoint. */
export function portRules(port: ProxyPort, node: ProxyNode, isLarge: boolean): readonly Rule[] {
  const hash = digest(port.id + port.protocol, 16);
  const chains = { cluster: `KUBE-SVC-${hash}`, local: `KUBE-SVL-${hash}`, external: `KUBE-EXT-${hash}`, firewall: `KUBE-FW-${hash}` };
  const healthCheck = `${comment(`${port.id} health check node port`)} -m tcp -p tcp --dport ${port.healthCheckNodePort} -j ACCEPT`;
  return [
    ...entrancesOf(port).flatMap((entrance) => entranceRules(port, node, chains, entrance)),
    ...firewallRules(port, node, chains),
    ...externalSteps(port).map((step) => externalRule(port, node, chains, step)),
    ...endpointRules(port, node, chains, isLarge),
    ...(port.healthCheckNodePort > 0 ? [rule('filter', 'KUBE-NODEPORTS', healthCheck)] : []),
  ];
}
