import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { DEPLOYMENTS } from '../../api/resources.ts';
import { updateRequest } from '../../client/requests.ts';
import type { Write, WriteResult } from '../controller.ts';
import type { Steps } from '../steps.ts';
import { PROGRESSING, mergeConditions, hasProgressDeadline, conditionUpdate } from './conditions.ts';
import type { RevisionSets } from './history.ts';

/** The snapshot that a sync reads when it starts. */
export interface SyncInput {
  readonly key: string;
  readonly deployment: Deployment;
  /** ReplicaSets in the namespace that are owned by the Deployment or orphaned. */
  readonly candidates: readonly ReplicaSet[];
  /** uids of ReplicaSets with pods that have not finished; only filled for the Recreate strategy. */
  readonly withPods: readonly string[];
  readonly unixUs: number;
}

export const allOf = ({ old, current }: RevisionSets): readonly ReplicaSet[] => (current ? [...old, current] : old);

/** A sync in progress. The Deployment is a working copy; as in the real controller, status writes do not refresh its resourceVersion. */
export interface Sync {
  readonly input: SyncInput;
  readonly steps: Steps;
  deployment: Deployment;
  /** The Deployment's ReplicaSets as they were cached when the sync began. */
  readonly sets: RevisionSets;
  /** Looks up a ReplicaSet in the current cache. */
  cached(key: string): ReplicaSet | undefined;
}

export function statusWrite(deployment: Deployment): Write {
  return { purpose: 'updateStatus', spec: updateRequest(DEPLOYMENTS, deployment, 'status') };
}

/** Writes the working copy's status, which also saves its annotations. A later write in the same sync will conflict. */
export function writeStatus(sync: Sync): WriteResult {
  return sync.steps.write(statusWrite(sync.deployment));
}

export function report({ steps, deployment }: Sync, type: 'Normal' | 'Warning', reason: string, message: string): void {
  steps.event({ about: deployment, type, reason, message });
}

/** Sets Progressing on the working copy. Returns false if the Deployment has no deadline, and so no such condition. */
export function setProgressing(sync: Sync, status: 'True' | 'False' | 'Unknown', reason: string, message: string): boolean {
  const { deployment, input } = sync;
  if (!hasProgressDeadline(deployment)) return false;
  const conditions = mergeConditions(deployment, [conditionUpdate(PROGRESSING, status, reason, message, input.unixUs)]);
  sync.deployment = { ...deployment, status: { ...deployment.status, conditions } };
  return true;
}
