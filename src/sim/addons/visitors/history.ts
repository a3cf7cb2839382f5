// Request outcomes of one group of visitors, second by second.

/** The requests that ended in one virtual second. Each sample counts as the number of requests that it represents. */
export interface TrafficSecond {
  readonly second: number;
  readonly answered: number;
  readonly failed: number;
  /** The total latency of the successful requests. */
  readonly latencyUs: number;
}

/** Immutable. */
export interface TrafficHistory {
  /** Oldest first. A second without requests has no entry. */
  readonly seconds: readonly TrafficSecond[];
  /** The second being counted. It is stored separately so that each request does not have to copy the list. */
  readonly current: TrafficSecond | undefined;
  readonly answered: number;
  readonly failed: number;
  /** `refused`, `timeout`, `unresolved`, `noAddress` or an HTTP status. Empty before the first failure. */
  readonly lastFailure: string;
}

export const NO_HISTORY: TrafficHistory = { seconds: [], current: undefined, answered: 0, failed: 0, lastFailure: '' };

const KEPT_SECONDS = 900;

export const secondsOf = ({ seconds, current }: TrafficHistory): readonly TrafficSecond[] => (current ? [...seconds, current] : seconds);

interface SampleResult {
  readonly weight: number;
  readonly latencyUs: number;
  readonly failure: string | undefined;
}

export function withResult(history: TrafficHistory, nowUs: number, { weight, latencyUs, failure }: SampleResult): TrafficHistory {
  const second = Math.floor(nowUs / 1_000_000);
  const open = history.current?.second === second ? history.current : undefined;
  const [answered, failed] = failure === undefined ? [weight, 0] : [0, weight];
  return {
    seconds: open ? history.seconds : secondsOf(history).slice(-KEPT_SECONDS),
    current: {
      second,
      answered: (open?.answered ?? 0) + answered,
      failed: (open?.failed ?? 0) + failed,
      latencyUs: (open?.latencyUs ?? 0) + latencyUs * answered,
    },
    answered: history.answered + answered,
    failed: history.failed + failed,
    lastFailure: failure ?? history.lastFailure,
  };
}
