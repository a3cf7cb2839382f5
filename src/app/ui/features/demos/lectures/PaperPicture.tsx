// The Cluster picture of another cluster than the page's, at a fixed size for paper.
import { useMemo } from 'react';
import type { ClusterBefore } from '#app/lectures/first-question.ts';
import { cameraFor } from '#app/scenes/cluster/camera.ts';
import { layOut } from '#app/scenes/cluster/layout.ts';
import { clusterScene } from '#app/scenes/cluster/scene.ts';
import { ClusterPicture } from '../../../diagram/cluster/ClusterPicture.tsx';
import { TooltipProvider } from '../../../kit/Tooltip.tsx';

const ROOM = { width: 640, height: 380 };
/** This makes the picture about 110 mm wide. */
const SCALE = 0.65;

export function PaperPicture({ before }: { readonly before: ClusterBefore }): React.JSX.Element {
  const drawn = useMemo(() => {
    const choices = { inside: false, ...Object.fromEntries(before.layers.map((layer) => [layer, true])) };
    const options = { room: ROOM, choices, showSystem: false, showsCauses: false, selected: undefined, mayBePost: true };
    const scene = clusterScene(before.model, before.answer, { ...options, slots: new Map() });
    const layout = layOut(scene, ROOM);
    return { scene, layout, camera: cameraFor(layout.bounds, ROOM) };
  }, [before]);

  return (
    <figure style={{ width: ROOM.width * SCALE, height: drawn.camera.height * SCALE }} data-testid="worksheet-picture" inert>
      <div style={{ transform: `scale(${SCALE})` }}>
        <TooltipProvider>
          <ClusterPicture {...drawn} width={ROOM.width} showsCauses={false} />
        </TooltipProvider>
      </div>
    </figure>
  );
}
