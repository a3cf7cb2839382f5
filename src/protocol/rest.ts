import { isQuiet } from './inputs.ts';
import type { SessionInput } from './session.ts';

/** While playing, this much silence means that the cluster has come to rest. */
const QUIET_US = 12_000_000;
/** What has just begun to run has been measured twice by then, and a HorizontalPodAutoscaler may have something to do. */
const MEASURED_US = 32_000_000;
/** An autoscaler removes pods only when it has wanted fewer of them for 5 minutes. */
const SCALED_DOWN_US = 380_000_000;
/** By then its probes have found out whether it lives, with the numbers that probes usually have. */
const PROBED_US = 50_000_000;

/**
 * How long after an input its consequences may still be silent, in virtual µs: a node or a link that is lost is noticed
 * when its lease ends (40 s), and its pods are evicted when they no longer tolerate that (300 s); clients that lost their
 * server try again at least every 30 s. New pods may fail their probes.
 */
function noticedWithinUs(input: SessionInput['input']): number {
  switch (input.type) {
    case 'nodeStop':
    case 'kubeletStop':
      return 360_000_000;
    case 'link':
      return input.cut ? 360_000_000 : 0;
    // The kubelet's back-off between pulls and restarts grows to 300 s.
    case 'imageRestore':
      return 360_000_000;
    case 'imageRemove':
    case 'linkRestore':
    case 'componentStart':
    case 'nodeStart':
    case 'kubeletStart':
      return 60_000_000;
    case 'kubectl':
    case 'request':
      return isQuiet(input) ? 0 : PROBED_US;
    default:
      return 0;
  }
}

/** Whether something in the cluster acts on what is measured. */
export function isAutoscaled(objectKeys: Iterable<string>): boolean {
  for (const key of objectKeys) if (key.startsWith('horizontalpodautoscalers.')) return true;
  return false;
}

/** How much silence means rest at `nowUs`: more after a fault, until all that follows from it has been seen. */
export function restHorizonUs(inputs: readonly SessionInput[], nowUs: number, autoscaled = false): number {
  const withinUs = (input: SessionInput['input']): number =>
    autoscaled && !isQuiet(input) ? Math.max(SCALED_DOWN_US, noticedWithinUs(input)) : noticedWithinUs(input);
  return inputs.reduce(
    (longest, { atUs, input }) => Math.max(longest, atUs + withinUs(input) - nowUs),
    autoscaled ? MEASURED_US : QUIET_US,
  );
}
