// Finds the API objects that a pod references (models pkg/api/pod).
import type { PodSpec } from './generated/types.ts';

export function secretsOf(spec: PodSpec): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { name } of spec.imagePullSecrets ?? []) if (name) names.add(name);
  for (const { secret, projected, csi } of spec.volumes ?? []) {
    for (const name of [
      secret?.secretName,
      csi?.nodePublishSecretRef?.name,
      ...(projected?.sources ?? []).map((source) => source.secret?.name),
    ])
      if (name) names.add(name);
  }
  for (const { env = [], envFrom = [] } of containersOf(spec)) {
    for (const name of [...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name), ...envFrom.map(({ secretRef }) => secretRef?.name)])
      if (name) names.add(name);
  }
  return names;
}

export function configMapsOf(spec: PodSpec): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { configMap, projected } of spec.volumes ?? []) {
    for (const name of [configMap?.name, ...(projected?.sources ?? []).map((source) => source.configMap?.name)]) if (name) names.add(name);
  }
  for (const { env = [], envFrom = [] } of containersOf(spec)) {
    for (const name of [
      ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
      ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ])
      if (name) names.add(name);
  }
  return names;
}

type ContainerRefs = Pick<PodSpec['containers'][number], 'env' | 'envFrom'>;

function containersOf(spec: PodSpec): readonly ContainerRefs[] {
  return [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
}

/** Names the first kind of API object that a pod refers to. A static pod may refer to none. */
export function apiReferenceOf(spec: PodSpec): string | undefined {
  const references: readonly (readonly [string, unknown])[] = [
    ['serviceaccounts', spec.serviceAccountName],
    ['secrets', secretsOf(spec).size],
    ['configmaps', configMapsOf(spec).size],
    ['resourceclaims', spec.resourceClaims?.length],
    ...(spec.volumes ?? []).flatMap((volume): (readonly [string, unknown])[] => [
      ['csidrivers (via CSI volumes)', volume.csi],
      ['persistentvolumeclaims (via ephemeral volumes)', volume.ephemeral],
      ['endpoints (via glusterFS volumes)', volume.glusterfs],
      ['persistentvolumeclaims', volume.persistentVolumeClaim],
      ['serviceaccounts (via projected volumes)', volume.projected?.sources?.some((source) => source.serviceAccountToken)],
    ]),
  ];
  return references.find(([, isUsed]) => isUsed)?.[0];
}
