import { isQuiet } from './inputs.ts';
import type { SessionInput } from './session.ts';
import { isOnMachine } from '#lib/kubernetes/control-plane.ts';

/** During playback, the cluster counts as idle after this long without foreground messages. */
const QUIET_US = 12_000_000;
/** Time for a new pod's metrics to be scraped twice, after which a HorizontalPodAutoscaler may act. */
const METRICS_DELAY_US = 32_000_000;
/** Time for an autoscaler to scale down, which it does only after recommending fewer pods for 5 minutes. */
const SCALE_DOWN_DELAY_US = 380_000_000;
/** Time for an autoscaler to measure increased traffic, and to measure again after adding pods. */
const SCALE_UP_DELAY_US = 75_000_000;
/** Time for a new pod's liveness probe to fail, with typical probe settings. */
const PROBE_FAILURE_DELAY_US = 50_000_000;
/** Time for the pod garbage collector to delete the pods of a node that no longer exists. */
export const ORPHANED_PODS_US = 85_000_000;

/**
 * Returns how long an input's effects may take to appear, in virtual µs. A lost node or link is noticed when the lease expires (40 s), and
 * pods are evicted when their toleration ends (300 s). Disconnected clients retry at least every 30 s. New pods may fail their probes.
 */
function effectDelayUs(input: SessionInput['input']): number {
  switch (input.type) {
    case 'nodeStop':
    case 'kubeletStop':
      return 360_000_000;
    case 'nodeRemove':
      return ORPHANED_PODS_US;
    // A standby takes over when the Lease expires (15 s), and a lost API server leaves its Service soon after.
    case 'componentStop':
      return isOnMachine(input.component) ? 30_000_000 : 0;
    case 'link':
      return input.cut ? 360_000_000 : 0;
    // The kubelet's back-off between pulls and restarts grows to 300 s.
    case 'imageRestore':
      return 360_000_000;
    case 'imageRemove':
    case 'clusterCut':
    case 'clusterRestore':
    case 'linkRestore':
    case 'componentStart':
    case 'nodeStart':
    case 'kubeletStart':
      return 60_000_000;
    case 'seat':
      return input.action.type === 'leave' ? PROBE_FAILURE_DELAY_US : 0;
    case 'kubectl':
    case 'request':
      return isQuiet(input) ? 0 : PROBE_FAILURE_DELAY_US;
    default:
      return 0;
  }
}

/** Whether the cluster has a HorizontalPodAutoscaler. */
export function isAutoscaled(objectKeys: Iterable<string>): boolean {
  for (const key of objectKeys) if (key.startsWith('horizontalpodautoscalers.')) return true;
  return false;
}

/** Whether an input raises the rate of visitors, after which no autoscaler scales down. */
function raisesLoad(input: SessionInput['input'], inputs: readonly SessionInput[]): boolean {
  if (input.type !== 'visitors') return false;
  let rate = 0;
  for (const { input: each } of inputs) {
    if (each === input) break;
    if (each.type === 'visitors' && each.kind === input.kind && each.namespace === input.namespace && each.name === input.name)
      ({ rate } = each);
  }
  return input.rate > rate;
}

/** Returns how long the cluster must be silent at `nowUs` to count as idle. It is longer after a fault, until its effects appear. */
export function restHorizonUs(inputs: readonly SessionInput[], nowUs: number, autoscaled = false): number {
  const withinUs = (input: SessionInput['input']): number =>
    autoscaled && !isQuiet(input)
      ? Math.max(raisesLoad(input, inputs) ? SCALE_UP_DELAY_US : SCALE_DOWN_DELAY_US, effectDelayUs(input))
      : effectDelayUs(input);
  return inputs.reduce(
    (longest, { atUs, input }) => Math.max(longest, atUs + withinUs(input) - nowUs),
    autoscaled ? METRICS_DELAY_US : QUIET_US,
  );
}
