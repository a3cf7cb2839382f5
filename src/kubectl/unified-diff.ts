// The output of `diff -u` for two texts. An ambiguous change is placed where GNU diff puts it.
import { diffArrays } from 'diff';

const CONTEXT = 3;

/** One text's lines, with a flag for each changed line. A trailing unchanged sentinel avoids bounds checks. */
interface Side {
  readonly lines: readonly string[];
  readonly changed: boolean[];
}

/** The hunks with their headers; '' for equal texts. */
export function unifiedDiff(before: string, after: string): string {
  const [old, fresh] = [sideOf(before), sideOf(after)];
  let [i, j] = [0, 0];
  for (const { added, removed, value } of diffArrays([...old.lines], [...fresh.lines])) {
    if (removed) old.changed.fill(true, i, i + value.length);
    if (added) fresh.changed.fill(true, j, j + value.length);
    if (!added) i += value.length;
    if (!removed) j += value.length;
  }
  settle(old, fresh);
  settle(fresh, old);
  return hunks(old, fresh);
}

function sideOf(text: string): Side {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  return { lines, changed: lines.map(() => false) };
}

/** Slides each run of changed lines as far down as equal lines allow, unless it can line up with an earlier change in the other text. */
function settle({ lines, changed }: Side, other: Side): void {
  let beside = 0;
  for (let at = 0; at < lines.length; at++, beside++) {
    while (other.changed[beside]) beside++;
    if (!changed[at]) continue;
    let end = at;
    while (changed[end]) end++;
    let corresponding = -1;
    for (let length = 0; length !== end - at;) {
      length = end - at;
      while (at > 0 && lines[at - 1] === lines[end - 1]) {
        changed[--at] = true;
        changed[--end] = false;
        while (changed[at - 1]) at--;
        do beside--;
        while (other.changed[beside]);
      }
      corresponding = other.changed[beside - 1] ? end : -1;
      while (end < lines.length && lines[at] === lines[end]) {
        changed[at++] = false;
        changed[end++] = true;
        while (changed[end]) end++;
        beside++;
        if (other.changed[beside]) {
          corresponding = end;
          while (other.changed[beside]) beside++;
        }
      }
    }
    while (corresponding >= 0 && corresponding < end) {
      changed[--at] = true;
      changed[--end] = false;
      do beside--;
      while (other.changed[beside]);
    }
    at = end - 1;
    beside--;
  }
}

interface Change {
  readonly oldFrom: number;
  readonly oldTo: number;
  readonly newFrom: number;
  readonly newTo: number;
}

function changesIn(old: Side, fresh: Side): readonly Change[] {
  const found: Change[] = [];
  for (let i = 0, j = 0; i < old.lines.length || j < fresh.lines.length; i++, j++) {
    const [oldFrom, newFrom] = [i, j];
    while (old.changed[i]) i++;
    while (fresh.changed[j]) j++;
    if (i > oldFrom || j > newFrom) found.push({ oldFrom, oldTo: i, newFrom, newTo: j });
  }
  return found;
}

/** Changes that are close together share a hunk. */
function hunks(old: Side, fresh: Side): string {
  const groups: Change[][] = [];
  for (const change of changesIn(old, fresh)) {
    const last = groups.at(-1);
    if (last && change.oldFrom - (last.at(-1)?.oldTo ?? 0) <= 2 * CONTEXT) last.push(change);
    else groups.push([change]);
  }
  return groups.map((changes) => hunk(old, fresh, changes)).join('');
}

function hunk(old: Side, fresh: Side, changes: readonly Change[]): string {
  const [first, last] = [changes[0], changes.at(-1)];
  if (!first || !last) return '';
  const start = Math.max(0, first.oldFrom - CONTEXT);
  const end = Math.min(old.lines.length, last.oldTo + CONTEXT);
  const newStart = first.newFrom - (first.oldFrom - start);
  const out = [`@@ -${range(start, end)} +${range(newStart, last.newTo + (end - last.oldTo))} @@`];
  let at = start;
  for (const { oldFrom, oldTo, newFrom, newTo } of changes) {
    out.push(
      ...old.lines.slice(at, oldFrom).map((line) => ` ${line}`),
      ...old.lines.slice(oldFrom, oldTo).map((line) => `-${line}`),
      ...fresh.lines.slice(newFrom, newTo).map((line) => `+${line}`),
    );
    at = oldTo;
  }
  out.push(...old.lines.slice(at, end).map((line) => ` ${line}`));
  return `${out.join('\n')}\n`;
}

/** Lines count from 1; an empty range names the line before it. */
const range = (from: number, to: number): string => (to - from === 1 ? String(to) : `${to === from ? from : from + 1},${to - from}`);
