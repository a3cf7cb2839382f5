// Creates and deletes a Job's pods and records the events (models RealPodControl as the job controller uses it).
import type { Job, Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { PODS } from '../../api/resources.ts';
import { createRequest, deleteRequest, patchRequest } from '../../client/requests.ts';
import { errorText, isNamespaceTerminating, isNotFound, isSuccess } from '../api-errors.ts';
import type { WriteResult } from '../controller.ts';
import { SyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { UNTRACK_PATCH } from './pod-metadata.ts';
import type { SyncHost } from './sync-host.ts';

/** The number of pods deleted, and the first error. */
interface Removal {
  readonly deleted: number;
  readonly failure: SyncError | undefined;
}

export class JobPods {
  private readonly job: Job;
  private readonly steps: Steps;
  private readonly host: SyncHost;

  constructor(job: Job, steps: Steps, host: SyncHost) {
    this.job = job;
    this.steps = steps;
    this.host = host;
  }

  /** Slow start: creates batches of 1, 2, 4 … until one fails. Returns the number of pods created. */
  create(pods: readonly Pod[]): { readonly created: number; readonly failure: SyncError | undefined } {
    this.steps.once(() => this.host.expectCreations(pods.length));
    let missing = 0;
    let failure: SyncError | undefined;
    this.steps.action('createPods', { count: pods.length });
    for (let at = 0, size = 1; at < pods.length && !failure; at += size, size *= 2) {
      const batch = pods.slice(at, at + size);
      const results = this.steps.attemptAll(
        batch.map((pod) => ({ purpose: 'createPod', spec: createRequest(PODS, pod, this.job.metadata.namespace ?? '') })),
      );
      const errors = results.filter((result) => !this.onCreated(result));
      if (!errors[0]) continue;
      failure = new SyncError(errorText(errors[0]));
      missing = errors.length + Math.max(0, pods.length - at - size);
      const unseen = missing;
      this.steps.once(() => this.host.notCreated(unseen));
    }
    return { created: pods.length - missing, failure };
  }

  /** Returns false if the create failed for a reason other than a terminating namespace. */
  private onCreated(result: WriteResult): boolean {
    if (isSuccess(result)) {
      this.host.wrote('pods', result.body);
      this.recordEvent('Normal', 'SuccessfulCreate', `Created pod: ${result.body.metadata.name}`);
      return true;
    }
    if (isNamespaceTerminating(result)) return true;
    this.recordEvent('Warning', 'FailedCreate', `Error creating: ${errorText(result)}`);
    return false;
  }

  /** Deletes the pods of a finished Job. They keep their finalizer, so they are still counted. */
  deleteCounted(pods: readonly Pod[]): Removal {
    return this.removal(pods, this.delete(pods));
  }

  /** Deletes excess pods. Their finalizer is removed first, so they are not counted as failed. */
  deleteUncounted(pods: readonly Pod[]): Removal {
    this.steps.once(() => this.host.expectDeletions(pods.map(keyOf)));
    const released = this.steps.attemptAll(
      pods.map(({ metadata: { namespace = '', name = '' } }) => ({
        purpose: 'releasePod',
        spec: patchRequest(PODS, namespace, name, 'strategic', UNTRACK_PATCH),
      })),
    );
    const going = pods.filter((_, index) => isSuccess(released[index] as WriteResult));
    const deletions = this.delete(going);
    const results = pods.map((pod, index) => {
      const at = going.indexOf(pod);
      return (at < 0 ? released[index] : deletions[at]) as WriteResult;
    });
    results.forEach((result, index) => {
      if (!isSuccess(result)) this.steps.once(() => this.host.notDeleted(keyOf(pods[index] as Pod)));
    });
    return this.removal(pods, results);
  }

  private delete(pods: readonly Pod[]): readonly WriteResult[] {
    for (const pod of pods) this.steps.action('deletePod', { pod: pod.metadata.name ?? '' });
    const results = this.steps.attemptAll(
      pods.map(({ metadata: { namespace = '', name = '' } }) => ({ purpose: 'deletePod', spec: deleteRequest(PODS, namespace, name) })),
    );
    results.forEach((result, index) => {
      if (isSuccess(result)) this.recordEvent('Normal', 'SuccessfulDelete', `Deleted pod: ${pods[index]?.metadata.name}`);
      else if (!isNotFound(result)) this.recordEvent('Warning', 'FailedDelete', `Error deleting: ${errorText(result)}`);
    });
    return results;
  }

  private removal(pods: readonly Pod[], results: readonly WriteResult[]): Removal {
    const refused = results.filter((result) => !isSuccess(result) && !isNotFound(result));
    return {
      deleted: pods.length - refused.length,
      failure: refused[0] && new SyncError(`unable to delete pods: ${errorText(refused[0])}`),
    };
  }

  private recordEvent(type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.steps.event({ about: this.job, type, reason, message });
  }
}
