// Tells how closely the simulator follows a pod's programs, and on which guess the pod's success rests.
import type { Assumption } from '#lib/kubernetes/assumptions.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { PodFidelity } from '#protocol/picture.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { assumptionsIn } from './assumptions.ts';
import { imageUse, imagesOf, runsStandIn } from './stand-ins.ts';
import { isPartlySimulated, unsimulatedIn } from './unsimulated.ts';

/** An assumption, or a setting or a step of a script that is taken to do no harm. */
type Guess = Assumption | { readonly kind: 'harmless'; readonly item: string };

/** Returns the first guess without which a pod would not be known to work. Undefined if it needs none, or does not work. */
export function guessBehind(kernel: Kernel, pod: Pod): Guess | undefined {
  const hasSucceeded = pod.status?.phase === 'Succeeded';
  if (!(hasSucceeded || isPodReady(pod)) || isSystemNamespace(pod.metadata.namespace ?? '')) return undefined;

  const [assumption] = assumptionsIn(kernel, pod);
  if (assumption) return assumption;

  const kind = hasSucceeded ? 'succeeds' : 'keepsRunning';
  const standIn = imagesOf(pod).findLast((image) => imageUse(kernel, image).standIn);
  if (standIn !== undefined) return { kind, program: standIn };

  // nginx's directives are known to be valid, also those that have no effect here.
  const item = unsimulatedIn(kernel, [pod]).find((each) => each.kind !== 'directive');
  if (!item) return undefined;
  return item.kind === 'program' || item.kind === 'code' ? { kind, program: item.name } : { kind: 'harmless', item: item.name };
}

export function fidelityOf(kernel: Kernel, pod: Pod): PodFidelity {
  return {
    standIn: runsStandIn(kernel, pod),
    ...(isPartlySimulated(kernel, pod) && { partlySimulated: true }),
    ...(guessBehind(kernel, pod) && { isAssumed: true }),
  };
}
