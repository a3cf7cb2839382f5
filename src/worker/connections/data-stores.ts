// Tells the workloads that hold an application's data: databases, caches and message brokers.
import { ENGINE_PORTS, engineOf } from '#lib/calls/engines.ts';
import { lastPartOf } from '#lib/catalog/images/reference.ts';
import type { Container, StatefulSet, Volume } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { templateOf } from '#sim/api/pod-template.ts';

/** The stores that are not simulated as databases, by the name of their image, with their usual port. */
const OTHER_STORES: Readonly<Record<string, number>> = {
  activemq: 61_616,
  cassandra: 9042,
  clickhouse: 8123,
  couchdb: 5984,
  documentdb: 10_260,
  elasticsearch: 9200,
  influxdb: 8086,
  kafka: 9092,
  memcached: 11_211,
  nats: 4222,
  'nats-streaming': 4222,
  neo4j: 7687,
  opensearch: 9200,
  rabbitmq: 5672,
  zookeeper: 2181,
};
/** Other programs have no use for these ports. The last is SQL Server's. */
const DATABASE_PORTS: ReadonlySet<number> = new Set([...Object.values(ENGINE_PORTS), 1433]);

function runsStore(container: Container): boolean {
  const [imageName = ''] = lastPartOf(container.image ?? '').split(/[:@]/);
  const ports = (container.ports ?? []).map(({ containerPort }) => containerPort);
  const isNamedStore = Object.entries(OTHER_STORES).some(
    ([name, port]) => imageName === name || (container.image?.includes(name) && ports.includes(port)),
  );
  return engineOf(container) !== undefined || isNamedStore || ports.some((port) => DATABASE_PORTS.has(port));
}

/** Only the first container counts, because a site may have its cache or a database proxy beside it. */
export function isDataStore(workload: ApiObject): boolean {
  const [first] = templateOf(workload).spec?.containers ?? [];
  return first !== undefined && runsStore(first);
}

const PASSING_VOLUMES = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI', 'ephemeral'] as const;

export function hasDisk(workload: ApiObject): boolean {
  const { volumes = [] } = templateOf(workload).spec ?? {};
  const hasClaimTemplates = ((workload as StatefulSet).spec?.volumeClaimTemplates ?? []).length > 0;
  const isPassing = (volume: Volume): boolean => PASSING_VOLUMES.some((type) => volume[type] !== undefined);
  return hasClaimTemplates || !volumes.every(isPassing);
}
