// Divides events into waves. The events of a wave are alike and happen together, so they are played together.
//
// Pods overlap in time. These events of three pods, of which A is placed before C is created,
//
//     create A, create B, place A, create C, place B, place C
//
// are the waves [create A, B, C] and [place A, B, C]. While the first is shown, A is held back at its version without a node.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { TimedEvent } from './timed-event.ts';

/** Events that are further apart than this are not played together. */
const TOGETHER_US = 1_500_000;
/** These events change only their own pod, so a wave may pass them and hold that pod back. */
const PASSABLE: ReadonlySet<ClusterCause['kind']> = new Set(['create', 'schedule', 'pull', 'signal'] as const);

export type Wave = readonly [TimedEvent, ...TimedEvent[]];

function likenessOf({ cause: { kind, actor, deed, amount, tone, route }, inputIndex }: TimedEvent): string {
  const isObject = kind === 'command' && deed.code !== 'read' && deed.code !== 'exec';
  const deedOfKind = kind === 'create' || isObject ? '' : deed.code;
  const hasLeftHome = kind === 'schedule' && route.length > 1;
  return JSON.stringify([kind, actor, deedOfKind, amount?.value, tone, hasLeftHome, inputIndex]);
}

/** @param timeAt returns the virtual time of a position */
export function wavesOf(events: readonly TimedEvent[], timeAt: (position: number) => number): readonly Wave[] {
  const waves: Wave[] = [];
  let left = events;

  for (let [first] = left; first; [first] = left) {
    const wave: [TimedEvent, ...TimedEvent[]] = [first];
    const passedPods = new Set<string>();
    // A StatefulSet's controller waits for each pod before it goes on, so nothing that lies between its deeds may be passed.
    const mayPass = first.cause.actor.type !== 'controller' || first.cause.actor.name !== 'StatefulSet';

    for (const event of left.slice(1)) {
      const { cause, pod, position } = event;
      if (timeAt(position) - timeAt(first.position) > TOGETHER_US) break;

      if (likenessOf(event) === likenessOf(first) && !passedPods.has(pod?.uid ?? '')) wave.push(event);
      else if (pod && mayPass && PASSABLE.has(cause.kind)) passedPods.add(pod.uid);
      else break;
    }
    waves.push(wave);
    left = left.filter((event) => !wave.includes(event));
  }
  return waves;
}
