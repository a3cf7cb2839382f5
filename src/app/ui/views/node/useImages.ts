// Reads what the view Images draws. In a story step that pushes or pulls, the layers arrive one after another.
import type { ImagesAnswer } from '#protocol/index.ts';
import { type Span, shareOf } from '#app/scenes/motion/motion.ts';
import { type LayerMove, beforeMoves, layerMoves, partOfCue } from '#app/scenes/motion/section-changes.ts';
import { imageNodes } from '#app/scenes/node/image-nodes.ts';
import { useClock } from '#app/state/clock.ts';
import { useShown } from '#app/state/shown.ts';
import { useWorld } from '#app/state/store.ts';
import { useAnswer } from '../../actions/useAnswer.ts';

export type LayerUnderWay = LayerMove & { readonly span: Span };

interface PlayedImages {
  /** The answer as far as the layers have come. */
  readonly answer?: ImagesAnswer | undefined;
  readonly underWay?: LayerUnderWay | undefined;
}

/** After the last layer has arrived, the cue lasts this share of a layer's time. */
const REST_SHARE = 0.5;

function useLayerMoves(): PlayedImages {
  const cue = useShown((state) => state.cue);
  const shown = useShown(({ snapshot }) => snapshot?.section);
  const answer = shown?.type === 'images' ? shown : undefined;
  const before = cue?.before.section;

  const moves = before?.type === 'images' ? layerMoves(before.image, answer?.image) : [];
  const parts = moves.length + REST_SHARE;
  const arrived = useClock(({ timeMs = 0 }) => (cue ? Math.floor(shareOf(timeMs, cue.startMs, cue.endMs) * parts) : 0));
  const move = moves[arrived];
  if (!cue || !move || !answer?.image) return { answer };

  const span = partOfCue(cue, arrived / parts, (arrived + 1) / parts);
  return { answer: { ...answer, image: beforeMoves(answer.image, moves.slice(arrived)) }, underWay: { ...move, span } };
}

/** A motion has answers only for the first nodes, and for the image that the worker chooses. */
export function useImages(name: string, nodes: readonly string[]): PlayedImages {
  const asked = useAnswer({ type: 'images', name, nodes }, true);
  const played = useLayerMoves();
  const hasFirstNodes = useWorld(({ model }) => imageNodes(model.nodes.keys()).join() === nodes.join());
  return played.answer && name === '' && hasFirstNodes ? played : { answer: asked };
}
