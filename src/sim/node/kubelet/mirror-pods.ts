// Mirror pods represent static pods in the API, and carry the status that the kubelet reports for them.
import type { Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import { mirrorAnnotation } from '../../api/validation/pod-annotations.ts';
import type { KubeletState, PodWorker, StaticPod } from './state.ts';

const ORPHAN: StaticPod = { pod: undefined, file: '', mirror: undefined, isAsked: false, waitsUntilUs: 0 };

export function isMirror({ metadata }: ApiObject): boolean {
  return metadata.annotations?.[mirrorAnnotation] !== undefined;
}

/** Whether the pod comes from a manifest file on this node. */
export function isStatic({ staticPods }: KubeletState, pod: Pod): boolean {
  return staticPods.get(keyOf(pod))?.pod?.metadata.uid === pod.metadata.uid;
}

/** Whether the static pod has an up-to-date mirror pod. A mirror of an earlier manifest does not count. */
export function isMirrored({ pod, mirror }: StaticPod = ORPHAN): boolean {
  return (
    pod !== undefined &&
    mirror?.metadata.deletionTimestamp === undefined &&
    mirror?.metadata.annotations?.[mirrorAnnotation] === pod.metadata.uid
  );
}

/** Returns the pod's API object (TranslatePodUID), or undefined for a static pod that has no mirror pod. */
export function apiPodOf({ staticPods }: KubeletState, { key, pod }: Readonly<PodWorker>): Pod | undefined {
  const known = staticPods.get(key);
  return known ? (isMirrored(known) ? known.mirror : undefined) : pod;
}

/** Stores a newer version of a mirror pod. Ignores stale versions from a lagging watch. */
export function adoptMirror({ staticPods }: KubeletState, mirror: Pod): void {
  const known = staticPods.get(keyOf(mirror)) ?? ORPHAN;
  if (Number(mirror.metadata.resourceVersion) > Number(known.mirror?.metadata.resourceVersion ?? 0))
    staticPods.set(keyOf(mirror), { ...known, mirror });
}
