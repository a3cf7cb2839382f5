// Settles which objects belong to an owner: it adopts the orphans that match it and releases its own that no longer do.
import { controllerOf } from '../api/meta.ts';
import type { ApiObject } from '../api/meta.ts';
import { getRequest, patchRequest } from '../client/requests.ts';
import { errorText, isSuccess } from './api-errors.ts';
import { adoptPatch, adoptionError, releasePatch } from './owners.ts';
import { SyncError } from './steps.ts';
import type { Steps } from './steps.ts';
import { write } from './writes.ts';

type Resource = Parameters<typeof getRequest>[0];

export interface ClaimRules {
  readonly owner: ApiObject;
  readonly ownerResource: Resource;
  readonly resource: Resource;
  /** Added on adoption and removed on release. */
  readonly finalizer?: string;
  matches(candidate: ApiObject): boolean;
  /** Called with the stored object after each successful patch. */
  wrote?(object: ApiObject): void;
}

/** The patch for a candidate whose ownership disagrees with the selector, and the status codes that are no failure. */
const OWNERSHIP_CHANGES = {
  orphan: { verb: 'adopt', patch: adoptPatch, ignoredCodes: [404] as readonly number[] },
  owned: { verb: 'release', patch: releasePatch, ignoredCodes: [404, 422] as readonly number[] },
} as const;

const isLive = ({ metadata }: ApiObject): boolean => metadata.deletionTimestamp === undefined;

/** Reads the owner from the API server. If it is gone or being deleted, the garbage collector would delete whatever it adopted. */
export function whyCannotAdopt(steps: Steps, owner: ApiObject, resource: Resource): string | undefined {
  const { namespace = '', name = '' } = owner.metadata;
  const answer = steps.attempt(write('recheckOwner', getRequest(resource, namespace, name)));
  return isSuccess(answer) ? adoptionError(owner, answer.body) : `can't recheck DeletionTimestamp: ${errorText(answer)}`;
}

/**
 * Adopts and releases `candidates`, each of which is an orphan or belongs to this owner. Returns those that the owner controls afterwards,
 * as cached. Throws SyncError only once all patches have been tried.
 *
 * Example: the owner selects app=web. An orphan labelled app=web is adopted, and an owned pod relabelled app=debug is released.
 */
export function claim<T extends ApiObject>(steps: Steps, candidates: readonly T[], rules: ClaimRules): readonly T[] {
  const { owner } = rules;
  const members: T[] = [];
  const plan: { readonly candidate: T; readonly change: (typeof OWNERSHIP_CHANGES)[keyof typeof OWNERSHIP_CHANGES] }[] = [];
  for (const candidate of candidates) {
    const isOwned = controllerOf(candidate) !== undefined;
    const isEligible = isOwned || (isLive(owner) && isLive(candidate));
    const isWanted = isEligible && rules.matches(candidate);
    if (isWanted) members.push(candidate);
    if (isWanted && !isOwned) plan.push({ candidate, change: OWNERSHIP_CHANGES.orphan });
    else if (!isWanted && isOwned && isLive(owner)) plan.push({ candidate, change: OWNERSHIP_CHANGES.owned });
  }
  if (plan.length === 0) return members;

  const firstAdoption = plan.find(({ change }) => change === OWNERSHIP_CHANGES.orphan);
  const failed = new Set<T>();
  let ownerError: string | undefined;
  const problems = plan.flatMap((step): readonly string[] => {
    const { candidate, change } = step;
    const { namespace = '', name = '', uid } = candidate.metadata;
    if (step === firstAdoption) ownerError = whyCannotAdopt(steps, owner, rules.ownerResource);
    if (change === OWNERSHIP_CHANGES.orphan && ownerError !== undefined)
      return [`can't adopt ${candidate.kind} ${namespace}/${name} (${uid}): ${ownerError}`];
    const purpose = change.verb + candidate.kind;
    steps.action(purpose, { name });
    const patch = change.patch(owner, candidate, rules.finalizer);
    const answer = steps.attempt(write(purpose, patchRequest(rules.resource, namespace, name, 'strategic', patch)));
    if (isSuccess(answer)) rules.wrote?.(answer.body);
    else failed.add(candidate);
    return isSuccess(answer) || change.ignoredCodes.includes(answer.code) ? [] : [errorText(answer)];
  });
  if (problems.length > 0) throw new SyncError(problems.join(', '));
  return members.filter((member) => !failed.has(member));
}
