// Remembers which parts of the page have appeared for this user. A part appears when it first has something to do, and then stays.
import { useEffect } from 'react';
import { create } from 'zustand';
import { readStored, writeStored } from './storage.ts';

const KEY = 'appeared';

const storedNames = (): readonly string[] => readStored(KEY)?.split(' ') ?? [];

export const useAppeared = create<{ readonly names: ReadonlySet<string> }>()(() => ({ names: new Set(storedNames()) }));

export function markAppeared(...added: readonly string[]): void {
  const { names } = useAppeared.getState();
  if (added.every((name) => names.has(name))) return;

  const shown = new Set([...names, ...added]);
  useAppeared.setState({ names: shown });
  // Another tab may have stored further names.
  writeStored(KEY, [...new Set([...storedNames(), ...shown])].join(' '));
}

/** Whether a part is on screen: it is due now, or it has been before. */
export function useHasAppeared(name: string, isDue: boolean): boolean {
  useEffect(() => {
    if (isDue) markAppeared(name);
  }, [name, isDue]);

  return useAppeared(({ names }) => names.has(name)) || isDue;
}
