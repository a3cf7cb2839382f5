// The annotations in which a Deployment and its ReplicaSets record the rollout history (models deployment/util).
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { REVISION, parseInteger } from './replica-sets.ts';
import { DESIRED_REPLICAS, MAX_REPLICAS, desiredReplicas, maxSurge } from './sizes.ts';

type Annotations = Readonly<Record<string, string>>;

const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';
export const ROLLBACK_TO = 'deprecated.deployment.rollback.to';
/** Annotations that are not copied between a Deployment and its ReplicaSets. */
const UNCOPIED_ANNOTATIONS = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
  ROLLBACK_TO,
]);
const MAX_HISTORY_LENGTH = 2000;

export function withAnnotations<T extends Deployment | ReplicaSet>(object: T, annotations: Annotations): T {
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** Returns the expected desired-replicas and max-replicas annotations. */
export function sizeAnnotations(deployment: Deployment): Annotations {
  const desired = desiredReplicas(deployment);
  return { [DESIRED_REPLICAS]: String(desired), [MAX_REPLICAS]: String(desired + maxSurge(deployment)) };
}

export function hasAnnotations(object: ReplicaSet, wanted: Annotations): boolean {
  return Object.entries(wanted).every(([name, value]) => object.metadata.annotations?.[name] === value);
}

/**
 * Returns the new ReplicaSet's annotations: copies the Deployment's, raises the revision to `revision` and, on a rollback, appends the
 * previous revision to the history. Returns `before` itself if nothing changes.
 */
export function newReplicaSetAnnotations(deployment: Deployment, before: Annotations, revision: number): Annotations {
  const own = deployment.metadata.annotations;
  let next = before;
  for (const name in own) if (!UNCOPIED_ANNOTATIONS.has(name) && before[name] !== own[name]) next = { ...next, [name]: own[name] ?? '' };
  const oldText = before[REVISION];
  const old = oldText === undefined || oldText === '' ? 0 : parseInteger(oldText);
  if (old === undefined || old >= revision) return next;
  next = { ...next, [REVISION]: String(revision) };
  if (oldText === undefined) return next;
  const history = extendHistory(before[REVISION_HISTORY] ?? '', oldText);
  return history === undefined ? next : { ...next, [REVISION_HISTORY]: history };
}

/** Drops the oldest revisions when the list becomes too long; undefined if even the new one does not fit. */
function extendHistory(history: string, revision: string): string | undefined {
  if (history === '') return revision;
  const revisions = history.split(',');
  let length = history.length + revision.length + 1;
  while (length > MAX_HISTORY_LENGTH && revisions.length > 0) length -= (revisions.shift() as string).length + 1;
  return length <= MAX_HISTORY_LENGTH ? [...revisions, revision].join(',') : undefined;
}

/** Returns the Deployment's annotations after a rollback: keeps those in UNCOPIED_ANNOTATIONS and takes the rest from the ReplicaSet. */
export function annotationsFrom(deployment: Deployment, replicaSet: ReplicaSet): Annotations {
  const kept = Object.entries(deployment.metadata.annotations ?? {}).filter(([name]) => UNCOPIED_ANNOTATIONS.has(name));
  const taken = Object.entries(replicaSet.metadata.annotations ?? {}).filter(([name]) => !UNCOPIED_ANNOTATIONS.has(name));
  return Object.fromEntries([...kept, ...taken]);
}
