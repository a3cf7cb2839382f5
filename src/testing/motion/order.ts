// Finds the effects that a frame shows before their causes have arrived. It reads only the pods and nodes of the frames.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { PodSummary } from '#protocol/index.ts';
import { type Motion, frameAt } from '#app/scenes/motion/motion.ts';

type Test = (cause: ClusterCause) => boolean;

/** An effect on a pod, by which it differs from what it was at the start, with the cause that must have arrived. */
interface Rule {
  readonly effect: string;
  readonly isShown: (pod: PodSummary, atStart: PodSummary | undefined) => boolean;
  readonly isCause: Test;
}

const ofKind =
  (...kinds: readonly ClusterCause['kind'][]): Test =>
  ({ kind }) =>
    kinds.includes(kind);

const RULES: readonly Rule[] = [
  { effect: 'exists', isShown: (_, atStart) => !atStart, isCause: ofKind('create') },
  {
    effect: 'is on a node',
    isShown: ({ node }, atStart) => node !== '' && !atStart?.node,
    isCause: ({ kind, route }) => (kind === 'schedule' && route.length > 1) || (kind === 'create' && route.at(-1)?.type === 'kubelet'),
  },
  { effect: 'is ready', isShown: ({ ready }, atStart) => ready > 0 && !atStart, isCause: ofKind('start') },
  { effect: 'has restarted', isShown: ({ restarts }, atStart) => restarts > (atStart?.restarts ?? 0), isCause: ofKind('restart') },
  {
    effect: 'terminates',
    isShown: ({ phase }, atStart) => phase === 'Terminating' && atStart?.phase !== phase,
    isCause: ofKind('delete', 'evict'),
  },
];

/** Lists the times at which a frame can differ from the one before. */
export const timesOf = ({ cues }: Motion): readonly number[] => [
  0,
  ...cues.flatMap(({ startMs, arrivalMs, endMs }) => [
    startMs + 1,
    Math.max(startMs + 1, arrivalMs - 1),
    Math.max(startMs + 1, arrivalMs),
    endMs,
  ]),
];

export function effectsBeforeCauses(motion: Motion): readonly string[] {
  const atStart = new Map([...motion.start.model.pods.values()].map((pod) => [pod.uid, pod]));

  const faults = timesOf(motion).flatMap((timeMs) => {
    const { model, cluster } = frameAt(motion, timeMs).snapshot;
    const arrived = motion.cues.flatMap(({ event, arrivalMs }) => (event.type === 'act' && arrivalMs <= timeMs ? event.causes : []));
    const isDrawn = ({ key }: PodSummary): boolean =>
      cluster?.pods.some((pod) => pod.key === key) === true && !cluster.hiddenPods.includes(key);

    const ofPods = [...model.pods.values()].filter(isDrawn).flatMap((pod) => {
      const own = arrived.filter(({ target }) => target.type === 'pod' && target.uid === pod.uid);
      const early = RULES.filter(({ isShown, isCause }) => isShown(pod, atStart.get(pod.uid)) && !own.some(isCause));
      return early.map(({ effect }) => `${pod.name} ${effect} without a cause`);
    });
    const switched = [...model.nodes.values()].filter(({ name, up }) => motion.start.model.nodes.get(name)?.up === !up);
    return [...ofPods, ...(arrived.some(ofKind('fault')) ? [] : switched.map(({ name }) => `${name} is switched without a cause`))];
  });
  return [...new Set(faults)];
}
