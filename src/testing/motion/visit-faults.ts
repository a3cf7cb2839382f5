// Compares the visits that a motion plays with the trace, and with the frames in which they turn.
import type { LaidOutMotion } from '#app/scenes/cluster/frames.ts';
import { Router } from '#app/scenes/cluster/router.ts';
import { wayOf } from '#app/scenes/cluster/traffic.ts';
import { type Motion, frameAt } from '#app/scenes/motion/motion.ts';
import { type Trip, visitPlanOf } from '#app/scenes/visits/plan.ts';
import { turnOf } from '#app/scenes/visits/trips.ts';
import type { Session } from '#sim/session.ts';
import { historyOf } from '#worker/reading/lanes/history.ts';

export const tripsOf = (motion: Motion): readonly Trip[] => [...visitPlanOf(motion).values()].flat();

/** The trace has a report of each visit, apart from the visitors' own list of the latest ones. */
function traceFaults({ visit, traffic: { target } }: Trip, nowUs: number, session: Session): readonly string[] {
  if (target === undefined) return [];

  const records = historyOf(session).subjects.visitors.get(target)?.records ?? [];
  const reports = records.flatMap(({ fact, atUs }) => (fact.type === 'visit' ? { hasFailed: fact.hasFailed, atUs } : []));
  const report = reports[visit.number - 1];
  if (!report || report.atUs > nowUs) return ['has not happened yet'];
  return report.hasFailed === (visit.failure !== undefined) ? [] : ['ends otherwise than in the trace'];
}

/** Call it with the playhead at the end of the motion. */
export function visitFaults(motion: Motion, { scenes }: LaidOutMotion, session: Session): readonly string[] {
  const faults = tripsOf(motion).flatMap((trip) => {
    const { snapshot } = frameAt(motion, turnOf(trip.slot));
    const { pods, nodes, nowUs } = snapshot.model;
    const { visit, traffic } = trip;
    const { scene, layout } = scenes.get(snapshot) ?? {};

    const servers = visit.failure ? [] : visit.route.flatMap((stop) => (stop.type === 'pod' ? stop.key : []));
    const isDead = (key: string): boolean => nodes.get(pods.get(key)?.node ?? '')?.up !== true;
    const hasWay = scene && layout && wayOf(visit, traffic, scene, new Router(scene, layout)).length > 0;

    return [
      ...traceFaults(trip, nowUs, session),
      ...servers.filter(isDead).map((key) => `is answered by the dead pod ${key}`),
      ...(hasWay || traffic.source === 'pod' ? [] : ['has no way']),
    ].map((fault) => `visit ${visit.number} ${fault}`);
  });

  const [atStart, atEnd] = [0, motion.durationMs].map((timeMs) => frameAt(motion, timeMs).snapshot.cluster?.traffic ?? []);
  const hasNewFailures = atEnd?.some(({ failed }) => failed > 0) && atStart?.every(({ failed }) => failed === 0);
  const hasDrop = tripsOf(motion).some(({ visit }) => visit.failure);
  return [...new Set(faults), ...(hasNewFailures && !hasDrop ? ['visits have failed, and none drops'] : [])];
}
