// API Priority and Fairness: decides whether a request executes, waits or is rejected (models util/flowcontrol).
//
// Unlike in the real server, a request takes at most one seat, and only while it waits for etcd or a backend. Accepted watches lack the
// `X-Kubernetes-PF-*` headers, `dump_queues` and `dump_requests` are not served, and edits to the default objects are always kept.
import { assert } from '#lib/base/assert.ts';
import { compare } from '#lib/base/order.ts';
import type { FlowSchemaSpec, PolicyRulesWithSubjects, PriorityLevelConfigurationSpec } from '../../api/generated/types.ts';
import { MANDATORY_FLOW_SCHEMAS, MANDATORY_PRIORITY_LEVELS } from '../../api/kinds/flow-control-defaults.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Call, User } from '../call.ts';
import { matchesRequest, distinguisherOf, rulesForUser } from './matching.ts';
import { PriorityLevel } from './priority-level.ts';
import type { QueuedRequest, Rejection } from './priority-level.ts';
import type { Classification } from './classification.ts';
import { handOf } from './queue-set.ts';
import { afterRejection } from './retry-after.ts';
import { boundsOf, divideSeats, sharesOf } from './seats.ts';

/** A FlowSchema or PriorityLevelConfiguration. Mandatory objects apply even when they are not stored, in which case they have no uid. */
export interface ConfigObject<Spec> {
  readonly name: string;
  readonly uid?: string | undefined;
  readonly spec: Spec;
}

export interface RejectedRequest {
  readonly reason: Rejection;
  readonly retryAfterSeconds: number;
}

/** Self-addressed message for a request that leaves its queue, either with a seat or rejected. */
export interface RequestDequeued {
  readonly type: 'request-dequeued';
  readonly queued: QueuedRequest;
  readonly rejected: RejectedRequest | undefined;
}
export const QUEUES_TICK = { type: 'queues-tick' } as const;

const BORROWING_PERIOD_US = 10_000_000;
/** A quarter of the default --request-timeout. */
const WAIT_LIMIT_US = 15_000_000;

export class FlowControl {
  levels = new Map<string, PriorityLevel>();
  /** In matching order. */
  private classifications: readonly Classification[] = [];
  private readonly serverSeats: number;
  private periodEndsUs = BORROWING_PERIOD_US;
  private isTicking = false;

  constructor(serverSeats: number) {
    this.serverSeats = serverSeats;
  }

  /** Applies the stored configuration. A schema whose level is missing is ignored. */
  configure(
    schemas: readonly ConfigObject<FlowSchemaSpec>[],
    stored: readonly ConfigObject<PriorityLevelConfigurationSpec>[],
    ctx: Context,
  ): void {
    this.catchUp(ctx);
    const levels = byName(MANDATORY_PRIORITY_LEVELS, stored);
    for (const [name, level] of this.levels) level.isQuiescing = !levels.has(name);
    for (const { name, spec } of levels.values()) {
      const level = this.levels.get(name);
      if (level) level.spec = spec;
      else this.levels.set(name, new PriorityLevel(spec, ctx.nowUs));
    }
    this.classifications = [...byName(MANDATORY_FLOW_SCHEMAS, schemas).values()]
      .sort((a, b) => (a.spec.matchingPrecedence ?? 0) - (b.spec.matchingPrecedence ?? 0) || compare(a.name, b.name))
      .flatMap((schema) => {
        const level = levels.get(schema.spec.priorityLevelConfiguration.name);
        return level ? [classificationOf(schema, level)] : [];
      });
    this.endPeriod(ctx.nowUs);
    this.redistributeSeats(ctx);
  }

  /** Returns the first matching schema. Falls back to catch-all, even for users who are in neither of its groups. */
  classify({ user, request }: Call): Classification {
    const matching = candidatesFor(user, this.classifications).find(({ rule }) => matchesRequest(rule, request));
    if (matching) return matching.classification;
    const fallback = this.classifications.find(({ flowSchema }) => flowSchema === 'catch-all');
    assert(fallback !== undefined, 'flow control is not configured');
    return fallback;
  }

  /** Gives the call a seat, which must be released later, or queues it until a RequestDequeued, or rejects it. */
  admit(call: Call, classification: Classification, ctx: Context): 'seated' | 'queued' | RejectedRequest {
    this.catchUp(ctx);
    const { flowSchema, spec } = classification;
    const level = this.levelOf(classification);
    if (level.hasSeat) {
      level.noteExecuting(flowSchema, 1, ctx.nowUs);
      return 'seated';
    }
    const queuing = level.spec.limited?.limitResponse?.queuing;
    if (!queuing) return reject(level, flowSchema, 'concurrency-limit', ctx);
    const hand = handOf(flowSchema, distinguisherOf(spec, call.user, call.request), queuing);
    const queued: QueuedRequest = { call, classification, sinceUs: ctx.nowUs, cause: ctx.cause };
    if (!level.waiting.add(queued, hand, queuing.queueLengthLimit ?? 0)) return reject(level, flowSchema, 'queue-full', ctx);
    level.noteWaiting(flowSchema, 1, ctx.nowUs);
    if (!this.isTicking) this.tickAt(this.periodEndsUs, ctx);
    return 'queued';
  }

  /** Releases the call's seat, if it has one, to the next queued request. */
  release({ seat }: Call, ctx: Context): void {
    if (!seat) return;
    this.catchUp(ctx);
    const level = this.levelOf(seat);
    level.noteExecuting(seat.flowSchema, -1, ctx.nowUs);
    dispatch(level, ctx);
  }

  /** Drops waiting calls whose clients have gone. */
  cancel(isGone: (call: Call) => boolean, ctx: Context): void {
    if (this.isTicking) this.dropQueued(({ call }) => isGone(call), ctx);
  }

  /** Rejects queued calls whose own timeout is shorter than the default wait limit. */
  timeOut(isLate: (call: Call) => boolean, ctx: Context): void {
    if (this.isTicking) for (const message of this.dropQueued(({ call }) => isLate(call), ctx)) dequeue(message, ctx);
  }

  /** Runs only while requests are queued, to dispatch them on borrowed seats or time them out. */
  onTick(ctx: Context): void {
    this.isTicking = false;
    for (const message of this.dropQueued(({ sinceUs }) => sinceUs + WAIT_LIMIT_US <= ctx.nowUs, ctx)) dequeue(message, ctx);
    const left = [...this.levels.values()].flatMap(({ waiting }) => waiting.items());
    const nextUs = left.reduce((us, { sinceUs }) => Math.min(us, sinceUs + WAIT_LIMIT_US), this.periodEndsUs);
    if (left.length > 0) this.tickAt(nextUs, ctx);
  }

  levelOf({ priorityLevel }: Classification): PriorityLevel {
    const level = this.levels.get(priorityLevel);
    assert(level !== undefined, 'a priority level has gone before its requests');
    return level;
  }

  clone(): FlowControl {
    const levels = new Map([...this.levels].map(([name, level]) => [name, level.clone()]));
    return Object.assign(new FlowControl(this.serverSeats), this, { levels });
  }

  private dropQueued(isPicked: (queued: QueuedRequest) => boolean, ctx: Context): readonly RequestDequeued[] {
    this.catchUp(ctx);
    return [...this.levels.values()].flatMap((level) =>
      level.waiting.remove(isPicked).map((queued): RequestDequeued => {
        level.noteWaiting(queued.classification.flowSchema, -1, ctx.nowUs);
        return { type: 'request-dequeued', queued, rejected: reject(level, queued.classification.flowSchema, 'time-out', ctx) };
      }),
    );
  }

  private tickAt(atUs: number, ctx: Context): void {
    this.isTicking = true;
    ctx.after(atUs - ctx.nowUs, QUEUES_TICK);
  }

  /** Seats are redistributed every ten seconds. This is computed lazily, so that an idle server needs no timer. */
  private catchUp(ctx: Context): void {
    if (ctx.nowUs < this.periodEndsUs) return;
    for (; this.periodEndsUs <= ctx.nowUs; this.periodEndsUs += BORROWING_PERIOD_US) this.endPeriod(this.periodEndsUs);
    this.redistributeSeats(ctx);
  }

  private endPeriod(atUs: number): void {
    for (const { demand } of this.levels.values()) demand.endPeriod(atUs);
  }

  private redistributeSeats(ctx: Context): void {
    for (const [name, level] of this.levels) if (level.isQuiescing && level.isIdle) this.levels.delete(name);
    const levels = [...this.levels.values()];
    const allShares = levels.reduce((sum, { spec }) => sum + sharesOf(spec), 0);
    for (const level of levels) level.bounds = boundsOf(level.spec, allShares, this.serverSeats);
    const limits = divideSeats(levels);
    levels.forEach((level, i) => {
      level.limit = limits[i] ?? 0;
      dispatch(level, ctx);
    });
  }
}

interface Candidate {
  readonly rule: PolicyRulesWithSubjects;
  readonly classification: Classification;
}
const candidates = new WeakMap<User, { readonly among: readonly Classification[]; readonly found: readonly Candidate[] }>();

/** The rules that match a user, in matching order. Cached, because a component sends all its requests as the same User. */
function candidatesFor(user: User, among: readonly Classification[]): readonly Candidate[] {
  const known = candidates.get(user);
  if (known?.among === among) return known.found;
  const found = among.flatMap((classification) => rulesForUser(classification.spec, user).map((rule) => ({ rule, classification })));
  candidates.set(user, { among, found });
  return found;
}

function byName<Spec>(...lists: readonly (readonly ConfigObject<Spec>[])[]): ReadonlyMap<string, ConfigObject<Spec>> {
  return new Map(lists.flat().map((each) => [each.name, each]));
}

function classificationOf(schema: ConfigObject<FlowSchemaSpec>, level: ConfigObject<unknown>): Classification {
  const names = { flowSchema: schema.name, priorityLevel: level.name };
  return {
    ...names,
    spec: schema.spec,
    headers: { 'x-kubernetes-pf-flowschema-uid': schema.uid ?? '', 'x-kubernetes-pf-prioritylevel-uid': level.uid ?? '' },
    dispatched: { stage: 'priorityAndFairness', outcome: 'passed', code: 'dispatched', params: names },
  };
}

function dispatch(level: PriorityLevel, ctx: Context): void {
  while (level.waiting.size > 0 && level.hasSeat) {
    const queued = level.waiting.take() as QueuedRequest;
    level.noteWaiting(queued.classification.flowSchema, -1, ctx.nowUs);
    level.noteExecuting(queued.classification.flowSchema, 1, ctx.nowUs);
    dequeue({ type: 'request-dequeued', queued, rejected: undefined }, ctx);
  }
}

/** Dequeues a request in a separate message, so that its cause and explanation stay apart from those of the current message. */
function dequeue(message: RequestDequeued, ctx: Context): void {
  const { cause } = ctx;
  ctx.cause = message.queued.cause;
  ctx.after(0, message);
  ctx.cause = cause;
}

function reject(level: PriorityLevel, flowSchema: string, reason: Rejection, ctx: Context): RejectedRequest {
  level.countsOf(flowSchema)[reason]++;
  level.retryAfter = afterRejection(level.retryAfter, Math.floor(ctx.unixUs / 1_000_000));
  return { reason, retryAfterSeconds: level.retryAfter.seconds };
}
