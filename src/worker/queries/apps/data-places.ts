// Adds to the card of a database's workload where its data lives.
import { by } from '#lib/base/order.ts';
import type { DataPlace } from '#protocol/databases.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { templateOf } from '#sim/api/pod-template.ts';
import { hasDisk, isDataStore } from '../../connections/data-stores.ts';
import { objectName } from '../../diagnosis/finding.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { readDatabases } from '../../reading/databases.ts';
import type { Database } from '../../reading/databases.ts';
import { isWorkloadKind } from '../../reading/owners.ts';
import { builtInKindOf } from '../../reading/picture-kinds.ts';
import type { Graph } from './graph.ts';

function passingPlaceOf(workload: ApiObject): DataPlace | undefined {
  if (hasDisk(workload)) return undefined;

  const { volumes = [] } = templateOf(workload).spec ?? {};
  return { type: volumes.some(({ emptyDir }) => emptyDir) ? 'emptyDir' : 'container' };
}

/** Marks the workloads that are data stores. Only a built-in workload has a pod template that can be read. */
export function addStores(graph: Graph): void {
  for (const { key, object } of graph.shown) {
    if (isWorkloadKind(builtInKindOf(object)) && isDataStore(object)) graph.update(key, { store: { place: passingPlaceOf(object) } });
  }
}

/** A cache has nothing to keep, so it has no such place. Of several pods, the newest speaks for the workload. */
export function addDataPlaces(graph: Graph, cluster: ClusterReader): void {
  const databases = readDatabases(cluster).filter(({ isCache }) => !isCache);
  const createdAt = ({ pod }: Database): string => pod.metadata.creationTimestamp ?? '';
  for (const { workload, place } of databases.toSorted(by(createdAt))) graph.update(objectName(workload).key, { dataPlace: place });
}
