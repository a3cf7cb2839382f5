// Handles a request's `timeout` parameter (models the WithRequestDeadline and WithTimeoutForNonLongRunningRequests filters, which run
// before authentication). Requests without a timeout skip this module.
//
// A read without a timeout gets 504 after waiting 34 s for etcd, as a write does. The real server lets such a read wait 60 s.
//
// The timeout counts in virtual time, and streams ignore it. A value that is not positive or exceeds 60 s means 60 s. A request gets 429
// once it has queued for a quarter of its timeout, and 504 at its deadline. A write that has timed out may still take effect.
import { parseGoDuration } from '#lib/go/duration.ts';
import type { ActorId, Context } from '../kernel/actor.ts';
import { resetForRetry, newCall, record, isPodStream } from './call.ts';
import type { Call } from './call.ts';
import type { ApiRequest } from '../wire/api.ts';
import type { Pending } from './pending.ts';
import { finish, rejectCall } from './server.ts';
import type { Server } from './server.ts';
import { badRequest, timeout } from '../api/status.ts';

/** Timer message for a request's queue wait limit or its overall deadline. */
export interface RequestDeadline {
  readonly type: 'queue-deadline' | 'request-deadline';
  readonly client: ActorId;
  readonly requestId: number;
}

/** The default --request-timeout. */
const LONGEST_US = 60_000_000;
/** The minimum response time, even from the cache. */
const SHORTEST_US = 200;

const TIMED_OUT = timeout('request did not complete within the allotted timeout', 0);
/** The timeout filter bypasses the serializers, so the body has no kind or apiVersion, and Go detects its content type as text. */
const TIMED_OUT_BODY = { plainText: `${JSON.stringify({ ...TIMED_OUT, kind: undefined, apiVersion: undefined })}\n` };
/** Headers set by inner filters are discarded along with their response. */
const TIMED_OUT_HEADERS = { 'cache-control': 'no-cache, private' };

function isLongRunning({ verb, subresource }: ApiRequest): boolean {
  return verb === 'watch' || subresource === 'proxy' || isPodStream(subresource);
}

/** Starts the timers for a request with a timeout. Returns false if a response has already been sent. */
export function startDeadline(server: Server, request: ApiRequest, client: ActorId, ctx: Context): boolean {
  if (isLongRunning(request)) return true;
  const asked = parseGoDuration(request.options.timeout ?? '');
  if (!asked.ok) {
    const status = badRequest(`invalid timeout specified in the request URL - ${asked.message}`);
    rejectCall(server, newCall(request, client, ctx.nowUs), status, SHORTEST_US, ctx);
    return false;
  }
  const allottedUs = asked.us > 0 ? Math.min(asked.us, LONGEST_US) : LONGEST_US;
  if (allottedUs < SHORTEST_US) {
    timeOut(server, newCall(request, client, ctx.nowUs), ctx);
    return false;
  }
  const { requestId } = request;
  // API Priority and Fairness lets a request queue for a quarter of its timeout.
  const queue: RequestDeadline = { type: 'queue-deadline', client, requestId };
  const end: RequestDeadline = { type: 'request-deadline', client, requestId };
  if (allottedUs < LONGEST_US) ctx.after(allottedUs / 4, queue);
  ctx.after(allottedUs, end);
  return true;
}

/** Times out the request if it is still waiting. A request already sent to etcd may still be committed. */
export function onDeadline(server: Server, { type, client, requestId }: RequestDeadline, ctx: Context): void {
  const isSameRequest = (call: Pick<Call, 'client' | 'request'>): boolean =>
    call.client === client && call.request.requestId === requestId && call.request.options.timeout !== undefined;
  server.flowControl.timeOut(isSameRequest, ctx);
  if (type === 'queue-deadline') return;
  const early = server.early.find(isSameRequest);
  if (early) {
    server.early = server.early.filter((each) => each !== early);
    return timeOut(server, newCall(early.request, client, ctx.nowUs), ctx);
  }
  for (const [id, { pending }] of server.pending) {
    if (!('call' in pending) || !isSameRequest(pending.call)) continue;
    server.pending.delete(id);
    return timeOut(server, resetForRetry(pending.call), ctx);
  }
}

/** The handlers' 34 s limit applies to writes; a read with a deadline waits until that deadline. */
export function waitsForDeadline(pending: Pending, nowUs: number): boolean {
  if (!('call' in pending)) return false;
  const { client, request, receivedUs } = pending.call;
  if (client === '' || request.options.timeout === undefined || isLongRunning(request)) return false;
  return (request.verb === 'get' || request.verb === 'list') && nowUs <= receivedUs + LONGEST_US;
}

function timeOut(server: Server, call: Call, ctx: Context): void {
  record(call, { stage: call.stage, outcome: 'refused', code: 'Timeout', params: { message: TIMED_OUT.message ?? '', code: 504 } });
  finish(server, call, 504, TIMED_OUT_BODY, 0, ctx, TIMED_OUT_HEADERS);
}
