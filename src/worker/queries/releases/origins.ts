// Adds to each finding in a Helm release the values or templates that its fields came from.
import type { FieldName, Finding } from '#protocol/diagnosis.ts';
import type { ReleaseOrigin } from '#protocol/releases.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { Picture } from '../../reading/picture.ts';
import { releaseQueries } from './lazy-modules.ts';

/** `fix` is a likely value for the first field. */
export function fieldOrigins(
  fields: readonly FieldName[],
  kernel: Kernel,
  picture: Picture,
  fix?: Finding['fix'],
): readonly ReleaseOrigin[] {
  const cluster = new ClusterReader(kernel);
  return fields.flatMap((field, index) => {
    const annotations = cluster.get(picture.etcdKeyOf(field.key) ?? '')?.metadata.annotations;
    const [name, namespace = ''] = [annotations?.['meta.helm.sh/release-name'], annotations?.['meta.helm.sh/release-namespace']];
    return name === undefined
      ? []
      : releaseQueries.get().releaseOrigins(cluster, { namespace, name }, field, index === 0 && !field.movesToStringData ? fix : undefined);
  });
}

export function withOrigins<T extends { readonly findings: readonly Finding[] }>(answer: T, kernel: Kernel, picture: Picture): T {
  const findings = answer.findings.map((finding) => {
    const fields = finding.fields.length > 0 ? finding.fields : [{ ...finding.subject, path: '' }];
    const origins = fieldOrigins(fields, kernel, picture, finding.fix);
    return origins.length > 0 ? { ...finding, origins } : finding;
  });
  return { ...answer, findings };
}
