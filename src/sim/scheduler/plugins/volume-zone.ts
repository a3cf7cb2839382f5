import type { PersistentVolume, StorageClass } from '../../api/generated/types.ts';
import type { Labels } from '../../api/selectors.ts';
import { Action } from '../framework/events.ts';
import { labelPath } from '../framework/plugin.ts';
import type { Plugin } from '../framework/plugin.ts';
import { status, unresolvable } from '../framework/status.ts';
import { claimNotFound, firstClaimRuleError, isOwnClaim, namedClaimUsesOf, onAddOrUpdateIf } from '../volumes.ts';
import type { ClaimRule } from '../volumes.ts';

const NAME = 'VolumeZone';
const SKIP = { status: status(NAME, 'Skip') };
const WRONG_ZONE = unresolvable(NAME, 'node(s) had no available volume zone');
const BETA = 'failure-domain.beta.kubernetes.io';
const STABLE = 'topology.kubernetes.io';
const KEYS = [BETA, STABLE].flatMap((prefix) => [`${prefix}/zone`, `${prefix}/region`]);

const RULES: readonly ClaimRule[] = [
  ({ name }) => !name && 'PersistentVolumeClaim had no name',
  claimNotFound,
  ({ volumeName, volume }) => volumeName && !volume && `persistentvolume "${volumeName}" not found`,
  ({ volumeName, className }) => !volumeName && !className && 'PersistentVolumeClaim had no pv name and storageClass name',
  ({ volumeName, className, storageClass }) => !volumeName && !storageClass && `storageclass.storage.k8s.io "${className}" not found`,
  ({ volumeName, className, storageClass }) =>
    !volumeName && !storageClass?.volumeBindingMode && `VolumeBindingMode not set for StorageClass "${className}"`,
  ({ volumeName, storageClass }) => !volumeName && storageClass?.volumeBindingMode === 'Immediate' && 'PersistentVolume had no name',
];

/** A node must have one of these values for the label. */
interface Requirement {
  readonly key: string;
  readonly values: readonly string[];
}

/** A volume that spans zones joins them with `__`. */
function requirementsOf(volume: PersistentVolume | undefined): readonly Requirement[] {
  return KEYS.map((key) => ({
    key,
    values: [...new Set((volume?.metadata.labels?.[key] ?? '').split('__').map((value) => value.trim()))],
  })).filter(({ values }) => !values.includes(''));
}

const valueOf = (labels: Labels, key: string): string | undefined => labels[key] ?? labels[key.replace(BETA, STABLE)];

/** A node without zone and region labels meets every requirement. */
function unmet(requirements: readonly Requirement[], labels: Labels): readonly Requirement[] {
  return KEYS.some((key) => key in labels) ? requirements.filter(({ key, values }) => !values.includes(valueOf(labels, key) ?? '')) : [];
}

/** Models VolumeZone: a pod runs in the zone and region that the labels of its volumes name. */
export const volumeZone: Plugin<readonly Requirement[]> = {
  name: NAME,
  events: [
    { resource: 'Node', action: Action.Add | Action.UpdateNodeLabel },
    {
      resource: 'StorageClass',
      action: Action.Add,
      hint: (_pod, _before, after) => (after as StorageClass).volumeBindingMode === 'WaitForFirstConsumer',
    },
    { resource: 'PersistentVolumeClaim', action: Action.Add | Action.UpdateOther, hint: isOwnClaim('named') },
    onAddOrUpdateIf('PersistentVolume', (before, after) =>
      KEYS.some((key) => before.metadata.labels?.[key] !== after.metadata.labels?.[key]),
    ),
  ],
  preFilter({ listers }, { pod, claimKeys }) {
    if (claimKeys.length === 0) return SKIP;
    const uses = namedClaimUsesOf(pod, listers);
    const claimError = firstClaimRuleError(uses, RULES);
    if (claimError) return { status: unresolvable(NAME, claimError) };
    const state = uses.flatMap(({ volume }) => requirementsOf(volume));
    return state.length > 0 ? { state } : SKIP;
  },
  filter: (requirements, _pod, { labels }) => (unmet(requirements, labels).length > 0 ? WRONG_ZONE : undefined),
  explainFilter: (requirements, _pod, { labels }) =>
    unmet(requirements, labels).map(({ key, values }) => {
      const actual = valueOf(labels, key);
      return {
        code: 'volumeZone',
        pod: 'spec.volumes',
        node: labelPath(key),
        params: { key, wanted: values.join(', '), ...(actual !== undefined && { actual }) },
      };
    }),
};
