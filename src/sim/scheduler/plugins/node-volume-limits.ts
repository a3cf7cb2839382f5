import type { CSINode, Pod } from '../../api/generated/types.ts';
import { Action } from '../framework/events.ts';
import type { Plugin } from '../framework/plugin.ts';
import { status, unresolvable, unschedulable } from '../framework/status.ts';
import type { Status } from '../framework/status.ts';
import type { Listers } from '../listers.ts';
import { claimNotFound, isOwnClaim, onAddOrUpdateIf, claimUsesOf } from '../volumes.ts';
import type { ClaimUse } from '../volumes.ts';

const NAME = 'NodeVolumeLimits';
const SKIP = { status: status(NAME, 'Skip') };
const TOO_MANY = unschedulable(NAME, 'node(s) exceed max volume count');
/** The volume sources for which Filter runs. Only claims count against a limit: inline in-tree volumes are not translated to CSI. */
const ATTACHABLE = [
  'persistentVolumeClaim',
  'ephemeral',
  'awsElasticBlockStore',
  'azureDisk',
  'azureFile',
  'cinder',
  'gcePersistentDisk',
  'portworxVolume',
  'vsphereVolume',
] as const;

const mayAttach = ({ spec }: Pod): boolean => spec?.volumes?.some((volume) => ATTACHABLE.some((type) => volume[type])) ?? false;

function limitsOf(node: CSINode | undefined): readonly { readonly driver: string; readonly limit: number }[] {
  return (node?.spec.drivers ?? []).flatMap(({ name, allocatable }) =>
    allocatable?.count === undefined ? [] : [{ driver: name, limit: allocatable.count }],
  );
}

/** The distinct volume handles of one driver behind these claims. For a claim without a PersistentVolume, its key stands in. */
function volumeHandlesOf(uses: readonly ClaimUse[], driver: string): ReadonlySet<string> {
  return new Set(
    uses.flatMap(({ volume, storageClass, key }) => {
      const csi = volume?.spec?.csi;
      const claimDriver = volume ? csi?.driver : storageClass?.provisioner;
      return claimDriver === driver ? [csi?.volumeHandle ?? key] : [];
    }),
  );
}

/** The handles of the volumes that VolumeAttachments hold on a node. An attachment may outlast its pod. */
function attachedVolumeHandles(listers: Listers, node: string, driver: string): readonly string[] {
  return listers
    .list('volumeattachments')
    .filter(({ spec }) => spec.nodeName === node && spec.attacher === driver)
    .flatMap(({ spec }) => listers.get('persistentvolumes', spec.source.persistentVolumeName ?? '')?.spec?.csi?.volumeHandle ?? []);
}

function unusableClaimStatus(use: ClaimUse | undefined): Status | undefined {
  if (use?.ownerError) return status(NAME, 'Error', use.ownerError);
  return use && unresolvable(NAME, `looking up PVC ${use.key}: ${claimNotFound(use)}`);
}

/** Models NodeVolumeLimits: a CSI driver can attach only so many volumes to a node. */
export const nodeVolumeLimits: Plugin = {
  name: NAME,
  events: [
    onAddOrUpdateIf<CSINode>('CSINode', (before, after) =>
      limitsOf(after).some(({ driver, limit }) => limit > (limitsOf(before).find((old) => old.driver === driver)?.limit ?? 0)),
    ),
    { resource: 'AssignedPod', action: Action.Delete, hint: (_pod, before) => mayAttach(before as Pod) },
    { resource: 'PersistentVolumeClaim', action: Action.Add, hint: isOwnClaim('all') },
    { resource: 'VolumeAttachment', action: Action.Delete, hint: mayAttach },
  ],
  preFilter: (_handle, { pod }) => (mayAttach(pod) ? {} : SKIP),
  filter(_state, { pod }, node, { listers }) {
    const podClaims = claimUsesOf(pod, listers);
    const limits = limitsOf(listers.get('csinodes', node.name));
    const isLimited = limits.length > 0 && podClaims.some(({ volume, storageClass }) => (volume ? volume.spec?.csi : storageClass));
    const claimsOnNode = isLimited ? node.pods.flatMap((other) => claimUsesOf(other.pod, listers)) : [];
    const exceedsLimit = ({ driver, limit }: (typeof limits)[number]): boolean => {
      const usedByPods = volumeHandlesOf(claimsOnNode, driver);
      const added = [...volumeHandlesOf(podClaims, driver)].filter((handle) => !usedByPods.has(handle)).length;
      if (added === 0) return false;
      // A volume that the pod needs and that only a VolumeAttachment holds counts twice: as in use and as added.
      const inUse = new Set([...usedByPods, ...attachedVolumeHandles(listers, node.name, driver)]);
      return inUse.size + added > limit;
    };
    const unusableClaim =
      podClaims.find(({ claim, ownerError }) => !claim || ownerError) ?? claimsOnNode.find(({ ownerError }) => ownerError);
    return unusableClaimStatus(unusableClaim) ?? (limits.some(exceedsLimit) ? TOO_MANY : undefined);
  },
  explainFilter: (_state, _pod, node, { listers }) =>
    limitsOf(listers.get('csinodes', node.name)).map((params) => ({ code: 'volumeLimit', pod: 'spec.volumes', params })),
};
