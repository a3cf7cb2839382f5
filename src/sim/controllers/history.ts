// ControllerRevisions: earlier templates of StatefulSets and DaemonSets (models pkg/controller/history).
import { compare } from '../../base/order.ts';
import type { ControllerRevision, JsonObject, PodTemplateSpec } from '../api/generated/types.ts';
import { canonicalJson, revisionHash } from '../api/hash.ts';
import type { ApiObject, GroupVersionResource } from '../api/meta.ts';
import { controllerOf } from '../api/meta.ts';
import { CONTROLLER_REVISIONS } from '../api/resources.ts';
import { matchesSelector } from '../api/selectors.ts';
import type { Selector } from '../api/selectors.ts';
import type { Informer } from '../client/informer.ts';
import { createRequest, deleteRequest, getRequest, patchRequest, updateRequest } from '../client/requests.ts';
import { isAlreadyExists, isSuccess } from './api-errors.ts';
import { recheck } from './claim.ts';
import { adoptPatch, controllerRef, ownedIndexValue } from './owners.ts';
import { SyncError, toSyncError } from './steps.ts';
import type { Steps } from './steps.ts';

const HASH_LABEL = 'controller.kubernetes.io/hash';
const MAX_PREFIX = 223;

const patches = new WeakMap<PodTemplateSpec, JsonObject>();

/** Returns a revision's data: the strategic merge patch that restores the template. Memoized by template. */
export function revisionData(template: PodTemplateSpec): JsonObject {
  let data = patches.get(template);
  if (!data) patches.set(template, (data = { spec: { template: { ...(template as JsonObject), $patch: 'replace' } } }));
  return data;
}

/** The template that a revision stores. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec {
  const { $patch: _, ...template } = ((revision.data?.['spec'] as JsonObject | undefined)?.['template'] ?? {}) as JsonObject;
  return template as PodTemplateSpec;
}

/** Revisions of an owner and orphans that its selector matches, oldest revision first. */
export function revisionsOf(owner: ApiObject, selector: Selector, revisions: Informer): readonly ControllerRevision[] {
  const found: ControllerRevision[] = [];
  for (const value of [ownedIndexValue(owner), owner.metadata.namespace ?? '']) {
    for (const revision of revisions.byIndex('controller', value))
      if (matchesSelector(selector, revision.metadata.labels)) found.push(revision as ControllerRevision);
  }
  return found.sort(byRevision);
}

function byRevision(a: ControllerRevision, b: ControllerRevision): number {
  if (a.revision !== b.revision) return a.revision - b.revision;
  return compare(`${a.metadata.creationTimestamp}/${a.metadata.name}`, `${b.metadata.creationTimestamp}/${b.metadata.name}`);
}

/** Builds the ControllerRevision for the owner's current template. */
export function newRevision(owner: ApiObject, template: PodTemplateSpec, revision: number, collisionCount: number): ControllerRevision {
  const data = revisionData(template);
  const hash = revisionHash(data, collisionCount);
  const { name = '', namespace, annotations } = owner.metadata;
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    data,
    revision,
    metadata: {
      name: revisionName(name, hash),
      namespace,
      labels: { ...template.metadata?.labels, [HASH_LABEL]: hash },
      ownerReferences: [controllerRef(owner)],
      ...(annotations && { annotations }),
    },
  };
}

function revisionName(prefix: string, hash: string): string {
  return `${prefix.slice(0, MAX_PREFIX)}-${hash}`;
}

export function sameRevision(a: ControllerRevision, b: ControllerRevision): boolean {
  return a.data === b.data || canonicalJson(a.data) === canonicalJson(b.data);
}

/** Creates a revision, incrementing the collision count and rehashing on a name collision. Returns the revision and the count. */
export function createRevision(
  steps: Steps,
  owner: ApiObject,
  wanted: ControllerRevision,
  collisionCount: number,
): { readonly revision: ControllerRevision; readonly collisionCount: number } {
  const { namespace = '', name: ownerName = '' } = owner.metadata;
  for (let count = collisionCount; ; count++) {
    const name = revisionName(ownerName, revisionHash(wanted.data ?? {}, count));
    const result = steps.attempt({
      purpose: 'createRevision',
      spec: createRequest(CONTROLLER_REVISIONS, { ...wanted, metadata: { ...wanted.metadata, name } }, namespace),
    });
    if (isSuccess(result)) return { revision: result.body as ControllerRevision, collisionCount: count };
    if (!isAlreadyExists(result)) throw toSyncError(result);
    const existing = steps.write({ purpose: 'getRevision', spec: getRequest(CONTROLLER_REVISIONS, namespace, name) })
      .body as ControllerRevision;
    if (sameRevision(existing, wanted)) return { revision: existing, collisionCount: count };
  }
}

/** Renumbers an old revision that has become current again. */
export function renumberRevision(steps: Steps, revision: ControllerRevision, number: number): ControllerRevision {
  if (revision.revision === number) return revision;
  return steps.write({
    purpose: 'renumberRevision',
    spec: updateRequest(CONTROLLER_REVISIONS, { ...revision, revision: number } as ApiObject),
  }).body as ControllerRevision;
}

export function deleteRevision(steps: Steps, revision: ControllerRevision): void {
  const { namespace = '', name = '' } = revision.metadata;
  steps.action('deleteRevision', { name, revision: revision.revision });
  const result = steps.attempt({ purpose: 'deleteRevision', spec: deleteRequest(CONTROLLER_REVISIONS, namespace, name) });
  if (!isSuccess(result) && result.code !== 404) throw toSyncError(result);
}

/** Adopts orphaned revisions. */
export function adoptRevisions(
  steps: Steps,
  owner: ApiObject,
  ownerResource: GroupVersionResource,
  revisions: readonly ControllerRevision[],
): readonly ControllerRevision[] {
  if (revisions.every((revision) => controllerOf(revision) !== undefined)) return revisions;
  const reason = recheck(steps, { owner, ownerResource });
  if (reason !== undefined) throw new SyncError(`can't adopt ControllerRevisions: ${reason}`);
  return revisions.map((revision) => {
    if (controllerOf(revision)) return revision;
    const { namespace = '', name = '' } = revision.metadata;
    return steps.write({
      purpose: 'adoptRevision',
      spec: patchRequest(CONTROLLER_REVISIONS, namespace, name, 'strategic', adoptPatch(owner, revision)),
    }).body as ControllerRevision;
  });
}
