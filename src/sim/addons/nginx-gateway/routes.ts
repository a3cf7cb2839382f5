// Attaches an HTTPRoute to a Gateway. Each listener is ranked by how many requirements it meets, and the route reports the best rank.
import { matchesLabelSelector } from '../../api/selectors.ts';
import { ROUTE_ACCEPTED, ROUTE_REJECTED } from './conditions.ts';
import { ANY_HOST, intersection } from './hostnames.ts';
import type { CheckedListener } from './listeners.ts';
import { GATEWAY_API } from './objects.ts';
import type { Condition, Gateway, HttpRoute, ParentReference } from './objects.ts';
import type { GatewaySource } from './source.ts';

export interface Attachment {
  readonly parentRef: ParentReference;
  readonly accepted: Condition;
  /** The hostnames that the route serves, by listener name. */
  readonly hosts: ReadonlyMap<string, readonly string[]>;
}

/** A listener as one route sees it. */
interface Candidate extends CheckedListener {
  readonly admits: boolean;
  readonly shared: readonly string[];
}

/** In order. A listener's rank is the number that it meets before it misses one. */
const REQUIREMENTS: readonly { readonly isMet: (it: Candidate, parentRef: ParentReference) => boolean; readonly missed: Condition }[] = [
  {
    isMet: ({ listener }, { sectionName = listener.name, port = listener.port }) => sectionName === listener.name && port === listener.port,
    missed: ROUTE_REJECTED.noParent,
  },
  { isMet: ({ isAttachable }) => isAttachable, missed: ROUTE_REJECTED.invalidListener },
  { isMet: ({ admits }) => admits, missed: ROUTE_REJECTED.notAllowed },
  { isMet: ({ shared }) => shared.length > 0, missed: ROUTE_REJECTED.noHostname },
  { isMet: ({ problems }) => problems.length === 0, missed: ROUTE_REJECTED.invalidListener },
];
/** A listener that misses only the last requirement is not served, but still counts the route as attached. */
const ATTACHED_RANK = REQUIREMENTS.length - 1;

function rankOf(candidate: Candidate, parentRef: ParentReference): number {
  const missed = REQUIREMENTS.findIndex(({ isMet }) => !isMet(candidate, parentRef));
  return missed < 0 ? REQUIREMENTS.length : missed;
}

/** Returns an attachment for each of the route's parentRefs that names the Gateway. */
export function attach(
  { metadata: { namespace: routeNamespace = '' }, spec: { parentRefs = [], hostnames = [] } }: HttpRoute,
  { metadata: gateway }: Gateway,
  listeners: readonly CheckedListener[],
  source: GatewaySource,
): readonly Attachment[] {
  const wanted = hostnames.length > 0 ? hostnames : [ANY_HOST];
  const candidates = listeners.map((checked): Candidate => {
    const { hostname = ANY_HOST, allowedRoutes: { namespaces: { from = 'Same', selector } = {} } = {} } = checked.listener;
    const labels = selector && source.labelsOf(routeNamespace);
    const admitted = {
      All: true,
      Same: routeNamespace === gateway.namespace,
      Selector: !!selector && !!labels && matchesLabelSelector(selector, labels),
    };
    return { ...checked, admits: admitted[from], shared: wanted.flatMap((each) => intersection(each, hostname)) };
  });
  return parentRefs
    .filter(
      ({ group = GATEWAY_API, kind = 'Gateway', namespace = routeNamespace, name }) =>
        group === GATEWAY_API && kind === 'Gateway' && namespace === gateway.namespace && name === gateway.name,
    )
    .map((parentRef) => {
      const best = Math.max(0, ...candidates.map((each) => rankOf(each, parentRef)));
      const attached = candidates.filter((each) => rankOf(each, parentRef) >= ATTACHED_RANK);
      const hosts = new Map(attached.map((each) => [each.listener.name, servedBy(each, listeners)]));
      return { parentRef, accepted: REQUIREMENTS[best]?.missed ?? ROUTE_ACCEPTED, hosts };
    });
}

/** A hostname belongs to the listener on its port that names it exactly. */
function servedBy({ listener: own, shared }: Candidate, listeners: readonly CheckedListener[]): readonly string[] {
  const taken = listeners.flatMap(({ listener }) => (listener !== own && listener.port === own.port && listener.hostname) || []);
  return shared.filter((hostname) => !taken.includes(hostname));
}
