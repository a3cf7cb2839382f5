// Adds to each finding in a Helm release the values or templates that its fields came from.
import type { FieldName, Finding } from '../../../protocol/diagnosis.ts';
import type { ReleaseOrigin } from '../../../protocol/releases.ts';
import type { Kernel } from '../../../sim/kernel/kernel.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { Picture } from '../../reading/picture.ts';
import { releaseQueries } from './lazy-modules.ts';

export function withOrigins<T extends { readonly findings: readonly Finding[] }>(answer: T, kernel: Kernel, picture: Picture): T {
  const cluster = new ClusterReader(kernel);

  function originsOf(field: FieldName, fix: Finding['fix']): readonly ReleaseOrigin[] {
    const annotations = cluster.get(picture.etcdKeyOf(field.key) ?? '')?.metadata.annotations;
    const [name, namespace = ''] = [annotations?.['meta.helm.sh/release-name'], annotations?.['meta.helm.sh/release-namespace']];
    return name === undefined ? [] : releaseQueries.get().releaseOrigins(cluster, { namespace, name }, field, fix);
  }

  const findings = answer.findings.map((finding) => {
    const fields = finding.fields.length > 0 ? finding.fields : [{ ...finding.subject, path: '' }];
    const origins = fields.flatMap((field, index) => originsOf(field, index === 0 ? finding.fix : undefined));
    return origins.length > 0 ? { ...finding, origins } : finding;
  });
  return { ...answer, findings };
}
