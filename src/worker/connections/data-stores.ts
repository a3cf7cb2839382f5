// Tells the workloads that hold an application's data: databases, caches and message brokers.
import { ENGINE_PORTS, engineOf } from '#lib/calls/engines.ts';
import { lastPartOf } from '#lib/catalog/images/reference.ts';
import type { Container } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { templateOf } from '#sim/api/pod-template.ts';

/** The stores that are not simulated as databases, by the name of their image, with their usual port. */
const OTHER_STORES: Readonly<Record<string, number>> = {
  activemq: 61_616,
  cassandra: 9042,
  couchdb: 5984,
  elasticsearch: 9200,
  kafka: 9092,
  memcached: 11_211,
  mssql: 1433,
  nats: 4222,
  neo4j: 7687,
  rabbitmq: 5672,
  zookeeper: 2181,
};
const STORE_PORTS: ReadonlySet<number> = new Set([...Object.values(ENGINE_PORTS), ...Object.values(OTHER_STORES)]);

function runsStore(container: Container): boolean {
  const [imageName = ''] = lastPartOf(container.image ?? '').split(/[:@]/);
  const hasStorePort = container.ports?.some(({ containerPort }) => STORE_PORTS.has(containerPort)) ?? false;
  return engineOf(container) !== undefined || Object.hasOwn(OTHER_STORES, imageName) || hasStorePort;
}

/** Only the first container counts, because a site may have its cache or a database proxy beside it. */
export function isDataStore(workload: ApiObject): boolean {
  const [first] = templateOf(workload).spec?.containers ?? [];
  return first !== undefined && runsStore(first);
}
