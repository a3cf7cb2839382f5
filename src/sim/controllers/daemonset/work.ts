// Shared by the parts of a DaemonSet's sync: its input, the controller's state, and a way to look at the pods.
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
  expect(creations: number, deletions: readonly string[]): void;
  notCreated(count: number): void;
  notDeleted(key: string): void;
  /** Whether the cache shows all expected creations and deletions. */
  satisfied(): boolean;
  wrote(informer: string, object: ApiObject): void;
  /** How long a failed pod on this node has to stay. An answer of 0 counts as one more failure. */
  failedPodWaitUs(node: string): number;
}

export interface Work extends SyncInput {
  readonly steps: Steps;
  readonly host: SyncHost;
}

export function ownership({ set }: Work): Omit<ClaimRules, 'resource'> {
  const selector = selectorOf(set.spec?.selector);
  return { owner: set, ownerResource: DAEMON_SETS, matches: ({ metadata }) => matchesSelector(selector, metadata.labels) };
}

/** Reads the cache afresh, and adopts or releases pods on the way. */
export function readOwnedPods(work: Work): readonly Pod[] {
  const { steps, host } = work;
  return claim(
    steps,
    steps.remember(() => host.pods()),
    { ...ownership(work), resource: PODS, wrote: (pod) => host.wrote('pods', pod) },
  );
}

/** Groups the pods by the node that they occupy, which a finished pod that is being deleted no longer does. */
export function readPodsByNode(work: Work): ReadonlyMap<string, readonly Pod[]> {
  const byNode = new Map<string, readonly Pod[]>();
  for (const pod of readOwnedPods(work)) {
    const node = targetNode(pod);
    if (node !== undefined && !(isTerminal(pod) && pod.metadata.deletionTimestamp !== undefined))
      byNode.set(node, [...(byNode.get(node) ?? []), pod]);
  }
  return byNode;
}
