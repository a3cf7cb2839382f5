// The time zones that a CronJob or a process can use.
import { zoneDatabase } from './lazy-modules.ts';

/** These names need no database. */
const UTC_NAMES: ReadonlySet<string> = new Set(['', 'UTC', 'Local']);
const QUARTER_S = 900;

export function isTimeZone(name: string): boolean {
  return UTC_NAMES.has(name) || zoneDatabase.get().hasZone(name);
}

/** Returns the zone's offset east of UTC in seconds at a Unix time; 0 for an unknown zone. */
export function zoneOffsetS(zone: string, unixS: number): number {
  if (UTC_NAMES.has(zone)) return 0;

  const rule = zoneDatabase.get().ruleOf(zone) ?? [];
  let minutes = rule[0] ?? 0;
  for (let at = 1; at + 1 < rule.length && (rule[at] ?? 0) * QUARTER_S <= unixS; at += 2) minutes = rule[at + 1] ?? 0;
  return minutes * 60;
}
