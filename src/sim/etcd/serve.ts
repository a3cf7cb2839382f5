// Executes requests that are ready to run: reads or updates the store, notifies watches and responds to the client.
import type { ActorId, Context } from '../kernel/actor.ts';
import type {
  EtcdCompact,
  EtcdEvent,
  EtcdLeaseGrant,
  EtcdLeaseKeepAlive,
  EtcdLeaseRevoke,
  EtcdRange,
  EtcdResponse,
  EtcdTxn,
  EtcdWatch,
  EtcdWatchEvent,
  OperationResult,
  Proposal,
} from '../wire/etcd.ts';
import type { EtcdState } from './state.ts';
import { ERR_LEASE_NOT_FOUND } from './store.ts';

const READ_US = 60;
const READ_KEY_US = 2;
const NO_RESULTS: readonly OperationResult[] = [];
const LEASE_CHECK = { type: 'etcd-lease-check' } as const;

/** Applies a write. `client` is '' on members where no client is waiting for the response. */
export function execute(state: EtcdState, request: Proposal, client: ActorId, ctx: Context): void {
  switch (request.type) {
    case 'etcd-txn':
      return answerTxn(state, request, client, ctx);
    case 'etcd-lease-revoke':
      return answerRevoke(state, request, client, ctx);
    case 'etcd-lease-grant':
      return answerGrant(state, request, client, ctx);
    case 'etcd-lease-keepalive':
      return answerKeepAlive(state, request, client, ctx);
    case 'etcd-compact':
      return answerCompact(state, request, client, ctx);
  }
}

export function answerTxn(state: EtcdState, txn: EtcdTxn, client: ActorId, ctx: Context): void {
  const { succeeded, results, events, error } = state.store.txn(txn);
  notify(state, events, ctx);
  respond(state, client, txn.requestId, ctx, { succeeded, results, error });
}

function answerRevoke(state: EtcdState, revoke: EtcdLeaseRevoke, client: ActorId, ctx: Context): void {
  const events = state.store.revokeLease(revoke.lease);
  if (events) notify(state, events, ctx);
  respond(state, client, revoke.requestId, ctx, { succeeded: events !== undefined, error: events ? undefined : ERR_LEASE_NOT_FOUND });
}

export function notify(state: EtcdState, events: readonly EtcdEvent[], ctx: Context): void {
  if (events.length === 0) return;
  const { revision } = state.store;
  state.watches.deliver(events, (watch, share) => {
    const message: EtcdWatchEvent = { type: 'etcd-watch-event', watchId: watch.watchId, revision, events: share, compactRevision: 0 };
    ctx.send(watch.client, message);
  });
}

interface ResponseFields {
  readonly succeeded: boolean;
  readonly results?: readonly OperationResult[];
  readonly lease?: number;
  readonly error?: string;
}

export function respond(
  state: EtcdState,
  client: ActorId,
  requestId: number,
  ctx: Context,
  answer: ResponseFields,
  processingUs = 0,
): void {
  if (client === '') return;
  const response: EtcdResponse = {
    type: 'etcd-response',
    requestId,
    revision: state.store.revision,
    succeeded: answer.succeeded,
    results: answer.results ?? NO_RESULTS,
    lease: answer.lease ?? 0,
    error: answer.error,
  };
  ctx.send(client, response, processingUs);
}

export function answerRange(state: EtcdState, range: EtcdRange, client: ActorId, ctx: Context): void {
  const { kvs, count, more, error } = state.store.range(range.key, range.rangeEnd, range.revision, range.limit);
  const results: readonly OperationResult[] = error === undefined ? [{ op: 'range', kvs, count, more }] : NO_RESULTS;
  respond(state, client, range.requestId, ctx, { succeeded: error === undefined, results, error }, READ_US + kvs.length * READ_KEY_US);
}

export function openWatch(state: EtcdState, watch: EtcdWatch, client: ActorId, ctx: Context): void {
  const { watchId, prefix, startRevision } = watch;
  const { revision, compactRevision } = state.store;
  const missed = startRevision > 0 ? state.store.eventsSince(prefix, startRevision) : [];
  if (!missed) {
    const refusal: EtcdWatchEvent = { type: 'etcd-watch-event', watchId, revision, events: [], compactRevision };
    ctx.send(client, refusal);
    return;
  }
  state.watches.add({ client, watchId, prefix });
  // Confirms the watch and includes the missed events. Real etcd sends those in separate messages.
  const event: EtcdWatchEvent = { type: 'etcd-watch-event', watchId, revision, events: missed, compactRevision: 0 };
  ctx.send(client, event);
}

function answerCompact(state: EtcdState, compact: EtcdCompact, client: ActorId, ctx: Context): void {
  const error = state.store.compact(compact.revision);
  respond(state, client, compact.requestId, ctx, { succeeded: error === undefined, error });
}

function answerGrant(state: EtcdState, grant: EtcdLeaseGrant, client: ActorId, ctx: Context): void {
  const lease = state.store.grantLease(grant.ttlSeconds, ctx.nowUs);
  scheduleLeaseCheck(state, lease.expiresUs, ctx);
  respond(state, client, grant.requestId, ctx, { succeeded: true, lease: lease.id });
}

function answerKeepAlive(state: EtcdState, keepAlive: EtcdLeaseKeepAlive, client: ActorId, ctx: Context): void {
  const lease = state.store.keepAlive(keepAlive.lease, ctx.nowUs);
  respond(state, client, keepAlive.requestId, ctx, {
    succeeded: lease !== undefined,
    lease: lease?.id,
    error: lease ? undefined : ERR_LEASE_NOT_FOUND,
  });
}

function scheduleLeaseCheck(state: EtcdState, atUs: number, ctx: Context): void {
  if (atUs >= state.leaseTimerUs) return;
  state.leaseTimerUs = atUs;
  ctx.after(atUs - ctx.nowUs, LEASE_CHECK);
}

/** Calls `end` for each expired lease and schedules a check for the next expiry. */
export function checkLeases(state: EtcdState, ctx: Context, end: (lease: number) => void): void {
  if (state.leaseTimerUs <= ctx.nowUs) state.leaseTimerUs = Infinity;
  const { expired, nextUs } = state.store.expiredLeases(ctx.nowUs);
  for (const id of expired) end(id);
  if (nextUs < Infinity) scheduleLeaseCheck(state, nextUs, ctx);
}
