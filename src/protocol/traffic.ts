// Traffic in the Apps view: requests from visitors and pods, and the comparison of two futures under the same traffic.
import type { CommandLine } from '#workstation/kubectl/messages.ts';
import type { TrafficSecond } from '#sim/addons/visitors/history.ts';
import type { PodSummary } from './picture.ts';
import type { RecentVisits, VisitLog } from './visits.ts';

export type { TrafficSecond };

export type TrafficQuery =
  /** `withRecent` adds the whole text of the latest answers. */
  | { readonly type: 'traffic'; readonly withRecent?: boolean }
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
  /** The calls that it caused between the tiers behind the pod. */
  readonly calls?: readonly TracedCall[];
}

export interface TracedCall {
  /** The keys of the calling pod, and of the Service and the pod that it reached, if any. */
  readonly caller: string;
  readonly service: string | undefined;
  readonly pod: string | undefined;
  readonly host: string;
  /** The call is at fault itself, and does not only pass an error back. */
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
  /** The pod's share of the recent requests to its Services, from 0 to 1. */
  readonly share: number;
  /** The fraction of the pod's latest requests that failed, from 0 to 1. */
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
  /** Totals since the visitors were attached. */
  readonly answered: number;
  readonly failed: number;
  /** The fraction of requests that failed in the last few seconds (0 to 1), and the mean latency of those that succeeded. */
  readonly failing: number;
  readonly latencyMs: number | undefined;
  /** `refused`, `timeout`, `unresolved`, `noAddress` or an HTTP status. */
  readonly lastFailure: string;
  readonly seconds: readonly TrafficSecond[];
}

export interface TrafficAnswer {
  readonly type: 'traffic';
  readonly nowUs: number;
  readonly visitors: readonly (VisitorsTraffic & { readonly log: VisitLog; readonly recent: RecentVisits | undefined })[];
  /** Set if the browser has a page. */
  readonly browser: VisitLog | undefined;
  readonly sources: readonly TrafficSource[];
  readonly pods: readonly PodTraffic[];
}

export interface FuturePod extends Pick<PodSummary, 'name' | 'phase' | 'status' | 'version' | 'workload'> {
  readonly key: string;
  /** The pod existed when the cluster was forked. */
  readonly isOriginal: boolean;
  readonly traffic: PodTraffic | undefined;
}

/** One moment of a future. Counts start at the fork. */
export interface FutureFrame {
  readonly second: number;
  readonly answered: number;
  readonly failed: number;
  readonly pods: readonly FuturePod[];
  /** The number of pods that do not fit in the list. */
  readonly morePods: number;
  readonly requests: readonly TracedRequest[];
}

export interface Future {
  readonly frames: readonly FutureFrame[];
  readonly seconds: readonly TrafficSecond[];
  /** The output of the commands that failed in this future. */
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
    /** `tolerance`: the metric is close enough to the target. `cautious`: pods without metrics were assumed to dampen the change. */
    readonly rule: 'ratio' | 'tolerance' | 'cautious';
  };
  /** The CPU use that it aims for, as a share of a pod's request. */
  readonly cpuTarget?: number;
  /** Set if minReplicas or maxReplicas overrides the result. */
  readonly bound?: { readonly kind: 'min' | 'max'; readonly replicas: number };
  /** The virtual time until which earlier, higher recommendations hold back a scale-down. */
  readonly stableUntilUs?: number;
}
