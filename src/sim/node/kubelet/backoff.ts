// Per-item back-off: 10 s, doubling up to 300 s, and reset after twice the maximum (models client-go's flowcontrol.Backoff).
import type { BackoffEntry } from './state.ts';

const INITIAL_US = 10_000_000;
const MAX_US = 300_000_000;
/** The back-off resets after ten minutes without a failure. */
const RESET_AFTER_US = 2 * MAX_US;

/** Microseconds that are left of the back-off that began at `sinceUs`; 0 when it is over. */
export function backoffLeftUs(entry: BackoffEntry | undefined, sinceUs: number, nowUs: number): number {
  if (!entry || sinceUs - entry.updatedUs > RESET_AFTER_US) return 0;
  return Math.max(0, entry.backoffUs - (nowUs - sinceUs));
}

/** Returns the entry after another failure, which happened at `eventUs`. */
export function nextBackoff(entry: BackoffEntry | undefined, eventUs: number, nowUs: number): BackoffEntry {
  const begins = !entry || eventUs - entry.updatedUs > RESET_AFTER_US;
  return { backoffUs: begins ? INITIAL_US : Math.min(entry.backoffUs * 2, MAX_US), updatedUs: nowUs };
}
