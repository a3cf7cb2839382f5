// The API server process. It can be stopped, and restarts from the state in etcd. While it is down, its host refuses connections.
import type { Context } from '../kernel/actor.ts';
import type { EtcdCancelWatch } from '../wire/etcd.ts';
import type { ApiClosed, ApiResponse, ToApiServer } from '../wire/api.ts';
import { newCaches } from './server.ts';
import type { Server } from './server.ts';
import { closeStreams } from './storage/pod-streams.ts';

const CLOSED: ApiClosed = { type: 'api-closed' };

/** Ends the process, closing all client connections. A restart creates a new actor instance, which gets none of the old one's messages. */
export function endProcess(server: Server, ctx: Context): void {
  for (const watchId of server.etcdWatches.keys()) {
    const cancel: EtcdCancelWatch = { type: 'etcd-cancel-watch', watchId };
    ctx.send(server.etcd.at, cancel);
  }
  const clients = new Set([...server.clients.keys(), ...[...server.streams.values()].map(({ call }) => call.client)]);
  for (const client of clients) {
    closeStreams(server, client, undefined, ctx);
    if (ctx.exists(client)) ctx.send(client, CLOSED);
  }
  server.phase = 'stopped';
  server.caches = newCaches(server.scheme);
  for (const known of [server.pending, server.etcdWatches, server.watches, server.clients, server.flowControl.levels]) known.clear();
  server.early = [];
}

/** The reason in the Status that a client synthesizes for a refused connection. */
export const CONNECTION_REFUSED = 'ConnectionRefused';
const REFUSED = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  reason: CONNECTION_REFUSED,
  message: 'dial tcp 172.18.0.1:6443: connect: connection refused',
  code: 0,
};

export function connectionRefused(requestId: number): ApiResponse {
  return { type: 'api-response', requestId, code: 0, body: REFUSED, warnings: [] };
}

/** Nothing is listening, so the host refuses the connection. */
export function refuseConnection(message: ToApiServer | { readonly type: string }, ctx: Context): void {
  if (message.type !== 'api-request') return;
  const { requestId } = message as Extract<ToApiServer, { readonly type: 'api-request' }>;
  ctx.send(ctx.from, connectionRefused(requestId));
}
