// The Flow view's highlights: the ends of the messages on screen, and the objects of the story step.
import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { isBuiltInWorkload } from '#lib/kubernetes/workload.ts';
import type { PodSummary, StoryStep } from '#protocol/index.ts';
import { useClock } from '#app/state/clock.ts';
import { type ShownState, useShown } from '#app/state/shown.ts';
import type { Flight, WorldState } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { podTravel, wavesArrived } from '#app/scenes/flow/story.ts';
import { type Stored, type StoredSoFar, storedSoFar } from '#app/scenes/flow/stored.ts';
import type { Mark, MarkStore } from '#app/scenes/mark-store.ts';
import { type Span, travelOf } from '#app/scenes/motion/motion.ts';
import type { Model } from '#app/scenes/model.ts';
import { type Highlight, useIsInspected } from '../../diagram/subject.ts';
import { useIsSubject, useViewRules } from '../../actions/useViewRules.ts';

/** A pod's record on its way from the API server to its node. */
export interface Traveller {
  readonly pod: PodSummary;
  readonly span: Span;
  /** The cluster once it has arrived. */
  readonly after: Model;
}

interface Focus {
  /** The messages of the current beat, at the Requests and Messages levels. */
  readonly marks: readonly Mark[];
  /** How many waves of the story step have arrived. */
  readonly arrived: number;
  /** The highlighted actors, by id and by kind. `failed` holds the ends of failed hops. */
  readonly actors: ReadonlySet<string>;
  readonly failed: ReadonlySet<string>;
  /** The nodes that have a highlighted actor. */
  readonly nodes: ReadonlySet<string>;
  /** The keys of the step's objects. `recent` retains them while the cluster is idle, so that the tree in etcd stays expanded. */
  readonly objects: ReadonlySet<string>;
  readonly recent: ReadonlySet<string>;
  readonly travellers: readonly Traveller[];
  /** Set while a story step is on the clock. */
  readonly stored: StoredSoFar | undefined;
  /** For each stored object, the distance of its row's middle from the bottom of etcd's card. */
  readonly rowHeights: ReadonlyMap<string, number>;
}

const NONE: ReadonlySet<string> = new Set();
const NO_MARKS: readonly Mark[] = [];
const NO_TRAVELLERS: readonly Traveller[] = [];
const AT_REST: Focus = {
  marks: NO_MARKS,
  arrived: 0,
  actors: NONE,
  failed: NONE,
  nodes: NONE,
  objects: NONE,
  recent: NONE,
  travellers: NO_TRAVELLERS,
  stored: undefined,
  rowHeights: new Map(),
};

export const useFocus = create<Focus>(() => AT_REST);

export const setRowHeights = (rowHeights: Focus['rowHeights']): void => useFocus.setState({ rowHeights });

/** The actor that receives faults and new nodes. It is not drawn. */
const MACHINES = 'cluster';
const MARKS_MAX = 64;
/** Beats shorter than this would only make the highlight flicker. */
const FOCUS_MS = 150;
const TRAVELLERS_MAX = 12;

/** Returns the messages of a beat that can be drawn. */
export function marksOf({ ids }: Flight, marks: MarkStore): readonly Mark[] {
  return ids
    .slice(-MARKS_MAX)
    .map((id) => marks.byId(id))
    .filter((mark) => mark !== undefined)
    .filter(({ to }) => to !== MACHINES);
}

function highlightsOf(ends: readonly string[], failedEnds: readonly string[]): Pick<Focus, 'actors' | 'failed' | 'nodes'> {
  const setOf = (ids: readonly string[]): ReadonlySet<string> => (ids.length === 0 ? NONE : new Set(ids));
  const withKinds = (ids: readonly string[]): ReadonlySet<string> => setOf([...ids, ...ids.map(kindOf)]);
  return { actors: withKinds(ends), failed: withKinds(failedEnds), nodes: setOf(ends.map(instanceOf).filter(Boolean)) };
}

function showBeat({ flight, marks }: WorldState): void {
  const found = flight ? marksOf(flight, marks) : NO_MARKS;
  const ends = flight && flight.durationMs >= FOCUS_MS ? found.flatMap(({ from, to }) => [from, to]) : [];
  useFocus.setState({ marks: found, arrived: 0, objects: NONE, stored: undefined, ...highlightsOf(ends, []) });
}

/** Returns how many waves of the story step on screen have arrived. */
function arrivedNow({ story, cue }: ShownState): number {
  const waves = story?.waves ?? [];
  return cue ? wavesArrived(waves, travelOf(cue), useClock.getState().timeMs ?? 0) : waves.length;
}

/** Highlights the sender when a wave leaves, and the receiver when it arrives. */
function showWaves({ waves, actor }: StoryStep, arrived: number): void {
  const { cue } = useShown.getState();
  const hasWaves = cue?.event.type === 'story' && waves.length > 0;
  const stored = hasWaves ? storedSoFar(cue.before.model, cue.after.model, waves, arrived) : undefined;

  const done = waves.slice(0, arrived).flat();
  const senders = actor ? [actor] : (waves[arrived] ?? []).map(({ from }) => from);
  const failed = done.filter((hop) => hop.failed).flatMap(({ from, to }) => [from, to]);
  useFocus.setState({
    marks: NO_MARKS,
    arrived,
    stored,
    ...highlightsOf([...done.flatMap(({ from, to }) => [from, to]), ...senders], failed),
  });
}

function show(state: ShownState): void {
  if (!state.story) return showBeat(state);

  const objects = new Set(state.story.focus);
  useFocus.setState({ objects, ...(objects.size > 0 && { recent: objects }) });
  showWaves(state.story, arrivedNow(state));
}

/** Lists the pods that the cue on the clock binds to a node, from the moment in which their kubelets are told. */
function travellersOf({ cue, phase, story }: ShownState): readonly Traveller[] {
  const isSlowEnough = cue !== undefined && cue.arrivalMs - cue.departureMs >= FOCUS_MS;
  if (!isSlowEnough || phase === 'arrived' || cue.before.model.pods === cue.after.model.pods) return NO_TRAVELLERS;
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return NO_TRAVELLERS;

  const after = cue.after.model;
  const bound = [...after.changed].flatMap((key) => {
    const [old, pod] = [cue.before.model.pods.get(key), after.pods.get(key)];
    const isBound = old ? old.node === '' : pod?.phase === 'Creating';
    return pod && pod.node !== '' && isBound && !isBuiltInWorkload(pod.workload) ? [pod] : [];
  });
  const travellers = bound
    .slice(0, TRAVELLERS_MAX)
    .map((pod) => ({ pod, after, span: podTravel(story?.waves ?? [], travelOf(cue), pod.node) }))
    .filter(({ span }) => span.startMs <= (useClock.getState().timeMs ?? 0));
  return travellers.length > 0 ? travellers : NO_TRAVELLERS;
}

/** Keeps `useFocus` in sync with playback while the view is mounted. */
export function useFollowPlayback(): void {
  useLayoutEffect(() => {
    show(useShown.getState());
    const subscriptions = [
      useShown.subscribe((state, before) => {
        if (state.story !== before.story || state.flight !== before.flight || state.cue !== before.cue) show(state);
        if (state.cue !== before.cue || state.phase !== before.phase) useFocus.setState({ travellers: travellersOf(state) });
      }),
      useClock.subscribe(() => {
        const state = useShown.getState();
        if (!state.story || arrivedNow(state) === useFocus.getState().arrived) return;

        showWaves(state.story, arrivedNow(state));
        useFocus.setState({ travellers: travellersOf(state) });
      }),
    ];

    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      useFocus.setState(AT_REST);
    };
  }, []);
}

/** Returns the highlight of an actor (by id or kind) that is inspected, or that sends or receives a message on screen. */
export function useHighlight(actor: string): Highlight | undefined {
  const isSpotlit = useViews(({ spotlight }) => spotlight === kindOf(actor));
  const isEmphasised = useIsSubject(actor);
  const resting = useIsInspected(actor) ? 'selected' : undefined;
  const isAsking = useViewRules((rules) => rules.isAsking);
  const highlight = useFocus(({ actors, failed }) =>
    failed.has(actor) ? 'refused' : isSpotlit || isEmphasised || actors.has(actor) ? 'now' : resting,
  );
  return isAsking ? resting : highlight;
}

/** Reads the objects as etcd has them. They change when a write has arrived there, which may be before its step's end. */
export function useStored<T>(select: (stored: Stored) => T): T {
  const stored = useFocus((state) => state.stored);
  return useShown(({ model }) => select(stored ?? model));
}

/** Whether playback is at a deeper level, where revisions, keys and queues are shown. */
export function useIsDetailed(): boolean {
  return useShown((state) => state.level !== 'story');
}

/** Returns the current story step if it is a wait. */
export function useWait(): StoryStep | undefined {
  return useShown(({ story }) => (story?.wait ? story : undefined));
}
