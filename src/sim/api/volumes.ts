// Matches volumes to claims and to nodes, and finds the claims that a pod uses.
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
import { ZERO_QUANTITY, compareQuantities, parseQuantity } from './quantity.ts';
import type { Quantity, QuantityText } from './quantity.ts';
import { matchesLabelSelector, matchesNodeSelectorTerm } from './selectors.ts';
import type { Labels } from './selectors.ts';

export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

export const storageClassOf = ({ metadata, spec }: Pick<PersistentVolume | PersistentVolumeClaim, 'metadata' | 'spec'>): string =>
  metadata.annotations?.[CLASS_ANNOTATION] ?? spec?.storageClassName ?? '';

export function storageOf(amounts: Readonly<Record<string, QuantityText>> | undefined): Quantity {
  const text = amounts?.['storage'];
  return text === undefined ? ZERO_QUANTITY : parseQuantity(text);
}

// ---- volumes and claims ----

type VolumeTest = (volume: PersistentVolume, claim: PersistentVolumeClaim) => boolean;

const sameSpecField =
  (member: 'volumeMode' | 'volumeAttributesClassName', ifAbsent: string): VolumeTest =>
  (volume, claim) =>
    (volume.spec?.[member] ?? ifAbsent) === (claim.spec?.[member] ?? ifAbsent);

/** Whether the volume's `claimRef` names this claim. */
const isReserved: VolumeTest = ({ spec }, { metadata: { name, namespace, uid } }) => {
  const claimRef = spec?.claimRef;
  return claimRef ? claimRef.name === name && claimRef.namespace === namespace && (!claimRef.uid || claimRef.uid === uid) : false;
};

/** The criteria by which a volume can match a claim. */
const CRITERIA = {
  access: (volume, claim) => claim.spec?.accessModes?.every((mode) => volume.spec?.accessModes?.includes(mode)) ?? true,
  attributes: sameSpecField('volumeAttributesClassName', ''),
  class: (volume, claim) => storageClassOf(volume) === storageClassOf(claim),
  notDeleted: ({ metadata }) => metadata.deletionTimestamp === undefined,
  mode: sameSpecField('volumeMode', 'Filesystem'),
  phase: ({ status }) => status?.phase === 'Available',
  reserved: isReserved,
  selector: ({ metadata }, { spec }) => !spec?.selector || matchesLabelSelector(spec.selector, metadata.labels),
  size: (volume, claim) => compareQuantities(storageOf(volume.spec?.capacity), storageOf(claim.spec?.resources?.requests)) >= 0,
  noOtherClaim: (volume, claim) => !volume.spec?.claimRef || isReserved(volume, claim),
} satisfies Readonly<Record<string, VolumeTest>>;

export type VolumeCriterion = keyof typeof CRITERIA;

/** The criteria that every volume must meet, even one that is reserved for the claim. */
export const BASIC_CRITERIA: readonly VolumeCriterion[] = ['noOtherClaim', 'notDeleted', 'mode', 'attributes', 'size'];
/** The further criteria for a volume that is not reserved for the claim. */
export const UNRESERVED_CRITERIA: readonly VolumeCriterion[] = ['phase', 'class', 'selector', 'access'];

export function meetsCriteria(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  criteria: VolumeCriterion | readonly VolumeCriterion[],
): boolean {
  if (typeof criteria === 'string') return CRITERIA[criteria](volume, claim);
  for (const criterion of criteria) if (!CRITERIA[criterion](volume, claim)) return false;
  return true;
}

/** Fills in whichever of `dataSource` and `dataSourceRef` is missing. Only the latter can name another namespace. */
export function agreeOnSource(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  if (!dataSourceRef) return dataSource ? { ...spec, dataSourceRef: { ...dataSource } } : spec;
  const { namespace, ...local } = dataSourceRef;
  return dataSource || namespace ? spec : { ...spec, dataSource: local };
}

// ---- pods and claims ----

export interface ClaimReference {
  readonly name: string;
  readonly ephemeral: boolean;
}

export function claimOfVolume(pod: Pod, { name, persistentVolumeClaim, ephemeral }: Volume): ClaimReference | undefined {
  if (persistentVolumeClaim) return { name: persistentVolumeClaim.claimName, ephemeral: false };
  return ephemeral ? { name: `${pod.metadata.name ?? ''}-${name}`, ephemeral: true } : undefined;
}

const NO_CLAIMS: readonly ClaimReference[] = [];

export function claimsOfPod(pod: Pod): readonly ClaimReference[] {
  let claims = NO_CLAIMS;
  for (const volume of pod.spec?.volumes ?? []) {
    const claim = claimOfVolume(pod, volume);
    if (claim) claims = [...claims, claim];
  }
  return claims;
}

const keyText = ({ metadata: { namespace = '', name = '' } }: Pod | PersistentVolumeClaim): string => `${namespace}/${name}`;

/** A pod may use the claim of an ephemeral volume only if it controls that claim. */
export function claimOwnerError(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  const uid = controllerOf(claim)?.uid;
  if (uid !== undefined && uid === pod.metadata.uid) return undefined;
  return `PVC ${keyText(claim)} was not created for pod ${keyText(pod)} (pod is not owner)`;
}

// ---- volumes and nodes ----

export function topologyAllowed(terms: readonly TopologySelectorTerm[] | undefined, labels: Labels | undefined): boolean {
  const isMet = ({ matchLabelExpressions }: TopologySelectorTerm): boolean =>
    matchesNodeSelectorTerm({ matchExpressions: matchLabelExpressions?.map((each) => ({ ...each, operator: 'In' })) }, labels, '');
  return !terms?.length || terms.some(isMet);
}

export function volumeFitsNode({ spec }: PersistentVolume, { metadata: { labels } }: Node): boolean {
  const required = spec?.nodeAffinity?.required;
  return !required || (required.nodeSelectorTerms?.some((term) => matchesNodeSelectorTerm(term, labels, '')) ?? false);
}
