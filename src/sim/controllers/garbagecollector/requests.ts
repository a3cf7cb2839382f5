// The garbage collector's requests about objects of any kind.
import type { OwnerReference } from '../../api/generated/types.ts';
import { keyFor } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import { getRequest, patchRequest } from '../../client/requests.ts';
import { errorText, isNotFound, isSuccess } from '../api-errors.ts';
import type { Scope, Write, WriteResult } from '../controller.ts';
import { customInformer } from '../discovery.ts';
import type { Resource } from '../discovery.ts';
import { hasFinalizer } from '../finalizers.ts';
import { SyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';
import type { Address } from './address.ts';
import { findResource } from './state.ts';
import type { State } from './state.ts';

export interface Sync {
  readonly steps: Steps;
  readonly state: State;
  readonly scope: Scope;
  /** The keys that this round enqueues. */
  readonly enqueue: string[];
}

/** An entry of a strategic patch of owner references: a replacement, or a deletion. */
export type ReferenceEdit = OwnerReference | { readonly $patch: 'delete'; readonly uid: string };

const UNSUPPORTED_MEDIA_TYPE = 415;

export function resourceFor({ steps, state }: Sync, of: Pick<Address, 'apiVersion' | 'kind'>): Resource {
  const resource = steps.remember(() => findResource(state, of.apiVersion, of.kind));
  if (!resource) throw new SyncError(`unable to get REST mapping for ${of.apiVersion}/${of.kind}.`);
  return resource;
}

export function lookUp(purpose: string, { gvr, namespaced }: Resource, { namespace, name }: Address): Write {
  return write(purpose, getRequest(gvr, namespaced ? namespace : '', name));
}

export function requireSuccess(result: WriteResult): void {
  if (!isSuccess(result)) throw new SyncError(errorText(result));
}

/** The object in an answer; undefined for NotFound. Any other failure ends the sync. */
export function objectIn(result: WriteResult): ApiObject | undefined {
  if (isNotFound(result)) return undefined;
  requireSuccess(result);
  return result.body;
}

/** The same edits as a merge patch of the cached object, for custom resources, which take no strategic patches. */
function asMergePatch({ scope }: Sync, { purpose, spec }: Write, edits: readonly ReferenceEdit[]): Write | undefined {
  const cached = scope.informer(customInformer(spec.gvr)).get(keyFor(spec.namespace, spec.name));
  if (!cached) return undefined;
  const { resourceVersion, ownerReferences = [] } = cached.metadata;
  const edited = ownerReferences.map((old) => edits.find(({ uid }) => uid === old.uid) ?? old).filter((each) => !('$patch' in each));
  const patch = { metadata: { resourceVersion, ownerReferences: edited.length > 0 ? edited : null } };
  return write(purpose, patchRequest(spec.gvr, spec.namespace, spec.name, 'merge', patch));
}

/** Edits the owner references of several objects at once. Returns the last answers. */
export function editOwners(
  sync: Sync,
  purpose: string,
  objects: readonly Address[],
  edits: readonly ReferenceEdit[],
): readonly WriteResult[] {
  const patches = objects.map((address) =>
    write(
      purpose,
      patchRequest(resourceFor(sync, address).gvr, address.namespace, address.name, 'strategic', {
        metadata: { uid: address.uid, ownerReferences: edits },
      }),
    ),
  );
  const results = sync.steps.attemptAll(patches);
  const refused = results.filter((result) => !isSuccess(result) && !isNotFound(result));
  if (refused.length === 0 || refused.some(({ code }) => code !== UNSUPPORTED_MEDIA_TYPE)) return results;
  const merges = sync.steps.remember(() => refused.flatMap((result) => asMergePatch(sync, result.write, edits) ?? []));
  return merges.length === refused.length ? sync.steps.attemptAll(merges) : results;
}

export function dropFinalizer(sync: Sync, address: Address, finalizer: string): void {
  const resource = resourceFor(sync, address);
  const object = objectIn(sync.steps.attempt(lookUp('finalizerOwner', resource, address)));
  if (!object || !hasFinalizer(object, finalizer)) return;
  const { resourceVersion, finalizers = [] } = object.metadata;
  const others = finalizers.filter((name) => name !== finalizer);
  const patch = { metadata: { resourceVersion, finalizers: others.length > 0 ? others : null } };
  requireSuccess(sync.steps.attempt(write('removeFinalizer', patchRequest(resource.gvr, address.namespace, address.name, 'merge', patch))));
}
