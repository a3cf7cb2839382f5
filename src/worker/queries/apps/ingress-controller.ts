// Makes ingress-nginx a part of the entrance. While it works, each Ingress names it, and its own objects get no cards.
import { imageThatRuns, pulledImage } from '#lib/catalog/images/registry.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Container, IngressClass, Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { INGRESS_NGINX } from '#sim/wire/actors.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { optionsOf } from '../../reading/behavior-rules.ts';
import { type Stored, phrase, templateOf } from './cluster.ts';
import type { Graph } from './graph.ts';

const NAME = 'ingress-nginx';
const NAME_LABEL = 'app.kubernetes.io/name';

/** The short manifests label none of these, but name them after the controller. */
const NAMED_KINDS: ReadonlySet<string> = new Set([
  'ClusterRole',
  'ClusterRoleBinding',
  'ConfigMap',
  'Role',
  'RoleBinding',
  'Secret',
  'Service',
  'ServiceAccount',
]);

/** Returns the container of a workload that runs a simulated program, such as `ingress-nginx`. */
export function containerRunning(cluster: Pick<ClusterReader, 'kernel'>, workload: ApiObject, program: string): Container | undefined {
  const runsProgram = ({ image = '' }: Container): boolean => pulledImage(imageThatRuns(image, optionsOf(cluster))).actor?.kind === program;
  return templateOf(workload)?.spec?.containers.find(runsProgram);
}

function isController(graph: Graph, stored: Stored): boolean {
  return !graph.cluster.controller(stored) && containerRunning(graph.cluster, stored.object, INGRESS_NGINX) !== undefined;
}

const withDependents = (graph: Graph, objects: readonly Stored[]): readonly Stored[] =>
  objects.flatMap((stored) => [stored, ...graph.cluster.dependents(stored)]);

/** Whether an object was installed with the controller, such as its RBAC rules, or the Jobs and the Service of its webhook. */
export function isInstalledWith(controller: ApiObject, object: ApiObject): boolean {
  const { name = '', namespace, labels } = object.metadata;
  if (object.kind === 'Ingress' || (namespace && namespace !== controller.metadata.namespace)) return false;
  if (object.kind === 'IngressClass') return (object as IngressClass).spec?.controller === `k8s.io/${NAME}`;

  const account = templateOf(controller)?.spec?.serviceAccountName;
  if (object.kind === 'ServiceAccount' && name === account && account !== 'default') return true;

  // In a namespace that it shares with the application, such a Service or ConfigMap may be the user's.
  const isApart = !namespace || namespace === NAME;
  return labels?.[NAME_LABEL] === NAME || (isApart && NAMED_KINDS.has(object.kind) && name.includes(NAME));
}

const releaseOf = ({ object: { metadata } }: Stored): string | undefined => metadata.annotations?.['meta.helm.sh/release-name'];

/** Returns the objects of the controller's Helm release and the Secrets of its revisions, unless it also installs an application. */
function releaseObjects(graph: Graph, controller: Stored): readonly Stored[] {
  const release = releaseOf(controller);
  if (release === undefined) return [];

  const { namespace } = controller.object.metadata;
  const isMember = (stored: Stored): boolean =>
    releaseOf(stored) === release && stored.object.metadata.annotations?.['meta.helm.sh/release-namespace'] === namespace;
  const isRevision = ({ object: { kind, metadata } }: Stored): boolean =>
    kind === 'Secret' && metadata.namespace === namespace && metadata.labels?.['owner'] === 'helm' && metadata.labels['name'] === release;

  const members = graph.shown.filter(isMember);
  const hasApplication = members.some(
    (each) => (templateOf(each.object) !== undefined || each.object.kind === 'Ingress') && !isInstalledWith(controller.object, each.object),
  );
  return hasApplication ? [] : [...members, ...graph.shown.filter(isRevision)];
}

function removeCards(graph: Graph, keys: ReadonlySet<string>): void {
  const orphans = new Set<string>();
  for (const [id, { from, to }] of graph.links) {
    if (!keys.has(from) && !keys.has(to)) continue;
    graph.links.delete(id);
    if (graph.objects.get(to)?.missing) orphans.add(to);
  }

  for (const { to } of graph.links.values()) orphans.delete(to);
  for (const key of [...keys, ...orphans]) graph.objects.delete(key);
}

/** Returns the namespaces that held nothing but a controller. Call it once the graph has its problems and its visitors. */
export function foldIngressControllers(graph: Graph): ReadonlySet<string> {
  const emptied = new Set<string>();

  for (const controller of graph.shown.filter((stored) => isController(graph, stored))) {
    const own = withDependents(graph, withDependents(graph, [controller]));
    const installed = [
      ...graph.shown.filter((stored) => isInstalledWith(controller.object, stored.object)),
      ...releaseObjects(graph, controller),
    ];
    const keys = new Set([...own, ...withDependents(graph, installed)].map(({ key }) => key));

    const cards = [...graph.objects.values()];
    const ingresses = cards.filter(
      ({ kind, missing, problem }) => kind === 'Ingress' && !missing && problem?.code !== 'untaken' && problem?.code !== 'noController',
    );
    const isReady = own.some(({ object }) => object.kind === 'Pod' && isPodReady(object as Pod));
    const needsCards = cards.some(({ key, problem, visitors }) => (visitors ? keys.has(visitors.target) : keys.has(key) && problem));
    if (needsCards) continue;

    if (!isReady || ingresses.length === 0) {
      // No Ingress can stand for it, so the workload and the Service in front of it stay.
      const entrances = cards.filter(({ address }) => address?.entrance !== undefined);
      for (const { key } of [...own, ...entrances]) keys.delete(key);
      removeCards(graph, keys);
      continue;
    }

    removeCards(graph, keys);
    const fact = phrase('throughController', { name: NAME });
    for (const { key, facts } of ingresses) graph.update(key, { facts: [...facts.filter(({ code }) => code !== fact.code), fact] });

    const { namespace = '' } = controller.object.metadata;
    if (![...graph.objects.values()].some((card) => card.namespace === namespace)) emptied.add(namespace);
  }
  return emptied;
}
