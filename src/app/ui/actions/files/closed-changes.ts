// Merges one browser tab's closed files with those of other tabs. A record is only ever added or removed, so there are no conflicts.
import { isObject } from '#lib/base/is-object.ts';
import { isFile } from './file-changes.ts';
import type { ClosedFiles } from './files.ts';

export interface ClosedChanges {
  readonly added: readonly ClosedFiles[];
  readonly removedIds: readonly string[];
}

export const NO_CHANGES: ClosedChanges = { added: [], removedIds: [] };

export const isEmpty = ({ added, removedIds }: ClosedChanges): boolean => added.length + removedIds.length === 0;

function without(records: readonly ClosedFiles[], others: readonly ClosedFiles[]): readonly ClosedFiles[] {
  const ids = new Set(others.map(({ id }) => id));
  return records.filter(({ id }) => !ids.has(id));
}

export function closedChangesBetween(base: readonly ClosedFiles[], next: readonly ClosedFiles[]): ClosedChanges {
  return { added: without(next, base), removedIds: without(base, next).map(({ id }) => id) };
}

/** Returns the records, the latest first. */
export function applyClosedChanges(closed: readonly ClosedFiles[], { added, removedIds }: ClosedChanges): readonly ClosedFiles[] {
  const kept = without(closed, added).filter(({ id }) => !removedIds.includes(id));
  return [...added, ...kept].toSorted((a, b) => b.closedAt - a.closedAt);
}

function isClosedFiles(value: unknown): value is ClosedFiles {
  if (!isObject(value)) return false;
  const { id, closedAt, files } = value;
  return typeof id === 'string' && typeof closedAt === 'number' && Array.isArray(files) && files.length > 0 && files.every(isFile);
}

/** Returns the valid records of a list. */
export const checkClosedFiles = (value: unknown): readonly ClosedFiles[] => (Array.isArray(value) ? value.filter(isClosedFiles) : []);

/** Returns what a closed page had no time to store about closed files. */
export function parseClosingJournal(text: string): ClosedChanges {
  try {
    const { added, removedIds } = JSON.parse(text) as Record<string, unknown>;
    return { added: checkClosedFiles(added), removedIds: Array.isArray(removedIds) ? removedIds.map(String) : [] };
  } catch {
    return NO_CHANGES;
  }
}
