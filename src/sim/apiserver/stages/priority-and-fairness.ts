import type { Context } from '../../kernel/actor.ts';
import { record, resumeCall, isPodStream } from '../call.ts';
import type { Call } from '../call.ts';
import type { RejectedRequest, RequestDequeued } from '../flow-control/flow-control.ts';
import type { Rejection } from '../flow-control/priority-level.ts';
import type { Classification } from '../flow-control/classification.ts';
import type { StageOutcome } from '../explanations.ts';
import { explainWaiting, finish } from '../server.ts';
import type { Server } from '../server.ts';

const LONG_RUNNING: StageOutcome = { stage: 'priorityAndFairness', outcome: 'skipped', code: 'longRunning', params: {} };
const TOO_MANY = { plainText: 'Too many requests, please try again later.\n' };
const CODES: Readonly<Record<Rejection, string>> = {
  'concurrency-limit': 'noSeat',
  'queue-full': 'queueFull',
  'time-out': 'waitedTooLong',
};

/** Acquires a seat at the call's priority level. Returns false if the call was queued or rejected with 429. */
export function priorityAndFairness(server: Server, call: Call, ctx: Context): boolean {
  const { subresource } = call.request;
  if (isPodStream(subresource) || subresource === 'proxy') {
    record(call, LONG_RUNNING);
    return true;
  }
  const classification = server.flowControl.classify(call);
  const verdict = server.flowControl.admit(call, classification, ctx);
  if (verdict === 'seated') {
    call.seat = classification;
    record(call, classification.dispatched);
  } else if (verdict === 'queued') {
    const shown = resumeCall(call);
    record(shown, outcomeOf(classification, 'waiting', 'queued', { seats: server.flowControl.levelOf(classification).limit }));
    explainWaiting(shown, ctx);
  } else rejectRequest(server, call, classification, verdict, ctx);
  return verdict === 'seated';
}

/** Returns the dequeued call if it got a seat; otherwise rejects it. */
export function afterQueue(server: Server, { queued, rejected }: RequestDequeued, ctx: Context): Call | undefined {
  const call = resumeCall(queued.call);
  if (rejected) {
    rejectRequest(server, call, queued.classification, rejected, ctx);
    return undefined;
  }
  call.seat = queued.classification;
  record(call, outcomeOf(call.seat, 'passed', 'dequeued', { ms: Math.ceil((ctx.nowUs - queued.sinceUs) / 1000) }));
  return call;
}

function rejectRequest(
  server: Server,
  call: Call,
  classification: Classification,
  { reason, retryAfterSeconds }: RejectedRequest,
  ctx: Context,
): void {
  record(call, outcomeOf(classification, 'refused', CODES[reason], { retryAfterSeconds }));
  finish(server, call, 429, TOO_MANY, 0, ctx, { ...classification.headers, 'retry-after': String(retryAfterSeconds) });
}

function outcomeOf(
  { dispatched }: Classification,
  outcome: StageOutcome['outcome'],
  code: string,
  more: StageOutcome['params'],
): StageOutcome {
  return { stage: dispatched.stage, outcome, code, params: { ...dispatched.params, ...more } };
}
