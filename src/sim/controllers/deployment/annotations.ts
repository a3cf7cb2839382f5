// A Deployment's annotations are copied to its new ReplicaSet, and back in a rollback. Those in `PRIVATE` are never copied.
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { boundsOf } from './bounds.ts';
import { REVISION, readRevision } from './history.ts';

type Annotations = Readonly<Record<string, string>>;

export const ROLLBACK_TO = 'deprecated.deployment.rollback.to';
const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas';
const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas';
const MAX_INT32 = 2 ** 31 - 1;
const HISTORY = 'deployment.kubernetes.io/revision-history';
const MAX_HISTORY_CHARS = 2000;
const PRIVATE = new Set([
  REVISION,
  HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
  ROLLBACK_TO,
  'kubectl.kubernetes.io/last-applied-configuration',
]);

export function pickAnnotations(which: 'private' | 'shared', annotations: Annotations = {}): Annotations {
  const isPicked = (key: string): boolean => (which === 'private' ? PRIVATE.has(key) : !PRIVATE.has(key));
  return Object.fromEntries(Object.entries(annotations).filter(([key]) => isPicked(key)));
}

/** The annotations that the new ReplicaSet should have, given its own. Its revision never goes down. */
export function newReplicaSetAnnotations(deployment: Deployment, own: Annotations, revision: number): Annotations {
  const { [REVISION]: before, [HISTORY]: history } = own;
  const isBehind = readRevision(before || '0') < revision;
  return {
    ...own,
    ...pickAnnotations('shared', deployment.metadata.annotations),
    ...(isBehind && { [REVISION]: String(revision) }),
    ...(isBehind && before !== undefined && { [HISTORY]: newestEntries(history ? `${history},${before}` : before) }),
  };
}

function newestEntries(list: string): string {
  if (list.length <= MAX_HISTORY_CHARS) return list;
  const lastDroppedComma = list.indexOf(',', list.length - MAX_HISTORY_CHARS - 1);
  return list.slice(lastDroppedComma + 1);
}

/** Records the size of the Deployment on a ReplicaSet, so that a later sync can tell that the Deployment was scaled, and by how much. */
export function sizeAnnotations(deployment: Deployment): Annotations {
  const { desired, maxPods } = boundsOf(deployment);
  return { [DESIRED_REPLICAS]: String(desired), [MAX_REPLICAS]: String(maxPods) };
}

/** Reads back what `sizeAnnotations` recorded. A count that is missing or malformed is undefined. */
export function recordedBounds({ metadata }: ReplicaSet): { readonly desired?: number; readonly maxPods?: number } {
  const count = (text = ''): number | undefined => (/^\d+$/.test(text) && Number(text) <= MAX_INT32 ? Number(text) : undefined);
  return { desired: count(metadata.annotations?.[DESIRED_REPLICAS]), maxPods: count(metadata.annotations?.[MAX_REPLICAS]) };
}
