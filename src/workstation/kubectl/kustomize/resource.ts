import type { JsonObject } from '#sim/api/generated/types.ts';
import type { Target } from './kustomization.ts';
import { KubectlError } from '../errors.ts';
import { builtInMapping } from '../mapping.ts';

/** An object being transformed by the kustomization layers. */
export interface Resource {
  readonly object: JsonObject;
  /** All current and former names of the object, since a reference may use any of them. */
  readonly names: readonly string[];
  /** A generated object whose name gets a content hash. */
  readonly isHashed: boolean;
}

export interface Meta {
  readonly name?: string;
  readonly namespace?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}
export const metaOf = ({ object }: Pick<Resource, 'object'>): Meta => (object['metadata'] ?? {}) as Meta;
const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '');
export const kindOf = ({ object }: Pick<Resource, 'object'>): string => stringOrEmpty(object['kind']);

export function groupVersionOf({ object }: Pick<Resource, 'object'>): { readonly group: string; readonly version: string } {
  const [first = '', second] = stringOrEmpty(object['apiVersion']).split('/');
  return second === undefined ? { group: '', version: first } : { group: first, version: second };
}

/** Formats a resource ID for error messages: `Deployment.v1.apps/web.prod`. */
export function idOf(resource: Pick<Resource, 'object'>): string {
  const { group, version } = groupVersionOf(resource);
  const { name = '', namespace } = metaOf(resource);
  return `${kindOf(resource)}.${version}.${group || '[noGrp]'}/${name}.${namespace || '[noNs]'}`;
}

export function newResource(object: JsonObject, isHashed = false): Resource {
  return { object, isHashed, names: [metaOf({ object }).name ?? ''] };
}

/** Replaces the object, recording its name if that changed. */
export function withObject(resource: Resource, object: JsonObject): Resource {
  if (object === resource.object) return resource;
  const { name = '' } = metaOf({ object });
  return { ...resource, object, names: resource.names.includes(name) ? resource.names : [...resource.names, name] };
}

/** Unknown kinds are assumed to be namespaced. */
export const isNamespaced = ({ object }: Pick<Resource, 'object'>): boolean => builtInMapping(object)?.namespaced !== false;

/** Matches labels or annotations against a selector of the form `a=b,c`. Other syntax is not supported. */
const hasPairs = (pairs: Readonly<Record<string, string>> = {}, selector: string): boolean =>
  selector
    .split(',')
    .map((part) => part.split(/==?/))
    .every(([key = '', value]) => (value === undefined ? pairs[key.trim()] !== undefined : pairs[key.trim()] === value.trim()));

function anchored(pattern: string): RegExp {
  const source = `^(?:${pattern})$`;
  try {
    return new RegExp(source);
  } catch {
    const reason = /^[*+?]/.test(pattern) ? `missing argument to repetition operator: \`${pattern[0]}\`` : `\`${source}\``;
    throw new KubectlError(`error parsing regexp: ${reason}`);
  }
}

/** Names and kinds are matched as anchored regular expressions. */
export function isTarget(resource: Resource, target: Target): boolean {
  const matchesAny = (pattern: string | undefined, ...texts: readonly string[]): boolean =>
    pattern === undefined || pattern === '' || texts.some((text) => anchored(pattern).test(text));
  const { group, version } = groupVersionOf(resource);
  const { namespace = 'default', labels, annotations } = metaOf(resource);
  return (
    matchesAny(target.group, group) &&
    matchesAny(target.version, version) &&
    matchesAny(target.kind, kindOf(resource)) &&
    matchesAny(target.name, ...resource.names) &&
    matchesAny(target.namespace, namespace) &&
    (!target.labelSelector || hasPairs(labels, target.labelSelector)) &&
    (!target.annotationSelector || hasPairs(annotations, target.annotationSelector))
  );
}
