// The Cluster picture of another cluster than the page's, at a fixed size for paper.
import { useMemo } from 'react';
import type { ClusterBefore } from '#app/lectures/first-question.ts';
import { cameraFor } from '#app/scenes/cluster/camera.ts';
import { layOut, leastHeight } from '#app/scenes/cluster/layout.ts';
import { clusterScene } from '#app/scenes/cluster/scene.ts';
import { FONT_PX } from '#app/scenes/diagram/type-scale.ts';
import { ClusterPicture } from '../../../diagram/cluster/ClusterPicture.tsx';
import { TooltipProvider } from '../../../kit/Tooltip.tsx';

/** At this zoom the picture is as wide as the text, and its smallest words have 8 pt. */
const ZOOM = 0.9;
const WIDTH_PX = 760;
/** A scene gets the height that it needs, and at least this much. */
const LEAST_HEIGHT_PX = 200;
/** The room below a pod's name for its facts. Its requests come with its priority and its labels. */
const FACTS_PX = { usual: 30, withRequests: 75 };

/** The picture has the few words of a slide. */
const OPTIONS = { showSystem: false, showsCauses: false, selected: undefined, mayBePost: true, backRowPx: FONT_PX.text };

export function PaperPicture({ before }: { readonly before: ClusterBefore }): React.JSX.Element {
  const drawn = useMemo(() => {
    const { model, answer, choices } = before;
    const leastRoom = { width: WIDTH_PX, height: LEAST_HEIGHT_PX };
    const scene = clusterScene(model, answer, { ...OPTIONS, room: leastRoom, choices, slots: new Map() });

    const factsPx = choices.requests ? FACTS_PX.withRequests : FACTS_PX.usual;
    const room = { ...leastRoom, height: Math.max(LEAST_HEIGHT_PX, leastHeight(scene, leastRoom) + factsPx) };
    const layout = layOut(scene, room);
    return { scene, layout, camera: cameraFor(layout.bounds, room) };
  }, [before]);

  // With a transform, the browser would shrink the whole page until the unscaled picture fits.
  return (
    <figure style={{ zoom: ZOOM }} data-testid="worksheet-picture" inert>
      <TooltipProvider>
        <ClusterPicture {...drawn} width={WIDTH_PX} showsCauses={false} />
      </TooltipProvider>
    </figure>
  );
}
