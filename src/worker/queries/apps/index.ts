// Answers the Apps view's query: the user's objects at the playhead and the links between them.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { AppsAnswer } from '#protocol/index.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Picture } from '../../reading/picture.ts';
import { roleOf } from './cards.ts';
import { Cluster, type Stored, isSystem } from './cluster.ts';
import { addDataPlaces, addStores } from './data-places.ts';
import { Graph } from './graph.ts';
import { foldIngressControllers } from './ingress-controller.ts';
import { linkAutoscaler, linkBinding, linkClaim, linkPodReferences } from './references.ts';
import { linkBudget, linkIngress, linkNetworkPolicy, linkRoute, linkService } from './traffic.ts';
import { addOutsideAddresses, addVisitors } from './visitors.ts';
import { builtInKindOf } from '../../reading/picture-kinds.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { markProblems } from './marks.ts';

/** Infrastructure and bookkeeping kinds, which get no card. */
const HIDDEN_KINDS = new Set([
  'APIService',
  'CSINode',
  'CertificateSigningRequest',
  'ControllerRevision',
  'EndpointSlice',
  'Endpoints',
  'IPAddress',
  'Namespace',
  'Node',
  'ResourceSlice',
  'VolumeAttachment',
]);

const LINKERS: Readonly<Record<string, (graph: Graph, stored: Stored) => void>> = {
  Service: linkService,
  Ingress: linkIngress,
  NetworkPolicy: linkNetworkPolicy,
  PodDisruptionBudget: linkBudget,
  HorizontalPodAutoscaler: linkAutoscaler,
  PersistentVolumeClaim: linkClaim,
};

function linkObject(graph: Graph, stored: Stored): void {
  const { object } = stored;
  for (const { key } of graph.cluster.dependents(stored)) if (graph.objects.has(key)) graph.link(stored.key, key, 'owns');
  if (builtInKindOf(object)) (LINKERS[object.kind] ?? linkPodReferences)(graph, stored);
  else if (roleOf(object) === 'entry') linkRoute(graph, stored);
}

export function appsAnswer(kernel: Kernel, picture: Picture, showSystem: boolean): AppsAnswer {
  const cluster = new Cluster(kernel, picture);
  const graph = new Graph(cluster);
  for (const stored of cluster.all)
    if (!HIDDEN_KINDS.has(builtInKindOf(stored.object)) && (showSystem || !isSystem(stored))) graph.show(stored);
  // Link bindings first, because a binding may add the default ServiceAccount, which pods then link to.
  for (const stored of graph.shown) if (roleOf(stored.object) === 'binding') linkBinding(graph, stored);
  for (const stored of graph.shown) linkObject(graph, stored);
  markProblems(graph, new Diagnosis(new ClusterReader(kernel), 'underWay'));
  addDataPlaces(graph, new ClusterReader(kernel));
  addOutsideAddresses(graph);
  addStores(graph);
  addVisitors(graph);
  const emptied = showSystem ? undefined : foldIngressControllers(graph);
  return {
    type: 'apps',
    namespaces: cluster
      .list('Namespace')
      .map(({ object, order }) => ({ name: object.metadata.name ?? '', order }))
      .filter(({ name }) => name !== 'default' && !isSystemNamespace(name) && !emptied?.has(name)),
    objects: [...graph.objects.values()].sort((a, b) => a.order - b.order),
    links: [...graph.links.values()],
  };
}
