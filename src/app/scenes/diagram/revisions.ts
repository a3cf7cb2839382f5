// Tells the revisions of a workload apart.
import { groupBy } from '#lib/base/group-by.ts';
import type { ObjectSummary, PodSummary } from '#protocol/index.ts';

type Objects = ReadonlyMap<string, ObjectSummary>;
type Pod = Partial<Pick<PodSummary, 'namespace' | 'revisionName' | 'version'>>;

interface Revision {
  /** Its owner has a newer revision. */
  readonly isOlder: boolean;
  readonly badge: string;
  /** Its place among its owner's revisions in the order of their creation, which a rollback does not change. */
  readonly index: number;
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
    // After a jump in time, the objects come in the order of their names.
    family.sort((a, b) => (a.createRevision ?? 0) - (b.createRevision ?? 0));

    const newest = Math.max(...family.map(({ revision = 0 }) => revision));
    const hasOtherVersion = new Set(family.map(({ traits }) => traits?.[0])).size > 1;
    for (const [index, each] of family.entries())
      revisions.set(`${each.namespace}/${each.name}`, {
        isOlder: each.revision !== newest,
        badge: badgeAmong(each, family),
        index,
        hasOtherVersion,
      });
  }
  known.set(objects, revisions);
  return revisions;
}

const revisionOf = (pod: Pod, objects: Objects): Revision | undefined => revisionsOf(objects).get(`${pod.namespace}/${pod.revisionName}`);

export const isOlderPod = (pod: Pod, objects: Objects): boolean => revisionOf(pod, objects)?.isOlder ?? false;

/** Returns the number that chooses the colour and the mark of a pod's containers. It is 0 until the workload's first rollout. */
export const versionOf = (pod: Pod, objects: Objects): number => revisionOf(pod, objects)?.index ?? 0;

/** Whether a pod's workload has had another version, before an update or a rollback. */
export const wasUpdated = (pod: Pod, objects: Objects): boolean => revisionOf(pod, objects)?.hasOtherVersion ?? false;

/** Returns what sets a pod's revision apart: its image tag (`1.28`), another change (`MODE=dark`), or its number (`#3`). */
export const revisionBadge = (pod: Pod, objects: Objects): string => revisionOf(pod, objects)?.badge || (pod.version ?? '');

/** The version of each revision, by `revisionKey`. */
export type Versions = Readonly<Record<string, number>>;

export const revisionKey = ({ namespace, revisionName }: Pod): string => `${namespace}/${revisionName}`;

/**
 * Returns the versions of pods from a history, which are given in the order of their creation. They agree with `versionOf`, unless the
 * cluster lacks one of a workload's revisions. Those are then counted in the order of their pods.
 */
export function versionsOf(pods: readonly (Pod & Pick<PodSummary, 'workload'>)[], objects: Objects): Versions {
  const revisions = revisionsOf(objects);
  const revised = pods.filter(({ revisionName }) => revisionName);

  const entries = [...groupBy(revised, ({ workload }) => workload).values()].flatMap((own) => {
    const keys = [...new Set(own.map(revisionKey))];
    const areKnown = keys.every((key) => revisions.has(key));
    return keys.map((key, order) => [key, areKnown ? (revisions.get(key)?.index ?? 0) : order] as const);
  });
  return Object.fromEntries(entries);
}
