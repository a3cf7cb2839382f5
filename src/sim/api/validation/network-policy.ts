// The rules and warnings for NetworkPolicies.
import type { IPBlock, LabelSelector, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { warningsOf } from './engine.ts';
import { cidrContains, parseCidr } from './ip-address.ts';
import { cidrAdvice, legacyCidr } from './ip.ts';
import { labelSelector, lenientLabelSelector } from './labels.ts';
import { passes } from './metadata.ts';
import { portName, portNumber } from './names.ts';
import { cases, each, first, forbidden, format, invalid, missing, must, oneOf, provided, required, using, when } from './rules.ts';
import type { Create, Update, UpdateRules } from './updates.ts';
import { metadataChange, validateCreate, validateUpdate } from './updates.ts';

/** The exemptions for values that the stored policy already has. */
interface Stored {
  readonly hasValidSelector: boolean;
  readonly ranges: readonly string[];
}

function storedIn({ podSelector, ingress = [], egress = [] }: NetworkPolicySpec = {}): Stored {
  const peers = [...ingress.flatMap(({ from = [] }) => from), ...egress.flatMap(({ to = [] }) => to)];
  return {
    hasValidSelector: passes(labelSelector, podSelector),
    ranges: peers.flatMap(({ ipBlock }) => (ipBlock ? [ipBlock.cidr, ...(ipBlock.except ?? [])] : [])),
  };
}

const selector: Check<LabelSelector, Stored> = cases((_, { context }) => context.hasValidSelector, {
  true: labelSelector,
  false: lenientLabelSelector,
});
const cidr: Check<string, Stored> = when((text, { context }) => !context.ranges.includes(text), legacyCidr);

function sticksOut(text: string, outer: string): boolean {
  const inner = parseCidr(text);
  return inner !== undefined && !cidrContains(outer, inner.network, inner.prefix - 1);
}

const ipBlock: Rules<IPBlock, Stored> = {
  cidr: required(cidr),
  except: provided(
    ({ parent }) => parseCidr(parent.cidr),
    each(
      cidr,
      must((text, { parent }) => !sticksOut(text, parent.cidr), 'must be a strict subset of `cidr`'),
    ),
  ),
};

const peers: Check<readonly NetworkPolicyPeer[], Stored> = each(
  { podSelector: selector, namespaceSelector: selector, ipBlock },
  cases((peer) => !peer.podSelector && !peer.namespaceSelector, {
    true: when((peer) => !peer.ipBlock, missing('must specify a peer')),
    false: when((peer) => peer.ipBlock, forbidden('may not specify both ipBlock and another peer')),
  }),
);

const ports: Check<readonly NetworkPolicyPort[]> = each(
  { protocol: oneOf(['TCP', 'UDP', 'SCTP']) },
  cases(({ port }) => typeof port, {
    undefined: { endPort: invalid('may not be specified when `port` is not specified') },
    string: { endPort: invalid('may not be specified when `port` is non-numeric'), port: format((name) => portName(String(name))) },
    number: {
      port: format((number) => portNumber(Number(number))),
      endPort: [
        must(
          (end, { parent }) => end >= Number(parent.port),
          'must be greater than or equal to `port`',
          (_, { parent }) => parent.port,
        ),
        format(portNumber),
      ],
    },
  }),
);

const spec: Rules<NetworkPolicySpec, Stored> = {
  podSelector: selector,
  ingress: each({ ports, from: peers }),
  egress: each({ ports, to: peers }),
  policyTypes: first(
    must((types) => types.length <= 2, 'may not specify more than two policyTypes'),
    each(oneOf(['Ingress', 'Egress'])),
  ),
};

const policy: Rules<NetworkPolicy> = { spec: using((_, { old }) => storedIn(old), spec) };
const update: UpdateRules<NetworkPolicy> = [metadataChange, policy];

const peerAdvice: Check<readonly NetworkPolicyPeer[]> = each({ ipBlock: { cidr: cidrAdvice, except: each(cidrAdvice) } });
const advice: Rules<NetworkPolicy> = { spec: { ingress: each({ from: peerAdvice }), egress: each({ to: peerAdvice }) } };

export const validateNetworkPolicy = (...args: Create<NetworkPolicy>): void => validateCreate(policy, ...args);
export const validateNetworkPolicyUpdate = (...args: Update<NetworkPolicy>): void => validateUpdate(update, ...args);
export const networkPolicyWarnings = (object: NetworkPolicy): readonly string[] => warningsOf(advice, object);
