import { useShallow } from 'zustand/react/shallow';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { useWorld } from '#app/state/store.ts';
import type { PodShapeProps } from '#app/ui/diagram/shapes/pod-outlines.tsx';

export type PodContents = Omit<PodShapeProps, 'look'>;

/** Returns the containers of the pod `namespace/name`. A pod that the open cluster does not have is drawn with one. */
export function usePodContents(key: string): PodContents {
  return useWorld(
    useShallow(({ model }): PodContents => {
      const pod = model.pods.get(key);
      return pod
        ? { containers: pod.containers, readyContainers: pod.ready, isAssumed: pod.isAssumed, version: versionOf(pod, model.objects) }
        : {};
    }),
  );
}
