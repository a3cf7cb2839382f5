import { isPodDown, podLook } from '#app/scenes/diagram/pods.ts';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { useWorld } from '#app/state/store.ts';
import type { PodSummary } from '#protocol/index.ts';
import { ShapeIcon } from './icons.tsx';

/** The shape of one pod of the open cluster, for a card that is not a `NamedPod`. */
export function PodIcon({ pod }: { readonly pod: PodSummary }): React.JSX.Element {
  const version = useWorld(({ model }) => versionOf(pod, model.objects));
  const look = useWorld(({ model }) => podLook(pod.phase, isPodDown(pod, model)));

  if (pod.node === '') return <ShapeIcon kind="record" />;
  return (
    <ShapeIcon kind="pod" look={look} containers={pod.containers} readyContainers={pod.ready} isAssumed={pod.isAssumed} version={version} />
  );
}
