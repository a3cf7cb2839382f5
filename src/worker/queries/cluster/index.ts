// Answers the Cluster view's query. It runs many times a second, so it makes no diagnosis and bounds its lists.
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Session } from '#sim/session.ts';
import { actionEffects } from '../../reading/lanes/effects.ts';
import type { ToldCluster } from '../../story/told-cluster.ts';
import { readCause } from './cause.ts';
import { listDisks } from './disks.ts';
import { asItHappened } from './earlier-request.ts';
import { listGhosts } from './effects.ts';
import { hasChangedLabels } from './labels.ts';
import { listContainers, listMachines } from './machines.ts';
import { Places } from './places.ts';
import { listPods, namesNodeLabels, namesZones } from './pods.ts';
import { lastRequest } from './request.ts';
import { readRouting } from './routers.ts';
import { RouteReader } from './routes.ts';
import { listServices } from './services.ts';
import { DETAILED_PODS_MAX, readSources } from './sources.ts';
import { listTraffic } from './traffic.ts';
import { listWorkloads } from './workloads.ts';

/** With `told`, the answer has the state that the story has told. */
export function clusterAnswer(session: Session, query: ClusterQuery, told: ToldCluster | undefined): ClusterAnswer {
  const { showSystem, since } = query;
  const sources = readSources(told?.kernel ?? session.kernel, showSystem);
  // The limit leaves as much room again for the pods that the action has removed.
  const effects = actionEffects(session, told, sources.isDetailed ? 2 * DETAILED_PODS_MAX : 0, since);
  const routing = readRouting(sources);
  const workloads = listWorkloads(sources, routing.folded);
  const disks = listDisks(sources);
  const containers = listContainers(sources);
  const routes = new RouteReader(new Places(sources, routing, containers));
  const pods = listPods(sources, effects);

  return {
    type: 'cluster',
    workloads,
    services: listServices(sources, routing.folded),
    routers: routing.routers,
    disks,
    containers,
    pods,
    hiddenPods: routing.hiddenPods,
    ghosts: listGhosts(sources, effects),
    machines: listMachines(sources, effects),
    usesZones: sources.pods.some(namesZones) || disks.some(({ zone, users }) => zone !== undefined && users.length > 0),
    usesNodeLabels: sources.pods.some(namesNodeLabels),
    hasChangedLabels: effects.from !== undefined && hasChangedLabels(sources, effects.from.position),
    cause: readCause(session, query, told, sources, { workloads, pods, hiddenPods: routing.hiddenPods }),
    request: asItHappened(session, lastRequest(routes, effects.from?.atUs)),
    traffic: listTraffic(routes),
  };
}
