// API discovery for controllers: the available resources and the mapping from kinds to resources.
import { isConditionTrue } from '../api/conditions.ts';
import type { CustomResourceDefinition } from '../api/generated/types.ts';
import { allKinds } from '../api/kinds/index.ts';
import { apiVersionOf } from '../api/meta.ts';
import type { ApiObject, GroupVersionResource } from '../api/meta.ts';
import type { Kind } from '../api/kind.ts';
import type { Informer } from '../client/informer.ts';
import { compareVersions } from '../api/version-order.ts';

export interface Resource {
  readonly gvr: GroupVersionResource;
  readonly kind: string;
  readonly namespaced: boolean;
}

function resource({ group, version, plural, kind, namespaced }: Kind): Resource {
  return { gvr: { group, version, resource: plural }, kind, namespaced };
}

/** Groups that duplicate core resources: events.k8s.io serves the same Events. */
const COPIES = new Set(['events.k8s.io']);

function preferredResources(): readonly Resource[] {
  const byPlural = new Map<string, Resource>();
  for (const kind of allKinds) {
    const deletable = kind.verbs.includes('delete') && kind.verbs.includes('list') && kind.verbs.includes('watch');
    if (deletable && !COPIES.has(kind.group) && !byPlural.has(kind.plural)) byPlural.set(kind.plural, resource(kind));
  }
  return [...byPlural.values()];
}

/** Resources with the verbs delete, list and watch, each in its preferred version. */
export const RESOURCES: readonly Resource[] = preferredResources();

/** The informer of CustomResourceDefinitions. */
export const DEFINITIONS = 'customresourcedefinitions';

/**
 * Returns a CRD's resource in each served version, preferred first, or none until it is established. The real controllers poll discovery
 * every 30 seconds; here they read the CRDs directly.
 */
export function customResources(object: ApiObject): readonly Resource[] {
  const { spec, status } = object as CustomResourceDefinition;
  if (!status || !isConditionTrue(status.conditions, 'Established')) return [];
  const { plural, kind } = status.acceptedNames ?? spec.names;
  const versions = spec.versions
    .filter(({ served }) => served)
    .map(({ name }) => name)
    .sort(compareVersions);
  return versions.map((version) => ({
    gvr: { group: spec.group, version, resource: plural },
    kind,
    namespaced: spec.scope === 'Namespaced',
  }));
}

/** Returns the informer name of a custom resource, which is its CRD's name: `widgets.example.org`. */
export function customInformer({ group, resource: plural }: GroupVersionResource): string {
  return `${plural}.${group}`;
}

const byKind = new Map(allKinds.map((kind) => [`${apiVersionOf(kind.group, kind.version)}/${kind.kind}`, resource(kind)]));

/** Returns a built-in kind's resource in its preferred version. */
export function resourceOfKind(group: string, kind: string): Resource | undefined {
  const found = allKinds.find((each) => each.group === group && each.kind === kind);
  return found && resource(found);
}

/** The REST mapping of a built-in kind in any served version; undefined if the server has no such kind. */
export function resourceOf(apiVersion: string, kind: string): Resource | undefined {
  return byKind.get(`${apiVersion}/${kind}`);
}

/** Returns the resource of a custom kind in its preferred version, or undefined if no established CRD defines it. */
export function customResourceOf(definitions: Informer, group: string, kind: string): Resource | undefined {
  for (const object of definitions.objects.values()) {
    if ((object as CustomResourceDefinition).spec.group !== group) continue;
    const [found] = customResources(object);
    if (found?.kind === kind) return found;
  }
  return undefined;
}
