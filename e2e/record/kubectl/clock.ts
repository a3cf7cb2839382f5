// The frozen cluster's objects have the ages of the day of their recording, and the real programs read the machine's clock. So every time
// is moved forward on its way into etcd, and moved back in kubectl's output.

/** Finds `2026-11-20T13:03:35` in RFC 3339, `2026-11-20 13:03:35` as Go prints it, and `Fri, 20 Nov 2026 13:03:35`. Fractions stay. */
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d|\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d/g;
const DAY_MS = 24 * 60 * 60 * 1000;

function mapTimes(text: string, change: (ms: number) => number): string {
  return text.replace(TIME, (found) => {
    const ms = Date.parse(`${found}Z`);
    if (Number.isNaN(ms)) return found;

    const time = new Date(change(ms));
    if (found.includes(',')) return time.toUTCString().replace(' GMT', '');
    return time
      .toISOString()
      .slice(0, found.length)
      .replace('T', found.includes('T') ? 'T' : ' ');
  });
}

export class ShiftedClock {
  private readonly startMs: number;
  private readonly shiftMs: number;
  private readonly movedTimes = new Set<number>();

  /** Makes the machine's time `startMs` stand for the recording's time `recordedStart`, to the second. */
  constructor(recordedStart: string, startMs: number) {
    this.startMs = Math.floor(startMs / 1000) * 1000;
    this.shiftMs = this.startMs - Math.floor(Date.parse(recordedStart) / 1000) * 1000;
  }

  /** Returns the recording's time for a time of the machine, in RFC 3339. */
  recordedTime(ms: number): string {
    return new Date(ms - this.shiftMs).toISOString();
  }

  moveForward(text: string): string {
    return mapTimes(text, (ms) => {
      this.movedTimes.add(ms + this.shiftMs);
      return ms + this.shiftMs;
    });
  }

  /** Moves back the times that were moved forward, and those of this run. Others, such as kubectl's build date, stay. */
  moveBack(text: string): string {
    const isOfThisRun = (ms: number): boolean => ms >= this.startMs && ms < this.startMs + DAY_MS;
    return mapTimes(text, (ms) => (this.movedTimes.has(ms) || isOfThisRun(ms) ? ms - this.shiftMs : ms));
  }
}
