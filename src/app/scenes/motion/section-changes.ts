// The tokens of one story step in the views Labels and Images: a selector to the pods, and layers to the registry or to a node.
import type { FollowedImage, LabelSelectorFacts, LabelsAnswer } from '#protocol/index.ts';
import type { SectionAnswer } from '#protocol/motion.ts';
import type { Cue, Span } from './motion.ts';

/** A selector is checked against one pod. `missed` is shown only for a selector that is new or has changed. */
export interface SelectorCheck {
  readonly selector: LabelSelectorFacts;
  readonly pod: string;
  readonly result: 'found' | 'missed' | 'lost';
}

/** A layer goes to the registry, or from there to a node. */
export interface LayerMove {
  readonly layer: string;
  readonly node: string | undefined;
}

export const selectorText = ({ requirements }: LabelSelectorFacts): string => requirements.map(({ text }) => text).join(',');

export function selectorChecks(before: LabelsAnswer, after: LabelsAnswer): readonly SelectorCheck[] {
  return after.selectors.flatMap((selector) => {
    const earlier = before.selectors.find(({ key }) => key === selector.key);
    const isNew = !earlier || selectorText(earlier) !== selectorText(selector);

    return after.pods.flatMap(({ key: pod }): SelectorCheck | [] => {
      const [was, is] = [earlier?.pods.includes(pod) === true, selector.pods.includes(pod)];
      if (isNew) return { selector, pod, result: is ? 'found' : 'missed' };
      return was === is ? [] : { selector, pod, result: is ? 'found' : 'lost' };
    });
  });
}

/** Lists the labels that a pod no longer has, as `key=value`. */
export function formerLabels(before: LabelsAnswer, after: LabelsAnswer, pod: string): readonly string[] {
  const [was = [], is = []] = [before, after].map(({ pods }) => pods.find(({ key }) => key === pod)?.labels.map((each) => each.join('=')));
  return was.filter((label) => !is.includes(label));
}

/** Only layers that were drawn before can move. A build makes its layers in place. */
export function layerMoves(before: FollowedImage | undefined, after: FollowedImage | undefined): readonly LayerMove[] {
  const pairs = (after?.layers ?? []).flatMap((layer) => {
    const earlier = before?.layers.find(({ id }) => id === layer.id);
    return earlier && layer.hasFiles ? { layer, earlier } : [];
  });

  const pushed = pairs.filter(({ layer, earlier }) => layer.isInRegistry && !earlier.isInRegistry);
  const pulled = pairs.flatMap(({ layer: { id, onNodes }, earlier }) =>
    onNodes.filter((node) => !earlier.onNodes.includes(node)).map((node) => ({ layer: id, node })),
  );
  return [...pushed.map(({ layer }) => ({ layer: layer.id, node: undefined })), ...pulled];
}

/** Returns an image as it is before some of its moves. */
export function beforeMoves(image: FollowedImage, moves: readonly LayerMove[]): FollowedImage {
  const placesWithout = (own: readonly LayerMove[], { isInRegistry, onNodes }: Pick<FollowedImage, 'isInRegistry' | 'onNodes'>) => ({
    isInRegistry: isInRegistry && own.every(({ node }) => node !== undefined),
    onNodes: onNodes.filter((node) => own.every((move) => move.node !== node)),
  });

  const layers = image.layers.map((layer) => {
    const own = moves.filter((move) => move.layer === layer.id);
    return { ...layer, ...placesWithout(own, layer) };
  });
  return { ...image, ...placesWithout(moves, image), layers };
}

const LENGTH_MS = { checks: 2_400, layer: 900, layersMost: 3_600 };

/** Returns the time that a step needs for what travels in it. */
export function sectionChangeMs(before: SectionAnswer | undefined, after: SectionAnswer | undefined): number {
  if (before?.type === 'appLabels' && after?.type === 'appLabels') return selectorChecks(before, after).length > 0 ? LENGTH_MS.checks : 0;
  if (before?.type !== 'images' || after?.type !== 'images') return 0;

  const { length } = layerMoves(before.image, after.image);
  return length === 0 ? 0 : Math.min(LENGTH_MS.layersMost, (length + 0.5) * LENGTH_MS.layer);
}

/** Returns a part of a cue, between two shares of its length. */
export function partOfCue({ startMs, endMs }: Cue, from: number, to: number): Span {
  return { startMs: startMs + (endMs - startMs) * from, endMs: startMs + (endMs - startMs) * to };
}
