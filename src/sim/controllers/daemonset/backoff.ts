// The backoff before a failed daemon pod is replaced: 1 s, doubling up to 15 min (models flowcontrol.Backoff).
interface Entry {
  readonly delayUs: number;
  readonly sinceUs: number;
}

const INITIAL_DELAY_US = 1_000_000;
const MAX_US = 15 * 60_000_000;

export class FailedPods {
  private entries = new Map<string, Entry>();

  /** Returns the current backoff delay, or 0 if it has elapsed or there is none. */
  remainingUs(key: string, nowUs: number): number {
    const entry = this.entries.get(key);
    return entry && nowUs - entry.sinceUs < entry.delayUs ? entry.delayUs : 0;
  }

  /** Records a replacement and doubles the delay. The delay resets after twice the maximum has passed. */
  recordFailure(key: string, nowUs: number): void {
    const entry = this.entries.get(key);
    const delayUs = entry && nowUs - entry.sinceUs <= 2 * MAX_US ? Math.min(entry.delayUs * 2, MAX_US) : INITIAL_DELAY_US;
    this.entries.set(key, { delayUs, sinceUs: nowUs });
  }

  clone(): FailedPods {
    const copy = new FailedPods();
    copy.entries = new Map(this.entries);
    return copy;
  }
}
