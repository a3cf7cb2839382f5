// Durations as Go writes them: `1h30m`, `1.5s` (models time.ParseDuration).
import { goQuote } from './format.ts';

const unitsUs: ReadonlyMap<string, number> = new Map([
  ['ns', 0.001],
  ['us', 1],
  ['µs', 1],
  ['μs', 1],
  ['ms', 1000],
  ['s', 1_000_000],
  ['m', 60_000_000],
  ['h', 3_600_000_000],
]);
/** Go counts nanoseconds in an int64. */
const LONGEST_US = 2 ** 63 / 1000;

export type GoDuration = { readonly ok: true; readonly us: number } | { readonly ok: false; readonly message: string };

/** Parses a duration into microseconds, or returns Go's error message. */
export function parseGoDuration(text: string): GoDuration {
  const invalid = (why = 'invalid duration', detail = ''): GoDuration => ({ ok: false, message: `time: ${why} ${detail}${goQuote(text)}` });
  const negative = text.startsWith('-');
  let rest = text.replace(/^[+-]/, '');
  if (rest === '0') return { ok: true, us: 0 };
  if (rest === '') return invalid();
  let us = 0;
  while (rest !== '') {
    const [number = ''] = /^\d*(?:\.\d*)?/.exec(rest) ?? [];
    if (!/\d/.test(number)) return invalid();
    rest = rest.slice(number.length);
    const [unit = ''] = /^[^.\d]*/.exec(rest) ?? [];
    if (unit === '') return invalid('missing unit in duration');
    const scale = unitsUs.get(unit);
    if (scale === undefined) return invalid('unknown unit', `${goQuote(unit)} in duration `);
    us += Number(number) * scale;
    if (us > LONGEST_US) return invalid();
    rest = rest.slice(unit.length);
  }
  return { ok: true, us: negative ? -us : us };
}

/** Formats a duration like Go, truncated to milliseconds: `10s`, `1m20s`, `5m0s`, `1.234s`, `250ms`. */
export function formatDuration(us: number): string {
  const ms = Math.floor(us / 1000);
  if (ms === 0) return '0s';
  if (ms < 1000) return `${ms}ms`;
  const hours = Math.floor(ms / 3_600_000);
  const minutes = Math.floor(ms / 60_000) % 60;
  const seconds = (ms % 60_000) / 1000;
  return `${hours > 0 ? `${hours}h` : ''}${hours > 0 || minutes > 0 ? `${minutes}m` : ''}${Number(seconds.toFixed(3))}s`;
}
