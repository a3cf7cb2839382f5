// Fits the Cluster picture to the space that it is given, and keeps each tile's slot from one moment to the next.
import { useEffect, useMemo, useRef, useState } from 'react';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import { layOut, leastHeight } from '#app/scenes/cluster/layout.ts';
import { type ClusterScene, type SceneOptions, clusterScene } from '#app/scenes/cluster/scene.ts';
import type { SlotMemory } from '#app/scenes/cluster/slots.ts';
import type { Model } from '#app/scenes/model.ts';
import { useSize } from '../../kit/useSize.ts';
import { useSceneScale } from '../Canvas.tsx';
import styles from './Cluster.module.css';
import { ClusterPicture } from './ClusterPicture.tsx';
import type { ClusterControls } from './context.ts';

interface FittedClusterProps extends Omit<SceneOptions, 'room' | 'slots'> {
  readonly model: Model;
  readonly answer: ClusterAnswer;
  readonly controls?: ClusterControls | undefined;
  /** Keeps the slots. One that outlives the component keeps them while another view is open. */
  readonly memory?: { slots: SlotMemory };
  /** Reports the height in px that the picture needs, so that its neighbours can leave it that much. */
  readonly onLeastHeight?: (height: number) => void;
  /** Renders what depends on the scene, such as the menu of its layers. */
  readonly children?: (scene: ClusterScene) => React.ReactNode;
}

function sceneWithMemory(
  model: Model,
  answer: ClusterAnswer,
  options: Omit<SceneOptions, 'slots'>,
  memory: { slots: SlotMemory },
): ClusterScene {
  const scene = clusterScene(model, answer, { ...options, slots: memory.slots });
  memory.slots = scene.slots;
  return scene;
}

export function FittedCluster(props: FittedClusterProps): React.JSX.Element {
  const { model, answer, choices, showSystem, showsCauses, selected, kept, controls, onLeastHeight, children } = props;
  const [ownMemory] = useState<{ slots: SlotMemory }>(() => ({ slots: new Map() }));
  const memory = props.memory ?? ownMemory;
  const frame = useRef<HTMLDivElement>(null);
  const space = useSize(frame);
  const scale = useSceneScale();
  const [width, height] = [Math.floor(space.width / scale), Math.floor(space.height / scale)];

  const drawn = useMemo(() => {
    if (width === 0 || height === 0) return undefined;
    const room = { width, height };
    const scene = sceneWithMemory(model, answer, { room, choices, showSystem, showsCauses, selected, kept }, memory);
    return { scene, layout: layOut(scene, room) };
  }, [model, answer, width, height, choices, showSystem, showsCauses, selected, kept, memory]);

  const needed = useMemo(() => drawn && Math.ceil(leastHeight({ ...drawn.scene, kept: undefined }, width) * scale), [drawn, width, scale]);
  useEffect(() => onLeastHeight?.(needed ?? 0), [needed, onLeastHeight]);

  return (
    <div ref={frame} className={styles['frame']}>
      {drawn && (
        <div className={styles['viewport']} data-canvas data-pans={drawn.layout.height > height || undefined}>
          <div style={{ height: drawn.layout.height * scale }}>
            <div className={styles['scaled']} style={scale === 1 ? undefined : { transform: `scale(${scale})` }}>
              <ClusterPicture scene={drawn.scene} layout={drawn.layout} showsCauses={showsCauses} controls={controls} />
            </div>
          </div>
        </div>
      )}
      {drawn && children?.(drawn.scene)}
    </div>
  );
}
