import { useMemo } from 'react';
import { useShown } from '#app/state/shown.ts';
import type { StoryStep } from '#protocol/index.ts';
import { travelOf } from '#app/scenes/motion/motion.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { arrowsOf, labelsOf, spanOfWaves } from '#app/scenes/flow/story.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Edge, EdgeLayer } from '../../diagram/Edge.tsx';
import { podCount } from './BeatMessages.tsx';
import { useFocus } from './focus.ts';
import { inspectMessage } from '../../actions/inspect.ts';
import { SubmittedCard } from './SubmittedCard.tsx';
import styles from './Stage.module.css';

/** The arrows of the story step, drawn wave by wave. They stay until the step changes. */
export function StoryArrows({ scene }: { readonly scene: Scene }): React.JSX.Element | null {
  const story = useShown((state) => state.story);
  // The arrows of the step before a demo's question often point at its answer.
  const isAsking = useViewRules((rules) => rules.isAsking);
  return story && !isAsking ? <Step key={story.toPosition} scene={scene} step={story} /> : null;
}

function Step({ scene, step }: { readonly scene: Scene; readonly step: StoryStep }): React.JSX.Element {
  const cue = useShown((state) => state.cue);
  const hasArrived = useShown(({ phase }) => phase === undefined || phase === 'arrived');
  const hasLeft = useShown(({ phase }) => phase !== 'says');
  const travel = cue && travelOf(cue);
  const arrived = useFocus((state) => state.arrived);
  const playing = useShown((state) => state.playing);
  const arrows = useMemo(() => arrowsOf(scene, step.waves), [scene, step]);
  const labels = useMemo(() => (step.submission ? [] : labelsOf(scene, arrows, podCount)), [scene, arrows, step]);
  const hasLanded = step.submission?.state === 'stored' && hasArrived;
  const scale = 1 / scene.nearness;
  return (
    <>
      <EdgeLayer className={styles['arrows']}>
        {arrows
          .filter(({ wave }) => wave <= arrived)
          .map(({ key, wave, hop, curve }) => (
            <Edge
              key={key}
              curve={curve}
              state={hop.failed ? 'refused' : 'now'}
              scale={scale}
              drawnIn={wave === arrived && travel ? spanOfWaves(step.waves, travel, wave) : undefined}
              testId="story-arrow"
              data-from={hop.from}
              data-to={hop.to}
              data-failed={hop.failed || undefined}
            />
          ))}
      </EdgeLayer>
      {step.submission && !hasLanded && <SubmittedCard scene={scene} submission={step.submission} cue={cue} />}
      {labels
        .filter(({ arrow }) => hasLeft && arrow.wave <= arrived)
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
