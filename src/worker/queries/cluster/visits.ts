// Chooses the visits that the Cluster picture plays: those of the last second, and the last that failed or came late.
import { SECOND_US } from '#lib/base/time.ts';
import type { ClusterService, ClusterVisit, RequestStop } from '#protocol/cluster.ts';
import { isLateRoute } from '#protocol/late-requests.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { Places } from './places.ts';

export interface EndedRequest extends Omit<ClusterVisit, 'isLate' | 'isCurrent'> {
  readonly endUs: number;
}

export const FAILURES_MAX = 3;

/** The server was reached, and another request to it may well end differently. */
const isErrorPage = ({ failure }: EndedRequest): boolean => failure?.code === 'status';

/** Whether one route is the beginning of another, or all of it. */
const leadsTo = (start: readonly RequestStop[], whole: readonly RequestStop[]): boolean =>
  JSON.stringify(start) === JSON.stringify(whole.slice(0, start.length));

/**
 * Whether a later request shows that an earlier one would now end differently.
 *
 * Example: a request has failed at a Service without endpoints. A later one that passes this Service to a pod overtakes it.
 */
function overtakes(later: EndedRequest, earlier: EndedRequest): boolean {
  if (isErrorPage(later) || isErrorPage(earlier)) return false;
  if (later.failure) return !earlier.failure && leadsTo(later.route, earlier.route);
  if (earlier.failure) return leadsTo(earlier.route, later.route);

  const hasOtherWords = later.reply?.lines.join() !== earlier.reply?.lines.join();
  return hasOtherWords && JSON.stringify(later.route.at(-1)) === JSON.stringify(earlier.route.at(-1));
}

/** Whether a request was answered by a pod that has stopped since, or has lost its machine. */
function hasLostServer({ route, failure }: EndedRequest, places: Places): boolean {
  const isLost = (key: string): boolean => {
    const pod = places.sources.cluster.get(`/registry/pods/${key}`) as Pod | undefined;
    // A StatefulSet's replacement has the same name, and nothing runs in it at first.
    const isRunning = pod?.status?.containerStatuses?.some(({ state }) => state?.running) === true;
    return !isRunning || places.isOff(pod?.spec?.nodeName ?? '');
  };
  return !failure && route.some((stop) => stop.type === 'pod' && isLost(stop.key));
}

/**
 * Whether a request was answered by a pod that has left its Service since, and lives on, as after a change of its label. Played now, it would
 * seem to have come after that change. A terminating pod really gets late requests.
 */
function hasLeftService({ route, failure }: EndedRequest, services: readonly ClusterService[], places: Places): boolean {
  const isTerminating = (key: string): boolean =>
    (places.sources.cluster.get(`/registry/pods/${key}`) as Pod | undefined)?.metadata.deletionTimestamp !== undefined;
  return !failure && isLateRoute(route, services) && !route.some((stop) => stop.type === 'pod' && isTerminating(stop.key));
}

/** @param requests oldest first */
export function chooseVisits(
  requests: readonly EndedRequest[],
  services: readonly ClusterService[],
  places: Places,
): readonly ClusterVisit[] {
  const lastUs = requests.at(-1)?.endUs ?? 0;

  const visits = requests.flatMap((request, index): ClusterVisit | [] => {
    if (hasLostServer(request, places) || hasLeftService(request, services, places)) return [];

    const { endUs, ...visit } = request;
    const late = isLateRoute(request.route, services);
    const isOfLastSecond = endUs > lastUs - SECOND_US;
    // A Service without ready endpoints keeps using those that terminate, so a late request is over only if another has followed it.
    const isPast = late && requests.slice(index + 1).some((later) => !isLateRoute(later.route, services));
    const isCurrent = isOfLastSecond && !isPast && !requests.slice(index + 1).some((later) => overtakes(later, request));
    return { ...visit, isLate: late, isCurrent };
  });

  const notable = [...visits.filter(({ failure }) => failure).slice(-FAILURES_MAX), visits.findLast((visit) => visit.isLate)];
  return visits.filter((visit) => visit.isCurrent || notable.includes(visit));
}
