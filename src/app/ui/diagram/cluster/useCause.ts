// Lays out the causes of a picture, in the page's language: those of the cue on the clock, or the one that explains a resting picture.
import { useMemo } from 'react';
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import { type PlacedCause, placeWords, routeCause, targetId } from '#app/scenes/cluster/cause/layout.ts';
import { ownDeedOf } from '#app/scenes/cluster/cause/own-deeds.ts';
import { beforeArrival, isJudgedByRbac, summaryOf } from '#app/scenes/cluster/cause/together.ts';
import { type Audience, type CauseText, causeText } from '#app/scenes/cluster/cause/words.ts';
import type { LaidOutScene } from '#app/scenes/cluster/frames.ts';
import { obstaclesOf } from '#app/scenes/cluster/label-placement.ts';
import { drawnCause } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { gateLine } from '#app/scenes/cluster/wires.ts';
import type { Cue, Phase } from '#app/scenes/motion/motion.ts';
import { useWorld } from '#app/state/store.ts';
import { useOfferName } from '../../actions/screen/main-offer.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useClusterText } from './texts.ts';
import { type RoutedPicture, routed } from './useCall.ts';

/** The cue on the clock, with its two scenes. */
export interface PlayedCue {
  readonly cue: Cue;
  readonly phase: Phase;
  readonly before: LaidOutScene;
  readonly after: LaidOutScene;
}

export interface RoutedCause {
  readonly cause: ClusterCause;
  readonly placed: PlacedCause;
  /** It is the request that the barrier before the API server judges, and the barrier draws its line once it has arrived. */
  readonly passesGate: boolean;
}

export interface DrawnCauses {
  readonly routes: readonly RoutedCause[];
  /** One set of words stands for all of them. */
  readonly words: { readonly cause: ClusterCause; readonly text: CauseText; readonly bubble: PlacedCause['bubble'] } | undefined;
  readonly actors: readonly CauseStop[];
  readonly targets: readonly string[];
}

/** A thing that a cause names may be in only one of its scenes, such as a pod that it creates. */
function routeIn(pictures: readonly RoutedPicture[], cause: ClusterCause): RoutedCause | [] {
  const candidates = pictures.flatMap(({ router }) => routeCause(cause, router) ?? []);
  const [placed] = candidates.toSorted((a, b) => b.legs.length - a.legs.length);
  const [{ scene, layout } = {}] = pictures;
  if (!placed) return [];

  const { request } = scene?.shelf ?? {};
  const legs =
    isJudgedByRbac(cause) && request && layout
      ? placed.legs.slice(0, 1).map((leg) => ({ ...leg, points: gateLine(layout, request) }))
      : undefined;
  return { cause, placed: legs ? { ...placed, legs } : placed, passesGate: legs !== undefined };
}

interface Wording {
  readonly t: ClusterText;
  readonly audience: Audience;
  readonly hasArrived: boolean;
  readonly isAtRest: boolean;
  /** The causes are over before their words could be read. */
  readonly isBrief: boolean;
}

/** @param pictures the scene after the causes, and then the one before them if that is another */
function layOutCauses(
  causes: readonly ClusterCause[],
  pictures: readonly RoutedPicture[],
  { t, audience, hasArrived, isAtRest, isBrief }: Wording,
): DrawnCauses {
  const routes = causes.flatMap((cause) => routeIn(pictures, cause));
  const actorOf = ({ cause, placed }: RoutedCause): CauseStop | [] =>
    (cause.actor.type === 'user' || cause.actor.type === 'others') && cause.route.length < 2
      ? []
      : hasArrived || cause.kind !== 'refuse'
        ? placed.actor
        : (cause.route[0] ?? []);
  const targets = causes.flatMap((cause) =>
    [
      targetId(cause) ?? [],
      cause.route.flatMap((stop) => (stop.type === 'object' ? stop.key : stop.type === 'pod' ? stop.uid : [])),
    ].flat(),
  );
  const drawn = { routes, actors: routes.filter(({ passesGate }) => !passesGate).flatMap(actorOf), targets };

  const summary = summaryOf(causes);
  const cause = summary && (hasArrived ? summary : beforeArrival(summary));
  const picture = pictures.find(({ router }) => cause && routeCause(cause, router)) ?? pictures[0];
  const isHidden = picture?.scene.hidesKubernetes && cause?.actor.type === 'controller';
  if (!cause || !picture || isHidden || isBrief || (hasArrived && routes[0]?.passesGate)) return { ...drawn, words: undefined };

  // The words keep clear of both scenes, so that they stay where they are when the effect appears.
  const all = pictures.map((each) => obstaclesOf({ ...each, t }, each.wires));
  const wires = pictures.flatMap((each) => each.wires);
  const obstacles = { ...obstaclesOf({ ...picture, t }, wires), solids: all.flatMap(({ solids }) => solids) };
  const text = causeText(cause, t, audience, isAtRest);
  const legs = routes.flatMap(({ placed }) => placed.legs);
  return { ...drawn, words: { cause, text, bubble: placeWords(cause, text, legs, { ...picture, obstacles, wires }) } };
}

/** Where finding the fault is the exercise, only the user's own deeds are played with words. */
function causesOf({ event }: Cue, showsCauses: boolean): readonly ClusterCause[] {
  if (event.type !== 'act' && event.type !== 'wait') return [];
  return showsCauses || (event.type === 'act' && event.inputIndex !== undefined) ? event.causes : [];
}

/** In a seat, the picture recalls only the user's own move. Another part's deed would read as its result. */
function recalledCauses(resting: RoutedPicture | undefined, { seat }: Audience): readonly ClusterCause[] {
  const cause = resting && drawnCause(resting.scene);
  const isSeated = seat?.isLeft === false;
  return cause && (!isSeated || ownDeedOf(cause, seat)) ? [cause] : [];
}

function useAudience(): Audience {
  const newComponents = useViewRules((rules) => rules.newComponents);
  const namesSignals = useViewRules((rules) => rules.namesSignals);
  const isFirstStory = useOfferName() !== undefined;
  const seat = useWorld(({ model }) => model.facts.seat);

  const hidesSignals = isFirstStory || !namesSignals;
  return useMemo(() => ({ newComponents, hidesSignals, seat }), [newComponents, hidesSignals, seat]);
}

export function useCauses(picture: RoutedPicture, played: PlayedCue | undefined, showsCauses: boolean): DrawnCauses | undefined {
  const t = useClusterText();
  const audience = useAudience();
  const { cue, before, after } = played ?? {};
  const hasArrived = !played || played.phase === 'arrived' || played.cue.event.type === 'wait';
  const resting = played ? undefined : picture;

  return useMemo(() => {
    const causes = cue ? causesOf(cue, showsCauses) : recalledCauses(resting, audience);
    const pictures = before && after ? [routed(after), routed(before)] : [resting ?? []].flat();
    const wording = { t, audience, hasArrived, isAtRest: !cue, isBrief: cue?.isBrief === true };
    const drawn = causes.length > 0 ? layOutCauses(causes, pictures, wording) : undefined;
    return cue || drawn?.routes.length ? drawn : undefined;
  }, [cue, before, after, resting, hasArrived, showsCauses, t, audience]);
}
