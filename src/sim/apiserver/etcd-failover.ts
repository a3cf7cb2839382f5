// Failover between etcd members.
import { ERR_TIMEOUT } from '../wire/etcd.ts';
import type { EtcdConnection, EtcdResponse } from '../wire/etcd.ts';
import type { ActorId, Context } from '../kernel/actor.ts';
import { fill, openWatches, stopWatches } from './caches.ts';
import { CONNECTION_LOST, KEEPALIVE_TIMEOUT_US, sendToEtcd, isUnsafeToRetry, isUnavailable, armKeepaliveTimer } from './etcd-client.ts';
import type { Server } from './server.ts';

/** clientv3's retry backoff. */
const RETRY_US = 50_000;

/** Handles a response. Returns false if the request is being retried instead. */
export function acceptResponse(server: Server, response: EtcdResponse, ctx: Context): boolean {
  const { etcd } = server;
  if (etcd.members.length === 1) return true;
  etcd.heardUs = ctx.nowUs;
  const asked = etcd.asked.get(response.requestId);
  etcd.asked.delete(response.requestId);
  if (!isUnavailable(response.error) || !server.pending.has(response.requestId)) return true;
  if (response.error.startsWith(ERR_TIMEOUT) && ctx.from === etcd.at) switchMember(server, ctx);
  if (!asked || isUnsafeToRetry(asked.question)) return true;
  sendToEtcd(server, asked.question, ctx, RETRY_US);
  return false;
}

/** Handles a member going down or coming back. Returns error responses for the requests lost with the connection. */
export function onConnection(server: Server, { up }: EtcdConnection, ctx: Context): readonly EtcdResponse[] {
  const { etcd } = server;
  const member = ctx.from;
  const down = new Set(etcd.down);
  if (up) down.delete(member);
  else down.add(member);
  etcd.down = down;
  const lost = up ? [] : closeConnection(server, member);
  if (down.has(etcd.at)) switchMember(server, ctx);
  else if (up && member === etcd.at) reconnect(server, ctx);
  return lost;
}

/** Periodic check: treats the connection as broken if the member has not responded at all. */
export function onKeepaliveTimer(server: Server, ctx: Context): readonly EtcdResponse[] {
  const { etcd } = server;
  etcd.timerArmed = false;
  // Drop requests that the server has already timed out.
  for (const requestId of etcd.asked.keys()) if (!server.pending.has(requestId)) etcd.asked.delete(requestId);
  const isSilent = [...etcd.asked.values()].some(
    ({ to, atUs }) => to === etcd.at && atUs <= ctx.nowUs - KEEPALIVE_TIMEOUT_US && etcd.heardUs < atUs,
  );
  const lost = isSilent ? closeConnection(server, etcd.at) : [];
  if (isSilent) switchMember(server, ctx);
  if (etcd.asked.size > 0) armKeepaliveTimer(etcd, ctx);
  return lost;
}

/** Closes a connection: writes in flight fail, and reads are retried. */
function closeConnection({ etcd, revision }: Server, member: ActorId): readonly EtcdResponse[] {
  const lost: EtcdResponse[] = [];
  for (const [requestId, asked] of etcd.asked) {
    if (asked.to !== member) continue;
    if (!isUnsafeToRetry(asked.question)) etcd.asked.set(requestId, { ...asked, to: '' });
    else lost.push({ type: 'etcd-response', requestId, revision, succeeded: false, results: [], lease: 0, error: CONNECTION_LOST });
  }
  return lost;
}

/** Switches to the next available member, if any. */
function switchMember(server: Server, ctx: Context): void {
  const { etcd } = server;
  const at = etcd.members.indexOf(etcd.at);
  const next = [...etcd.members.slice(at + 1), ...etcd.members.slice(0, at)].find((member) => !etcd.down.has(member));
  if (next === undefined) return;
  stopWatches(server, ctx);
  etcd.at = next;
  reconnect(server, ctx);
}

/** Resumes after a reconnect: reopens watches from the last revision and sends the unsent requests. */
function reconnect(server: Server, ctx: Context): void {
  if (server.phase === 'ready') openWatches(server, server.revision, ctx);
  else for (const [prefix, cache] of server.caches) if (cache.ready) fill(server, prefix, ctx);
  for (const { question, to } of server.etcd.asked.values()) if (to === '') sendToEtcd(server, question, ctx);
}
