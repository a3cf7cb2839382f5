// The input and working state of a Job sync.
import type { Job, Pod } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { Steps } from '../steps.ts';
import type { BackoffRecord } from './backoff.ts';
import type { Intervals } from './indexes.ts';
import type { JobPods } from './pod-control.ts';
import { failuresOf, ignoredFailuresOf } from './pods.ts';
import type { StatusDraft, FinishCondition } from './status.ts';
import type { SyncHost } from './sync-host.ts';

export interface SyncInput {
  readonly key: string;
  readonly job: Job;
  /** The Job's pods and the orphans in its namespace. */
  readonly pods: readonly Pod[];
  /** Whether expectations are satisfied: the cache has seen all pod creations and deletions. */
  readonly satisfied: boolean;
  /** UIDs of pods whose tracking finalizer was removed but still shows in the cache. */
  readonly released: ReadonlySet<string>;
  readonly backoff: BackoffRecord;
  readonly unixUs: number;
}

/** The working state of a sync. */
export interface JobContext {
  readonly input: SyncInput;
  readonly job: Job;
  readonly draft: StatusDraft;
  readonly steps: Steps;
  readonly host: SyncHost;
  readonly podControl: JobPods;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly indexed: boolean;
  readonly backoff: BackoffRecord;
  /** Includes finished pods that are not yet counted in the status. */
  succeeded: number;
  failed: number;
  /** Succeeded indexes: those in the status (`earlierIndexes`), and those plus the newly succeeded (`succeededIndexes`). */
  readonly earlierIndexes: Intervals;
  succeededIndexes: Intervals;
  /** Undefined without backoffLimitPerIndex. */
  readonly failedIndexes: Intervals | undefined;
  /** Failed pods that are kept until their index has a replacement, which inherits their failure count. */
  readonly keptByIndex: ReadonlyMap<number, Pod>;
  ready: number;
  terminating: number;
  finish: FinishCondition | undefined;
  requeueAfterUs: number | undefined;
}

export function uidOf(object: ApiObject): string {
  return object.metadata.uid ?? '';
}

/** Returns the number of earlier failures of the pod's index, including ignored ones. */
export function allFailuresOf(pod: Pod): number {
  return failuresOf(pod) + ignoredFailuresOf(pod);
}

export function isSuspended(job: Job): boolean {
  return job.spec?.suspend === true;
}

export function requeueAfter(context: JobContext, delayUs: number): void {
  context.requeueAfterUs = Math.min(context.requeueAfterUs ?? Infinity, delayUs);
}
