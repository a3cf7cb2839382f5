// Parses container image names (models the parts of distribution/reference that Kubernetes uses).

const maxNameLength = 255;
const domainPart = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])';
const domain = `(?:(?:${domainPart}(?:\\.${domainPart})*)|\\[(?:[a-fA-F0-9:]+)\\])(?::[0-9]+)?`;
const pathPart = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const reference = new RegExp(
  `^((?:${domain}/)?${pathPart}(?:/${pathPart})*)(?::([\\w][\\w.-]{0,127}))?(?:@([A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}))?$`,
);

export interface ImageName {
  readonly repository: string;
  /** Empty if the image has no tag. */
  readonly tag: string;
  /** The digest with its algorithm, such as `sha256:…`. Empty if the image has no digest. */
  readonly digest: string;
}

const parseCache = new Map<string, ImageName | undefined>();
const cacheLimit = 5_000;

/** Splits `registry/repository:tag@digest`. Returns undefined for an invalid image name. */
export function parseImageName(image: string): ImageName | undefined {
  if (parseCache.has(image)) return parseCache.get(image);
  if (parseCache.size >= cacheLimit) parseCache.clear();
  const match = /^[a-f0-9]{64}$/.test(image) ? null : reference.exec(image);
  const repository = match?.[1] ?? '';
  const name =
    match === null || repository.length > maxNameLength ? undefined : { repository, tag: match[2] ?? '', digest: match[3] ?? '' };
  parseCache.set(image, name);
  return name;
}

/** Returns the tag used to default imagePullPolicy: `latest` if the image has neither tag nor digest, and '' for an invalid name. */
export function imageTag(image: string): string {
  const name = parseImageName(image);
  if (name === undefined) return '';
  return name.tag === '' && name.digest === '' ? 'latest' : name.tag;
}
