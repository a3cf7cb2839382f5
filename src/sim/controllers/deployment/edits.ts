// The four ways in which a Deployment changes its ReplicaSets, and the one place that sends them.
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { REPLICA_SETS } from '../../api/resources.ts';
import { createRequest, deleteRequest, updateRequest } from '../../client/requests.ts';
import { isNotFound, isSuccess } from '../api-errors.ts';
import type { Write, WriteResult } from '../controller.ts';
import { toSyncError } from '../steps.ts';
import type { Action } from '../steps.ts';
import { write } from '../writes.ts';
import { sizeAnnotations } from './annotations.ts';
import { REVISION } from './history.ts';
import { report } from './sync-state.ts';
import type { Sync } from './sync-state.ts';
import { sizeOf } from './totals.ts';

export interface Resize {
  readonly type: 'resize';
  readonly replicaSet: ReplicaSet;
  readonly size: number;
  /** The reason that the explanation shows. It has no effect on the request. */
  readonly why: 'new' | 'old' | 'unhealthy' | 'recreate' | 'scaled' | 'saturated' | 'proportion';
  /** Writes even an unchanged size if the desired-replicas or max-replicas annotation is out of date, as proportional scaling needs. */
  readonly refreshesAnnotations?: boolean;
}

/** For `create` and `update`, `replicaSet` is the object to write. An update changes its annotations and minReadySeconds. */
export type Edit = Resize | { readonly type: 'create' | 'update' | 'delete'; readonly replicaSet: ReplicaSet };

interface Request {
  readonly write: Write;
  readonly action: Action;
  readonly sizes?: { readonly from: number; readonly to: number };
}

function requestFor(deployment: Deployment, edit: Edit): Request {
  const { replicaSet } = edit;
  const { name = '', namespace = '', annotations } = replicaSet.metadata;
  const replicas = sizeOf(replicaSet);
  const revision = annotations?.[REVISION] ?? '';
  const request = (purpose: string, spec: Write['spec'], params: Action['params']): Request => ({
    write: write(purpose, spec),
    action: { code: purpose, params: { name, ...params } },
  });
  switch (edit.type) {
    case 'create':
      return {
        ...request('createReplicaSet', createRequest(REPLICA_SETS, replicaSet, namespace), { replicas, revision: Number(revision) }),
        sizes: { from: 0, to: replicas },
      };
    case 'update':
      return request('annotateReplicaSet', updateRequest(REPLICA_SETS, replicaSet), { revision });
    case 'delete':
      return request('deleteReplicaSet', deleteRequest(REPLICA_SETS, namespace, name), {
        revisionHistoryLimit: deployment.spec?.revisionHistoryLimit ?? 0,
      });
    case 'resize': {
      const metadata = { ...replicaSet.metadata, annotations: { ...annotations, ...sizeAnnotations(deployment) } };
      const resized = { ...replicaSet, metadata, spec: { ...replicaSet.spec, replicas: edit.size } };
      const sizes = { from: replicas, to: edit.size };
      return {
        write: write('scaleReplicaSet', updateRequest(REPLICA_SETS, resized)),
        action: { code: replicas === edit.size ? 'annotateReplicaSet' : 'scaleReplicaSet', params: { name, ...sizes, why: edit.why } },
        sizes,
      };
    }
  }
}

/** Sends the edit, and records an event if it scaled the ReplicaSet. Returns the answer, even if it is a failure. */
export function attemptEdit(sync: Sync, edit: Edit): WriteResult {
  const { write: request, action, sizes: { from, to } = { from: 0, to: 0 } } = requestFor(sync.deployment, edit);
  sync.steps.action(action.code, action.params);
  const answer = sync.steps.attempt(request);
  if (isSuccess(answer) && from !== to) {
    const message = `Scaled ${to > from ? 'up' : 'down'} replica set ${edit.replicaSet.metadata.name} from ${from} to ${to}`;
    report(sync, 'Normal', 'ScalingReplicaSet', message);
  }
  return answer;
}

function isAlreadyApplied(deployment: Deployment, { replicaSet, size, refreshesAnnotations }: Resize): boolean {
  const isRecorded = ([key, value]: readonly [string, string]): boolean => replicaSet.metadata.annotations?.[key] === value;
  return size === sizeOf(replicaSet) && (!refreshesAnnotations || Object.entries(sizeAnnotations(deployment)).every(isRecorded));
}

/** Sends the edit unless it would change nothing, and returns the resulting ReplicaSet. Throws SyncError. */
export function applyEdit(sync: Sync, edit: Edit): ReplicaSet {
  if (edit.type === 'resize' && isAlreadyApplied(sync.deployment, edit)) return edit.replicaSet;
  const answer = attemptEdit(sync, edit);
  if (isSuccess(answer)) return answer.body as ReplicaSet;
  if (edit.type === 'delete' && isNotFound(answer)) return edit.replicaSet;
  throw toSyncError(answer);
}

export function applyEdits(sync: Sync, edits: readonly Edit[]): void {
  for (const edit of edits) applyEdit(sync, edit);
}
