// The fields of an object that a view blames for what it shows. The editor highlights them.
import { create } from 'zustand';

export const useBlamedFields = create<{ readonly key: string; readonly paths: readonly string[] }>(() => ({ key: '', paths: [] }));

export function blameFields(key: string, paths: readonly string[]): void {
  useBlamedFields.setState({ key, paths });
}
