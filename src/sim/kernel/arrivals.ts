// Links keep their messages in order, as TCP does, so one slow message holds up all that follow it on the same link. A sender must
// therefore not model a long wait as a slow message. A rate-limited request waits in its client instead, and answers to pods' connections
// use `sendApart`.

const PAGE_BITS = 7;
const PAGE_MASK = (1 << PAGE_BITS) - 1;
/** Template for an empty page. Copying it keeps each page an array of unboxed doubles. */
const NO_ARRIVALS: readonly number[] = Array.from({ length: 1 << PAGE_BITS }, () => -Infinity);

/**
 * Tracks when one sender's latest message reaches each receiver, so that the next one cannot overtake it. Stored in pages by receiver
 * index, because most actors talk to few others and a map of objects cost as much time as the rest of the kernel.
 */
export class Arrivals {
  private readonly pages: (number[] | undefined)[] = [];
  private latestUs = -Infinity;

  /** Records a message due at `atUs` and returns its actual arrival time, which is never before that of the previous message. */
  reserve(to: number, atUs: number): number {
    const page = this.pages[to >> PAGE_BITS] ?? (this.pages[to >> PAGE_BITS] = NO_ARRIVALS.slice());
    const beforeUs = page[to & PAGE_MASK] as number;
    if (atUs <= beforeUs) return beforeUs;
    page[to & PAGE_MASK] = atUs;
    if (atUs > this.latestUs) this.latestUs = atUs;
    return atUs;
  }

  /** Returns the arrival times after `nowUs`, by receiver. Past ones no longer affect ordering. */
  after(nowUs: number): ReadonlyMap<number, number> {
    const arrivals = new Map<number, number>();
    if (this.latestUs <= nowUs) return arrivals;
    this.pages.forEach((page, number) =>
      page?.forEach((atUs, at) => {
        if (atUs > nowUs) arrivals.set((number << PAGE_BITS) | at, atUs);
      }),
    );
    return arrivals;
  }
}
