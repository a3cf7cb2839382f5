// The last connections that a node routed, with the facts that decided each route. The Network view draws these.
import type { EndpointSlice, Service, ServicePort } from '../../api/generated/types.ts';
import type { ActorId, MessageId } from '../../kernel/actor.ts';
import type { Target } from '../../net/endpoints.ts';
import type { DialResult, NetDial } from '../../wire/network.ts';
import type { NodeRules } from '../../wire/proxy.ts';
import type { ConnectionEnd, PolicyVerdict } from './policies.ts';

/** The Service that a destination belongs to, and the choice among its endpoints. */
export interface ServiceMatch {
  readonly service: Service;
  readonly slices: readonly EndpointSlice[];
  readonly port: ServicePort;
  /** The endpoints that this connection could have gone to. */
  readonly targets: readonly Target[];
  readonly chosen: Target | undefined;
}

export interface RouteFacts {
  /** The node's rules at the time. Undefined in a cluster without kube-proxy. */
  readonly rules?: NodeRules | undefined;
  readonly match?: ServiceMatch;
  /** All addresses of the name, and the Service that it belongs to. */
  readonly resolved?: { readonly addresses: readonly string[]; readonly service: Service | undefined };
  /** The destination after translation, and the source address that it sees. `node` is '' outside the cluster. */
  readonly server?: { readonly end: ConnectionEnd; readonly port: number; readonly node: string; readonly source: string };
  /** Set even if the pod network does not enforce NetworkPolicy. */
  readonly policy?: PolicyVerdict;
}

/** `Route` is a parameter because routes.ts imports this file. */
export interface LoggedConnection<Route> {
  /** The id of the `net-dial` message. */
  readonly id: MessageId;
  readonly atUs: number;
  readonly sender: ActorId;
  readonly request: NetDial;
  readonly route: Route;
  /** The id of the `net-connect` message, if the destination's machine was running. */
  readonly connectId?: MessageId | undefined;
  /** Undefined while the client is waiting. */
  readonly outcome?: DialResult['outcome'];
  /** The first line of the response. */
  readonly statusLine?: string;
}

const TYPED_MAX = 24;
const BACKGROUND_MAX = 4;

/** Adds or replaces a log entry. Typed and background connections have separate limits, so neither evicts the other. */
export function withConnection<Route>(
  log: readonly LoggedConnection<Route>[],
  connection: LoggedConnection<Route>,
): readonly LoggedConnection<Route>[] {
  const { isTyped } = connection.request;
  const others = log.filter(({ id }) => id !== connection.id);
  const alike = others.filter(({ request }) => request.isTyped === isTyped);
  const evicted = alike.length >= (isTyped ? TYPED_MAX : BACKGROUND_MAX) ? alike[0] : undefined;
  return [...others.filter((each) => each !== evicted), connection];
}
