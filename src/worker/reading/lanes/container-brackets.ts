// Links an effect on a container to the moment of its cause.
import type { Bracket, Interval, LaneMoment, ProbeKind } from '#protocol/lanes.ts';
import { type Span, Timeline } from './timeline.ts';

interface FailedProbes {
  readonly firstUs: number;
  readonly count: number;
}

/** Remembers what is wrong with a container's present process, until something comes of it. */
export class ContainerBrackets {
  private readonly brackets = new Timeline<Bracket>();
  /** The time from which the process hangs, which may lie ahead. Undefined once it has ended or is being killed. */
  private readonly hangsFromUs = new Timeline<number | undefined>();
  private readonly failedProbes = new Map<ProbeKind, FailedProbes>();
  private signalUs: number | undefined;
  /** The time at which the last process ended by itself. */
  private ownExitUs: number | undefined;

  addStart(moment: LaneMoment): void {
    const fromUs = this.ownExitUs;
    if (fromUs !== undefined) this.brackets.add(moment, { cause: 'exit', effect: 'restarted', fromUs, toUs: moment.atUs });
    this.forgetProcess();
  }

  addOwnExit({ atUs }: LaneMoment): void {
    this.ownExitUs = atUs;
  }

  planHang(moment: LaneMoment, fromUs: number): void {
    this.hangsFromUs.add(moment, fromUs);
  }

  addProbe({ atUs }: LaneMoment, probe: ProbeKind, hasPassed: boolean): void {
    const { firstUs = atUs, count = 0 } = this.failedProbes.get(probe) ?? {};
    if (hasPassed) this.failedProbes.delete(probe);
    else this.failedProbes.set(probe, { firstUs, count: count + 1 });
  }

  /** The kubelet acts on a probe that keeps failing. */
  addVerdict(moment: LaneMoment, probe: ProbeKind): void {
    const failed = this.failedProbes.get(probe);
    if (!failed) return;

    const hangUs = this.hangsFromUs.last ?? Infinity;
    const start =
      hangUs <= failed.firstUs
        ? ({ cause: 'hang', fromUs: hangUs } as const)
        : ({ cause: 'probeFailure', fromUs: failed.firstUs } as const);
    const effect = probe === 'readiness' ? 'notReady' : 'killed';
    this.brackets.add(moment, { ...start, effect, toUs: moment.atUs, failures: failed.count });
  }

  addStopSignal({ atUs }: LaneMoment): void {
    this.signalUs ??= atUs;
  }

  addExit(moment: LaneMoment, effect: 'killed' | 'exited'): void {
    if (this.signalUs !== undefined) this.brackets.add(moment, { cause: 'stopSignal', effect, fromUs: this.signalUs, toUs: moment.atUs });
  }

  endHang(moment: LaneMoment): void {
    if (this.hangsFromUs.last !== undefined) this.hangsFromUs.add(moment, undefined);
  }

  forgetProcess(): void {
    this.failedProbes.clear();
    this.signalUs = undefined;
    this.ownExitUs = undefined;
  }

  within(span: Span): readonly Bracket[] {
    return this.brackets.within(span).map(({ value }) => value);
  }

  hangs(span: Span): readonly Interval[] {
    const entries = this.hangsFromUs.throughout(span);
    return entries.flatMap(({ value: fromUs = Infinity }, index) => {
      const next = entries[index + 1];
      const toUs = Math.min(next?.atUs ?? Infinity, span.to.atUs);
      return fromUs < toUs ? { state: 'hangs', fromUs, toUs, isOpen: !next } : [];
    });
  }
}
