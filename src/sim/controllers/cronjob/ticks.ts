// Where a CronJob stands in its schedule. A tick is a scheduled time, in µs since 1970.
import { SECOND_US, parseTime } from '../../../base/time.ts';
import { parseCron } from '../../api/cron.ts';
import type { CronJob } from '../../api/generated/types.ts';
import { nextTime } from './schedule.ts';
import type { Timetable } from './schedule.ts';

/** A sync comes this long after its tick, so that the tick has surely passed. */
const MARGIN_US = 100_000;

/** Undefined if the schedule does not parse. */
export function timetableOf({ spec }: CronJob): Timetable | undefined {
  const parsed = parseCron(spec.schedule);
  const zone = /^(?:CRON_)?TZ=(\S*) /.exec(spec.schedule)?.[1] ?? spec.timeZone ?? '';
  return parsed.ok ? { schedule: parsed.schedule, zone } : undefined;
}

/** The endless list of the ticks after a starting point, computed as far as it is read. */
interface Ticks {
  readonly atUs: number;
  readonly rest: () => Ticks | undefined;
}

function ticksAfter(table: Timetable, startUs: number): Ticks | undefined {
  const atUs = nextTime(table, startUs);
  return atUs === undefined ? undefined : { atUs, rest: () => ticksAfter(table, atUs) };
}

function lastUpTo(ticks: Ticks | undefined, nowUs: number): number | undefined {
  let lastUs: number | undefined;
  for (let tick = ticks; tick && tick.atUs <= nowUs; tick = tick.rest()) lastUs = tick.atUs;
  return lastUs;
}

/** The ticks between a starting point and now. */
interface Backlog {
  /** An estimate from the distance of the first two ticks; undefined if the schedule has no such ticks. */
  readonly count: number | undefined;
  readonly latestUs?: number;
}

/** Only the last two estimated periods are searched, so an uneven schedule such as `0,1 * * * *` can have no latest tick. */
function backlogSince(table: Timetable, startUs: number, nowUs: number): Backlog {
  const first = ticksAfter(table, startUs);
  if (first && first.atUs > nowUs) return { count: 0 };
  const second = first?.rest();
  if (!first || !second) return { count: undefined };
  const periodUs = second.atUs - first.atUs;
  const count = Math.floor((nowUs - first.atUs) / periodUs) + 1;
  return { count, latestUs: lastUpTo(count === 1 ? first : ticksAfter(table, first.atUs + (count - 2) * periodUs), nowUs) };
}

const anchorUs = ({ metadata, status }: CronJob): number => parseTime(status?.lastScheduleTime ?? metadata.creationTimestamp ?? '') ?? 0;

/** The ticks that have had no Job yet and are within the starting deadline. */
export function backlogOf(cronJob: CronJob, table: Timetable, nowUs: number): Backlog {
  const earliestUs = nowUs - (cronJob.spec.startingDeadlineSeconds ?? Infinity) * SECOND_US;
  return backlogSince(table, Math.max(anchorUs(cronJob), earliestUs), nowUs);
}

/** The delay until the CronJob's next sync. */
export function untilNextUs(cronJob: CronJob, table: Timetable, nowUs: number): number {
  const { count, latestUs = nowUs } = backlogSince(table, anchorUs(cronJob), nowUs);
  return (nextTime(table, count === 0 ? anchorUs(cronJob) : latestUs) ?? nowUs) - nowUs + MARGIN_US;
}
