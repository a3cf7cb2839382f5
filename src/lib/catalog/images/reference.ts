// Parses image names like distribution/reference: docker.io/library is implied, and the tag defaults to latest.
import { memoize } from '#lib/base/memoize.ts';
import { fnv1a } from '#lib/base/prng.ts';

export interface ImageReference {
  /** `docker.io/library/nginx`. */
  readonly repository: string;
  /** Empty if there is only a digest. */
  readonly tag: string;
  /** `sha256:…` or ''. */
  readonly digest: string;
  /** The fully qualified name: `docker.io/library/nginx:latest`. */
  readonly familiar: string;
}

const REPOSITORY = /^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*$/;
const TAG = /^\w[\w.-]{0,127}$/;
const DIGEST = /^[a-z0-9]+(?:[.+_-][a-z0-9]+)*:[0-9a-f]{32,}$/;

/** Parses a reference, or returns an error text such as reference.ErrReferenceInvalidFormat's. */
export const parseImage: (image: string) => ImageReference | string = memoize(parse);

function parse(image: string): ImageReference | string {
  const [named, digest] = splitAt(image, image.indexOf('@'));
  const colon = named.lastIndexOf(':');
  const hasTag = colon > named.lastIndexOf('/');
  const name = hasTag ? named.slice(0, colon) : named;
  const tag = hasTag ? named.slice(colon + 1) : digest === '' ? 'latest' : '';
  const repository = qualify(name);
  const path = repository.slice(repository.indexOf('/') + 1);
  if (path !== path.toLowerCase()) return `invalid reference format: repository name (${path}) must be lowercase`;
  if (!REPOSITORY.test(path) || ((hasTag || tag !== '') && !TAG.test(tag)) || (digest !== '' && !DIGEST.test(digest)))
    return 'invalid reference format';
  const familiar = `${repository}${tag === '' ? '' : `:${tag}`}${digest === '' ? '' : `@${digest}`}`;
  return { repository, tag, digest, familiar };
}

function splitAt(text: string, index: number): readonly [string, string] {
  return index < 0 ? [text, ''] : [text.slice(0, index), text.slice(index + 1)];
}

/** Qualifies a name: `nginx` and `docker.io/nginx` → `docker.io/library/nginx`, `a/b` → `docker.io/a/b`. `ghcr.io/a/b` is unchanged. */
export function qualify(name: string): string {
  const slash = name.indexOf('/');
  const first = slash < 0 ? '' : name.slice(0, slash);
  const isDomain = first.includes('.') || first.includes(':') || first === 'localhost';
  const isHub = !isDomain || first === 'docker.io' || first === 'index.docker.io';
  if (!isHub) return name;
  const path = isDomain ? name.slice(slash + 1) : name;
  return `docker.io/${path.includes('/') ? '' : 'library/'}${path}`;
}

/** Drops what Docker Hub implies: `docker.io/library/nginx` → `nginx`. */
export function shortName(repository: string): string {
  return repository.replace(/^docker\.io\/(?:library\/)?/, '');
}

/** Whether a repository is one of Docker's official images, which have no namespace of their own. */
export const isOfficial = (repository: string): boolean => repository.startsWith('docker.io/library/');

/** Returns the last part of a repository: `docker.io/bitnami/redis` → `redis`. */
export const lastPartOf = (repository: string): string => repository.slice(repository.lastIndexOf('/') + 1);

/** Returns the version number with which an image's tag begins: `nginx:1.27-alpine` → `1.27`. */
export const versionNumberOf = (image: string): string | undefined => /:v?(\d+(?:\.\d+)*)/.exec(image)?.[1];

/** Expands a name: `nginx` → `docker.io/library/nginx:latest`. An invalid name is returned unchanged. */
export function fullName(image: string): string {
  const reference = parseImage(image);
  return typeof reference === 'string' ? image : reference.familiar;
}

/** Returns an image's tag, or the start of its digest if it has only that; '' for an invalid name. */
export function versionOf(image: string): string {
  const reference = parseImage(image);
  return typeof reference === 'string' ? '' : reference.tag || (reference.digest.split(':')[1] ?? '').slice(0, 7);
}

/** Derives a deterministic digest of 64 hexadecimal digits from a text. */
export const digestOf = memoize((text: string): string => {
  let digest = 'sha256:';
  for (let i = 0; i < 8; i++) digest += fnv1a(`${i} ${text}`).toString(16).padStart(8, '0');
  return digest;
});

export const registryOf = (repository: string): string => repository.slice(0, repository.indexOf('/'));
