// Answers the Cluster view's query. It runs many times a second, so it makes no diagnosis and bounds its lists.
import { isSystemNamespace, workloadOf } from '#lib/kubernetes/workload.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Session } from '#sim/session.ts';
import { actionEffects } from '../../reading/lanes/effects.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { Scope } from '../../reading/lanes/scope.ts';
import type { Picture } from '../../reading/picture.ts';
import type { ToldCluster } from '../../story/told-cluster.ts';
import { readCause } from './cause.ts';
import { listDisks } from './disks.ts';
import { asItHappened } from './earlier-request.ts';
import { listGhosts } from './effects.ts';
import { hasChangedLabels } from './labels.ts';
import { listContainers, listMachines, listUnknownNodes } from './machines.ts';
import { Places } from './places.ts';
import { listPods, namesNodeLabels, namesZones } from './pods.ts';
import { lastRequest } from './request.ts';
import { readRouting } from './routers.ts';
import { RouteReader } from './routes.ts';
import { listServices } from './services.ts';
import { DETAILED_PODS_MAX, readSources } from './sources.ts';
import { readTopics } from './topics.ts';
import { listTraffic } from './traffic.ts';
import { listWorkloads } from './workloads.ts';

/** With `told`, the answer has the state that the story has told. */
export function clusterAnswer(session: Session, picture: Picture, query: ClusterQuery, told: ToldCluster | undefined): ClusterAnswer {
  const { showSystem, since } = query;
  const sources = readSources(told?.kernel ?? session.kernel, showSystem);
  // The limit leaves as much room again for the pods that the action has removed.
  const effects = actionEffects(session, told, sources.isDetailed ? 2 * DETAILED_PODS_MAX : 0, since);
  const routing = readRouting(sources);
  const workloads = listWorkloads(sources, routing.folded, effects.from?.position);
  const disks = listDisks(sources);
  const containers = listContainers(sources);
  const routes = new RouteReader(new Places(sources, routing, containers));
  const pods = listPods(sources, effects);
  const unknownNodes = sources.isDetailed ? listUnknownNodes(sources, effects, historyOf(session)) : [];
  const services = listServices(sources, routing.folded);
  const request = query.omitsRoutes ? undefined : asItHappened(session, lastRequest(routes, effects.from?.atUs));
  const traffic = listTraffic({ routes, services, request, scopeOf: () => Scope.of(session, told, { since }) });
  // The requests of a browser that keeps reloading are visits, and none of them is told leg by leg.
  const isReload = request?.client === 'browser' && traffic.some(({ source, rate }) => source === 'browser' && rate > 0);
  const inSystemNamespaces = sources.pods.filter(({ metadata }) => isSystemNamespace(metadata.namespace ?? ''));

  return {
    type: 'cluster',
    workloads,
    services,
    routers: routing.routers,
    disks,
    containers,
    pods,
    hiddenPods: routing.hiddenPods,
    ownSystemWorkloads: [...new Set(inSystemNamespaces.map(workloadOf))],
    ghosts: listGhosts(effects),
    unknownNodes,
    ...readTopics(query, { session, picture, sources, actionPosition: effects.from?.position }),
    machines: listMachines(sources, effects),
    usesZones: sources.pods.some(namesZones) || disks.some(({ zone, users }) => zone !== undefined && users.length > 0),
    usesNodeLabels: sources.pods.some(namesNodeLabels),
    hasChangedLabels: effects.from !== undefined && hasChangedLabels(sources, effects.from.position),
    cause: query.omitsRoutes
      ? undefined
      : readCause(session, query, told, sources, { workloads, pods, hiddenPods: routing.hiddenPods, unknownNodes }),
    request: isReload ? undefined : request,
    traffic,
  };
}
