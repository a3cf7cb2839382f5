// The usual assumptions about the servers of an application. Its code does not run, so its speed cannot be measured.
//
// The input `assume` gives these start-up times and capacities to the simulator, and delays endpoints. It is all that the simulator knows
// about trials. Without it, a missing probe or preStop hook would cost a visit only by chance. Annotating the workloads instead would start
// a rollout, which moves pods and can lose data.
import { groupBy } from '#lib/base/group-by.ts';
import { ENGINE_PORTS } from '#lib/calls/engines.ts';
import type { ProgramKind } from '#lib/calls/image-facts.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { ProgramAssumption } from '#protocol/index.ts';
import type { AssumedProgram, TrialSettings } from '#protocol/trials.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { standsIn } from '#sim/node/process/process.ts';
import type { ContainerRecord } from '#sim/node/runtime/state.ts';
import type { ClusterReader } from '../reading/cluster-reader.ts';
import { runningContainers } from '../reading/ports.ts';
import { isServer } from './application.ts';
import { clusterHasRule } from '../reading/behavior-rules.ts';

/** Long enough for visits to reach a pod that ends at once, and short enough for the usual pause in a preStop hook. */
export const ENDPOINT_DELAY_MS = 1500;

const FILE_SERVER: ProgramAssumption = { startSeconds: 3, visitsPerSecond: 1000 };
const OWN_CODE: ProgramAssumption = { startSeconds: 5, visitsPerSecond: 200 };
const ON_JVM: ProgramAssumption = { ...OWN_CODE, startSeconds: 15 };

const BY_KIND: Readonly<Partial<Record<ProgramKind, ProgramAssumption>>> = {
  frontend: FILE_SERVER,
  nginx: FILE_SERVER,
  spring: ON_JVM,
  java: ON_JVM,
};

const DATABASE_PORTS: ReadonlySet<number> = new Set(Object.values(ENGINE_PORTS));
/** The further ports are those of SQL Server, Oracle, AMQP and Cassandra. */
const STORE_PORTS: ReadonlySet<number> = new Set([...DATABASE_PORTS, 1433, 1521, 5672, 9042]);
const WEB_PORTS: ReadonlySet<number> = new Set([80, 443, 5678, 8000, 8080, 8081, 9898]);

/** Whether a server answers visitors, as opposed to being a database, a queue, a part of the monitoring or the like. */
function isWebServer(cluster: ClusterReader, { config, plan, database }: ContainerRecord): boolean {
  const image = pulledImage(config.image);
  const isOwnCode = standsIn(image, plan) && (image.isStandIn === true || image.kind !== 'server');
  const storePorts = clusterHasRule(cluster, 'projectChecks') ? STORE_PORTS : DATABASE_PORTS;
  const isDatabase = database !== undefined || config.containerPorts.some((port) => storePorts.has(port));
  const isInfrastructure = image.bringsPrograms === true && !image.isStandIn;
  return !isDatabase && !isInfrastructure && (isOwnCode || plan.root !== undefined || image.ports.some((port) => WEB_PORTS.has(port)));
}

/** Lists the running servers of one of a workload's pods. */
export function serversOf(cluster: ClusterReader, workload: ApiObject): readonly ContainerRecord[] {
  const servers = cluster.podsOf(workload).map((pod) => runningContainers(cluster.kernel, pod).filter(isServer));
  return servers.find((each) => each.length > 0) ?? [];
}

export function webServersOf(cluster: ClusterReader, workload: ApiObject): readonly ContainerRecord[] {
  return serversOf(cluster, workload).filter((server) => isWebServer(cluster, server));
}

function usualAssumption(cluster: ClusterReader, server: ContainerRecord): ProgramAssumption {
  const { config, plan } = server;
  const image = pulledImage(config.image);
  const startSeconds = image.isStandIn ? OWN_CODE.startSeconds : Math.ceil(image.startMs / 1000);
  if (!isWebServer(cluster, server)) return { startSeconds };

  const ofKind = config.facts?.program && BY_KIND[config.facts.program];
  const servesFiles = image.accessLog !== undefined || plan.root !== undefined;
  if (ofKind) return ofKind;
  if (servesFiles && !image.isPlaceholder) return FILE_SERVER;
  return { ...OWN_CODE, startSeconds: Math.max(OWN_CODE.startSeconds, startSeconds) };
}

const within = (value: number | undefined, least: number, most: number): number | undefined =>
  value !== undefined && Number.isFinite(value) ? Math.min(most, Math.max(least, value)) : undefined;

export function assumedPrograms(
  cluster: ClusterReader,
  workloads: readonly ApiObject[],
  changes: TrialSettings['assumptions'] = {},
): readonly AssumedProgram[] {
  const servers = workloads.flatMap((workload) => serversOf(cluster, workload).map((server) => ({ workload, server })));

  return [...groupBy(servers, ({ server }) => server.container.image)].flatMap(([image, users]) =>
    users.slice(0, 1).map(({ server }) => {
      const usual = usualAssumption(cluster, server);
      const changed = Object.hasOwn(changes, image) ? changes[image] : undefined;
      const visitsPerSecond = usual.visitsPerSecond && (within(changed?.visitsPerSecond, 20, 100_000) ?? usual.visitsPerSecond);
      return {
        image,
        workloads: [...new Set(users.map(({ workload }) => workload.metadata.name ?? ''))],
        startSeconds: within(changed?.startSeconds, 0, 300) ?? usual.startSeconds,
        ...(visitsPerSecond !== undefined && { visitsPerSecond }),
        usual,
      };
    }),
  );
}
