import type { DaemonSet, Node, Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import { CONTROLLER_REVISIONS } from '../../api/resources.ts';
import type { Change } from '../../client/informer.ts';
import { ConsistencyStore } from '../consistency.ts';
import type { Controller, Enqueue, Round, Scope } from '../controller.ts';
import { Expectations } from '../expectations.ts';
import { ownedIndexValue } from '../owners.ts';
import { beginSteps, continueSteps, runSteps } from '../steps.ts';
import type { Journal } from '../steps.ts';
import { FailedPods } from './backoff.ts';
import { explainDaemonSet, syncDaemonSet } from './sync.ts';
import type { SyncHost, SyncInput } from './context.ts';
import { onNode, onPod, onRevision } from './handlers.ts';

interface State {
  readonly expectations: Expectations;
  readonly consistency: ConsistencyStore;
  readonly failedPods: FailedPods;
}

const REVISIONS = CONTROLLER_REVISIONS.resource;
/** A sync evaluates each node three times: for missing pods, for the update and for the status. */
const US_PER_NODE = 20;

/** Runs one pod on every eligible node (models pkg/controller/daemon). */
export const daemonSetController: Controller<State, Journal<SyncInput>> = {
  name: 'daemonset-controller',
  serviceAccount: 'daemon-set-controller',
  watches: ['daemonsets', 'pods', 'nodes', REVISIONS],
  workers: 2,
  workersOption: 'concurrent-daemonset-syncs',
  init: () => ({ expectations: new Expectations(), consistency: new ConsistencyStore(), failedPods: new FailedPods() }),
  clone: (state) => ({
    expectations: state.expectations.clone(),
    consistency: state.consistency.clone(),
    failedPods: state.failedPods.clone(),
  }),
  onChange(change, state, scope, enqueue) {
    switch (change.informer) {
      case 'daemonsets':
        return onDaemonSet(change, state, enqueue);
      case 'pods':
        return onPod(change, state.expectations, scope, enqueue);
      case 'nodes':
        return onNode(change, scope, enqueue);
      case REVISIONS:
        return onRevision(change, scope, enqueue);
    }
  },
  effortUs: (_key, _state, scope) => scope.informer('nodes').objects.size * US_PER_NODE,
  reconcile(key, state, scope) {
    const stale = state.consistency.staleness(key, (name) => scope.informer(name));
    if (stale !== undefined) return { error: stale };
    const set = scope.informer('daemonsets').get(key) as DaemonSet | undefined;
    if (set) return run(beginSteps(read(key, set, scope)), state, scope);
    state.expectations.forget(key);
    state.consistency.clear(key);
    return {};
  },
  proceed: (_key, journal, results, state, scope) => run(continueSteps(journal, results), state, scope),
};

function read(key: string, set: DaemonSet, scope: Scope): SyncInput {
  const revisions = scope.informer(REVISIONS);
  const owned = [...revisions.byIndex('controller', ownedIndexValue(set))];
  const candidates: readonly ApiObject[] = [...owned, ...revisions.byIndex('controller', set.metadata.namespace ?? '')];
  return {
    key,
    set,
    nodes: [...scope.informer('nodes').objects.values()] as Node[],
    revisions: candidates as unknown as SyncInput['revisions'],
    unixUs: scope.unixUs,
  };
}

function run(journal: Journal<SyncInput>, state: State, scope: Scope): Round<Journal<SyncInput>> {
  const { key, set } = journal.input;
  const { uid = '', namespace = '' } = set.metadata;
  const host: SyncHost = {
    pods: () =>
      [
        ...scope.informer('pods').byIndex('controller', ownedIndexValue(set)),
        ...scope.informer('pods').byIndex('controller', namespace),
      ] as Pod[],
    expect: (creations, deletions) => state.expectations.expect(key, creations, deletions, scope.nowUs),
    notCreated: (count) => state.expectations.creationObserved(key, count),
    notDeleted: (pod) => state.expectations.deletionObserved(key, pod),
    satisfied: () => state.expectations.satisfied(key, scope.nowUs),
    wrote: (informer, object) => state.consistency.wroteAt(key, uid, informer, object.metadata.resourceVersion),
    failedPodWaitUs: (node) => failedPodWaitUs(`${uid}/${set.status?.observedGeneration ?? 0}/${node}`, state, scope),
  };
  return runSteps(journal, (input, steps) => syncDaemonSet(input, steps, host), explainDaemonSet);
}

function failedPodWaitUs(key: string, state: State, scope: Scope): number {
  const waitUs = state.failedPods.remainingUs(key, scope.nowUs);
  if (waitUs === 0) state.failedPods.recordFailure(key, scope.nowUs);
  return waitUs;
}

function onDaemonSet({ type, object, old }: Change, state: State, enqueue: Enqueue): void {
  const key = keyOf(object);
  if (type === 'deleted' || (old && old.metadata.uid !== object.metadata.uid)) {
    state.consistency.clear(key, old?.metadata.uid);
    state.expectations.forget(key);
  }
  enqueue(key);
}
