// Finds the API objects that a pod references (models pkg/api/pod).
import type { PodSpec, Volume, VolumeProjection } from './generated/types.ts';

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

/** Names a kind of API object that the pod references, for the error that rejects such static pods (HasAPIObjectReference). */
export function apiReferenceOf(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts';
  if (secretsOf(spec).size > 0) return 'secrets';
  if (configMapsOf(spec).size > 0) return 'configmaps';
  if (spec.resourceClaims) return 'resourceclaims';
  for (const volume of spec.volumes ?? []) {
    const reference = volumeReference(volume);
    if (reference !== undefined) return reference;
  }
  return undefined;
}

function volumeReference({ csi, glusterfs, persistentVolumeClaim, ephemeral, projected }: Volume): string | undefined {
  if (csi) return 'csidrivers (via CSI volumes)';
  if (glusterfs) return 'endpoints (via glusterFS volumes)';
  if (persistentVolumeClaim) return 'persistentvolumeclaims';
  if (ephemeral) return 'persistentvolumeclaims (via ephemeral volumes)';
  return projected?.sources?.map(projectionReference).find((reference) => reference !== undefined);
}

function projectionReference({ serviceAccountToken, clusterTrustBundle, podCertificate }: VolumeProjection): string | undefined {
  if (serviceAccountToken) return 'serviceaccounts (via projected volumes)';
  if (clusterTrustBundle) return 'clustertrustbundles';
  return podCertificate && 'podcertificates';
}
