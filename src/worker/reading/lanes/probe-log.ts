// The results of one probe, which it also keeps as series of evenly spaced, equal results.
import type { LaneMoment, ProbeSeries } from '#protocol/lanes.ts';
import { type Entry, type Span, Timeline } from './timeline.ts';

/** Probes that are this far off the beat of a series begin a new one. */
const JITTER_US = 100_000;
/** No period is shorter than a second. */
const REPEAT_WITHIN_US = 900_000;

interface Result {
  readonly hasPassed: boolean;
  /** The index of the first result of its series. */
  readonly seriesStart: number;
}

export class ProbeLog {
  private readonly results = new Timeline<Result>();

  /** When a pod stops being ready, the kubelet probes it once more at once. That probe would seem to count towards the verdict. */
  isRepeat({ atUs }: LaneMoment, hasPassed: boolean): boolean {
    const last = this.results.entries.at(-1);
    return last?.value.hasPassed === hasPassed && atUs - last.atUs < REPEAT_WITHIN_US;
  }

  addResult(moment: LaneMoment, hasPassed: boolean): void {
    const { entries, last } = this.results;
    const continues = last?.hasPassed === hasPassed && this.isOnBeat(last.seriesStart, moment.atUs);
    this.results.add(moment, { hasPassed, seriesStart: continues ? last.seriesStart : entries.length });
  }

  private isOnBeat(seriesStart: number, atUs: number): boolean {
    const { entries } = this.results;
    const count = entries.length - seriesStart;
    if (count === 1) return true;

    const [firstUs, lastUs] = [this.resultAt(seriesStart).atUs, this.resultAt(entries.length - 1).atUs];
    return Math.abs(atUs - lastUs - (lastUs - firstUs) / (count - 1)) < JITTER_US;
  }

  private resultAt(index: number): Entry<Result> {
    return this.results.entries[index] as Entry<Result>;
  }

  series({ from, to }: Span): readonly ProbeSeries[] {
    const found: ProbeSeries[] = [];
    const earliest = this.results.countAt(from.position);

    for (let index = this.results.countAt(to.position) - 1; index >= earliest;) {
      const { atUs: lastUs, value } = this.resultAt(index);
      const first = Math.max(earliest, value.seriesStart);
      found.push({ hasPassed: value.hasPassed, firstUs: this.resultAt(first).atUs, lastUs, count: index - first + 1 });
      index = first - 1;
    }
    return found.reverse();
  }
}
