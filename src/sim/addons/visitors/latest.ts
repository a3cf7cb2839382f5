// The latest visits of one group of visitors, with what each was answered.

/** A sampled request that has ended. */
export interface EndedVisit {
  /** The id in its `net-dial` message. Undefined if there was no address to send it to. */
  readonly requestId: number | undefined;
  readonly endUs: number;
  /** The host and the path that it asked for. */
  readonly asked: string;
  /** `refused`, `timeout`, `unresolved`, `noAddress` or an HTTP status. */
  readonly failure: string | undefined;
  /** The raw response; '' if there was none. */
  readonly text: string;
}

/** Visits in a row that were all answered, or that all failed. */
export interface VisitRun {
  readonly hasFailed: boolean;
  readonly count: number;
  /** The time at which the last of them ended. */
  readonly endUs: number;
}

/** Immutable. Both lists have their oldest entry first. */
export interface LatestVisits {
  /** The number of visits that have ended so far, and so the number of the last of `visits`. */
  readonly count: number;
  readonly visits: readonly EndedVisit[];
  readonly runs: readonly VisitRun[];
}

export const NO_VISITS: LatestVisits = { count: 0, visits: [], runs: [] };

const KEPT = { visits: 60, runs: 20 };

export function withVisit({ count, visits, runs }: LatestVisits, visit: EndedVisit): LatestVisits {
  const hasFailed = visit.failure !== undefined;
  const last = runs.at(-1);
  const continued = last?.hasFailed === hasFailed ? last : undefined;
  const run = { hasFailed, count: (continued?.count ?? 0) + 1, endUs: visit.endUs };

  return {
    count: count + 1,
    visits: [...visits.slice(1 - KEPT.visits), visit],
    runs: continued ? runs.with(-1, run) : [...runs.slice(1 - KEPT.runs), run],
  };
}
