// An immutable, bounded index of log lines. It is divided into segments, one file each, and the oldest segment is deleted to make room.
import type { FileChange } from '../../wire/programs.ts';
import { countLines, formatBatches, parseBatches } from './batches.ts';
import type { LogBatch } from './batches.ts';

const SEGMENTS = 20;
const HEADER = /^first line: (\d+)\n/;

interface Segment {
  readonly file: string;
  /** The number of lines that were indexed before this segment's first line. */
  readonly first: number;
  readonly count: number;
  readonly batches: readonly LogBatch[];
}

export interface LogIndex {
  readonly limit: number;
  /** Oldest first. */
  readonly segments: readonly Segment[];
}

export interface IndexChange {
  readonly index: LogIndex;
  readonly changes: readonly FileChange[];
}

export const storedLines = ({ segments }: LogIndex): number => segments.reduce((sum, { count }) => sum + count, 0);
export const deletedLines = ({ segments }: LogIndex): number => segments[0]?.first ?? 0;

/** Rebuilds an index from its files. A damaged file is deleted. */
export function loadIndex(files: Readonly<Record<string, string>>, limit: number): IndexChange {
  const changes: FileChange[] = [];
  const segments = Object.entries(files).flatMap(([file, text]) => {
    if (!/^segment-\d+$/.test(file)) return [];
    const header = HEADER.exec(text);
    const batches = header && parseBatches(text.slice(header[0].length));
    if (batches) return [{ file, first: Number(header[1]), count: countLines(batches), batches }];
    changes.push({ file, appended: undefined });
    return [];
  });
  segments.sort((a, b) => a.first - b.first);
  deleteOldest(segments, limit, changes);
  return { index: { limit, segments }, changes };
}

function deleteOldest(segments: Segment[], limit: number, changes: FileChange[]): void {
  while (segments.length > 1 && storedLines({ limit, segments }) > limit)
    changes.push({ file: segments.shift()?.file ?? '', appended: undefined });
}

/** Reuses file names, so that the volume's list of files stays bounded too. */
function newSegment(segments: readonly Segment[]): Segment {
  let number = 0;
  const isTaken = ({ file }: Segment): boolean => file === `segment-${number}`;
  while (segments.some(isTaken)) number++;
  const last = segments.at(-1);
  return { file: `segment-${number}`, first: last ? last.first + last.count : 0, count: 0, batches: [] };
}

/** Leaves out lines that are already indexed. A collector resends them after a timeout or a restart. */
function unseenLines(segments: readonly Segment[], { source, lines }: LogBatch): LogBatch['lines'] {
  for (const { batches } of segments.toReversed()) {
    const newest = batches.findLast((batch) => batch.source.containerId === source.containerId)?.lines.at(-1);
    if (newest) return lines.filter(([unixUs, ordinal]) => unixUs > newest[0] || (unixUs === newest[0] && ordinal > newest[1]));
  }
  return lines;
}

export function addBatches({ limit, segments: before }: LogIndex, batches: readonly LogBatch[]): IndexChange {
  const segments = [...before];
  const changes: FileChange[] = [];
  const capacity = Math.ceil(limit / SEGMENTS);
  for (const batch of batches) {
    const lines = unseenLines(segments, batch);
    for (let from = 0; from < lines.length;) {
      const open = (segments.at(-1)?.count ?? capacity) < capacity ? segments.pop() : undefined;
      const { file, first, count, batches: stored } = open ?? newSegment(segments);
      const part = { source: batch.source, lines: lines.slice(from, from + capacity - count) };
      from += part.lines.length;
      segments.push({ file, first, count: count + part.lines.length, batches: [...stored, part] });
      changes.push({ file, appended: `${open ? '' : `first line: ${first}\n`}${formatBatches([part])}` });
      deleteOldest(segments, limit, changes);
    }
  }
  return { index: { limit, segments }, changes };
}
