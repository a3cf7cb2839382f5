import type { ApiObject } from '../api/meta.ts';
import type { Context, Explanation, TimerId } from '../kernel/actor.ts';
import { LeaderElector } from './leader-election.ts';
import type { ElectionStep, LeaderElectionConfig } from './leader-election.ts';
import type { RequestSpec } from './requests.ts';

/** Timer that starts an attempt to acquire or renew the lease, or times one out. */
export interface LeaseTimer {
  readonly type: 'lease-attempt' | 'lease-timeout';
  readonly attempt: number;
}
export type LeadershipChange = 'elected' | 'lost' | undefined;

const NO_ANSWER: ApiObject = { apiVersion: 'v1', kind: 'Status', metadata: {} };

/** Drives a LeaderElector inside an actor: requests, waits and timeouts. `send` receives each request and its attempt number. */
export class LeaderLoop {
  readonly elector: LeaderElector;
  private attempt = 0;
  private timeout: TimerId = 0;
  private sentUs = 0;
  /** The time at which a contested leader stops. It counts from the sending of the last renewal, so it precedes every takeover. */
  private deadlineUs = Infinity;

  constructor(config: LeaderElectionConfig) {
    this.elector = new LeaderElector(config);
  }

  begin(ctx: Context, send: (spec: RequestSpec, attempt: number) => void): void {
    this.request(this.elector.attempt(ctx), ctx, send);
  }

  onTimer(timer: LeaseTimer, ctx: Context, send: (spec: RequestSpec, attempt: number) => void): LeadershipChange {
    if (ctx.nowUs >= this.deadlineUs) return 'lost';
    if (timer.type === 'lease-attempt') {
      this.begin(ctx, send);
      return undefined;
    }
    if (timer.attempt !== this.attempt) return undefined;
    this.attempt++;
    return this.step(this.elector.onAnswer(0, NO_ANSWER, ctx), ctx, send);
  }

  onAnswer(
    attempt: number,
    code: number,
    body: ApiObject,
    ctx: Context,
    send: (spec: RequestSpec, attempt: number) => void,
  ): LeadershipChange {
    if (attempt !== this.attempt) return undefined;
    ctx.cancel(this.timeout);
    const step = this.elector.onAnswer(code, body, ctx);
    const { isContested, identity, retryPeriodUs, renewDeadlineUs } = this.elector.config;
    const isRenewed = code >= 200 && code < 300 && step.do === 'wait' && this.elector.holder === identity;
    if (isContested && isRenewed) this.deadlineUs = this.sentUs + retryPeriodUs + renewDeadlineUs;
    return this.step(step, ctx, send);
  }

  clone(): LeaderLoop {
    const copy = new LeaderLoop(this.elector.config);
    return Object.assign(copy, this, { elector: this.elector.clone() });
  }

  private step(step: ElectionStep, ctx: Context, send: (spec: RequestSpec, attempt: number) => void): LeadershipChange {
    switch (step.do) {
      case 'request':
        this.request(step.spec, ctx, send);
        return undefined;
      case 'wait': {
        const timer: LeaseTimer = { type: 'lease-attempt', attempt: this.attempt };
        ctx.after(this.untilDeadline(step.delayUs, ctx), timer);
        return step.elected ? 'elected' : undefined;
      }
      case 'stop':
        return 'lost';
    }
  }

  private request(spec: RequestSpec, ctx: Context, send: (spec: RequestSpec, attempt: number) => void): void {
    this.sentUs = ctx.nowUs;
    send(spec, ++this.attempt);
    const timer: LeaseTimer = { type: 'lease-timeout', attempt: this.attempt };
    this.timeout = ctx.after(this.untilDeadline(this.elector.config.renewDeadlineUs / 2, ctx), timer);
  }

  private untilDeadline(delayUs: number, ctx: Context): number {
    return Math.max(0, Math.min(delayUs, this.deadlineUs - ctx.nowUs));
  }
}

/** Explains a restart: the leader could not renew its Lease in time, so it has stopped itself. */
export const LEASE_LOST: Explanation = { about: 'leaseLost' };
