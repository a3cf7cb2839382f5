// Validates a Gateway's listeners.
import { falseCondition } from './conditions.ts';
import { GATEWAY_API } from './objects.ts';
import type { Condition, Gateway, Listener } from './objects.ts';
import { isGranted } from './source.ts';
import type { GatewaySource } from './source.ts';

export interface CheckedListener {
  readonly listener: Listener;
  /** Empty if the listener is valid. */
  readonly problems: readonly Condition[];
  /** Routes can attach even to a listener that is not currently served. */
  readonly isAttachable: boolean;
}

/** The route kinds that this controller supports. */
export const ROUTE_KINDS = ['HTTPRoute'];
const PROTOCOLS = ['HTTP', 'HTTPS'];

/** Checks the listeners in spec order. Two protocols on one port invalidate all listeners on that port. */
export function checkListeners(gateway: Gateway, source: GatewaySource): readonly CheckedListener[] {
  const { listeners } = gateway.spec;
  return listeners.map((listener) => {
    const wrongKind = kindProblems(listener);
    if (wrongKind.length > 0) return { listener, problems: wrongKind, isAttachable: false };
    const clashes = listeners.some(({ port, protocol }) => port === listener.port && protocol !== listener.protocol);
    return {
      listener,
      problems: clashes ? conflictConditions(listener) : certificateProblems(gateway, listener, source),
      isAttachable: true,
    };
  });
}

function kindProblems({ protocol, allowedRoutes }: Listener): readonly Condition[] {
  if (!PROTOCOLS.includes(protocol)) {
    const message = `protocol: Unsupported value: "${protocol}": supported values: ${PROTOCOLS.map((each) => `"${each}"`).join(', ')}`;
    return [falseCondition('Accepted', 'UnsupportedProtocol', message), falseCondition('Programmed', 'Invalid', message)];
  }
  const wrong = allowedRoutes?.kinds?.find(({ group = GATEWAY_API, kind }) => group !== GATEWAY_API || !ROUTE_KINDS.includes(kind));
  if (!wrong) return [];
  const message = `Unsupported route kind for protocol ${protocol} "${wrong.group ?? GATEWAY_API}/${wrong.kind}"`;
  return [falseCondition('ResolvedRefs', 'InvalidRouteKinds', message), falseCondition('Programmed', 'Invalid', message)];
}

function conflictConditions({ port }: Listener): readonly Condition[] {
  const message = `Multiple listeners for the same port ${port} specify incompatible protocols; ensure only one protocol per port`;
  return [
    falseCondition('Accepted', 'ProtocolConflict', message),
    { ...falseCondition('Conflicted', 'ProtocolConflict', message), status: 'True' },
    falseCondition('Programmed', 'ProtocolConflict', message),
  ];
}

/** An HTTPS listener needs a certificate. */
function certificateProblems({ metadata }: Gateway, { protocol, tls }: Listener, source: GatewaySource): readonly Condition[] {
  if (protocol !== 'HTTPS') return [];
  const problem = (reason: string, message: string): readonly Condition[] => [
    falseCondition('Accepted', reason, message),
    falseCondition('ResolvedRefs', reason, message),
    falseCondition('Programmed', 'Invalid', message),
  ];
  const references = tls?.certificateRefs ?? [];
  if (references.length === 0)
    return problem('InvalidCertificateRef', 'tls.certificateRefs: Required value: certificateRefs must be defined for TLS mode terminate');
  const own = metadata.namespace ?? '';
  for (const [index, { name, namespace = own }] of references.entries()) {
    const from = { group: GATEWAY_API, kind: 'Gateway', namespace: own };
    if (namespace !== own && !isGranted(source.grants, from, { kind: 'Secret', namespace, name }))
      return problem('RefNotPermitted', `Certificate ref to secret ${namespace}/${name} not permitted by any ReferenceGrant`);
    if (!source.hasSecret(namespace, name))
      return problem(
        'InvalidCertificateRef',
        `tls.certificateRefs[${index}]: Invalid value: ${namespace}/${name}: Secret ${namespace}/${name} does not exist`,
      );
  }
  return [];
}
