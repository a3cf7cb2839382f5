// Updates the garbage collector's state when an object was deleted, or is not where an owner reference says.
import type { Enqueue } from '../controller.ts';
import { compareAddresses, isSameAddress, ownerAddress, pointsTo } from './address.ts';
import type { Address } from './address.ts';
import type { IncomingReference } from './ownership.ts';
import { recordMissing } from './state.ts';
import type { State } from './state.ts';

/** Removes an object, and enqueues its dependents, which may now be garbage, and the owners that may have waited for it. */
export function forgetObject(state: State, address: Address, enqueue: Enqueue): void {
  const { ownership } = state;
  const { uid } = address;
  const known = ownership.get(uid);
  if (!known) return;
  if (ownership.hasDependents(uid)) recordMissing(state, address);
  ownership.delete(uid);
  state.namespaceWarnings.delete(uid);
  for (const dependent of ownership.listDependents(uid)) enqueue(dependent.address.uid);
  for (const owner of known.ownerReferences) {
    if (ownership.get(owner.uid)?.deletion === 'foreground') enqueue(owner.uid);
  }
}

/**
 * Records that a sync found nothing at an address. The address may come from a wrong owner reference, which must not cost other dependents
 * their owner. Returns `retry` if the object is now presumed at another address, where the next sync should look.
 */
export function recordNotFound(state: State, missing: Address, enqueue: Enqueue): 'done' | 'retry' {
  const known = state.ownership.get(missing.uid);
  if (!known) return 'done';
  const references = state.ownership.listReferencesTo(missing.uid);
  const pointsHere = ({ reference, dependent }: IncomingReference): boolean => pointsTo(reference, missing, dependent);
  const wasExpectedHere = isSameAddress(known.address, missing);
  const isGone = known.isPresumed ? references.every(pointsHere) : wasExpectedHere;
  if (isGone) {
    forgetObject(state, known.address, enqueue);
    return 'done';
  }

  const broken = references.filter(pointsHere);
  if (broken.length > 0) recordMissing(state, missing);
  for (const { dependent } of broken) enqueue(dependent.uid);
  if (!wasExpectedHere) return 'done';

  const others = references.filter((each) => !pointsHere(each));
  state.ownership.put({ ...known, address: nextAddressToTry(missing, others) });
  return 'retry';
}

/** Goes round the addresses that the references give, in sorted order, so that retries reach every one. Needs at least one reference. */
function nextAddressToTry(missing: Address, references: readonly IncomingReference[]): Address {
  const addresses = references.map(({ reference, dependent }) => {
    const isSameKind = reference.apiVersion === missing.apiVersion && reference.kind === missing.kind;
    const isClusterScoped = isSameKind && missing.namespace === '';
    return ownerAddress(reference, isClusterScoped ? '' : dependent.namespace);
  });
  addresses.sort(compareAddresses);
  return addresses.find((address) => compareAddresses(address, missing) > 0) ?? (addresses[0] as Address);
}
