// Describes a node's rules for one Service port: one rule for each pod, in the terms of kube-proxy's mode.
import type { PortRules, RequestPath } from '#protocol/index.ts';

export interface Rule {
  /** The condition under which the rule is taken. */
  readonly code: 'chance' | 'otherwise' | 'always' | 'slot' | 'turn' | 'fewest';
  readonly value: string;
  readonly address: string;
  readonly pod: string;
}

const RULES_MAX = 8;

/** Returns the first rules. iptables tries them in order, so of three pods the first has a chance of 1/3 and the second of 1/2. */
export function rulesOf({ mode, scheduler, port }: PortRules): readonly Rule[] {
  const targets = port?.targets ?? [];
  const conditionOf = (index: number): Pick<Rule, 'code' | 'value'> => {
    const left = targets.length - index;
    if (targets.length === 1) return { code: 'always', value: '' };
    if (mode === 'iptables') return left === 1 ? { code: 'otherwise', value: '' } : { code: 'chance', value: `1/${left}` };
    if (mode === 'nftables') return { code: 'slot', value: String(index) };
    return mode === 'ipvs' && scheduler === 'lc' ? { code: 'fewest', value: '' } : { code: 'turn', value: String(index + 1) };
  };
  return targets.slice(0, RULES_MAX).map((target, index) => ({ ...target, ...conditionOf(index) }));
}

/** A request to which a rule has applied. Its destination was `called`, and became `rewritten`. */
export interface RuleCall {
  readonly client: string;
  readonly called: string;
  readonly rewritten: string;
  readonly isAnswered: boolean;
}

/** Returns the user's last request if a pod has sent it through these rules, and they have not changed since. */
export function callThrough({ node, port }: PortRules, path: RequestPath | undefined): RuleCall | undefined {
  if (!path || path.isOutdated || path.isBackground || path.from === '') return undefined;

  const hop = path.hops.find(
    ({ code, params, before }) => code === 'dnat' && params['node'] === node && before.destination === port?.address,
  );
  return (
    hop && { client: path.from, called: hop.before.destination, rewritten: hop.after.destination, isAnswered: path.result === 'answered' }
  );
}
