import type { EtcdLeaseGrant, EtcdResponse } from '../../wire/etcd.ts';
import type { Context } from '../../kernel/actor.ts';
import { resourceOf } from '../call.ts';
import { sendToEtcd } from '../etcd-client.ts';
import type { CreatePending, LeasePending, UpdatePending } from '../pending.ts';
import { registerPending } from '../server.ts';
import type { Server } from '../server.ts';

const REUSE_SECONDS = 60;
const MAX_KEYS = 1000;

/**
 * Objects with a TTL (Events) are written under an etcd lease. As in the real lease manager, one lease is reused for a minute or 1000
 * writes, and its TTL is a minute longer so that nothing expires early.
 * @returns the lease to write under (0 for none), or undefined if one must be granted first
 */
export function leaseFor(server: Server, pending: CreatePending | UpdatePending, ctx: Context): number | undefined {
  const { ttlSeconds } = resourceOf(pending.call);
  if (ttlSeconds === 0) return 0;
  const lease = server.eventLease;
  if (lease && lease.keys < MAX_KEYS && ctx.nowUs + ttlSeconds * 1_000_000 <= lease.expiresUs) {
    server.eventLease = { id: lease.id, expiresUs: lease.expiresUs, keys: lease.keys + 1 };
    return lease.id;
  }
  const waiting: LeasePending = { step: 'lease', call: pending.call, write: pending };
  const grant: EtcdLeaseGrant = {
    type: 'etcd-lease-grant',
    requestId: registerPending(server, waiting, ctx),
    ttlSeconds: ttlSeconds + REUSE_SECONDS,
  };
  sendToEtcd(server, grant, ctx);
  return undefined;
}

export function onLease(server: Server, pending: LeasePending, response: EtcdResponse, ctx: Context): void {
  const { ttlSeconds } = resourceOf(pending.call);
  server.eventLease = { id: response.lease, expiresUs: ctx.nowUs + (ttlSeconds + REUSE_SECONDS) * 1_000_000, keys: 0 };
}
