// Shared by the parts of a DaemonSet's sync: its input, access to the controller's state, and functions that read the set's pods.
import type { ControllerRevision, DaemonSet, Node, Pod } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { DAEMON_SETS, PODS } from '../../api/resources.ts';
import { matchesSelector, selectorOf } from '../../api/selectors.ts';
import { claim } from '../adoption.ts';
import type { ClaimRules } from '../adoption.ts';
import { isTerminal } from '../pods.ts';
import type { Steps } from '../steps.ts';
import { targetNode } from './daemon.ts';

export interface SyncInput {
  readonly key: string;
  readonly set: DaemonSet;
  readonly nodes: readonly Node[];
  /** The set's revisions and the orphans of its namespace. */
  readonly revisions: readonly ControllerRevision[];
  readonly unixUs: number;
}

/** A sync's access to the controller's state. */
export interface SyncHost {
  /** The set's pods and the orphans of its namespace, as cached now. */
  pods(): readonly Pod[];
  /** Sets the expectations: the number of pod creations and the keys of the pod deletions that the cache has yet to show. */
  expect(creations: number, deletions: readonly string[]): void;
  /** This and `notDeleted` cancel the expectations of requests that failed or were never sent. */
  notCreated(count: number): void;
  notDeleted(key: string): void;
  /** Whether the cache shows all expected creations and deletions. */
  satisfied(): boolean;
  wrote(informer: string, object: ApiObject): void;
  /** Returns the backoff left before a failed pod on this node may be deleted. A call that returns 0 also starts the next backoff. */
  failedPodWaitUs(node: string): number;
}

export interface SyncContext extends SyncInput {
  readonly steps: Steps;
  readonly host: SyncHost;
}

export function adoptionRules({ set }: SyncContext): Omit<ClaimRules, 'resource'> {
  const selector = selectorOf(set.spec?.selector);
  return { owner: set, ownerResource: DAEMON_SETS, matches: ({ metadata }) => matchesSelector(selector, metadata.labels) };
}

/** Reads the cache afresh, and adopts or releases pods on the way. */
export function readOwnedPods(context: SyncContext): readonly Pod[] {
  const { steps, host } = context;
  return claim(
    steps,
    steps.remember(() => host.pods()),
    { ...adoptionRules(context), resource: PODS, wrote: (pod) => host.wrote('pods', pod) },
  );
}

/** Groups the pods by the node that they occupy, which a finished pod that is being deleted no longer does. */
export function readPodsByNode(context: SyncContext): ReadonlyMap<string, readonly Pod[]> {
  const byNode = new Map<string, readonly Pod[]>();
  for (const pod of readOwnedPods(context)) {
    const node = targetNode(pod);
    if (node !== undefined && !(isTerminal(pod) && pod.metadata.deletionTimestamp !== undefined))
      byNode.set(node, [...(byNode.get(node) ?? []), pod]);
  }
  return byNode;
}
