import type { PriorityLevelConfigurationSpec } from '../../api/generated/types.ts';
import type { MessageId } from '../../kernel/actor.ts';
import type { Call } from '../call.ts';
import type { Classification } from './classification.ts';
import { QueueSet } from './queue-set.ts';
import { ONE_SECOND } from './retry-after.ts';
import { SeatDemand } from './seats.ts';
import type { Bounds } from './seats.ts';

export interface QueuedRequest {
  readonly call: Call;
  readonly classification: Classification;
  readonly sinceUs: number;
  /** The request's message. Later messages are attributed to it, not to the request that freed the seat. */
  readonly cause: MessageId;
}

/** Rejection reasons, named as in the real server's metrics. */
export const REJECTIONS = ['concurrency-limit', 'queue-full', 'time-out'] as const;
export type Rejection = (typeof REJECTIONS)[number];
export type Counts = Record<'waiting' | 'executing' | 'dispatched' | Rejection, number>;

/** The state of one PriorityLevelConfiguration. A request occupies one seat from dispatch until its response. */
export class PriorityLevel {
  spec: PriorityLevelConfigurationSpec;
  /** The level's object was deleted. The level remains until its last request finishes. */
  isQuiescing = false;
  bounds: Bounds = { nominal: 0, lower: 0, upper: 0 };
  /** The current number of seats, after borrowing and lending. */
  limit = 0;
  executing = 0;
  retryAfter = ONE_SECOND;
  demand: SeatDemand;
  waiting = new QueueSet<QueuedRequest>();
  /** Request counts by FlowSchema. */
  counts = new Map<string, Counts>();

  constructor(spec: PriorityLevelConfigurationSpec, nowUs: number) {
    this.spec = spec;
    this.demand = new SeatDemand(nowUs);
  }

  get isExempt(): boolean {
    return !this.spec.limited;
  }

  get isIdle(): boolean {
    return this.executing === 0 && this.waiting.size === 0;
  }

  /** A level without queues serves one request at a time even if it has no seats at all. */
  get hasSeat(): boolean {
    return this.executing < this.limit || this.isExempt || (this.executing === 0 && !this.spec.limited?.limitResponse?.queuing);
  }

  /** The number of requests rejected since the server started. */
  get rejected(): number {
    return REJECTIONS.reduce((sum, reason) => sum + this.total(reason), 0);
  }

  total(what: keyof Counts): number {
    return [...this.counts.values()].reduce((sum, counts) => sum + counts[what], 0);
  }

  countsOf(flowSchema: string): Counts {
    let counts = this.counts.get(flowSchema);
    if (!counts)
      this.counts.set(
        flowSchema,
        (counts = { waiting: 0, executing: 0, dispatched: 0, 'concurrency-limit': 0, 'queue-full': 0, 'time-out': 0 }),
      );
    return counts;
  }

  /** Records that a request took (1) or released (-1) a seat. */
  noteExecuting(flowSchema: string, change: 1 | -1, nowUs: number): void {
    const counts = this.countsOf(flowSchema);
    if (change > 0) counts.dispatched++;
    counts.executing += change;
    this.executing += change;
    this.demand.add(change, nowUs);
  }

  /** Records that a request entered (1) or left (-1) a queue. */
  noteWaiting(flowSchema: string, change: 1 | -1, nowUs: number): void {
    this.countsOf(flowSchema).waiting += change;
    this.demand.add(change, nowUs);
  }

  clone(): PriorityLevel {
    const counts = new Map([...this.counts].map(([name, each]) => [name, { ...each }]));
    return Object.assign(new PriorityLevel(this.spec, 0), this, { demand: this.demand.clone(), waiting: this.waiting.clone(), counts });
  }
}
