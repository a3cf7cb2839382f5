// Shared helpers for reading claims and volumes (models component-helpers storage/volume and storage/ephemeral).
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  Pod,
  TopologySelectorTerm,
  Volume,
} from './generated/types.ts';
import { controllerOf } from './meta.ts';
import { compareQuantities, parseQuantity, ZERO_QUANTITY } from './quantity.ts';
import type { Quantity } from './quantity.ts';
import { matchesNodeSelectorTerm, matchesSelector, selectorOf } from './selectors.ts';
import type { Labels } from './selectors.ts';

export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** The annotation that predates storageClassName. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** The claim that a pod volume uses. `ephemeral` is true for the generated claim of a generic ephemeral volume. */
export interface ClaimReference {
  readonly name: string;
  readonly ephemeral: boolean;
}

export function claimOfVolume(pod: Pod, volume: Volume): ClaimReference | undefined {
  if (volume.persistentVolumeClaim) return { name: volume.persistentVolumeClaim.claimName, ephemeral: false };
  if (volume.ephemeral) return { name: `${pod.metadata.name ?? ''}-${volume.name}`, ephemeral: true };
  return undefined;
}

export function claimsOfPod(pod: Pod): readonly ClaimReference[] {
  const claims: ClaimReference[] = [];
  for (const volume of pod.spec?.volumes ?? []) {
    const claim = claimOfVolume(pod, volume);
    if (claim) claims.push(claim);
  }
  return claims;
}

/** Returns an error if an ephemeral volume's claim is not owned by the pod. */
export function claimOwnerError(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  const owner = controllerOf(claim);
  if (owner?.uid !== undefined && owner.uid === pod.metadata.uid) return undefined;
  const { namespace = '', name = '' } = pod.metadata;
  return `PVC ${claim.metadata.namespace ?? ''}/${claim.metadata.name ?? ''} was not created for pod ${namespace}/${name} (pod is not owner)`;
}

/** Returns the storage class name, or '' if there is none. */
export function storageClassOf({ metadata, spec }: Pick<PersistentVolume | PersistentVolumeClaim, 'metadata' | 'spec'>): string {
  return metadata.annotations?.[CLASS_ANNOTATION] ?? spec?.storageClassName ?? '';
}

/** Returns the `storage` entry of a request or capacity list. */
export function storageOf(amounts: Readonly<Record<string, string | number>> | undefined): Quantity {
  const text = amounts?.['storage'];
  return text === undefined ? ZERO_QUANTITY : parseQuantity(text);
}

/** Whether the volume's claimRef names this claim. A claimRef without a UID matches by name. */
export function isBoundTo(volume: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  const reference = volume.spec?.claimRef;
  if (!reference || reference.name !== metadata.name || reference.namespace !== metadata.namespace) return false;
  return !reference.uid || reference.uid === metadata.uid;
}

export function modesDiffer(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec?.volumeMode ?? 'Filesystem') !== (claim.spec?.volumeMode ?? 'Filesystem');
}

export function offersAccessModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (claim.spec?.accessModes ?? []).every((mode) => volume.spec?.accessModes?.includes(mode));
}

/** Checks the basic requirements for a match: size, volume mode, deletion and attributes class. */
export function couldHold(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  if (volume.spec?.claimRef && !isBoundTo(volume, claim)) return false;
  if (compareQuantities(storageOf(volume.spec?.capacity), storageOf(claim.spec?.resources?.requests)) < 0) return false;
  if (modesDiffer(volume, claim) || volume.metadata.deletionTimestamp !== undefined) return false;
  return (volume.spec?.volumeAttributesClassName ?? '') === (claim.spec?.volumeAttributesClassName ?? '');
}

/** Whether a volume is Available and matches the claim's class and selector. */
export function isAvailableFor(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  if (volume.status?.phase !== 'Available' || storageClassOf(volume) !== storageClassOf(claim)) return false;
  const { selector } = claim.spec ?? {};
  if (selector !== undefined && !matchesSelector(selectorOf(selector), volume.metadata.labels)) return false;
  return offersAccessModes(volume, claim);
}

/** Checks a volume's node affinity against the node's labels only, ignoring its name (volume.CheckNodeAffinity). */
export function volumeFitsNode(volume: PersistentVolume, node: Node): boolean {
  const required = volume.spec?.nodeAffinity?.required;
  return required === undefined || required.nodeSelectorTerms.some((term) => matchesNodeSelectorTerm(term, node.metadata.labels, ''));
}

/** Whether the labels match any term. An empty list allows every node, but an empty term matches none (MatchTopologySelectorTerms). */
export function topologyAllowed(terms: readonly TopologySelectorTerm[] | undefined, labels: Labels | undefined): boolean {
  if (terms === undefined || terms.length === 0) return true;
  return terms.some(
    ({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.length > 0 &&
      matchLabelExpressions.every(({ key, values }) => {
        const actual = labels?.[key];
        return actual !== undefined && values.includes(actual);
      }),
  );
}

/** If a claim has only one of dataSource and dataSourceRef, the other becomes a copy. */
export function agreeOnSource(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  if (!dataSourceRef) return dataSource ? { ...spec, dataSourceRef: dataSource } : spec;
  const { namespace, ...local } = dataSourceRef;
  return dataSource || namespace ? spec : { ...spec, dataSource: local };
}
