// Simulates the registries: whether a pull succeeds, and containerd's error if it does not.
import { hasRule } from '#lib/base/compat/rules.ts';
import type { ClusterOptions } from '#lib/base/compat/versions.ts';
import { findRepository } from './aliases.ts';
import { CATALOGUE } from './catalogue.ts';
import type { CatalogueImage } from './entry.ts';
import { lookUpImage, standIn } from './lookup.ts';
import type { ImageMistake } from './lookup.ts';
import { ingressNginxOriginal } from './mirrors.ts';
import { isNonexistentName } from './mistakes.ts';
import { hasStandIns } from './option.ts';
import { digestOf, parseImage, registryOf } from './reference.ts';
import type { ImageReference } from './reference.ts';
import { isNegatedTag } from './tags.ts';

/** When stand-in images are disabled, only these registries' host names resolve. */
const REGISTRIES = new Set([
  ...CATALOGUE.map(({ repository }) => registryOf(repository)),
  'quay.io',
  'ghcr.io',
  'mcr.microsoft.com',
  'public.ecr.aws',
  'k8s.gcr.io',
]);

export interface FoundImage {
  readonly image: CatalogueImage;
  readonly reference: ImageReference;
}

/** A failed pull, worded as containerd reports it with use_local_image_pull. */
export interface MissingImage {
  readonly code: 'Unknown' | 'NotFound';
  readonly message: string;
}

/** Looks up an image as a pull does. Only catalogue images exist, unless the cluster's `options` enable stand-ins. */
export function resolveImage(name: string, options: Readonly<Record<string, string>> = {}): FoundImage | MissingImage {
  const reference = parseImage(name);
  if (typeof reference === 'string') return { code: 'Unknown', message: `failed to parse image reference "${name}": ${reference}` };
  if (hasStandIns(options)) {
    const found = lookUpImage(name);
    const isMissing = 'mistake' in found && !(found.mayExist && hasRule(options, 'similarImages'));
    if (isMissing) return mistakeError(reference, found);

    const image = 'mistake' in found ? standIn(reference.repository) : found;
    return isNegatedTag(reference.tag) && hasRule(options, 'negatedTags') ? notFound(reference) : { image, reference };
  }
  const image = findRepository(reference.repository);
  if (!image) return unknownRepository(reference);
  return reference.tag === '' || image.tags.test(reference.tag) ? { image, reference } : notFound(reference);
}

/** Returns the catalogue entry of a pulled image. Cluster options are not needed, because they only affect whether a pull succeeds. */
export function pulledImage(name: string): CatalogueImage {
  const reference = parseImage(name);
  const found = (typeof reference === 'string' ? undefined : findRepository(reference.repository)) ?? lookUpImage(name);
  return 'mistake' in found ? standIn(name) : found;
}

/** Returns the name of the image that runs in a pod. It differs from `name` for a copy of ingress-nginx, which would be a stand-in. */
export function imageThatRuns(name: string, options: ClusterOptions): string {
  const { isStandIn, repository } = pulledImage(name);
  const original = isStandIn && hasRule(options, 'ingressCopies') ? ingressNginxOriginal(repository) : undefined;
  return original ?? name;
}

const failure = ({ familiar }: ImageReference, cause: string): string =>
  `failed to pull and unpack image "${familiar}": failed to resolve reference "${familiar}": ${cause}`;

export function notFound(reference: ImageReference): MissingImage {
  return { code: 'NotFound', message: failure(reference, `${reference.familiar}: not found`) };
}

/** Builds the pull error for a mistaken image name. With stand-ins, a registry is unreachable only if its host name is the mistake. */
function mistakeError(reference: ImageReference, { mistake, suggestion }: ImageMistake): MissingImage {
  const registry = registryOf(reference.repository);
  const isHostWrong = isNonexistentName(registry) || (mistake === 'typo' && !suggestion?.startsWith(`${registry}/`));
  return mistake !== 'tag' && (registry === 'docker.io' || isHostWrong) ? unknownRepository(reference) : notFound(reference);
}

export function unknownRepository(reference: ImageReference): MissingImage {
  const { repository, tag, digest } = reference;
  const registry = registryOf(repository);
  if (registry === 'docker.io') {
    const denied = 'pull access denied, repository does not exist or may require authorization';
    return { code: 'Unknown', message: failure(reference, `${denied}: server message: insufficient_scope: authorization failed`) };
  }
  if (REGISTRIES.has(registry)) return notFound(reference);
  const url = `https://${registry}/v2${repository.slice(registry.length)}/manifests/${tag === '' ? digest : tag}`;
  const cause = `failed to do request: Head "${url}": dial tcp: lookup ${registry.split(':')[0]}: no such host`;
  return { code: 'Unknown', message: failure(reference, cause) };
}

/** Returns the runtime's name for a pulled image: its repository and the digest of its manifest. */
export function imageRefOf({ repository, tag, digest }: ImageReference): string {
  return `${repository}@${digest === '' ? digestOf(`${repository}:${tag}`) : digest}`;
}
