import { useMemo } from 'react';
import type { CSSProperties } from 'react';
import { useWorld } from '../../../state/store.ts';
import type { ShownStep } from '../../../state/store.ts';
import { endAngle, endOf, svgPath } from '../../../view/diagram/curve.ts';
import type { Scene } from '../../../view/flow/scene.ts';
import { arrowsOf, labelsOf, waveDuration } from '../../../view/flow/story.ts';
import type { Arrow } from '../../../view/flow/story.ts';
import { ARROW_HEAD, podCount } from './BeatMessages.tsx';
import { useFocus } from './focus.ts';
import { inspectMessage } from '../../actions/inspect.ts';
import styles from './Stage.module.css';

/** The arrows of the story step, drawn wave by wave. They stay until the step changes. */
export function StoryArrows({ scene }: { readonly scene: Scene }): React.JSX.Element | null {
  const story = useWorld((state) => state.story);
  return story ? <Step key={`${story.step.toPosition} ${story.startedMs}`} scene={scene} story={story} /> : null;
}

function Step({ scene, story: { step, travelMs } }: { readonly scene: Scene; readonly story: ShownStep }): React.JSX.Element {
  const arrived = useFocus((state) => state.arrived);
  const playing = useWorld((state) => state.playing);
  const arrows = useMemo(() => arrowsOf(scene, step.waves), [scene, step]);
  const labels = useMemo(() => labelsOf(scene, arrows, podCount), [scene, arrows]);
  const scale = 1 / scene.nearness;
  const style = { '--wave': `${waveDuration(step.waves, travelMs)}ms`, '--scale': scale } as CSSProperties;
  return (
    <>
      <svg className={styles['arrows']} style={style} width={scene.extent.width} height={scene.extent.height} aria-hidden="true">
        {arrows
          .filter(({ wave }) => wave <= arrived)
          .map((arrow) => (
            <ArrowShape key={arrow.key} arrow={arrow} isMoving={arrow.wave === arrived} scale={scale} />
          ))}
      </svg>
      {labels
        .filter(({ arrow }) => arrow.wave <= arrived)
        .map(({ arrow: { key, hop }, x, y }) => (
          <button
            key={key}
            type="button"
            className={styles['label']}
            data-refused={hop.failed || undefined}
            tabIndex={playing ? -1 : undefined}
            style={{ transform: `translate(${x}px, ${y}px) translate(-50%, -50%) scale(${scale})` }}
            onClick={() => inspectMessage(hop.messageId)}
          >
            {hop.label}
          </button>
        ))}
    </>
  );
}

function ArrowShape({
  arrow: { hop, curve },
  isMoving,
  scale,
}: {
  readonly arrow: Arrow;
  readonly isMoving: boolean;
  readonly scale: number;
}): React.JSX.Element {
  const path = svgPath(curve);
  const end = endOf(curve);
  return (
    <g
      data-testid="story-arrow"
      data-from={hop.from}
      data-to={hop.to}
      data-failed={hop.failed || undefined}
      data-moving={isMoving || undefined}
    >
      <path className={styles['shaft']} d={path} pathLength={1} />
      {isMoving ? (
        <circle className={styles['dot']} r={5.5 * scale} style={{ offsetPath: `path('${path}')` }} />
      ) : (
        <path
          className={styles['head']}
          d={ARROW_HEAD}
          transform={`translate(${end.x} ${end.y}) rotate(${endAngle(curve)}) scale(${scale})`}
        />
      )}
    </g>
  );
}
