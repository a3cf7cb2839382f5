// Attaches routes to a Gateway's listeners and resolves their backends.
import { matchesLabelSelector } from '../../api/selectors.ts';
import { ROUTE_ACCEPTED, ROUTE_REJECTED, ROUTE_RESOLVED, falseCondition } from './conditions.ts';
import type { CheckedListener } from './listeners.ts';
import { GATEWAY_API } from './objects.ts';
import type { BackendReference, Condition, Gateway, HttpRoute, Listener, ParentReference } from './objects.ts';
import { isGranted } from './source.ts';
import type { GatewaySource } from './source.ts';

/** The result of resolving one of a route's parentRefs. */
export interface Attachment {
  readonly parentRef: ParentReference;
  readonly accepted: Condition;
  /** The hostnames that the route serves, by listener. */
  readonly hosts: ReadonlyMap<string, readonly string[]>;
}

/** Resolves a route's parentRefs to this Gateway, in order. */
export function attach(
  route: HttpRoute,
  gateway: Gateway,
  listeners: readonly CheckedListener[],
  source: GatewaySource,
): readonly Attachment[] {
  const own = route.metadata.namespace ?? '';
  const isMeant = ({ group = GATEWAY_API, kind = 'Gateway', namespace = own, name }: ParentReference): boolean =>
    group === GATEWAY_API && kind === 'Gateway' && namespace === gateway.metadata.namespace && name === gateway.metadata.name;
  return (route.spec.parentRefs ?? []).filter(isMeant).map((parentRef) => attachToParent(parentRef, route, gateway, listeners, source));
}

function attachToParent(
  parentRef: ParentReference,
  route: HttpRoute,
  gateway: Gateway,
  all: readonly CheckedListener[],
  source: GatewaySource,
): Attachment {
  const { sectionName, port } = parentRef;
  const hosts = new Map<string, readonly string[]>();
  const result = (accepted: Condition): Attachment => ({ parentRef, accepted, hosts });
  const meant = all.filter(
    ({ listener }) => (sectionName === undefined || listener.name === sectionName) && (port === undefined || listener.port === port),
  );
  if (meant.length === 0) return result(ROUTE_REJECTED.noParent);
  const attachable = meant.filter(({ isAttachable }) => isAttachable);
  if (attachable.length === 0) return result(ROUTE_REJECTED.invalidListener);
  const allowing = attachable.filter(({ listener }) => allows(listener, route, gateway, source));
  if (allowing.length === 0) return result(ROUTE_REJECTED.notAllowed);
  for (const { listener } of allowing) {
    const own = intersectHostnames(listener, route.spec.hostnames ?? []);
    if (own.length > 0) hosts.set(listener.name, withoutShadowedHosts(own, listener, all));
  }
  if (hosts.size === 0) return result(ROUTE_REJECTED.noHostname);
  return result(
    allowing.some(({ listener, problems }) => hosts.has(listener.name) && problems.length === 0)
      ? ROUTE_ACCEPTED
      : ROUTE_REJECTED.invalidListener,
  );
}

function allows({ allowedRoutes }: Listener, { metadata }: HttpRoute, gateway: Gateway, source: GatewaySource): boolean {
  const { from = 'Same', selector } = allowedRoutes?.namespaces ?? {};
  if (from === 'All') return true;
  if (from === 'Same') return metadata.namespace === gateway.metadata.namespace;
  const labels = source.labelsOf(metadata.namespace ?? '');
  return selector !== undefined && labels !== undefined && matchesLabelSelector(selector, labels);
}

/** Matches any host. */
export const ANY_HOST = '';

/** Intersects a listener's hostname with a route's hostnames, keeping the more specific of each pair. */
function intersectHostnames({ hostname = ANY_HOST }: Listener, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [hostname];
  return names.flatMap((name) => {
    if (hostname === ANY_HOST || covers(hostname, name)) return [name];
    return covers(name, hostname) ? [hostname] : [];
  });
}

/** Whether `wide` equals `narrow` or is a wildcard, such as `*.example.com`, that matches it. */
export const covers = (wide: string, narrow: string): boolean =>
  wide === narrow || (wide.startsWith('*.') && narrow.endsWith(wide.slice(1)));

/** Drops the hosts that another listener on the same port names exactly. */
function withoutShadowedHosts(hosts: readonly string[], { name, port }: Listener, all: readonly CheckedListener[]): readonly string[] {
  return hosts.filter(
    (host) =>
      host === ANY_HOST || !all.some(({ listener }) => listener.name !== name && listener.port === port && listener.hostname === host),
  );
}

/** `port` is the Service's port, or undefined if the backend is invalid, in which case requests to it get 500. */
export interface ResolvedBackend {
  readonly reference: BackendReference;
  readonly namespace: string;
  readonly problem: Condition | undefined;
}

export function resolveBackend(reference: BackendReference, path: string, { metadata }: HttpRoute, source: GatewaySource): ResolvedBackend {
  const own = metadata.namespace ?? '';
  const { namespace = own } = reference;
  return { reference, namespace, problem: backendProblem({ ...reference, namespace }, path, own, source) };
}

function backendProblem(
  { group = '', kind = 'Service', namespace, name, port }: BackendReference & { readonly namespace: string },
  path: string,
  own: string,
  source: GatewaySource,
): Condition | undefined {
  const unresolved = (reason: string, message: string): Condition => falseCondition('ResolvedRefs', reason, message);
  if (group !== '' && group !== 'core')
    return unresolved('InvalidKind', `${path}.group: Unsupported value: "${group}": supported values: "core", ""`);
  if (kind !== 'Service') return unresolved('InvalidKind', `${path}.kind: Unsupported value: "${kind}": supported values: "Service"`);
  const from = { group: GATEWAY_API, kind: 'HTTPRoute', namespace: own };
  if (namespace !== own && !isGranted(source.grants, from, { kind, namespace, name }))
    return unresolved(
      'RefNotPermitted',
      `${path}.namespace: Forbidden: Backend ref to Service ${namespace}/${name} not permitted by any ReferenceGrant`,
    );
  if (port === undefined) return unresolved('UnsupportedValue', `${path}.port: Required value: port cannot be nil`);
  const service = source.service(namespace, name);
  if (!service) return unresolved('BackendNotFound', `${path}.name: Not found: "${name}"`);
  if (!service.spec?.ports?.some((each) => each.port === port))
    return unresolved('BackendNotFound', `No matching port for Service ${name} and port ${port}`);
  return undefined;
}

/** Returns the ResolvedRefs condition, which reports the last unresolved backend if there is one. */
export function resolvedCondition(route: HttpRoute, source: GatewaySource): Condition {
  const problems = (route.spec.rules ?? []).flatMap(({ backendRefs = [] }, rule) =>
    backendRefs.map((reference, index) => resolveBackend(reference, `spec.rules[${rule}].backendRefs[${index}]`, route, source).problem),
  );
  return problems.findLast((problem) => problem !== undefined) ?? ROUTE_RESOLVED;
}
