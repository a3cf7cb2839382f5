import { useEffect } from 'react';
import type { CSSProperties } from 'react';
import { centreOf, svgPath } from '#app/scenes/diagram/curve.ts';
import { podBox, podGridFor, queueGridFor } from '#app/scenes/flow/density.ts';
import { podRoute } from '#app/scenes/flow/routes.ts';
import { anchorOf, trayOf } from '#app/scenes/flow/scene.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { inScene } from '#app/scenes/flow/tile.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { endTravel, useFocus } from './focus.ts';
import type { Traveller } from './focus.ts';
import styles from './PodList.module.css';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { useMachineTile } from './setup/machines.ts';
import { usePodsOn } from './PodList.tsx';
import { useWorld } from '#app/state/store.ts';

/** Moves each newly bound pod from the scheduler to its place on its node, where it is hidden until then. */
export function TravellingPods({ scene }: { readonly scene: Scene }): React.JSX.Element {
  const travellers = useFocus((state) => state.travellers);
  return (
    <>
      {travellers.map((traveller, index) => (
        <TravellingPod key={traveller.pod.key} scene={scene} traveller={traveller} index={index} count={travellers.length} />
      ))}
    </>
  );
}

interface TravellingPodProps {
  readonly scene: Scene;
  readonly traveller: Traveller;
  readonly index: number;
  readonly count: number;
}

function TravellingPod({ scene, traveller, index, count }: TravellingPodProps): React.JSX.Element | null {
  const { pod, delayMs, durationMs } = traveller;
  const neighbours = usePodsOn(pod.node);
  useEffect(() => {
    const timer = setTimeout(() => endTravel(traveller), delayMs + durationMs);
    return () => clearTimeout(timer);
  }, [traveller, delayMs, durationMs]);
  const leader = useWorld(({ model }) => model.facts.controlPlane?.leaders.find((id) => kindOf(id) === 'kube-scheduler'));
  const summary = useWorld(({ model }) => model.nodes.get(pod.node));
  const area = useMachineTile(pod.node, summary, scene.tile, neighbours.length).podBox;
  const scheduler = anchorOf(scene, leader ?? 'kube-scheduler')?.box;
  const tile = scene.tileOf.get(pod.node)?.box;
  const place = neighbours.findIndex(({ key }) => key === pod.key);
  if (!scheduler || !tile || place < 0) return null;
  const tray = trayOf(scene, scheduler);
  const from = podBox(queueGridFor(count, tray), tray, index);
  const grid = podGridFor(neighbours.length, area);
  const to = scene.shown === 'dots' ? tile : inScene(podBox(grid, area, place), tile, scene.nearness);
  const isNamed = scene.nearness === 1 && (grid.density === 'card' || grid.density === 'line');
  const style = {
    width: isNamed ? to.width : 20,
    height: isNamed ? to.height : 20,
    '--from-width': `${isNamed ? from.width : 20}px`,
    offsetPath: `path('${svgPath(podRoute(scene, centreOf(from), centreOf(to)))}')`,
    animationDelay: `${delayMs}ms`,
    animationDuration: `${durationMs}ms`,
  } as CSSProperties;
  return (
    <div className={styles['traveller']} style={style} data-testid="travelling-pod" aria-hidden="true">
      <NamedPod pod={pod} objectKey={undefined} size={isNamed ? 'line' : 'dot'} className={styles['pod']} data-highlight="now" />
    </div>
  );
}
