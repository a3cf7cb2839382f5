// Tells whether a rollout has stayed stuck, and whether the sheet's author means it to.
import { type Cluster, type StoredObject, inReachOf, listObjects, nameOfObject } from './fit/objects.ts';
import type { Command, Sheet, Step } from './sheet.ts';

/** The most steps between a broken rollout and the sign that it was broken on purpose. */
const REACH = 8;
const SHOWS_FAULT = /ImagePullBackOff|ErrImagePull|CrashLoopBackOff|exceeded its progress deadline|timed out waiting/;

export const isRolloutStatus = (text: string): boolean => /\srollout status\s/.test(text);

/** Returns the `deployment/web` of a `rollout status`. */
export function workloadIn(text: string): string {
  const withoutOptions = text.replaceAll(/\s(?:-n|--namespace|--timeout) \S+|\s-\S+/g, '');
  return /rollout status ([^|;&#]*)/.exec(withoutOptions)?.[1]?.trim() ?? '';
}

function isIncomplete({ spec, status }: StoredObject): boolean {
  const wanted = spec?.replicas ?? 1;
  const { replicas = 0, updatedReplicas = 0, readyReplicas = 0 } = status ?? {};
  // These wait for the user, and not for a pod.
  const isHeld =
    spec?.paused === true || spec?.updateStrategy?.type === 'OnDelete' || Boolean(spec?.updateStrategy?.rollingUpdate?.partition);
  return !isHeld && (updatedReplicas < wanted || readyReplicas < wanted || replicas > wanted);
}

/** Names the Deployments and StatefulSets that lack updated and ready pods, or still have old ones. Call it when the cluster is at rest. */
export async function stuckRollouts(cluster: Cluster): Promise<readonly string[]> {
  const workloads = inReachOf('', await listObjects(cluster, 'deployments,statefulsets'));
  return workloads.filter(isIncomplete).map(nameOfObject);
}

/** Whether the sheet goes on to show the fault, or to roll back. */
export function isBrokenOnPurpose({ steps }: Sheet, { index }: Step<Command>): boolean {
  return steps
    .slice(index, index + REACH)
    .some(
      (step) => step.kind === 'command' && (SHOWS_FAULT.test(step.printed) || (step.index > index && /\srollout undo\s/.test(step.text))),
    );
}
