import type { Pod } from '../api/generated/types.ts';
import { ApiClient } from '../client/client.ts';
import type { Identity } from '../client/client.ts';
import { SeriesRecorder } from '../client/event-series.ts';
import type { EventAttempt } from '../client/event-series.ts';
import type { LeaderLoop } from '../client/leader-loop.ts';
import type { ActorId, Context, TimerId } from '../kernel/actor.ts';
import type { SeatWatch } from '../wire/seat.ts';
import { SchedulerCache } from './cache.ts';
import { frameworksOf } from './config/configuration.ts';
import type { SchedulerConfiguration } from './config/configuration.ts';
import type { Framework } from './framework/framework.ts';
import type { Handle } from './framework/plugin.ts';
import type { BindWrite } from './framework/attempt.ts';
import { InformerListers } from './informers.ts';
import { AssumedClaims } from './devices/assumed-claims.ts';
import { Nominator } from './nominator.ts';
import { SchedulingQueue } from './queue.ts';
import type { QueueContext, QueuedPod } from './queue.ts';
import { type KubernetesVersion, userAgentOf } from '#lib/kubernetes/version.ts';

/** An in-progress binding: write the volumes, wait until they are bound, then bind the pod. Immutable. */
export interface Binding {
  readonly item: QueuedPod;
  readonly node: string;
  readonly writes: readonly BindWrite[];
  readonly next: number;
  /** The volumes are written; their controllers have to finish before the pod is bound. */
  readonly waitsForVolumes: boolean;
  /** A ResourceClaim is being re-read after a conflict. */
  readonly refreshes?: boolean;
}

/** Identifies the request that an API response belongs to. */
export type Tag =
  | { readonly kind: 'bind'; readonly key: string; readonly uid: string }
  | { readonly kind: 'status' }
  /** The condition update of an unschedulable pod. The next cycle starts once it is written. */
  | { readonly kind: 'refused' }
  | { readonly kind: 'preempt'; readonly victim: Pod }
  | { readonly kind: 'evict' }
  | { readonly kind: 'event'; readonly attempt: EventAttempt }
  | { readonly kind: 'lease'; readonly attempt: number };

export const NAME = 'kube-scheduler';
const HOST = 'control-plane';

export interface SchedulerFlags {
  readonly qps: number;
  readonly burst: number;
  readonly leaderElect: boolean;
  readonly kubernetes: KubernetesVersion;
  readonly endpoint?: ActorId;
}

const CREDENTIALS = { user: 'system:kube-scheduler', groups: ['system:authenticated'] };

/** Events use a separate client with its own rate limit, so that they never wait behind bindings. */
export function identityOf(flags: SchedulerFlags, client: 'scheduler' | 'events' = 'scheduler'): Identity {
  const userAgent = `${userAgentOf(NAME, flags.kubernetes)} (linux/amd64) kubernetes/unknown/${client}`;
  return { userAgent, qps: flags.qps, burst: flags.burst, credentials: CREDENTIALS };
}

export class SchedulerState {
  readonly flags: SchedulerFlags;
  configuration: SchedulerConfiguration;
  frameworks: ReadonlyMap<string, Framework>;
  client: ApiClient<Tag>;
  cache = new SchedulerCache();
  queue = new SchedulingQueue();
  nominator = new Nominator();
  assumedClaims = new AssumedClaims();
  listers: InformerListers;
  recorder = new SeriesRecorder('default-scheduler', `default-scheduler-${HOST}`);
  leader: LeaderLoop | undefined;
  /** The scheduler is the leader and its caches have synced. */
  working = false;
  /** A cycle is under way; there is never more than one. */
  cycling = false;
  /** Set while the user does the scheduler's job. */
  seat: SeatWatch | undefined;
  startNodeIndex = 0;
  bindings = new Map<string, Binding>();
  backoffTimer: TimerId = 0;

  constructor(flags: SchedulerFlags, configuration: SchedulerConfiguration) {
    this.flags = flags;
    this.configuration = configuration;
    this.frameworks = frameworksOf(configuration);
    this.client = new ApiClient<Tag>(identityOf(flags), flags.endpoint);
    this.listers = new InformerListers(this.client.informers);
  }

  reconfigure(configuration: SchedulerConfiguration): void {
    this.configuration = configuration;
    this.frameworks = frameworksOf(configuration);
  }

  /** Returns the pod's profile, or undefined if the pod belongs to another scheduler. */
  frameworkFor(pod: Pod): Framework | undefined {
    return this.frameworks.get(pod.spec?.schedulerName ?? 'default-scheduler');
  }

  handle(ctx: Pick<Context, 'unixUs'>): Handle {
    return { cache: this.cache, listers: this.listers, nominated: this.nominator, assumedClaims: this.assumedClaims, unixUs: ctx.unixUs };
  }

  queueContext(ctx: Pick<Context, 'unixUs' | 'messageId'>): QueueContext {
    return {
      unixUs: ctx.unixUs,
      messageId: ctx.messageId,
      listers: this.listers,
      frameworkOf: (name) => this.frameworks.get(name),
      initialBackoffUs: this.configuration.podInitialBackoffSeconds * 1_000_000,
      maxBackoffUs: this.configuration.podMaxBackoffSeconds * 1_000_000,
    };
  }

  clone(): SchedulerState {
    const copy = new SchedulerState(this.flags, this.configuration);
    copy.frameworks = this.frameworks;
    copy.client = this.client.clone();
    copy.cache = this.cache.clone();
    copy.queue = this.queue.clone();
    copy.nominator = this.nominator.clone();
    copy.assumedClaims = this.assumedClaims.clone();
    copy.listers = this.listers.cloneFor(copy.client.informers);
    copy.recorder = this.recorder.clone();
    copy.leader = this.leader?.clone();
    copy.working = this.working;
    copy.seat = this.seat;
    copy.cycling = this.cycling;
    copy.startNodeIndex = this.startNodeIndex;
    copy.bindings = new Map(this.bindings);
    copy.backoffTimer = this.backoffTimer;
    return copy;
  }
}
