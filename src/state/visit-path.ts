// The path of the browser's last visit, which the views light up.
import { create } from 'zustand';
import { useWorld } from './world.ts';

export const NO_PATH: readonly string[] = [];

/** The keys of the objects on the path. The Browser tool sets them while it is open. */
export const useVisitPath = create<{ readonly keys: readonly string[] }>()(() => ({ keys: NO_PATH }));

/** Whether the current step of a story is about objects. They are then the only ones that are lit. */
const useHasFocus = (): boolean => useWorld(({ story }) => (story?.step.focus.length ?? 0) > 0);

export function useLitPath(): readonly string[] {
  const keys = useVisitPath((state) => state.keys);
  return useHasFocus() ? NO_PATH : keys;
}

export function useIsOnLitPath(key: string | undefined): boolean {
  const isOnPath = useVisitPath(({ keys }) => key !== undefined && keys.includes(key));
  return useWorld(({ story }) => isOnPath && (story?.step.focus.length ?? 0) === 0);
}
