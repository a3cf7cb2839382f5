// Syncs one PersistentVolume: compares it with the claim in its `claimRef`, and then sets its phase, unbinds it or reclaims it.
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/types.ts';
import { keyFor, keyOf } from '../../api/meta.ts';
import { PERSISTENT_VOLUMES, PERSISTENT_VOLUME_CLAIMS } from '../../api/resources.ts';
import { meetsCriteria } from '../../api/volumes.ts';
import { deleteRequest, getRequest } from '../../client/requests.ts';
import { isNotFound, isSuccess } from '../api-errors.ts';
import { toSyncError } from '../steps.ts';
import { write } from '../writes.ts';
import { updateTo } from './edits.ts';
import type { BinderContext } from './edits.ts';
import { UNBOUND } from './desired-state.ts';
import { PROVISIONED_BY } from './claims.ts';
import { beginRecycling } from './recycle.ts';

type Claim = PersistentVolumeClaim;
type Situation = 'available' | 'reserved' | 'wrongVolumeMode' | 'bound' | 'claimBoundElsewhere' | 'released';

const EFFECTS: Readonly<Record<Situation, (context: BinderContext, volume: PersistentVolume, claim: Claim | undefined) => void>> = {
  available: (context, volume) => updateTo(context, volume, { phase: 'Available' }),
  // The claim's own sync completes the binding.
  reserved: (context, _volume, claim) => claim && context.enqueue.push(`claim/${keyOf(claim)}`),
  wrongVolumeMode: (context, volume, claim) => claim && warnOfVolumeModeMismatch(context, volume, claim),
  bound: (context, volume) => updateTo(context, volume, { phase: 'Bound' }),
  claimBoundElsewhere: (context, volume) => updateTo(context, volume, UNBOUND),
  released: (context, volume) =>
    reclaim(context, isReleasedOrFailed(volume) ? volume : updateTo(context, volume, { phase: 'Released' }), policyOf(volume)),
};

const isReleasedOrFailed = ({ status }: PersistentVolume): boolean => status?.phase === 'Released' || status?.phase === 'Failed';
const policyOf = ({ spec }: PersistentVolume): string | undefined => spec?.persistentVolumeReclaimPolicy;
const provisionerOf = ({ metadata }: PersistentVolume): string | undefined => metadata.annotations?.[PROVISIONED_BY];

export function reconcileVolume(context: BinderContext, volume: PersistentVolume): void {
  const claim = volume.spec?.claimRef?.uid ? findClaim(context, volume) : undefined;
  EFFECTS[situationOf(volume, claim)](context, volume, claim);
}

function situationOf(volume: PersistentVolume, claim: Claim | undefined): Situation {
  if (!claim) return volume.spec?.claimRef?.uid ? 'released' : 'available';
  switch (claim.spec?.volumeName ?? '') {
    case volume.metadata.name:
      return 'bound';
    case '':
      return meetsCriteria(volume, claim, 'mode') ? 'reserved' : 'wrongVolumeMode';
    default:
      // The claim is bound to another volume. If this one was provisioned for it with the Delete policy, it is released and so deleted.
      return provisionerOf(volume) !== undefined && policyOf(volume) === 'Delete' ? 'released' : 'claimBoundElsewhere';
  }
}

/** Returns the claim in `claimRef`. Releasing a volume can destroy data, so a claim that the caches lack is first read from the server. */
function findClaim({ state, scope, steps }: BinderContext, volume: PersistentVolume): Claim | undefined {
  const { namespace = '', name = '', uid } = volume.spec?.claimRef ?? {};
  const key = keyFor(namespace, name);
  const cached = steps.remember(
    () =>
      state.claims.get(key) ??
      (isReleasedOrFailed(volume) ? undefined : (scope.informer('persistentvolumeclaims').get(key) as Claim | undefined)),
  );
  const trustsCache = cached ? cached.metadata.uid === uid : isReleasedOrFailed(volume);
  if (trustsCache) return cached;
  const answer = steps.attempt(write('getClaim', getRequest(PERSISTENT_VOLUME_CLAIMS, namespace, name)));
  if (isNotFound(answer)) return undefined;
  if (!isSuccess(answer)) throw toSyncError(answer);
  const live = answer.body as Claim;
  return live.metadata.uid === uid ? live : undefined;
}

function warnOfVolumeModeMismatch({ steps }: BinderContext, volume: PersistentVolume, claim: Claim): void {
  for (const [about, pair] of [
    [volume, `PersistentVolume to requested PersistentVolumeClaim "${claim.metadata.name}"`],
    [claim, `PersistentVolume "${volume.metadata.name}" to requested PersistentVolumeClaim`],
  ] as const)
    steps.event({ about, type: 'Warning', reason: 'VolumeMismatch', message: `Cannot bind ${pair} due to incompatible volumeMode.` });
}

/** Recycling and deleting cannot be undone, so both act on a fresh copy that still names the same claim. */
function reclaim(context: BinderContext, volume: PersistentVolume, policy: string | undefined): void {
  const { steps, state } = context;
  const name = volume.metadata.name ?? '';
  const isDue = policy === 'Delete' || (policy === 'Recycle' && steps.remember(() => !state.recycling.has(name)));
  if (!isDue) return;
  const answer = steps.attempt(write('getVolume', getRequest(PERSISTENT_VOLUMES, '', name)));
  const fresh = answer.body as PersistentVolume;
  if (!isSuccess(answer) || fresh.spec?.claimRef?.uid !== volume.spec?.claimRef?.uid) return;
  if (policy === 'Recycle') beginRecycling(context, fresh);
  else if (fresh.metadata.deletionTimestamp === undefined) deleteVolume(context, volume, fresh);
}

/** The only storage that this controller can delete is a host directory under /tmp. External provisioners delete their own. */
function deleteVolume(context: BinderContext, volume: PersistentVolume, { spec }: PersistentVolume): void {
  const isBuiltIn = provisionerOf(volume)?.startsWith('kubernetes.io/') ?? !spec?.csi;
  if (!isBuiltIn) return;
  const name = volume.metadata.name ?? '';
  const path = spec?.hostPath?.path;
  if (/^\/tmp\/.+/.test(path ?? '')) {
    context.steps.action('deleteVolume', { volume: name });
    context.steps.write(write('deleteVolume', deleteRequest(PERSISTENT_VOLUMES, '', name)));
    return;
  }
  const message =
    path === undefined
      ? `error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`
      : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
  updateTo(context, volume, { phase: 'Failed', warning: { reason: 'VolumeFailedDelete', message } });
}
