// File event histories, as kept by nodes and storage backends.
import type { FileEvent } from '../wire/files.ts';

function isSame(a: FileEvent, b: FileEvent): boolean {
  return (
    a.unixUs === b.unixUs &&
    a.path === b.path &&
    a.is === b.is &&
    a.content === b.content &&
    a.adds === b.adds &&
    a.access?.uid === b.access?.uid &&
    a.access?.gid === b.access?.gid &&
    a.access?.mode === b.access?.mode &&
    a.sizeBytes === b.sizeBytes
  );
}

/** Returns the Unix time in µs at which two histories diverge, or undefined if they are equal. */
export function divergenceTime(before: readonly FileEvent[], after: readonly FileEvent[]): number | undefined {
  for (let i = 0; i < before.length || i < after.length; i++) {
    const [a, b] = [before[i], after[i]];
    if (!a || !b || !isSame(a, b)) return Math.min(a?.unixUs ?? Infinity, b?.unixUs ?? Infinity);
  }
  return undefined;
}
