// Validates the spec of a NetworkPolicy.
import type { IPBlock, NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from '../generated/types.ts';
import type { Errors } from './field.ts';
import { Path } from './field.ts';
import type { IpRange } from './ip-address.ts';
import { parseCidr } from './ip-address.ts';
import { validateLegacyCidr } from './ip.ts';
import { collect, validateLabelSelector } from './metadata.ts';
import { portName, portNumber } from './names.ts';

const specPath = new Path('spec');
const protocols = ['TCP', 'UDP', 'SCTP'];
const policyTypes = ['Ingress', 'Egress'];

interface Rules {
  readonly allowInvalidValues: boolean;
  /** The CIDRs that the policy had before the update. */
  readonly knownRanges: readonly string[];
}

function validatePort({ protocol, port, endPort }: NetworkPolicyPort, path: Path, errors: Errors): void {
  const endPath = path.child('endPort');
  if (protocol !== undefined && !protocols.includes(protocol)) errors.notSupported(path.child('protocol'), protocol, protocols);
  if (port === undefined) {
    if (endPort !== undefined) errors.invalid(endPath, endPort, 'may not be specified when `port` is not specified');
  } else if (typeof port === 'number') {
    errors.invalidAll(path.child('port'), port, portNumber(port));
    if (endPort === undefined) return;
    if (endPort < port) errors.invalid(endPath, port, 'must be greater than or equal to `port`');
    errors.invalidAll(endPath, endPort, portNumber(endPort));
  } else {
    if (endPort !== undefined) errors.invalid(endPath, endPort, 'may not be specified when `port` is non-numeric');
    errors.invalidAll(path.child('port'), port, portName(port));
  }
}

function contains(outer: IpRange, inner: IpRange): boolean {
  if (outer.network.bytes.length !== inner.network.bytes.length || outer.prefix >= inner.prefix) return false;
  return outer.network.bytes.every((byte, i) => {
    const mask = (0xff << Math.max(0, Math.min(8, (i + 1) * 8 - outer.prefix))) & 0xff;
    return ((inner.network.bytes[i] ?? 0) & mask) === byte;
  });
}

function validateBlock({ cidr, except = [] }: IPBlock, rules: Rules, path: Path, errors: Errors): void {
  if (!cidr) {
    errors.required(path.child('cidr'));
    return;
  }
  validateLegacyCidr(cidr, path.child('cidr'), errors, rules.knownRanges);
  const outer = parseCidr(cidr);
  if (outer === undefined) return;
  except.forEach((text, i) => {
    const at = path.child('except').index(i);
    validateLegacyCidr(text, at, errors, rules.knownRanges);
    const inner = parseCidr(text);
    if (inner !== undefined && !contains(outer, inner)) errors.invalid(at, text, 'must be a strict subset of `cidr`');
  });
}

function validatePeer({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer, rules: Rules, path: Path, errors: Errors): void {
  const { allowInvalidValues } = rules;
  validateLabelSelector(podSelector, path.child('podSelector'), errors, { allowInvalidValues });
  validateLabelSelector(namespaceSelector, path.child('namespaceSelector'), errors, { allowInvalidValues });
  if (ipBlock) validateBlock(ipBlock, rules, path.child('ipBlock'), errors);
  if (!podSelector && !namespaceSelector && !ipBlock) errors.required(path, 'must specify a peer');
  else if (ipBlock && (podSelector ?? namespaceSelector)) errors.forbidden(path, 'may not specify both ipBlock and another peer');
}

/** Returns the ingress and egress rules, each with the field path of its peers. */
export function directions(
  spec: NetworkPolicySpec,
): readonly {
  readonly path: Path;
  readonly ports: readonly NetworkPolicyPort[];
  readonly peers: readonly NetworkPolicyPeer[];
  readonly peersPath: Path;
}[] {
  return [
    ...(spec.ingress ?? []).map((rule, i) => ({
      path: specPath.child('ingress').index(i),
      ports: rule.ports ?? [],
      peers: rule.from ?? [],
      peersPath: specPath.child('ingress').index(i).child('from'),
    })),
    ...(spec.egress ?? []).map((rule, i) => ({
      path: specPath.child('egress').index(i),
      ports: rule.ports ?? [],
      peers: rule.to ?? [],
      peersPath: specPath.child('egress').index(i).child('to'),
    })),
  ];
}

export function validateSpec(spec: NetworkPolicySpec, rules: Rules, errors: Errors): void {
  validateLabelSelector(spec.podSelector, specPath.child('podSelector'), errors, { allowInvalidValues: rules.allowInvalidValues });
  for (const { path, ports, peers, peersPath } of directions(spec)) {
    ports.forEach((port, i) => validatePort(port, path.child('ports').index(i), errors));
    peers.forEach((peer, i) => validatePeer(peer, rules, peersPath.index(i), errors));
  }
  const types: readonly string[] = spec.policyTypes ?? [];
  const at = specPath.child('policyTypes');
  if (types.length > policyTypes.length) errors.invalid(at, types, 'may not specify more than two policyTypes');
  else
    types.forEach((type, i) => {
      if (!policyTypes.includes(type)) errors.notSupported(at.index(i), type, policyTypes);
    });
}

export function rulesFor(old: NetworkPolicySpec): Rules {
  const blocks = directions(old).flatMap(({ peers }) => peers.flatMap(({ ipBlock }) => (ipBlock ? [ipBlock] : [])));
  return {
    allowInvalidValues: collect((errors) => validateLabelSelector(old.podSelector, specPath, errors)).length > 0,
    knownRanges: blocks.flatMap(({ cidr, except = [] }) => [cidr, ...except]),
  };
}
