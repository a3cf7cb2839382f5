// etcd keeps every revision until it is compacted. Every five minutes the API server compacts revisions older than five minutes (models
// storage/etcd3/compact.go).
import type { EtcdCompact, EtcdResponse } from '../wire/etcd.ts';
import type { Context } from '../kernel/actor.ts';
import { sendToEtcd } from './etcd-client.ts';
import type { CompactPending } from './pending.ts';
import { sendTxn, registerPending } from './server.ts';
import type { Server } from './server.ts';

export const COMPACT_KEY = 'compact_rev_key';
export const COMPACT_US = 300_000_000;
export const COMPACT_TICK = { type: 'compact-tick' } as const;

/** Writes the compactor's own key, so that several API servers would not compact at the same time. */
export function onCompactTick(server: Server, ctx: Context): void {
  const value = { apiVersion: '', kind: '', metadata: { name: String(server.compactTo) } };
  sendTxn(server, { step: 'compact', phase: 'mark' }, { compares: [], success: [{ op: 'put', key: COMPACT_KEY, value }] }, 0, ctx);
  ctx.after(COMPACT_US, COMPACT_TICK);
}

export function onCompactStep(server: Server, pending: CompactPending, response: EtcdResponse, ctx: Context): void {
  if (pending.phase === 'compact') return;
  const revision = server.compactTo;
  server.compactTo = response.revision;
  if (revision === 0) return;
  const compact: EtcdCompact = {
    type: 'etcd-compact',
    requestId: registerPending(server, { step: 'compact', phase: 'compact' }, ctx),
    revision,
  };
  sendToEtcd(server, compact, ctx);
}
