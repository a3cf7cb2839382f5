// Facts that components publish for the lanes, and that no message carries. A report explains no decision and changes no state.
//
// The API objects are not enough to draw from. A pod's status says neither why a container was killed nor when a wait ends, and Events are
// merged and rate-limited. A fact is attached to the message being handled, so adding one changes no message and no saved work.
import type { Context, Explanation } from '../kernel/actor.ts';
import type { KillReason } from './cri.ts';

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

export type ContainerFact = { readonly podUid: string; readonly container: string } & (
  | { readonly type: 'probe'; readonly probe: ProbeKind; readonly hasPassed: boolean }
  /** The kubelet begins to stop the container. Without a reason, the whole pod is ending. */
  | { readonly type: 'kill'; readonly reason: KillReason | undefined; readonly graceUs: number; readonly hasPreStop: boolean }
  | { readonly type: 'stopSignal' | 'pull' }
  /** The stop signal has reached a shell that is PID 1, and goes no further. With `hasServer`, a server runs below it. */
  | { readonly type: 'shellIgnoresSignal'; readonly hasServer: boolean }
  | { readonly type: 'backOff' | 'pullBackOff'; readonly lengthUs: number; readonly deadlineUs: number }
  /** The process that has just started will fail all its probes from this time on. */
  | { readonly type: 'hang'; readonly fromUs: number }
  /** The memory that a process takes, in cumulative steps that count from its start. A limit of 0 is none. */
  | {
      readonly type: 'memory';
      readonly startedUs: number;
      readonly limitBytes: number;
      readonly steps: readonly { readonly fromUs: number; readonly bytes: number; readonly perSecond: number }[];
    }
);

/** `workload` is `namespace/name`. */
export type WorkloadFact = { readonly workload: string } & (
  | { readonly type: 'jobBackOff'; readonly lengthUs: number; readonly leftUs: number }
  /** A CronJob starts no Job for this time, because the previous one still runs. */
  | { readonly type: 'skip'; readonly scheduledUnixUs: number }
  | AutoscalerFact
);

export interface AutoscalerFact {
  readonly type: 'autoscale';
  readonly resource: string;
  /** Percentages of the pods' requests, or else in milli-units. */
  readonly load: number;
  readonly target: number;
  readonly isUtilization: boolean;
  /** The pods that were measured, the rule by which their load was judged, and the size that this gives before any limit. */
  readonly calculation: { readonly pods: number; readonly rule: 'ratio' | 'tolerance' | 'cautious'; readonly replicas: number };
  /** The size that the workload had. */
  readonly current: number;
  /** The size that the autoscaler has chosen. */
  readonly replicas: number;
  /** Set while earlier, higher recommendations hold back a scale-down. */
  readonly window: { readonly lengthUs: number; readonly deadlineUs: number } | undefined;
}

/** `target` is the key of a Service or an Ingress. A visit stands for `weight` requests. */
export type VisitorsFact = { readonly target: string } & (
  | { readonly type: 'visitRate'; readonly rate: number }
  | { readonly type: 'visit'; readonly sentUs: number; readonly weight: number; readonly hasFailed: boolean }
);

/** The time for which a pod (`namespace/name`) may stay on a tainted node. Undefined if its eviction is cancelled. */
export interface TolerationFact {
  readonly type: 'toleration';
  readonly pod: string;
  readonly lengthUs: number | undefined;
}

export interface KubeletFact {
  readonly type: 'kubeletStopped' | 'kubeletStarted';
  readonly node: string;
}

export type Fact = ContainerFact | WorkloadFact | VisitorsFact | TolerationFact | KubeletFact;

export interface FactReport extends Explanation {
  readonly about: 'fact';
  readonly fact: Fact;
}

export const isFactReport = (explanation: Explanation): explanation is FactReport => explanation.about === 'fact';

/** Attaches a fact to the message that is being handled. */
export function reportFact(ctx: Pick<Context, 'explain'>, fact: Fact): void {
  const report: FactReport = { about: 'fact', fact };
  ctx.explain(report);
}
