// The references to API objects that a static pod may not have.
import type { PodSpec, Volume, VolumeProjection } from './generated/types.ts';
import { configMapsOf, secretsOf } from './pod-references.ts';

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
