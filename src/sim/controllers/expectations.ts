// Tracks the creates and deletes that a controller has requested but not yet seen in its cache (models UIDTrackingControllerExpectations).
// Until they are observed, a sync must not act on the cache, or it would repeat them.

const TIMEOUT_US = 5 * 60_000_000;

interface Expectation {
  creations: number;
  /** Keys (`namespace/name`) of the objects expected to be deleted. */
  readonly deletions: Set<string>;
  readonly sinceUs: number;
}

/** Keyed by owner. Fulfilled entries are dropped, so only waiting owners have one. */
export class Expectations {
  private entries = new Map<string, Expectation>();

  /** Replaces any previous expectations. */
  expectCreations(key: string, count: number, nowUs: number): void {
    this.expect(key, count, [], nowUs);
  }

  /** Replaces any previous expectations. */
  expectDeletions(key: string, deletions: readonly string[], nowUs: number): void {
    this.expect(key, 0, deletions, nowUs);
  }

  /** Sets expected creations and deletions together, replacing any previous expectations. */
  expect(key: string, creations: number, deletions: readonly string[], nowUs: number): void {
    if (creations > 0 || deletions.length > 0) this.entries.set(key, { creations, deletions: new Set(deletions), sinceUs: nowUs });
    else this.entries.delete(key);
  }

  creationObserved(key: string, count = 1): void {
    const entry = this.entries.get(key);
    if (!entry) return;
    entry.creations -= count;
    this.dropFulfilled(key, entry);
  }

  /** Counts each expected object once: when it is marked for deletion or when it is gone, whichever is seen first. */
  deletionObserved(key: string, deleted: string): void {
    const entry = this.entries.get(key);
    if (entry?.deletions.delete(deleted)) this.dropFulfilled(key, entry);
  }

  forget(key: string): void {
    this.entries.delete(key);
  }

  /** True when nothing is outstanding, or after the 5-minute timeout, when the watch is assumed to have missed the events. */
  satisfied(key: string, nowUs: number): boolean {
    const entry = this.entries.get(key);
    return entry === undefined || nowUs - entry.sinceUs > TIMEOUT_US;
  }

  /** Returns the outstanding counts, for the UI. */
  outstanding(key: string): { readonly creations: number; readonly deletions: number } {
    const entry = this.entries.get(key);
    return { creations: entry?.creations ?? 0, deletions: entry?.deletions.size ?? 0 };
  }

  clone(): Expectations {
    const copy = new Expectations();
    for (const [key, entry] of this.entries) copy.entries.set(key, { ...entry, deletions: new Set(entry.deletions) });
    return copy;
  }

  private dropFulfilled(key: string, entry: Expectation): void {
    if (entry.creations <= 0 && entry.deletions.size === 0) this.entries.delete(key);
  }
}
