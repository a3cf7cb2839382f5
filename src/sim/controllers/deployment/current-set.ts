// The revision step: the Deployment's template has a ReplicaSet, and both carry the highest revision number.
// At most one request creates or updates the ReplicaSet, and the Deployment is then updated from the result.
import { findCondition } from '../../api/conditions.ts';
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { computeHash } from '../../api/hash.ts';
import { controllerOf, keyOf } from '../../api/meta.ts';
import { sameLabels } from '../../api/selectors.ts';
import { answerKind, errorText, isNamespaceTerminating } from '../api-errors.ts';
import type { WriteResult } from '../controller.ts';
import { controllerRef } from '../owners.ts';
import { SyncError, toSyncError } from '../steps.ts';
import { newReplicaSetAnnotations, sizeAnnotations } from './annotations.ts';
import { allowedSizeOf, boundsOf } from './bounds.ts';
import { PROGRESSING, REASON } from './conditions.ts';
import { applyEdit, attemptEdit } from './edits.ts';
import { REVISION, latestRevisions } from './history.ts';
import type { RevisionSets } from './history.ts';
import { TEMPLATE_HASH, sameTemplate } from './templates.ts';
import { totalsOf } from './totals.ts';
import { setProgressing, report, statusWrite } from './sync-state.ts';
import type { Sync } from './sync-state.ts';

const MAX_NAME_CHARS = 253;

interface RevisionResult {
  readonly current?: ReplicaSet;
  /** The revision that the Deployment takes. */
  readonly revision?: string;
  /** The next Progressing condition. A False one is also reported as a warning. */
  readonly progress?: readonly [status: 'True' | 'False', reason: string, message: string];
  /** A name that another ReplicaSet has taken. A higher collision count gives the next sync another hash. */
  readonly takenName?: string;
  readonly error?: SyncError;
}

const nextRevision = (old: readonly ReplicaSet[]): number => (latestRevisions(old)[0] ?? 0) + 1;

function replicaSetFor(deployment: Deployment, old: readonly ReplicaSet[]): ReplicaSet {
  const { name = '', namespace } = deployment.metadata;
  const { template = {}, selector, minReadySeconds } = deployment.spec ?? {};
  const hash = computeHash(template, deployment.status?.collisionCount);
  const labels = { ...template.metadata?.labels, [TEMPLATE_HASH]: hash };
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${name.slice(0, MAX_NAME_CHARS - hash.length - 1)}-${hash}`,
      namespace,
      ownerReferences: [controllerRef(deployment)],
      labels,
      annotations: { ...newReplicaSetAnnotations(deployment, {}, nextRevision(old)), ...sizeAnnotations(deployment) },
    },
    spec: {
      replicas: allowedSizeOf(boundsOf(deployment), totalsOf(old).size, 0),
      ...(minReadySeconds ? { minReadySeconds } : {}),
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, [TEMPLATE_HASH]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
}

interface Creation {
  readonly sync: Sync;
  readonly answer: WriteResult;
  readonly name: string;
  readonly key: string;
  readonly revision: string | undefined;
}

const creationFailed = ({ answer, name }: Creation): RevisionResult => ({
  error: toSyncError(answer),
  progress: isNamespaceTerminating(answer)
    ? undefined
    : ['False', REASON.replicaSetCreateError, `Failed to create new replica set "${name}": ${errorText(answer)}`],
});

const AFTER_CREATION: Readonly<Record<ReturnType<typeof answerKind>, (creation: Creation) => RevisionResult>> = {
  success: ({ answer, name, revision }) => ({
    current: answer.body as ReplicaSet,
    revision,
    progress: ['True', REASON.newReplicaSetCreated, `Created new replica set "${name}"`],
  }),
  alreadyExists({ sync, answer, name, key, revision }) {
    const { metadata, spec } = sync.deployment;
    const current = sync.steps.remember(() => sync.cached(key));
    if (!current) return { error: new SyncError(`replicaset.apps "${name}" not found`) };
    const isOurs = controllerOf(current)?.uid === metadata.uid && sameTemplate(current.spec?.template, spec?.template);
    return isOurs ? { current, revision } : { takenName: name, error: toSyncError(answer) };
  },
  notFound: creationFailed,
  failure: creationFailed,
};

function create(sync: Sync): RevisionResult {
  const replicaSet = replicaSetFor(sync.deployment, sync.sets.old);
  const { name = '', annotations } = replicaSet.metadata;
  const answer = attemptEdit(sync, { type: 'create', replicaSet });
  return AFTER_CREATION[answerKind(answer)]({ sync, answer, name, key: keyOf(replicaSet), revision: annotations?.[REVISION] });
}

/** Copies the Deployment's annotations and minReadySeconds to its current ReplicaSet, and gives that the highest revision number. */
function updateCurrent(sync: Sync, current: ReplicaSet): RevisionResult {
  const { deployment, sets } = sync;
  const own = current.metadata.annotations;
  const annotations = newReplicaSetAnnotations(deployment, own ?? {}, nextRevision(sets.old));
  const wantedMinReadySeconds = deployment.spec?.minReadySeconds ?? 0;
  if (sameLabels(own ?? annotations, annotations) && (current.spec?.minReadySeconds ?? 0) === wantedMinReadySeconds) {
    const lacksCondition = !findCondition(deployment.status?.conditions, PROGRESSING);
    const progress = lacksCondition
      ? (['True', REASON.foundNewReplicaSet, `Found new replica set "${current.metadata.name}"`] as const)
      : undefined;
    return { current, revision: annotations[REVISION], progress };
  }
  const { minReadySeconds: _, ...rest } = current.spec ?? { selector: {} };
  const spec = wantedMinReadySeconds === 0 ? rest : { ...rest, minReadySeconds: wantedMinReadySeconds };
  return { current: applyEdit(sync, { type: 'update', replicaSet: { ...current, metadata: { ...current.metadata, annotations }, spec } }) };
}

export function syncRevision(sync: Sync, mayCreate: boolean): RevisionSets {
  const { deployment, sets, steps } = sync;
  const { metadata, status } = deployment;
  let result: RevisionResult = {};
  if (sets.current) result = updateCurrent(sync, sets.current);
  else if (mayCreate) result = create(sync);
  const { current, revision, progress, takenName, error } = result;
  if (revision !== undefined && revision !== metadata.annotations?.[REVISION])
    sync.deployment = { ...deployment, metadata: { ...metadata, annotations: { ...metadata.annotations, [REVISION]: revision } } };
  if (progress) setProgressing(sync, ...progress);
  if (takenName) {
    const collisionCount = (status?.collisionCount ?? 0) + 1;
    steps.action('countCollision', { name: takenName, collisionCount });
    sync.deployment = { ...deployment, status: { ...status, collisionCount } };
  }
  if (sync.deployment !== deployment) {
    const update = statusWrite(sync.deployment);
    // A failure of this write must not hide the earlier error.
    if (error) steps.attempt(update);
    else steps.write(update);
  }
  if (progress?.[0] === 'False') report(sync, 'Warning', progress[1], progress[2]);
  if (error) throw error;
  return { current, old: sets.old };
}
