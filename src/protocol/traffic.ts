// Requests in the Apps view: those of visitors and those that pods send, and two futures under the same traffic.
import type { CommandLine } from '../kubectl/messages.ts';
import type { TrafficSecond } from '../sim/addons/visitors/history.ts';
import type { PodSummary } from './picture.ts';

export type { TrafficSecond };

export type TrafficQuery =
  | { readonly type: 'traffic' }
  /** Runs each list of commands in its own copy of the cluster. `target` is the key of a Service or an Ingress with visitors. */
  | {
      readonly type: 'futures';
      readonly target: string;
      /** Commands that are completed before the fork, in a copy that all futures start from. */
      readonly preparation: readonly CommandLine[];
      readonly commands: readonly (readonly CommandLine[])[];
      readonly seconds: number;
    };

/** A request that has ended. */
export interface TracedRequest {
  /** The keys of the cards that it passed, from its source to where it was answered or failed. */
  readonly route: readonly string[];
  readonly failed: boolean;
}

/** The recent requests of one Visitors card or pod. */
export interface TrafficSource {
  readonly key: string;
  /** Requests per second. */
  readonly rate: number;
  /** Oldest first. */
  readonly requests: readonly TracedRequest[];
}

export interface PodTraffic {
  readonly key: string;
  /** The pod's part of the recent requests to its Services, from 0 to 1. */
  readonly share: number;
  /** The part of its own latest requests that failed, from 0 to 1. */
  readonly failing: number;
  readonly cpuMilli: number;
  /** 0 if the pod has none. */
  readonly requestMilli: number;
  readonly limitMilli: number;
}

export interface VisitorsTraffic {
  /** The key of the Service or Ingress. */
  readonly target: string;
  readonly name: string;
  readonly rate: number;
  /** Since the visitors were attached. */
  readonly answered: number;
  readonly failed: number;
  /** Over the last few seconds: the part that failed, from 0 to 1, and the mean latency if any was answered. */
  readonly failing: number;
  readonly latencyMs: number | undefined;
  /** `refused`, `timeout`, `unresolved`, `noAddress` or an HTTP status. */
  readonly lastFailure: string;
  readonly seconds: readonly TrafficSecond[];
}

export interface TrafficAnswer {
  readonly type: 'traffic';
  readonly nowUs: number;
  readonly visitors: readonly VisitorsTraffic[];
  readonly sources: readonly TrafficSource[];
  readonly pods: readonly PodTraffic[];
}

export interface FuturePod extends Pick<PodSummary, 'name' | 'phase' | 'status' | 'version' | 'workload'> {
  readonly key: string;
  /** It existed at the fork. */
  readonly isOriginal: boolean;
  readonly traffic: PodTraffic | undefined;
}

/** One moment of a future. Counts start at the fork. */
export interface FutureFrame {
  readonly second: number;
  readonly answered: number;
  readonly failed: number;
  readonly pods: readonly FuturePod[];
  /** The pods that the list has no room for. */
  readonly morePods: number;
  readonly requests: readonly TracedRequest[];
}

export interface Future {
  readonly frames: readonly FutureFrame[];
  readonly seconds: readonly TrafficSecond[];
  /** What its failed commands printed. */
  readonly errors: readonly string[];
}

export interface FuturesAnswer {
  readonly type: 'futures';
  readonly futures: readonly Future[];
}

/** An autoscaler's latest decision. Values are percentages of the requests, or quantities. */
export interface AutoscalerFacts {
  readonly calculation?: {
    readonly resource: string;
    readonly pods: number;
    readonly current: string;
    readonly target: string;
    /** `current` divided by `target`. */
    readonly ratio: number;
    readonly replicas: number;
    /** `tolerance`: close enough to the target. `cautious`: pods without metrics were counted against the change. */
    readonly rule: 'ratio' | 'tolerance' | 'cautious';
  };
  /** Set if minReplicas or maxReplicas overrides the result. */
  readonly bound?: { readonly kind: 'min' | 'max'; readonly replicas: number };
  /** The virtual time until which earlier, higher recommendations hold back a scale-down. */
  readonly stableUntilUs?: number;
}
