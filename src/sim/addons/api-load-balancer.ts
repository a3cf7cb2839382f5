// The TCP load balancer in front of the API servers (models HAProxy with `balance leastconn` and `on-marked-down shutdown-sessions`).
// It chooses a server for each client's connection, and the kernel then carries that client's messages straight to the server.
//
// Relaying the messages instead would add two deliveries to each request, and would hide the real client from the trace and the stories.
//
// The load balancer itself never fails.
import { API_LOAD_BALANCER } from '#lib/kubernetes/control-plane.ts';
import { connectionClosed } from '../client/errors.ts';
import type { Actor, ActorId, Context, StartMessage } from '../kernel/actor.ts';
import { API_SERVER, instancesOf } from '../wire/actors.ts';
import type { ApiClosed, ApiPong, ToApiServer } from '../wire/api.ts';

export interface ApiLoadBalancerState {
  /** The number of consecutive health checks that each server has not answered. */
  readonly missedChecks: Map<ActorId, number>;
  /** The server of each connected client. */
  readonly connections: Map<ActorId, ActorId>;
}

const CHECK = { type: 'balancer-check' } as const;
const CHECK_INTERVAL_US = 2_000_000;
/** A server is marked down after this many unanswered checks (HAProxy's `fall`). */
const FALL = 2;

type Message = StartMessage | typeof CHECK | ToApiServer | ApiPong | ApiClosed;

export const apiLoadBalancer: Actor<ApiLoadBalancerState, Message> = {
  kind: API_LOAD_BALANCER,
  init: () => ({ missedChecks: new Map(instancesOf(API_SERVER).map((server) => [server, 0])), connections: new Map() }),
  receive(state, message, ctx) {
    switch (message.type) {
      case 'start':
        ctx.after(CHECK_INTERVAL_US, CHECK);
        return;
      case 'balancer-check':
        return checkServers(state, ctx);
      case 'api-pong':
        state.missedChecks.set(ctx.from, 0);
        return;
      case 'api-closed':
        return markDown(state, ctx.from, ctx);
      // A server that has just started resets the connections of its previous process.
      case 'api-connect':
        return closeConnections(state, ctx.from, ctx);
      // A request reaches the load balancer itself only if no server is healthy.
      case 'api-request':
        ctx.send(ctx.from, connectionClosed(message.requestId));
        return;
      default:
        return;
    }
  },
  route(state, client) {
    const server = state.connections.get(client) ?? leastConnected(state);
    if (server !== undefined) state.connections.set(client, server);
    return server ?? API_LOAD_BALANCER;
  },
  clone: ({ missedChecks, connections }) => ({ missedChecks: new Map(missedChecks), connections: new Map(connections) }),
};

/** Lists the servers that receive new connections. */
export function healthyServers({ missedChecks }: ApiLoadBalancerState): readonly ActorId[] {
  return [...missedChecks].filter(([, missed]) => missed <= FALL).map(([server]) => server);
}

export function clientsOf({ connections }: ApiLoadBalancerState, server: ActorId): readonly ActorId[] {
  return [...connections.keys()].filter((client) => connections.get(client) === server);
}

function leastConnected(state: ApiLoadBalancerState): ActorId | undefined {
  const counts = new Map(healthyServers(state).map((server) => [server, 0]));
  for (const server of state.connections.values()) counts.set(server, (counts.get(server) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => a - b)[0]?.[0];
}

function checkServers(state: ApiLoadBalancerState, ctx: Context): void {
  for (const [server, missed] of state.missedChecks) {
    if (missed === FALL) markDown(state, server, ctx);
    else if (missed < FALL) state.missedChecks.set(server, missed + 1);
    ctx.send(server, { type: 'api-ping' });
  }
  ctx.after(CHECK_INTERVAL_US, CHECK);
}

function markDown(state: ApiLoadBalancerState, server: ActorId, ctx: Context): void {
  state.missedChecks.set(server, FALL + 1);
  closeConnections(state, server, ctx);
}

function closeConnections(state: ApiLoadBalancerState, server: ActorId, ctx: Context): void {
  for (const client of clientsOf(state, server)) {
    state.connections.delete(client);
    ctx.send(server, { type: 'api-client-gone', client });
    if (ctx.exists(client)) ctx.send(client, { type: 'api-closed', server });
  }
}
