import { useMemo } from 'react';
import { useShown } from '#app/state/shown.ts';
import type { StoryStep } from '#protocol/index.ts';
import { type Span, travelOf } from '#app/scenes/motion/motion.ts';
import type { Scene } from '#app/scenes/flow/scene.ts';
import { type Arrow, arrowsOf, labelsOf, latestArrows, spanOfWaves } from '#app/scenes/flow/story.ts';
import { STAGES_SHARE } from '#app/scenes/flow/submission.ts';
import { tokensOf } from '#app/scenes/flow/tokens.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Edge, EdgeLayer } from '../../diagram/Edge.tsx';
import { podCount } from './BeatMessages.tsx';
import { useFocus } from './focus.ts';
import { inspectMessage } from '../../actions/inspect.ts';
import { SubmittedCard } from './SubmittedCard.tsx';
import { Token } from './Token.tsx';
import styles from './Stage.module.css';

/** The arrows of the story step, drawn wave by wave. They stay until the step changes. */
export function StoryArrows({ scene }: { readonly scene: Scene }): React.JSX.Element | null {
  const story = useShown((state) => state.story);
  // The arrows of the step before a demo's question often point at its answer.
  const isAsking = useViewRules((rules) => rules.isAsking);
  return story && !isAsking ? <Step key={story.toPosition} scene={scene} step={story} /> : null;
}

/** Returns the time in which a wave travels. The write of a user's object leaves when the object has passed the API server's stages. */
function spanOf({ waves, submission }: StoryStep, travel: Span, wave: number): Span {
  const { startMs, endMs } = spanOfWaves(waves, travel, wave);
  return { startMs: submission?.state === 'stored' ? startMs + (endMs - startMs) * STAGES_SHARE : startMs, endMs };
}

interface TokensProps {
  readonly scene: Scene;
  readonly arrows: readonly Arrow[];
  readonly wave: number;
  readonly span: Span;
}

function Tokens({ scene, arrows, wave, span }: TokensProps): React.ReactNode {
  const rowHeights = useFocus((state) => state.rowHeights);
  // A pod that is on its way to a node is the token of its kubelet's message.
  const hasTravellers = useFocus(({ travellers }) => travellers.length > 0);
  if (hasTravellers || scene.nearness > 1) return null;

  return tokensOf(scene, arrows, wave, rowHeights).map(({ key, label, path, arrow }) => (
    <Token key={key} label={label} path={path} span={span} isRefused={arrow.hop.failed} />
  ));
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
  const span = travel && arrived < step.waves.length ? spanOf(step, travel, arrived) : undefined;
  const scale = 1 / scene.nearness;
  return (
    <>
      <EdgeLayer className={styles['arrows']}>
        {latestArrows(arrows.filter(({ wave }) => hasLeft && wave <= arrived)).map(({ key, wave, hop, curve }) => (
          <Edge
            key={key}
            curve={curve}
            state={hop.failed ? 'refused' : 'now'}
            scale={scale}
            drawnIn={wave === arrived ? span : undefined}
            testId="story-arrow"
            hasDot={!step.submission && (hop.label === '' || scene.nearness > 1)}
            data-from={hop.from}
            data-to={hop.to}
            data-failed={hop.failed || undefined}
          />
        ))}
      </EdgeLayer>
      {step.submission && !hasLanded && <SubmittedCard scene={scene} submission={step.submission} cue={cue} />}
      {!step.submission && hasLeft && span && <Tokens scene={scene} arrows={arrows} wave={arrived} span={span} />}
      {(span ? [] : labels).map(({ arrow: { key, hop }, x, y }) => (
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
