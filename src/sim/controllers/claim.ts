// Adopts matching orphans and releases objects that no longer match, as steps of a sync (models BaseControllerRefManager.ClaimObject).
import type { ApiObject, GroupVersionResource } from '../api/meta.ts';
import { controllerOf } from '../api/meta.ts';
import { getRequest, patchRequest } from '../client/requests.ts';
import { errorText, isInvalid, isNotFound, isSuccess } from './api-errors.ts';
import type { WriteResult } from './controller.ts';
import { adoptPatch, adoptionError, releasePatch } from './owners.ts';
import { SyncError } from './steps.ts';
import type { Steps } from './steps.ts';

export interface ClaimRules {
  readonly owner: ApiObject;
  readonly ownerResource: GroupVersionResource;
  readonly resource: GroupVersionResource;
  /** Added on adoption and removed on release. */
  readonly finalizer?: string;
  matches(candidate: ApiObject): boolean;
  /** Called with each patched object. */
  wrote?(object: ApiObject): void;
}

/**
 * Returns the candidates (owned objects and orphans) that belong to the owner. As in the real controllers, an adopted object is returned as
 * cached, without its new owner reference. Throws SyncError if a claim fails.
 */
export function claim<T extends ApiObject>(steps: Steps, candidates: readonly T[], rules: ClaimRules): readonly T[] {
  const deleting = rules.owner.metadata.deletionTimestamp !== undefined;
  const claimed: T[] = [];
  const errors: string[] = [];
  let refusal: string | undefined | null = null;
  for (const candidate of candidates) {
    const matches = rules.matches(candidate);
    if (controllerOf(candidate)) {
      if (matches) claimed.push(candidate);
      else if (!deleting) release(steps, rules, candidate, errors);
    } else if (matches && !deleting && candidate.metadata.deletionTimestamp === undefined) {
      if (refusal === null) refusal = recheck(steps, rules);
      if (adopt(steps, rules, candidate, refusal, errors)) claimed.push(candidate);
    }
  }
  if (errors.length > 0) throw new SyncError(errors.join(', '));
  return claimed;
}

/** Rereads the owner from the API server. Returns the reason that it must not adopt, or undefined if it may. */
export function recheck(steps: Steps, { owner, ownerResource }: Pick<ClaimRules, 'owner' | 'ownerResource'>): string | undefined {
  const { namespace = '', name = '' } = owner.metadata;
  const answer = steps.attempt({ purpose: 'recheckOwner', spec: getRequest(ownerResource, namespace, name) });
  return isSuccess(answer) ? adoptionError(owner, answer.body) : `can't recheck DeletionTimestamp: ${errorText(answer)}`;
}

function adopt(steps: Steps, rules: ClaimRules, object: ApiObject, refusal: string | undefined, errors: string[]): boolean {
  const { namespace, name, uid } = object.metadata;
  if (refusal !== undefined) {
    errors.push(`can't adopt ${object.kind} ${namespace}/${name} (${uid}): ${refusal}`);
    return false;
  }
  steps.action(`adopt${object.kind}`, { name: name ?? '' });
  const result = patch(steps, rules, `adopt${object.kind}`, object, adoptPatch(rules.owner, object, rules.finalizer));
  if (!isSuccess(result) && !isNotFound(result)) errors.push(errorText(result));
  return isSuccess(result);
}

function release(steps: Steps, rules: ClaimRules, object: ApiObject, errors: string[]): void {
  steps.action(`release${object.kind}`, { name: object.metadata.name ?? '' });
  const result = patch(steps, rules, `release${object.kind}`, object, releasePatch(rules.owner, object, rules.finalizer));
  if (!isSuccess(result) && !isNotFound(result) && !isInvalid(result)) errors.push(errorText(result));
}

function patch(steps: Steps, rules: ClaimRules, purpose: string, object: ApiObject, body: unknown): WriteResult {
  const { namespace = '', name = '' } = object.metadata;
  const result = steps.attempt({ purpose, spec: patchRequest(rules.resource, namespace, name, 'strategic', body) });
  if (isSuccess(result)) rules.wrote?.(result.body);
  return result;
}
