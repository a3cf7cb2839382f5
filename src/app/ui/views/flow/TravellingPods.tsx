import { centreOf, svgPath } from '#app/scenes/diagram/curve.ts';
import { visiblePods } from '#app/scenes/diagram/pods.ts';
import { podBox, podGridFor } from '#app/scenes/flow/density.ts';
import { podRoute } from '#app/scenes/flow/routes.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { inScene } from '#app/scenes/flow/tile.ts';
import { identityOf } from '#app/state/identity.ts';
import { useShown } from '#app/state/shown.ts';
import { useViews } from '#app/state/views.ts';
import { Shape } from '../../diagram/shapes/Shape.tsx';
import { useProgress } from '../../diagram/useProgress.ts';
import { type Traveller, useFocus } from './focus.ts';
import styles from './PodList.module.css';
import { useMachineTile } from './setup/machines.ts';

/** Moves the record of each newly bound pod from the API server to its place on its node. It leaves the scheduler's queue then. */
export function TravellingPods({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const travellers = useFocus((state) => state.travellers);
  return (
    <>
      {travellers.map((traveller) => (
        <TravellingPod key={traveller.pod.key} scene={scene} traveller={traveller} />
      ))}
    </>
  );
}

function TravellingPod({ scene, traveller }: { readonly scene: Scene; readonly traveller: Traveller }): React.JSX.Element | null {
  const { pod, span, after } = traveller;
  const showSystem = useViews((state) => state.showSystem);
  const neighbours = visiblePods(after.podsByNode.get(pod.node), showSystem);
  const progress = useProgress(span);
  const summary = useShown(({ model }) => model.nodes.get(pod.node));
  const area = useMachineTile(pod.node, summary, scene.tile, neighbours.length).podBox;

  const tile = scene.tileOf.get(pod.node)?.box;
  const place = neighbours.findIndex(({ key }) => key === pod.key);
  if (!tile || place < 0) return null;

  const to = scene.shown === 'dots' ? tile : inScene(podBox(podGridFor(neighbours.length, area), area, place), tile, scene.nearness);
  return (
    <div
      ref={progress}
      className={styles['traveller']}
      style={{ offsetPath: `path('${svgPath(podRoute(scene, centreOf(to)))}')` }}
      data-identity={identityOf(pod.workload)}
      data-testid="travelling-pod"
      aria-hidden="true"
    >
      <Shape kind="record" width={44} height={30} />
    </div>
  );
}
