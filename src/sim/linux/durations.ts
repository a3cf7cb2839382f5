// Durations as sleep, timeout and stress read them.

const UNITS: Readonly<Record<string, number>> = { ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000, d: 86_400_000_000 };

/** Parses `1.5s`, `200ms`, `2m` or `10` (seconds) to microseconds. Returns undefined for an invalid duration. */
export function parseDurationUs(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)?$/.exec(text);
  return match ? Math.round(Number(match[1]) * (UNITS[match[2] ?? 's'] as number)) : undefined;
}
