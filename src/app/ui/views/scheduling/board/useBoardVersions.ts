import { useMemo } from 'react';
import type { Versions } from '#app/scenes/diagram/revisions.ts';
import { useVersions } from '#app/ui/diagram/useVersions.ts';
import type { Board } from '#protocol/board.ts';

/** Returns the versions of all the pods that a board has at any step. */
export function useBoardVersions({ moves }: Board): Versions {
  const pods = useMemo(() => moves.flatMap(({ changes }) => changes.pods.flatMap(([, pod]) => pod ?? [])), [moves]);
  return useVersions(pods);
}
