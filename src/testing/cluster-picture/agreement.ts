// Compares the Cluster picture with what `kubectl get` prints. Both sides are written as the same sorted lines.
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import { type Tile, podsOf } from '#app/scenes/cluster/tiles.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { ClusterWorkload } from '#protocol/cluster.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { EndpointSlice, Pod, Service } from '#sim/api/generated/types.ts';
import { type ApiObject, controllerOf, keyOf } from '#sim/api/meta.ts';
import { SERVICE_NAME } from '#sim/client/service-slices.ts';

export const OBJECTS_COMMAND = 'get pods,services,endpointslices,jobs -A -o json';
export const COUNTS_COMMAND = 'get deployments,statefulsets,daemonsets,jobs,cronjobs -A --no-headers';

/** The picture makes this namespace's objects a part of the Ingresses while its controller works. */
const CONTROLLER_NAMESPACE = 'ingress-nginx';

export interface Facts {
  readonly pods: readonly string[];
  readonly workloads: readonly string[];
  readonly services: readonly string[];
}

const isCompared = (namespace = ''): boolean => !isSystemNamespace(namespace) && namespace !== CONTROLLER_NAMESPACE;
const podLine = (key: string, node: string, state: string): string => `${key} on ${node || 'no node'}: ${state}`;
const serviceLine = (key: string, endpoints: readonly string[]): string => `${key}: ${endpoints.toSorted().join(' ')}`;

function drawnCount({ progress }: ClusterWorkload): string {
  if (progress.type === 'cron') return String(progress.active);
  return `${progress.type === 'job' ? progress.succeeded : progress.ready}/${progress.wanted}`;
}

/** Lists the tiles with their nodes. */
function tilesOf({ machines, waiting, opened }: ClusterScene): readonly { readonly tile: Tile; readonly node: string }[] {
  return [
    ...machines.flatMap(({ name, tiles }) => tiles.map((tile) => ({ tile, node: name }))),
    ...waiting.map((tile) => ({ tile, node: '' })),
    ...(opened ? [{ tile: opened, node: opened.pod.node }] : []),
  ];
}

export function drawnFacts(scene: ClusterScene, offNodes: ReadonlySet<string>): Facts {
  const stateOf = ({ look }: Tile, node: string): string => {
    if (offNodes.has(node)) return look === 'down' || look === 'finished' || look === 'ghost' ? 'without power' : `drawn as ${look}`;
    return look === 'ready' ? 'ready' : 'not ready';
  };

  const pods = tilesOf(scene).flatMap(({ tile, node }) =>
    podsOf(tile)
      .filter(({ key, uid }) => tile.look !== 'ghost' || scene.pods.get(key)?.uid === uid)
      .map(({ key }) => podLine(key, node, stateOf(tile, node))),
  );
  const workloads = scene.workloads
    .filter(({ namespace }) => isCompared(namespace))
    .map((workload) => `${workload.kind.toLowerCase()} ${workload.namespace}/${workload.name}: ${drawnCount(workload)}`);
  const services = [...scene.services, ...scene.foldedServices]
    .filter(({ namespace }) => isCompared(namespace))
    .map(({ namespace, name, endpoints }) =>
      serviceLine(
        `${namespace}/${name}`,
        endpoints.filter(({ isPod, isReady }) => isPod && isReady).map(({ id }) => id),
      ),
    );

  return { pods: pods.toSorted(), workloads: workloads.toSorted(), services: services.toSorted() };
}

/** Reads a row such as `shop   daemonset.apps/agent   3   3   2 …`, which has 2 of 3 pods ready. */
function printedCount(kind: string, cells: readonly string[]): string {
  if (kind === 'daemonset') return `${cells[2]}/${cells[0]}`;
  if (kind === 'cronjob') return cells[3] ?? '';
  return (kind === 'job' ? cells[1] : cells[0]) ?? '';
}

function printedWorkloads(table: string, objects: readonly ApiObject[]): readonly string[] {
  const ownedJobs = new Set(objects.filter((each) => each.kind === 'Job' && controllerOf(each)).map(keyOf));

  return table.split('\n').flatMap((row) => {
    const [namespace, typedName, ...cells] = row.split(/ {2,}/);
    const [kind = '', name] = typedName?.split(/\.\w+\//) ?? [];
    const isListed = name !== undefined && isCompared(namespace) && !(kind === 'job' && ownedJobs.has(`${namespace}/${name}`));
    return isListed ? `${kind} ${namespace}/${name}: ${printedCount(kind, cells)}` : [];
  });
}

function readyEndpoints({ metadata: { namespace, name } }: Service, objects: readonly ApiObject[]): readonly string[] {
  const slices = objects
    .filter((object): object is EndpointSlice & ApiObject => object.kind === 'EndpointSlice')
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_NAME] === name);

  const ready = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready);
  return [...new Set(ready.flatMap(({ targetRef }) => (targetRef ? `${namespace}/${targetRef.name}` : [])))];
}

/** Lists the ghosts that still exist. A deleted pod on a machine without power may be one, because nothing confirms its end. */
export function livingGhosts(scene: ClusterScene, objects: readonly ApiObject[], offNodes: ReadonlySet<string>): readonly string[] {
  const ghosts = tilesOf(scene).flatMap(({ tile }) => (tile.look === 'ghost' ? podsOf(tile) : []));

  return ghosts.flatMap(({ key, uid, node }) => {
    const stored = objects.find(({ metadata }) => metadata.uid === uid);
    const isUnconfirmed = stored?.metadata.deletionTimestamp !== undefined && offNodes.has(node);
    return stored && !isUnconfirmed ? key : [];
  });
}

/** `objects` and `table` are the output of `OBJECTS_COMMAND` and `COUNTS_COMMAND`. */
export function printedFacts(objects: readonly ApiObject[], table: string, offNodes: ReadonlySet<string>): Facts {
  const stateOf = (pod: Pod): string => {
    if (offNodes.has(pod.spec?.nodeName ?? '')) return 'without power';
    return isPodReady(pod) && !pod.metadata.deletionTimestamp ? 'ready' : 'not ready';
  };

  const pods = objects.filter(({ kind, metadata }) => kind === 'Pod' && !isSystemNamespace(metadata.namespace ?? '')) as readonly Pod[];
  const services = objects.filter(
    (each) => each.kind === 'Service' && isCompared(each.metadata.namespace) && keyOf(each) !== 'default/kubernetes',
  ) as readonly Service[];

  return {
    pods: pods.map((pod) => podLine(keyOf(pod), pod.spec?.nodeName ?? '', stateOf(pod))).toSorted(),
    workloads: printedWorkloads(table, objects).toSorted(),
    services: services.map((service) => serviceLine(keyOf(service), readyEndpoints(service, objects))).toSorted(),
  };
}
