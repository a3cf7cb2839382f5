import type {
  CSIDriver,
  CSIStorageCapacity,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { ApiObject } from '../../api/meta.ts';
import { BIND_COMPLETED, SELECTED_NODE, volumeFitsNode } from '../../api/volumes.ts';
import type { BindWrite } from '../framework/attempt.ts';
import { Action } from '../framework/events.ts';
import type { HintFunction } from '../framework/events.ts';
import type { Plugin } from '../framework/plugin.ts';
import { status, unresolvable } from '../framework/status.ts';
import { NO_SPACE, NO_VOLUME, byBindingOrder, unboundClaimOf, maxVolumeBytes, planVolumesOn } from '../volume-sources.ts';
import type { UnboundClaim } from '../volume-sources.ts';
import { claimNotFound, firstClaimRuleError, isOwnClaim, onAddOrUpdateIf, claimUsesOf } from '../volumes.ts';
import type { ClaimRule, ClaimUse } from '../volumes.ts';

const NAME = 'VolumeBinding';
const SKIP = { status: status(NAME, 'Skip') };
const UNBOUND_IMMEDIATE = { status: unresolvable(NAME, 'pod has unbound immediate PersistentVolumeClaims') };
const AFFINITY_MISMATCH = "node(s) didn't match PersistentVolume's node affinity";
const VOLUME_GONE = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';
const REASON_ORDER = [AFFINITY_MISMATCH, NO_VOLUME, NO_SPACE, VOLUME_GONE];
const MIGRATED_PLUGINS = 'storage.alpha.kubernetes.io/migrated-plugins';

const RULES: readonly ClaimRule[] = [
  ({ claim, ephemeral, name }) =>
    !claim && ephemeral && `waiting for ephemeral volume controller to create the persistentvolumeclaim "${name}"`,
  claimNotFound,
  ({ claim, name, volumeName }) =>
    claim?.status?.phase === 'Lost' && `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${volumeName}"`,
  ({ claim, name }) => claim?.metadata.deletionTimestamp !== undefined && `persistentvolumeclaim "${name}" is being deleted`,
  ({ ownerError }) => ownerError,
];

interface State {
  readonly bound: readonly ClaimUse[];
  /** The unbound claims with WaitForFirstConsumer, in binding order. */
  readonly unbound: readonly UnboundClaim[];
}

/** Lists the claims that cannot be used on a node. If any unbound claim can get no volume there, all unbound claims are listed. */
function conflictsOn(
  node: Node,
  { bound, unbound }: State,
): readonly { readonly code: string; readonly claim: string; readonly volume: string; readonly reason: string }[] {
  const { reason } = planVolumesOn(node, unbound);
  return [
    ...bound
      .filter(({ volume }) => !volume || !volumeFitsNode(volume, node))
      .map(({ name, volumeName, volume }) => ({
        code: 'boundVolume',
        claim: name,
        volume: volumeName,
        reason: volume ? AFFINITY_MISMATCH : VOLUME_GONE,
      })),
    ...(reason ? unbound.map(({ claim }) => ({ code: 'unboundClaim', claim: claim.metadata.name ?? '', volume: '', reason })) : []),
  ];
}

function annotatedUpdate(resource: string, object: ApiObject, key: string, text: string): BindWrite {
  const metadata = { ...object.metadata, annotations: { ...object.metadata.annotations, [key]: text } };
  return { verb: 'update', resource, object: { ...object, metadata } };
}

function withClaimRef(
  volume: PersistentVolume,
  { metadata: { namespace, name, uid, resourceVersion } }: PersistentVolumeClaim,
): PersistentVolume {
  return {
    ...volume,
    spec: { ...volume.spec, claimRef: { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid, resourceVersion } },
  };
}

const stopsTrackingCapacity: HintFunction = ({ spec }, before, after) => {
  const [trackedBefore, tracksNow] = [before, after].map((driver) => (driver as CSIDriver).spec.storageCapacity);
  return Boolean(trackedBefore && !tracksNow && spec?.volumes?.some(({ csi }) => csi?.driver === after?.metadata.name));
};

/** Models VolumeBinding: a node must reach the pod's bound volumes, and have or be able to make volumes for its other claims. */
export const volumeBinding: Plugin<State | undefined> = {
  name: NAME,
  events: [
    { resource: 'Node', action: Action.Add | Action.UpdateNodeLabel },
    { resource: 'PersistentVolume', action: Action.Add | Action.UpdateOther },
    { resource: 'PersistentVolumeClaim', action: Action.Add | Action.UpdateOther, hint: isOwnClaim('all') },
    { resource: 'CSIDriver', action: Action.UpdateOther, hint: stopsTrackingCapacity },
    onAddOrUpdateIf<StorageClass>('StorageClass', (before, after) => !jsonEqual(before.allowedTopologies, after.allowedTopologies)),
    onAddOrUpdateIf(
      'CSINode',
      (before, after) => before.metadata.annotations?.[MIGRATED_PLUGINS] !== after.metadata.annotations?.[MIGRATED_PLUGINS],
    ),
    onAddOrUpdateIf<CSIStorageCapacity>('CSIStorageCapacity', (before, after) => maxVolumeBytes(after) > maxVolumeBytes(before)),
  ],
  preFilter({ listers }, { pod }) {
    const uses = claimUsesOf(pod, listers);
    if (uses.length === 0) return SKIP;
    const claimError = firstClaimRuleError(uses, RULES);
    if (claimError) return { status: unresolvable(NAME, claimError) };
    const bound = uses.filter(({ claim, volumeName }) => volumeName && claim?.metadata.annotations?.[BIND_COMPLETED] !== undefined);
    const unbound = uses.flatMap(({ claim, volumeName, storageClass }) =>
      claim && !volumeName && storageClass?.volumeBindingMode === 'WaitForFirstConsumer'
        ? [unboundClaimOf(claim, storageClass, listers)]
        : [],
    );
    const hasUnboundImmediate = bound.length + unbound.length < uses.length;
    return hasUnboundImmediate ? UNBOUND_IMMEDIATE : { state: { bound, unbound: unbound.sort(byBindingOrder) } };
  },
  filter(state, _pod, { node }) {
    const conflicts = state && node ? conflictsOn(node, state) : [];
    // Of the bound claims, only the first conflict is reported.
    const reasons = new Set([conflicts[0]?.reason, conflicts.find(({ code }) => code === 'unboundClaim')?.reason]);
    return conflicts.length > 0 ? unresolvable(NAME, ...REASON_ORDER.filter((reason) => reasons.has(reason))) : undefined;
  },
  explainFilter: (state, _pod, { node }) =>
    (state && node ? conflictsOn(node, state) : []).map(({ code, ...params }) => ({ code, pod: 'spec.volumes', params })),
  preScore: () => SKIP,
  score: () => 0,
  preBind(state, _pod, { node, name }) {
    if (!state || !node) return [];
    const { bindings, toProvision } = planVolumesOn(node, state.unbound);
    return [
      ...[...bindings].map(([volume, claim]) =>
        annotatedUpdate('persistentvolumes', withClaimRef(volume, claim), 'pv.kubernetes.io/bound-by-controller', 'yes'),
      ),
      ...toProvision.map((claim) => annotatedUpdate('persistentvolumeclaims', claim, SELECTED_NODE, name)),
    ];
  },
};
