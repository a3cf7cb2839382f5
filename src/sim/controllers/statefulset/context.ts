// Shared by the parts of a StatefulSet's sync: the set, the caches, and the way in which objects are saved.
import type { PersistentVolumeClaim, Pod, StatefulSet } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { isSuccess } from '../api-errors.ts';
import type { Write, WriteResult } from '../controller.ts';
import { toSyncError } from '../steps.ts';
import type { Steps, SyncError } from '../steps.ts';

/** A sync is replayed, so it must read these under `steps.remember`. */
export interface Caches {
  set(key: string): StatefulSet | undefined;
  pod(key: string): Pod | undefined;
  claim(key: string): PersistentVolumeClaim | undefined;
  /** Takes note of an object that the sync has created or updated. */
  wrote(informer: string, object: ApiObject): void;
}

export interface SyncContext {
  readonly set: StatefulSet;
  readonly steps: Steps;
  readonly caches: Caches;
}

export type Failure = SyncError | undefined;

/** The most attempts at an update that keeps failing with a conflict. */
export const MAX_ATTEMPTS = 5;

export const failureOf = (answer: WriteResult): Failure => (isSuccess(answer) ? undefined : toSyncError(answer));

export function saveAll({ steps, caches }: SyncContext, informer: string, writes: readonly Write[]): readonly WriteResult[] {
  const answers = steps.attemptAll(writes);
  for (const answer of answers) if (isSuccess(answer)) steps.once(() => caches.wrote(informer, answer.body));
  return answers;
}

export const saveOne = (context: SyncContext, informer: string, write: Write): WriteResult =>
  saveAll(context, informer, [write])[0] as WriteResult;
