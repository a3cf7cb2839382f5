// Records an ExternalExpanding event on a claim that requests more storage than it has. The resizing is left to a CSI resizer.
import type { PersistentVolume, PersistentVolumeClaim } from '../api/generated/types.ts';
import { keyOf } from '../api/meta.ts';
import { compareQuantities } from '../api/quantity.ts';
import { PERSISTENT_VOLUMES } from '../api/resources.ts';
import { storageOf } from '../api/volumes.ts';
import { getRequest } from '../client/requests.ts';
import { errorText } from './api-errors.ts';
import { statelessSync } from './stateless.ts';
import type { StatelessController } from './stateless.ts';
import { END, write } from './writes.ts';

type Amounts = Parameters<typeof storageOf>[0];
const exceeds = (a: Amounts, b: Amounts): boolean => compareQuantities(storageOf(a), storageOf(b)) > 0;
const requested = ({ spec }: PersistentVolumeClaim): Amounts => spec?.resources?.requests;

export const volumeExpansionController: StatelessController = {
  name: 'persistentvolume-expander-controller',
  serviceAccount: 'expand-controller',
  eventSource: 'volume_expand',
  watches: ['persistentvolumeclaims'],
  workers: 10,
  onChange({ type, object, old = object }, _state, _scope, enqueue) {
    const claim = object as PersistentVolumeClaim;
    const before = old as PersistentVolumeClaim;
    const hasGrown = exceeds(requested(claim), requested(before)) || exceeds(claim.status?.capacity, before.status?.capacity);
    if (claim.status?.phase === 'Bound' && (type === 'added' || (type === 'updated' && hasGrown))) enqueue(keyOf(claim));
  },
  ...statelessSync<PersistentVolumeClaim>({
    informer: 'persistentvolumeclaims',
    decide(claim, _scope, answer) {
      if (!answer) return { request: write('getVolume', getRequest(PERSISTENT_VOLUMES, '', claim.spec?.volumeName ?? '')) };
      const claimRef = (answer.body as PersistentVolume).spec?.claimRef;
      if (claimRef?.namespace !== claim.metadata.namespace || claimRef?.uid !== claim.metadata.uid)
        return { error: `persistent Volume is not bound to PVC being updated : ${keyOf(claim)}` };
      const message = 'waiting for an external controller to expand this PVC';
      return exceeds(requested(claim), claim.status?.capacity)
        ? { events: [{ about: claim, type: 'Normal', reason: 'ExternalExpanding', message }] }
        : END;
    },
    failure: (claim, answer) => ({ error: `failed to get PV "${claim.spec?.volumeName ?? ''}": ${errorText(answer)}` }),
  }),
};
