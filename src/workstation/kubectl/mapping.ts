// Maps kinds and resource names to API resources (models apimachinery's RESTMapper and cli-runtime's discovery).
import type { JsonObject } from '#sim/api/generated/types.ts';
import { allKinds, byKind } from '#sim/api/kinds/index.ts';
import type { Kind, SubresourceName } from '#sim/api/kind.ts';
import { apiVersionOf } from '#sim/api/meta.ts';
import { getRequest } from '#sim/client/requests.ts';
import type { RequestSpec } from '#sim/client/requests.ts';
import { KubectlError } from './errors.ts';

/** A kind as kubectl sees it. `schema` is undefined for custom resources, whose patches are JSON merge patches. */
export interface Mapping extends Pick<
  Kind,
  'group' | 'version' | 'kind' | 'plural' | 'singular' | 'shortNames' | 'categories' | 'namespaced' | 'subresources'
> {
  readonly schema: string | undefined;
}

/** Aggregated discovery of /apis. /api is not needed, because custom resources are never in the core group. */
export const DISCOVERY: RequestSpec = {
  ...getRequest({ group: '', version: '', resource: '' }, '', '/apis'),
  options: { discovery: 'v2' },
};

/** The parts of an APIGroupDiscoveryList (apidiscovery.k8s.io/v2) that matter here. */
export interface DiscoveryList {
  readonly items?: readonly { readonly metadata: { readonly name?: string }; readonly versions: readonly DiscoveredVersion[] }[];
}
interface DiscoveredVersion {
  readonly version: string;
  readonly resources: readonly DiscoveredResource[];
}
export interface DiscoveredResource {
  readonly resource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: string;
  readonly singularResource: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly subresources?: readonly { readonly subresource: SubresourceName }[];
}

/** Extracts the custom kinds from a discovery response, preferred versions first. */
export function customMappings(body: unknown): readonly Mapping[] {
  const all = ((body as DiscoveryList).items ?? []).flatMap(({ metadata: { name = '' }, versions }) =>
    versions.flatMap(({ version, resources }) => resources.map((each) => mappingOf(name, version, each))),
  );
  return all.filter(({ group, version, kind }) => !byKind(apiVersionOf(group, version), kind));
}

function mappingOf(
  group: string,
  version: string,
  { resource, responseKind, scope, singularResource, shortNames = [], categories = [], subresources = [] }: DiscoveredResource,
): Mapping {
  return {
    group,
    version,
    kind: responseKind.kind,
    plural: resource,
    singular: singularResource,
    shortNames,
    categories,
    namespaced: scope === 'Namespaced',
    subresources: subresources.map(({ subresource }) => subresource),
    schema: undefined,
  };
}

export const BINDING: Mapping = {
  group: '',
  version: 'v1',
  kind: 'Binding',
  plural: 'bindings',
  singular: 'binding',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  schema: undefined,
};

/** Kinds of the core group that the API serves without storing them. */
const VIRTUAL_KINDS: readonly Mapping[] = [
  BINDING,
  {
    group: '',
    version: 'v1',
    kind: 'ComponentStatus',
    plural: 'componentstatuses',
    singular: 'componentstatus',
    shortNames: ['cs'],
    categories: [],
    namespaced: false,
    subresources: [],
    schema: undefined,
  },
];

export function mappingFor(apiVersion: string, kind: string, custom: readonly Mapping[]): Mapping | undefined {
  return byKind(apiVersion, kind) ?? custom.find((each) => each.kind === kind && apiVersionOf(each.group, each.version) === apiVersion);
}

/** The built-in mapping for an object's apiVersion and kind. */
export function builtInMapping({ apiVersion, kind }: JsonObject): Mapping | undefined {
  return typeof apiVersion === 'string' && typeof kind === 'string' ? byKind(apiVersion, kind) : undefined;
}

/**
 * Finds a resource by plural, singular or short name, optionally with a group and version: `deploy`, `deployments.apps`,
 * `deployments.v1.apps`. A prefix of the group is enough, and short names match any version.
 */
export function mappingNamed(text: string, custom: readonly Mapping[]): Mapping | undefined {
  const [word = '', ...rest] = text.toLowerCase().split('.');
  const all = [...allKinds, ...VIRTUAL_KINDS, ...custom];
  const named = all.filter(({ plural, singular }) => plural === word || singular === word);
  const found = named.length > 0 ? named : all.filter(({ shortNames }) => shortNames.includes(word));
  if (rest.length === 0) return found[0];
  const [group, groupAfterVersion] = [rest.join('.'), rest.slice(1).join('.')];
  return (
    found.find((each) => rest.length > 1 && each.group === groupAfterVersion && (named.length === 0 || each.version === rest[0])) ??
    found.find((each) => each.group === group) ??
    found.find((each) => each.group.startsWith(group))
  );
}

/** Returns the other resources that have the same short name as `found`. */
export function shadowedMappings(found: Mapping, word: string, custom: readonly Mapping[]): readonly Mapping[] {
  const alike = found.shortNames.includes(word)
    ? [...allKinds, ...custom].filter(
        ({ shortNames, group, plural }) => shortNames.includes(word) && (group !== found.group || plural !== found.plural),
      )
    : [];
  return alike.filter(({ group, plural }, i) => alike.findIndex((each) => each.group === group && each.plural === plural) === i);
}

/** All listed kinds of a category, such as `all`, in the order of discovery. */
export function mappingsIn(category: string, custom: readonly Mapping[]): readonly Mapping[] {
  const fits = [...allKinds, ...custom].filter((each) => each.categories.includes(category));
  const distinct = fits.filter((each, i) => fits.findIndex(({ group, plural }) => group === each.group && plural === each.plural) === i);
  return distinct.sort((a, b) => (a.group === b.group ? (a.plural < b.plural ? -1 : 1) : a.group < b.group ? -1 : 1));
}

/** Rejects custom resources, for commands that convert objects to built-in Go types. */
export function requireKnown({ group, version, kind, schema }: Mapping): void {
  if (schema === undefined)
    throw new KubectlError(
      `no kind "${kind}" is registered for version "${group}/${version}" in scheme "k8s.io/kubectl/pkg/scheme/scheme.go:28"`,
    );
}
