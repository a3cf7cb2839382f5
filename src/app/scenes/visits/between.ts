// The traffic of a snapshot between two keyframes, whose pods are those of the later one, and whose endpoints and settings are not yet.
import type { ClusterTraffic, ClusterVisit } from '#protocol/cluster.ts';
import { senderId } from '../cluster/entrances.ts';
import type { Model } from '../model.ts';
import type { Snapshot } from '../motion/motion.ts';

const podsOn = ({ route }: ClusterVisit): readonly string[] => route.flatMap((stop) => (stop.type === 'pod' ? stop.key : []));

/** These failures follow from the state of a pod alone. */
const AT_STOPPED_POD: ReadonlySet<string> = new Set(['portClosed', 'nodeDown', 'noAnswer', 'refused', 'timeout']);

function between(earlier: ClusterTraffic, later: ClusterTraffic, { pods, nodes }: Model): ClusterTraffic {
  const isServing = (key: string): boolean => pods.get(key)?.phase === 'Running' && nodes.get(pods.get(key)?.node ?? '')?.up === true;
  const isGone = (key: string): boolean => nodes.get(pods.get(key)?.node ?? '')?.up !== true;
  const lastNumber = Math.max(0, ...earlier.visits.map(({ number }) => number));

  const dropped = later.visits.filter((visit) => {
    const isAtStoppedPod = AT_STOPPED_POD.has(visit.failure?.code ?? '') && !podsOn(visit).every(isServing);
    return isAtStoppedPod && visit.number > lastNumber;
  });
  const stopped = new Set(dropped.flatMap((visit) => podsOn(visit).slice(-1)));
  const kept = earlier.visits.filter((visit) => visit.failure || !podsOn(visit).some((key) => stopped.has(key) || isGone(key)));
  return { ...(dropped.length > 0 ? later : earlier), routes: earlier.routes, visits: [...kept, ...dropped] };
}

/**
 * Keeps the earlier visits, except those to a pod that has stopped. Of the later ones it has only those that failed at such a pod.
 *
 * Example: a container crashes, and then its endpoint is removed. Between the two, visits drop at that pod. None drops at the Service yet.
 */
export function trafficBetween(before: Snapshot, after: Snapshot): readonly ClusterTraffic[] {
  const earlier = new Map(before.cluster?.traffic.map((each) => [senderId(each), each]));

  return (after.cluster?.traffic ?? []).map((later) => {
    const own = earlier.get(senderId(later));
    return own ? between(own, later, after.model) : later;
  });
}
