// What happened to the requests of one group of visitors, second by second.

/** The requests that ended in one virtual second. Counts include the requests that the samples stand for. */
export interface TrafficSecond {
  readonly second: number;
  readonly answered: number;
  readonly failed: number;
  /** The sum over the answered requests. */
  readonly latencyUs: number;
}

/** Immutable. */
export interface TrafficHistory {
  /** Oldest first. A second without requests has no entry. */
  readonly seconds: readonly TrafficSecond[];
  /** The second that is being counted. It is apart, so that a request does not copy the list. */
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
