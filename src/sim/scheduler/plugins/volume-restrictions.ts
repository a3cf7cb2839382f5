import type { Pod } from '../../api/generated/types.ts';
import { Action } from '../framework/events.ts';
import type { Plugin } from '../framework/plugin.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import { podInfoOf } from '../pod-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { claimNotFound, firstClaimRuleError, isOwnClaim, namedClaimUsesOf } from '../volumes.ts';

const NAME = 'VolumeRestrictions';
const SKIP = { status: status(NAME, 'Skip') };
const DISK_IN_USE = unschedulable(NAME, 'node(s) had no available disk');
const CLAIM_IN_USE = unschedulable(
  NAME,
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
);

/** A disk that a pod mounts directly. Two pods on a node can mount the same disk only if both mounts can be shared. */
interface DiskMount {
  readonly disk: string;
  readonly isShareable: boolean | undefined;
}

function diskMountsOf({ spec }: Pod): readonly DiskMount[] {
  const mounts: DiskMount[] = [];
  for (const { awsElasticBlockStore: ebs, gcePersistentDisk: gce, iscsi, rbd } of spec?.volumes ?? []) {
    if (ebs) mounts.push({ disk: `ebs ${ebs.volumeID}`, isShareable: false });
    if (gce) mounts.push({ disk: `gce ${gce.pdName}`, isShareable: gce.readOnly });
    if (iscsi) mounts.push({ disk: `iscsi ${iscsi.iqn}`, isShareable: iscsi.readOnly });
    if (rbd)
      mounts.push(
        ...rbd.monitors.map((monitor) => ({ disk: `rbd ${monitor} ${rbd.pool ?? 'rbd'} ${rbd.image}`, isShareable: rbd.readOnly })),
      );
  }
  return mounts;
}

const hasDiskConflict = (other: Pod, mounts: readonly DiskMount[]): boolean =>
  mounts.some((a) => diskMountsOf(other).some((b) => a.disk === b.disk && !(a.isShareable && b.isShareable)));

function usedSameStorage(pod: Pod, deleted: Pod): boolean {
  const own = podInfoOf(pod);
  const other = podInfoOf(deleted);
  return (
    own.namespace === other.namespace &&
    (own.claimKeys.some((key) => other.claimKeys.includes(key)) || hasDiskConflict(deleted, diskMountsOf(pod)))
  );
}

interface State {
  readonly mounts: readonly DiskMount[];
  /** The keys of the pod's ReadWriteOncePod claims. */
  readonly exclusive: readonly string[];
  /** How many of them other pods use. */
  claimsInUse: number;
}

/** Counts by name, whatever the namespace, as the real plugin does. */
function adjustClaimsInUse(state: State, { claimKeys }: PodInfo, sign: 1 | -1): void {
  for (const key of claimKeys) if (state.exclusive.some((own) => own.split('/')[1] === key.split('/')[1])) state.claimsInUse += sign;
}

/** Models VolumeRestrictions: some disks serve one pod on a node, and a ReadWriteOncePod claim serves one pod in the cluster. */
export const volumeRestrictions: Plugin<State> = {
  name: NAME,
  events: [
    { resource: 'Node', action: Action.Add },
    { resource: 'PersistentVolumeClaim', action: Action.Add, hint: isOwnClaim('named') },
    { resource: 'AssignedPod', action: Action.Delete, hint: (pod, before) => usedSameStorage(pod, before as Pod) },
  ],
  preFilter({ listers, cache }, { pod, claimKeys }) {
    const mounts = diskMountsOf(pod);
    if (mounts.length + claimKeys.length === 0) return SKIP;
    const uses = namedClaimUsesOf(pod, listers);
    const claimError = firstClaimRuleError(uses, [claimNotFound]);
    if (claimError) return { status: unresolvable(NAME, claimError) };
    const exclusive = [
      ...new Set(uses.filter(({ claim }) => claim?.spec?.accessModes?.includes('ReadWriteOncePod')).map(({ key }) => key)),
    ];
    const claimsInUse = exclusive.filter((key) => cache.claimInUse(key)).length;
    return mounts.length + claimsInUse === 0 ? SKIP : { state: { mounts, exclusive, claimsInUse } };
  },
  addPod: (state, _handle, _pod, added) => adjustClaimsInUse(state, added, 1),
  removePod: (state, _handle, _pod, removed) => adjustClaimsInUse(state, removed, -1),
  filter({ mounts, claimsInUse }, _pod, node) {
    if (node.pods.some(({ pod }) => hasDiskConflict(pod, mounts))) return DISK_IN_USE;
    return claimsInUse > 0 ? CLAIM_IN_USE : undefined;
  },
  explainFilter: ({ exclusive }) => exclusive.map((claim) => ({ code: 'claimInUse', pod: 'spec.volumes', params: { claim } })),
};
