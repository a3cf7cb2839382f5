// The view of the controller's caches that its pure functions use.
import type { EndpointSlice, Service } from '../../api/generated/types.ts';
import type { Labels } from '../../api/selectors.ts';
import type { Gateway, HttpRoute, ReferenceGrant } from './objects.ts';

export interface GatewaySource {
  /** The Gateways that this controller is responsible for. */
  readonly gateways: readonly Gateway[];
  readonly routes: readonly HttpRoute[];
  readonly grants: readonly ReferenceGrant[];
  service(namespace: string, name: string): Service | undefined;
  slices(namespace: string, service: string): readonly EndpointSlice[];
  hasSecret(namespace: string, name: string): boolean;
  labelsOf(namespace: string): Labels | undefined;
}

interface Referent {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** Whether a ReferenceGrant in the target's namespace allows a cross-namespace reference. */
export function isGranted(
  grants: readonly ReferenceGrant[],
  from: Omit<Referent, 'name'> & { readonly group: string },
  to: Referent,
): boolean {
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === to.namespace &&
      spec.from.some(({ group, kind, namespace }) => group === from.group && kind === from.kind && namespace === from.namespace) &&
      spec.to.some(({ group, kind, name }) => group === '' && kind === to.kind && (name === undefined || name === to.name)),
  );
}
