// Formats the ages in tables. The longer the time, the coarser its units.

const SECONDS = { s: 1, m: 60, h: 3600, d: 86_400, y: 365 * 86_400 };
type Unit = keyof typeof SECONDS;

/** The units for times below a limit in seconds. */
const RANGES: readonly (readonly [limitS: number, main: Unit, rest?: Unit])[] = [
  [2 * SECONDS.m, 's'],
  [10 * SECONDS.m, 'm', 's'],
  [3 * SECONDS.h, 'm'],
  [8 * SECONDS.h, 'h', 'm'],
  [2 * SECONDS.d, 'h'],
  [8 * SECONDS.d, 'd', 'h'],
  [2 * SECONDS.y, 'd'],
  [8 * SECONDS.y, 'y', 'd'],
];

/** A time just below zero comes from clocks that disagree, and is shown as 0s. */
export function humanDuration(ms: number): string {
  if (ms <= -2000) return '<invalid>';
  const seconds = Math.max(0, Math.trunc(ms / 1000));
  const [, main, rest] = RANGES.find(([limitS]) => seconds < limitS) ?? [Infinity, 'y'];
  const left = rest ? Math.floor((seconds % SECONDS[main]) / SECONDS[rest]) : 0;
  return `${Math.floor(seconds / SECONDS[main])}${main}${left > 0 ? `${left}${rest}` : ''}`;
}
