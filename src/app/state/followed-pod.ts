// The pod that the story follows, and whether its node is drawn open. Pods are named by object keys, such as `pods/default/web-0`.
import { create } from 'zustand';
import type { PodSummary } from '#protocol/index.ts';
import { useWorld } from './store.ts';
import type { WorldState } from './store.ts';

interface PodChoice {
  /** The pod that the user prefers to the story's default. */
  readonly chosen: string | undefined;
  /** `story` lets the steps decide whether a node is open. The user's decision lasts until their next action on the cluster. */
  readonly node: 'story' | 'open' | 'closed';
}

const NO_CHOICE: PodChoice = { chosen: undefined, node: 'story' };
/** Above this speed, a node would open and close too quickly to be read. */
const MAX_OPEN_SPEED = 4;

const usePodChoice = create<PodChoice>(() => NO_CHOICE);

useWorld.subscribe(({ model }, before) => {
  if (model.inputs !== before.model.inputs) usePodChoice.setState(NO_CHOICE);
});

export function followPod(key: string): void {
  usePodChoice.setState({ chosen: key });
}

export function openPod(key: string): void {
  const isInStory = useWorld.getState().story?.opensNode && useWorld.getState().story?.pods?.includes(key);
  usePodChoice.setState({ chosen: key, node: isInStory ? 'story' : 'open' });
}

export function closePod(): void {
  usePodChoice.setState({ node: useWorld.getState().story?.opensNode ? 'closed' : 'story' });
}

function followedKey({ story }: WorldState, { chosen, node }: PodChoice): string | undefined {
  const pods = story?.pods ?? [];
  return chosen && (node === 'open' || pods.includes(chosen)) ? chosen : pods[0];
}

/** Returns the object key of the followed pod. It may not be stored yet. */
export function useFollowedPod(): string | undefined {
  const choice = usePodChoice();
  return useWorld((state) => followedKey(state, choice));
}

function openPodOf(state: WorldState, choice: PodChoice): PodSummary | undefined {
  const isReadable = !state.playing || state.pace.speed <= MAX_OPEN_SPEED;
  const isOpen = choice.node === 'story' ? state.story?.opensNode && isReadable : choice.node === 'open';
  const pod = isOpen ? state.model.pods.get(followedKey(state, choice)?.slice('pods/'.length) ?? '') : undefined;
  return pod?.node ? pod : undefined;
}

/** Returns the followed pod while its node is drawn open. */
export function useOpenPod(): PodSummary | undefined {
  const choice = usePodChoice();
  return useWorld((state) => openPodOf(state, choice));
}

/** Returns the name of the node that is drawn open. */
export function useOpenNode(): string | undefined {
  const choice = usePodChoice();
  return useWorld((state) => openPodOf(state, choice)?.node);
}
