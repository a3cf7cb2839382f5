// Warns about volume files that would overwrite each other (models warningsForOverlappingVirtualPaths).
import type { Volume, VolumeProjection } from '../generated/types.ts';
import { goQuote } from '../../../go/format.ts';

interface File {
  readonly path: string;
  /** The kind of source that provides the file, and its name if it has one. */
  readonly source: string;
  readonly name?: string | undefined;
}

function describeFile({ path, source, name }: File): string {
  if (source === '') return goQuote(path);
  return `${goQuote(path)} (${name === undefined ? source : `${source} ${goQuote(name)}`})`;
}

function files(items: readonly { readonly path: string }[] | undefined, source: string, name?: string): readonly File[] {
  return (items ?? []).map(({ path }) => ({ path: path.replace(/\/+$/, ''), source, name }));
}

function isWithin(path: string, directory: string): boolean {
  return path.startsWith(directory) && (path.length === directory.length || path[directory.length] === '/');
}

function overlaps(a: File, b: File): boolean {
  return a.path !== '' && b.path !== '' && (isWithin(a.path, b.path) || isWithin(b.path, a.path));
}

/** Warns about each file that overlaps an earlier one in the volume. */
function compare(list: readonly File[], volume: string, what: string, warnings: string[]): void {
  list.forEach((file, i) => {
    for (let j = 0; j < i; j++) {
      const other = list[j] as File;
      if (overlaps(file, other))
        warnings.push(`volume ${goQuote(volume)} (${what}): overlapping paths: ${describeFile(file)} with ${describeFile(other)}`);
    }
  });
}

function projectedFiles(projection: VolumeProjection): readonly File[] {
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle, podCertificate } = projection;
  if (configMap?.items) return files(configMap.items, 'ConfigMap', configMap.name ?? '');
  if (secret?.items) return files(secret.items, 'Secret', secret.name ?? '');
  if (downwardAPI?.items) return files(downwardAPI.items, 'DownwardAPI');
  if (serviceAccountToken) return files([serviceAccountToken], 'ServiceAccountToken');
  if (clusterTrustBundle)
    return files([clusterTrustBundle], 'ClusterTrustBundle', clusterTrustBundle.name ?? clusterTrustBundle.signerName ?? '');
  if (podCertificate === undefined) return [];
  return [
    ...files([{ path: podCertificate.certificateChainPath ?? '' }], 'PodCertificate chain'),
    ...files([{ path: podCertificate.keyPath ?? '' }], 'PodCertificate key'),
    ...files([{ path: podCertificate.credentialBundlePath ?? '' }], 'PodCertificate credential bundle'),
  ];
}

export function overlapWarnings(volumes: readonly Volume[], warnings: string[]): void {
  for (const { name, configMap, secret, downwardAPI, projected } of volumes) {
    if (configMap) compare(files(configMap.items, ''), name, `ConfigMap ${goQuote(configMap.name ?? '')}`, warnings);
    if (secret) compare(files(secret.items, ''), name, `Secret ${goQuote(secret.secretName ?? '')}`, warnings);
    if (downwardAPI) compare(files(downwardAPI.items, ''), name, 'DownwardAPI', warnings);
    if (projected === undefined) continue;
    const sources = projected.sources ?? [];
    for (const source of sources)
      if (Object.keys(source).length === 0) warnings.push(`volume ${goQuote(name)} (Projected) has no sources provided`);
    compare(sources.flatMap(projectedFiles), name, 'Projected', warnings);
  }
}
