import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type Versions, versionsOf } from '#app/scenes/diagram/revisions.ts';
import { useShown } from '#app/state/shown.ts';
import type { PodSummary } from '#protocol/index.ts';

/** Returns the versions of pods from a history. The result keeps its identity while it stays the same. */
export function useVersions(pods: readonly PodSummary[]): Versions {
  // One pod stands for all of its revision, because the selector runs at every update.
  const samples = useMemo(() => [...new Map(pods.map((pod) => [`${pod.workload} ${pod.revisionName}`, pod])).values()], [pods]);
  return useShown(useShallow(({ model }) => versionsOf(samples, model.objects)));
}
