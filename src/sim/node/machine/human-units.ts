// Sizes and ages as docker and crictl print them.
import type { ProgramProcess } from '../shell/process.ts';

export function formatSize(bytes: number): string {
  let [size, unit] = [bytes, 0];
  while (size >= 1000 && unit < 3) [size, unit] = [size / 1000, unit + 1];
  return `${Number(size.toPrecision(3))}${['B', 'kB', 'MB', 'GB'][unit] ?? ''}`;
}

/** Formats an age as Docker does: a single unit, spelled out when the count is one. */
export function formatAge({ startedUnixUs, nowUs }: ProgramProcess, unixUs: number): string {
  const seconds = Math.floor((startedUnixUs + nowUs - unixUs) / 1_000_000);
  const [minutes, hours] = [Math.floor(seconds / 60), Math.floor(seconds / 3600 + 0.5)];
  if (seconds < 1) return 'Less than a second ago';
  if (seconds < 60) return `${seconds} second${seconds === 1 ? '' : 's'} ago`;
  if (minutes < 60) return minutes === 1 ? 'About a minute ago' : `${minutes} minutes ago`;
  if (hours < 48) return hours === 1 ? 'About an hour ago' : `${hours} hours ago`;
  return hours < 336 ? `${Math.floor(hours / 24)} days ago` : `${Math.floor(hours / 168)} weeks ago`;
}
