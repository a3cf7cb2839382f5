// The fields of an object that caused what a view shows. The editor highlights them.
import { create } from 'zustand';

export const useHighlightedFields = create<{ readonly key: string; readonly paths: readonly string[] }>(() => ({ key: '', paths: [] }));

export function highlightFields(key: string, paths: readonly string[]): void {
  useHighlightedFields.setState({ key, paths });
}
