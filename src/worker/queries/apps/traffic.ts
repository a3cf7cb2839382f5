// Follows label selectors and traffic: Ingress and routes to Services, and Services to pods.
import { editDistance } from '#lib/base/edit-distance.ts';
import type { AppLink, Phrase } from '#protocol/index.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type * as Api from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { type Labels, type Selector, formatSelector, matchesSelector, selectorOf, selectorOfLabels } from '#sim/api/selectors.ts';
import { type Stored, phrase, templateOf } from './cluster.ts';
import type { Graph } from './graph.ts';

function podLabels({ object }: Stored): Labels {
  return (object.kind === 'Pod' ? object.metadata.labels : templateOf(object)?.metadata?.labels) ?? {};
}

/** Lists the pods in the namespace of `from`, and the top-level workloads that would create pods there. */
function candidates(graph: Graph, from: Stored): readonly Stored[] {
  return graph.shown.filter((stored) => {
    const { object } = stored;
    if (object.metadata.namespace !== from.object.metadata.namespace) return false;
    if (object.kind === 'Pod') return true;
    const owner = graph.cluster.controller(stored);
    return templateOf(object) !== undefined && !(owner && templateOf(owner.object));
  });
}

/** Finds the labels that come closest to a selector: for `app=wbe`, the `app=web` of Deployment `web`. */
function nearestLabels(selector: Selector, among: readonly Stored[]): Phrase | undefined {
  let best: { readonly distance: number; readonly phrase: Phrase } | undefined;
  const seen = new Set<string>();
  for (const stored of among) {
    const labels = Object.entries(podLabels(stored)).map(([key, value]) => `${key}=${value}`);
    if (labels.length === 0 || seen.has(labels.join())) continue;
    seen.add(labels.join());
    const nearest = selector.requirements.map(({ key, values }) => {
      const wanted = `${key}=${values[0] ?? ''}`;
      return labels.map((label) => ({ label, distance: editDistance(wanted, label, true) })).sort((a, b) => a.distance - b.distance)[0];
    });
    const distance = nearest.reduce((sum, each) => sum + (each?.distance ?? 0), 0);
    if (best && best.distance <= distance) continue;
    const { kind, metadata } = stored.object;
    const found = [...new Set(nearest.map((each) => each?.label))].join(', ');
    best = { distance, phrase: phrase('nearest', { labels: found, kind, name: metadata.name ?? '' }) };
  }
  return best?.phrase;
}

/** Returns the pods and workloads that a selector matches. If there are none, it adds a broken link. */
function select(graph: Graph, from: Stored, type: AppLink['type'], selector: Selector): readonly Stored[] {
  const among = candidates(graph, from);
  const matches = among.filter((stored) => matchesSelector(selector, podLabels(stored)));
  if (matches.length > 0) return matches;
  const nearest = nearestLabels(selector, among);
  graph.addUnmatched(from, type, phrase('noMatch', { selector: formatSelector(selector).replaceAll(',', ', ') }), nearest ? [nearest] : []);
  return [];
}

function isReady(pod: Api.Pod): boolean {
  return pod.metadata.deletionTimestamp === undefined && isPodReady(pod);
}

export function linkService(graph: Graph, stored: Stored): void {
  const { spec } = stored.object as Api.Service;
  if (spec?.type === 'ExternalName' || Object.keys(spec?.selector ?? {}).length === 0) return;
  let count = 0;
  for (const { key, object } of select(graph, stored, 'routes', selectorOfLabels(spec?.selector))) {
    const pod = object as Api.Pod;
    if (object.kind !== 'Pod' || !isReady(pod)) {
      graph.link(stored.key, key, 'routes', 'idle');
      continue;
    }
    count++;
    graph.link(stored.key, key, 'routes');
  }
  const facts = [...(graph.objects.get(stored.key)?.facts ?? []), phrase('endpoints', { count })];
  graph.update(stored.key, { facts });
}

export function linkBudget(graph: Graph, budget: Stored): void {
  const matches = select(graph, budget, 'governs', selectorOf((budget.object as Api.PodDisruptionBudget).spec?.selector));
  const workloads = matches.filter(({ object }) => object.kind !== 'Pod');
  for (const { key } of workloads.length > 0 ? workloads : matches) graph.link(budget.key, key, 'governs');
}

/** A policy that selects nothing yet is no mistake, so it gets no broken link. */
export function linkNetworkPolicy(graph: Graph, policy: Stored): void {
  const selector = selectorOf((policy.object as Api.NetworkPolicy).spec?.podSelector ?? {});
  const guarded = candidates(graph, policy).filter(
    (stored) => !graph.cluster.controller(stored) && matchesSelector(selector, podLabels(stored)),
  );
  for (const { key } of guarded) graph.link(policy.key, key, 'governs');
}

export function linkIngress(graph: Graph, ingress: Stored): void {
  const { spec, metadata } = ingress.object as Api.Ingress;
  const namespace = metadata.namespace ?? '';
  const backends = [...(spec?.rules ?? []).flatMap(({ http }) => (http?.paths ?? []).map(({ backend }) => backend)), spec?.defaultBackend];
  for (const service of backends.map((backend) => backend?.service))
    if (service) graph.refer(ingress, 'routes', 'Service', namespace, service.name);
  for (const { secretName } of spec?.tls ?? []) if (secretName) graph.refer(ingress, 'uses', 'Secret', namespace, secretName);
}

interface RouteReference {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
}

interface Route extends ApiObject {
  readonly spec?: {
    readonly parentRefs?: readonly RouteReference[];
    readonly rules?: readonly { readonly backendRefs?: readonly RouteReference[] }[];
  };
}

/** Links a Gateway API route of any kind to its Gateways and Services. */
export function linkRoute(graph: Graph, route: Stored): void {
  const { spec, metadata } = route.object as Route;
  const own = metadata.namespace ?? '';
  for (const { kind = 'Gateway', namespace = own, name } of spec?.parentRefs ?? []) {
    const parent = graph.cluster.find(kind, namespace, name);
    if (parent) {
      graph.show(parent);
      graph.link(parent.key, route.key, 'routes');
    } else graph.refer(route, 'uses', kind, namespace, name);
  }
  for (const { kind = 'Service', namespace = own, name } of (spec?.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs))
    if (kind === 'Service') graph.refer(route, 'routes', kind, namespace, name);
}
