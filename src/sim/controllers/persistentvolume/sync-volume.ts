// The life of a PersistentVolume. Its relation to the claim that it names puts it in one situation, and each situation has one effect.
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/types.ts';
import { keyFor, keyOf } from '../../api/meta.ts';
import { PERSISTENT_VOLUMES, PERSISTENT_VOLUME_CLAIMS } from '../../api/resources.ts';
import { suits } from '../../api/volumes.ts';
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

const EFFECTS: Readonly<Record<Situation, (work: BinderContext, volume: PersistentVolume, claim: Claim | undefined) => void>> = {
  available: (work, volume) => updateTo(work, volume, { phase: 'Available' }),
  // The claim's own sync completes the binding.
  reserved: (work, _volume, claim) => claim && work.enqueue.push(`claim/${keyOf(claim)}`),
  wrongVolumeMode: (work, volume, claim) => claim && warnOfModes(work, volume, claim),
  bound: (work, volume) => updateTo(work, volume, { phase: 'Bound' }),
  claimBoundElsewhere: (work, volume) => updateTo(work, volume, UNBOUND),
  released: (work, volume) =>
    reclaim(work, isReleasedOrFailed(volume) ? volume : updateTo(work, volume, { phase: 'Released' }), policyOf(volume)),
};

const isReleasedOrFailed = ({ status }: PersistentVolume): boolean => status?.phase === 'Released' || status?.phase === 'Failed';
const policyOf = ({ spec }: PersistentVolume): string | undefined => spec?.persistentVolumeReclaimPolicy;
const provisionerOf = ({ metadata }: PersistentVolume): string | undefined => metadata.annotations?.[PROVISIONED_BY];

export function advanceVolume(work: BinderContext, volume: PersistentVolume): void {
  const claim = volume.spec?.claimRef?.uid ? findClaim(work, volume) : undefined;
  EFFECTS[situationOf(volume, claim)](work, volume, claim);
}

function situationOf(volume: PersistentVolume, claim: Claim | undefined): Situation {
  if (!claim) return volume.spec?.claimRef?.uid ? 'released' : 'available';
  switch (claim.spec?.volumeName ?? '') {
    case volume.metadata.name:
      return 'bound';
    case '':
      return suits(volume, claim, 'mode') ? 'reserved' : 'wrongVolumeMode';
    default:
      // A disposable volume that was made for this claim is of no use to any other.
      return provisionerOf(volume) !== undefined && policyOf(volume) === 'Delete' ? 'released' : 'claimBoundElsewhere';
  }
}

/** Caches can be stale, and a wrong "no claim" destroys data, so the API server has the last word. */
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

function warnOfModes({ steps }: BinderContext, volume: PersistentVolume, claim: Claim): void {
  for (const [about, pair] of [
    [volume, `PersistentVolume to requested PersistentVolumeClaim "${claim.metadata.name}"`],
    [claim, `PersistentVolume "${volume.metadata.name}" to requested PersistentVolumeClaim`],
  ] as const)
    steps.event({ about, type: 'Warning', reason: 'VolumeMismatch', message: `Cannot bind ${pair} due to incompatible volumeMode.` });
}

/** Recycling and deleting cannot be undone, so both act on a fresh copy that still names the same claim. */
function reclaim(work: BinderContext, volume: PersistentVolume, policy: string | undefined): void {
  const { steps, state } = work;
  const name = volume.metadata.name ?? '';
  const isDue = policy === 'Delete' || (policy === 'Recycle' && steps.remember(() => !state.recycling.has(name)));
  if (!isDue) return;
  const answer = steps.attempt(write('getVolume', getRequest(PERSISTENT_VOLUMES, '', name)));
  const fresh = answer.body as PersistentVolume;
  if (!isSuccess(answer) || fresh.spec?.claimRef?.uid !== volume.spec?.claimRef?.uid) return;
  if (policy === 'Recycle') beginRecycling(work, fresh);
  else if (fresh.metadata.deletionTimestamp === undefined) deleteVolume(work, volume, fresh);
}

/** The only storage that this controller can delete is a host directory under /tmp. External provisioners delete their own. */
function deleteVolume(work: BinderContext, volume: PersistentVolume, { spec }: PersistentVolume): void {
  const isBuiltIn = provisionerOf(volume)?.startsWith('kubernetes.io/') ?? !spec?.csi;
  if (!isBuiltIn) return;
  const name = volume.metadata.name ?? '';
  const path = spec?.hostPath?.path;
  if (/^\/tmp\/.+/.test(path ?? '')) {
    work.steps.action('deleteVolume', { volume: name });
    work.steps.write(write('deleteVolume', deleteRequest(PERSISTENT_VOLUMES, '', name)));
    return;
  }
  const message =
    path === undefined
      ? `error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`
      : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
  updateTo(work, volume, { phase: 'Failed', warning: { reason: 'VolumeFailedDelete', message } });
}
