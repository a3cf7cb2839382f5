// Counts the visitors' windows that the open view draws.
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

const useDrawnWindows = create<{ readonly count: number }>()(() => ({ count: 0 }));

const addToCount = (change: number): void => useDrawnWindows.setState(({ count }) => ({ count: count + change }));

export function useCountedWindow(isCounted: boolean): void {
  useLayoutEffect(() => {
    if (!isCounted) return undefined;

    addToCount(1);
    return () => addToCount(-1);
  }, [isCounted]);
}

export const useViewDrawsWindow = (): boolean => useDrawnWindows(({ count }) => count > 0);
