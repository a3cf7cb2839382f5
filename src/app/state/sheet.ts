// The sheet of the open cluster. It is saved with the session, but never sent to the worker.
import { create } from 'zustand';
import { fnv1a } from '#lib/base/prng.ts';
import type { FileText, SavedSession, SavedSheet } from '#protocol/index.ts';
import { onModeEnd } from './mode.ts';

export const useSheet = create<{ readonly saved: SavedSheet | undefined }>()(() => ({ saved: undefined }));

export const useHasSheet = (): boolean => useSheet(({ saved }) => saved !== undefined);

export function loadSheet(saved: SavedSheet | undefined): void {
  useSheet.setState({ saved });
}

onModeEnd('sheet', () => loadSheet(undefined));

export function changeSheet(change: Partial<Omit<SavedSheet, 'name' | 'text'>>): void {
  useSheet.setState(({ saved }) => ({ saved: saved && { ...saved, ...change } }));
}

export const unplayedSheet = (sheet: Pick<SavedSheet, 'name' | 'text' | 'reading' | 'pictures'>): SavedSheet => ({
  ...sheet,
  chapter: 0,
  page: undefined,
  next: 0,
  runs: [],
  written: [],
});

/** Returns the open sheet at its start, for a new cluster that takes the place of the open one. */
export function restartedSheet(): SavedSheet | undefined {
  const { saved } = useSheet.getState();
  return saved && unplayedSheet(saved);
}

export function withSheet(session: SavedSession): SavedSession {
  const { saved } = useSheet.getState();
  return saved ? { ...session, sheet: saved } : session;
}

/** A sheet has its own files, as a lesson has, so that its commands cannot read or change the user's. This is their owner's id. */
export const fileScopeOf = ({ name, text }: FileText): string => `sheet.${fnv1a(name + text).toString(16)}`;
