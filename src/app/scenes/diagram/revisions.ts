// Tells the revisions of a workload apart.
import type { ObjectSummary, PodSummary } from '#protocol/index.ts';

type Objects = ReadonlyMap<string, ObjectSummary>;
type Pod = Partial<Pick<PodSummary, 'namespace' | 'revisionName' | 'version'>>;

interface Revision {
  /** Its owner has a newer revision. */
  readonly isOlder: boolean;
  readonly badge: string;
  /** Another revision of its owner has another image tag. */
  readonly hasOtherVersion: boolean;
}

/** Returns the first trait that none of the revisions with the same image tag has, or else the revision's number. */
function badgeAmong(own: ObjectSummary, family: readonly ObjectSummary[]): string {
  const [tag = '', ...traits] = own.traits ?? [];
  const twins = family.filter((each) => each !== own && each.traits?.[0] === tag);
  if (twins.length === 0) return tag;
  return traits.find((trait) => twins.every((twin) => !twin.traits?.includes(trait))) ?? `#${own.revision}`;
}

const known = new WeakMap<Objects, ReadonlyMap<string, Revision>>();

/** Describes every ReplicaSet and ControllerRevision that has an owner, by `namespace/name`. */
export function revisionsOf(objects: Objects): ReadonlyMap<string, Revision> {
  const cached = known.get(objects);
  if (cached) return cached;
  const families = new Map<string, ObjectSummary[]>();
  for (const each of objects.values()) {
    const owner = each.revision !== undefined && each.owner !== '' && `${each.namespace}/${each.owner}`;
    if (owner) families.set(owner, [...(families.get(owner) ?? []), each]);
  }
  const revisions = new Map<string, Revision>();
  for (const family of families.values()) {
    const newest = Math.max(...family.map(({ revision = 0 }) => revision));
    const hasOtherVersion = new Set(family.map(({ traits }) => traits?.[0])).size > 1;
    for (const each of family)
      revisions.set(`${each.namespace}/${each.name}`, {
        isOlder: each.revision !== newest,
        badge: badgeAmong(each, family),
        hasOtherVersion,
      });
  }
  known.set(objects, revisions);
  return revisions;
}

const revisionOf = (pod: Pod, objects: Objects): Revision | undefined => revisionsOf(objects).get(`${pod.namespace}/${pod.revisionName}`);

export const isOlderPod = (pod: Pod, objects: Objects): boolean => revisionOf(pod, objects)?.isOlder ?? false;

/** Whether a pod's workload has had another version, before an update or a rollback. */
export const wasUpdated = (pod: Pod, objects: Objects): boolean => revisionOf(pod, objects)?.hasOtherVersion ?? false;

/** Returns what sets a pod's revision apart: its image tag (`1.28`), another change (`MODE=dark`), or its number (`#3`). */
export const revisionBadge = (pod: Pod, objects: Objects): string => revisionOf(pod, objects)?.badge || (pod.version ?? '');
