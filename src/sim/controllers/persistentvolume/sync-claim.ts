// Syncs one claim: decides what to do from the caches, then performs the writes.
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { BIND_COMPLETED, storageClassOf, meetsCriteria } from '../../api/volumes.ts';
import { SyncError } from '../steps.ts';
import { updateTo, save } from './edits.ts';
import type { BinderContext } from './edits.ts';
import { boundTo } from './desired-state.ts';
import {
  BETA_STORAGE_PROVISIONER,
  BOUND_BY_CONTROLLER,
  defaultClass,
  delaysBinding,
  findVolume,
  hasAnnotation,
  hasSelectedNode,
  mismatch,
  STORAGE_PROVISIONER,
  withAnnotations,
} from './claims.ts';

interface ClaimEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

type Decision =
  | { readonly step: 'bind'; readonly volume: PersistentVolume }
  | { readonly step: 'lose'; readonly reason: string; readonly message: string }
  | { readonly step: 'setClass'; readonly name: string }
  | { readonly step: 'provision'; readonly provisioner: string }
  /** Both leave the claim unbound. `pending` sets its phase to Pending, and `leave` writes nothing. */
  | { readonly step: 'pending' | 'leave'; readonly notice?: ClaimEvent; readonly error?: string };

const normal = (reason: string, message: string): ClaimEvent => ({ type: 'Normal', reason, message });
const warning = (reason: string, message: string): ClaimEvent => ({ type: 'Warning', reason, message });

export function syncClaim(context: BinderContext, claim: PersistentVolumeClaim): void {
  const { steps } = context;
  const name = claim.metadata.name ?? '';
  const hasVolume = hasAnnotation(claim, BIND_COMPLETED) || (claim.spec?.volumeName ?? '') !== '';
  const decision = steps.remember(() => (hasVolume ? checkVolume(context, claim) : chooseVolume(context, claim)));
  switch (decision.step) {
    case 'bind': {
      const boundVolume = updateTo(context, decision.volume, boundTo(claim));
      return void updateTo(context, claim, boundTo(boundVolume));
    }
    case 'lose':
      return void updateTo(context, claim, { phase: 'Lost', warning: { reason: decision.reason, message: decision.message } });
    case 'setClass': {
      const wanted = { ...claim, spec: { ...claim.spec, storageClassName: decision.name } };
      return void save(context, wanted, 'object', { code: 'setDefaultClass', params: { claim: name, class: decision.name } });
    }
    case 'provision':
      return requestProvisioning(context, claim, decision.provisioner);
    case 'pending':
    case 'leave':
      if (decision.notice) steps.event({ about: claim, ...decision.notice });
      if (decision.error !== undefined) throw new SyncError(decision.error);
      if (decision.step === 'pending') updateTo(context, claim, { phase: 'Pending' });
  }
}

/** Decides the next step for a claim that already names a volume, because it is bound or pre-bound. */
function checkVolume({ state }: BinderContext, claim: PersistentVolumeClaim): Decision {
  const name = claim.spec?.volumeName ?? '';
  const volume = state.volumes.get(name);
  const claimRef = volume?.spec?.claimRef;
  const wasBound = hasAnnotation(claim, BIND_COMPLETED);
  if (!volume) {
    const message = `Bound claim has lost ${name === '' ? 'reference to' : 'its'} PersistentVolume. Data on the volume is lost!`;
    return wasBound ? { step: 'lose', reason: 'ClaimLost', message } : { step: 'pending' };
  }
  if (!claimRef) {
    const problem = wasBound ? undefined : mismatch(volume, claim);
    if (problem === undefined) return { step: 'bind', volume };
    return { step: 'pending', notice: warning('VolumeMismatch', `Cannot bind to requested volume "${name}": ${problem}`) };
  }
  if (wasBound ? claimRef.uid === claim.metadata.uid : meetsCriteria(volume, claim, 'reserved')) return { step: 'bind', volume };
  if (wasBound)
    return { step: 'lose', reason: 'ClaimMisbound', message: 'Two claims are bound to the same volume, this one is bound incorrectly' };
  const notice = warning('FailedBinding', `volume "${name}" already bound to a different claim.`);
  const error = `invalid binding of claim "${keyOf(claim)}" to volume "${name}": volume already claimed by "${claimRef.namespace}/${claimRef.name}"`;
  return { step: 'pending', notice, ...(hasAnnotation(claim, BOUND_BY_CONTROLLER) && { error }) };
}

/** Decides the next step for a claim that does not name a volume yet. */
function chooseVolume({ state, scope }: BinderContext, claim: PersistentVolumeClaim): Decision {
  const classes = scope.informer('storageclasses');
  const isDelayed = delaysBinding(claim, classes);
  const volume = findVolume(claim, state.volumes.values(), isDelayed);
  if (volume) return { step: 'bind', volume };
  const className = storageClassOf(claim);
  const fallback = className === '' && claim.spec?.storageClassName === undefined ? defaultClass(classes)?.metadata.name : undefined;
  if (fallback !== undefined) return { step: 'setClass', name: fallback };
  if (isDelayed && !hasSelectedNode(claim))
    return {
      step: 'pending',
      notice: waitingForConsumerEvent([...scope.informer('pods').byIndex('claim', keyOf(claim))] as readonly Pod[]),
    };
  if (className === '')
    return {
      step: 'pending',
      notice: normal('FailedBinding', 'no persistent volumes available for this claim and no storage class is set'),
    };
  if (scope.option('enable-dynamic-provisioning') === 0) return { step: 'leave' };
  const provisioner = (classes.get(className) as StorageClass | undefined)?.provisioner;
  // In-tree provisioners have been removed, so a `kubernetes.io/` name cannot provision.
  if (provisioner?.startsWith('kubernetes.io/') === false) return { step: 'provision', provisioner };
  const message =
    provisioner === undefined ? `storageclass.storage.k8s.io "${className}" not found` : `no volume plugin matched name: ${provisioner}`;
  return { step: 'leave', notice: warning('ProvisioningFailed', message) };
}

function waitingForConsumerEvent(consumers: readonly Pod[]): ClaimEvent {
  const names = consumers.filter(({ spec }) => (spec?.nodeName ?? '') === '').map(({ metadata }) => metadata.name ?? '');
  return names.length === 0
    ? normal('WaitForFirstConsumer', 'waiting for first consumer to be created before binding')
    : normal('WaitForPodScheduled', `waiting for ${names.length === 1 ? 'pod' : 'pods'} ${names.sort().join(',')} to be scheduled`);
}

/** Hands the claim to an external provisioner by setting the storage-provisioner annotation. */
function requestProvisioning(context: BinderContext, claim: PersistentVolumeClaim, provisioner: string): void {
  const isRequested = claim.metadata.annotations?.[STORAGE_PROVISIONER] === provisioner;
  const wanted = withAnnotations(claim, { [BETA_STORAGE_PROVISIONER]: provisioner, [STORAGE_PROVISIONER]: provisioner });
  const action = { code: 'requestProvisioning', params: { claim: claim.metadata.name ?? '', provisioner } };
  const annotated = isRequested ? claim : save(context, wanted, 'object', action, 'setProvisioner');
  const message =
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. ` +
    'If volume creation is delayed, please verify that the provisioner is running and correctly registered.';
  context.steps.event({ about: annotated, ...normal('ExternalProvisioning', message) });
}
