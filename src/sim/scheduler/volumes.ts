// Looks up the storage that a pod uses, for all four volume plugins.
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../api/generated/types.ts';
import { keyFor } from '../api/meta.ts';
import type { ApiObject } from '../api/meta.ts';
import { claimOwnerError, claimsOfPod, storageClassOf } from '../api/volumes.ts';
import { Action } from './framework/events.ts';
import type { EventRegistration, EventResource, HintFunction } from './framework/events.ts';
import type { Listers } from './listers.ts';

/** One of a pod's claims, with the objects that it leads to. Each is undefined if it does not exist. */
export interface ClaimUse {
  readonly name: string;
  readonly key: string;
  readonly ephemeral: boolean;
  readonly claim: PersistentVolumeClaim | undefined;
  /** '' if the claim names no volume. */
  readonly volumeName: string;
  readonly volume: PersistentVolume | undefined;
  /** '' if the claim names no class. */
  readonly className: string;
  readonly storageClass: StorageClass | undefined;
  /** Set if the claim of an ephemeral volume exists, but this pod is not its controller. */
  readonly ownerError: string | undefined;
}

export function claimUsesOf(pod: Pod, listers: Listers): readonly ClaimUse[] {
  return claimsOfPod(pod).map(({ name, ephemeral }) => {
    const key = keyFor(pod.metadata.namespace, name);
    const claim = listers.get('persistentvolumeclaims', key);
    const volumeName = claim?.spec?.volumeName ?? '';
    const className = claim ? storageClassOf(claim) : '';
    const volume = listers.get('persistentvolumes', volumeName);
    const storageClass = listers.get('storageclasses', className);
    return {
      name,
      key,
      ephemeral,
      claim,
      volumeName,
      volume,
      className,
      storageClass,
      ownerError: claim && ephemeral ? claimOwnerError(pod, claim) : undefined,
    };
  });
}

/** The claims that the pod names itself, without those of ephemeral volumes. */
export const namedClaimUsesOf = (pod: Pod, listers: Listers): readonly ClaimUse[] =>
  claimUsesOf(pod, listers).filter(({ ephemeral }) => !ephemeral);

/** Returns a message if the claim makes the pod unschedulable. */
export type ClaimRule = (use: ClaimUse) => string | false | undefined;

export const claimNotFound: ClaimRule = ({ claim, name }) => !claim && `persistentvolumeclaim "${name}" not found`;

/** Checks each claim against the rules in order, and returns the first message. */
export function firstClaimRuleError(uses: readonly ClaimUse[], rules: readonly ClaimRule[]): string | undefined {
  return uses.flatMap((use) => rules.flatMap((rule) => rule(use) || []))[0];
}

/** Registers for new objects of a kind, and for the updates that `helps` accepts. */
export function onAddOrUpdateIf<T extends ApiObject>(resource: EventResource, helps: (before: T, after: T) => boolean): EventRegistration {
  return { resource, action: Action.Add | Action.UpdateOther, hint: (_pod, before, after) => !before || helps(before as T, after as T) };
}

/** A hint that accepts events about the pod's own claims. */
export function isOwnClaim(which: 'all' | 'named'): HintFunction {
  return (pod, _before, after) =>
    after?.metadata.namespace === pod.metadata.namespace &&
    claimsOfPod(pod).some(({ name, ephemeral }) => name === after?.metadata.name && (which === 'all' || !ephemeral));
}
