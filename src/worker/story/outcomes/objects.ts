// Compares the objects that an action asked for with the cluster at rest.
import type { CaptionCode } from '#protocol/index.ts';
import { jsonEqual } from '#sim/api/json-equal.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { claimsOfPod } from '#sim/api/volumes.ts';
import type { EtcdWatchEvent } from '#sim/wire/etcd.ts';
import { ofType } from '../milestone.ts';
import { about, done, listOf, stuckOn } from '../outcome.ts';
import type { Outcome } from '../outcome.ts';
import { activePods, changedLabels, hasChanged, nameOf, named, namespaceOf, workloadsOf } from './ending.ts';
import type { Ending, Subject } from './ending.ts';
import { affectedWorkloads, combine, statesOf } from './workload-state.ts';
import { builtInKindOf } from '../../reading/picture-kinds.ts';
import { entryOf } from './kinds.ts';
import { podRemoval, removalCause } from './pods.ts';
import { failureOutcome, findingOutcome } from './finding-outcome.ts';

interface Change extends Subject {
  /** The action deleted the object, and `stored` is what etcd now holds under its name. */
  readonly isRemoval: boolean;
  readonly stored: ApiObject | undefined;
}

const byRank = (a: Subject, b: Subject): number => entryOf(a.object).rank - entryOf(b.object).rank;

/** Lists the objects that the user's client wrote, most important first. Several writes to one object count as one change. */
export function changesOf({ cluster, milestones }: Pick<Ending, 'cluster' | 'milestones'>): readonly Change[] {
  const changes = new Map<string, Change>();
  for (const { entry, name, verb } of ofType(milestones, 'store')) {
    const event = (entry.body as EtcdWatchEvent).events.find(({ kv }) => kv.key.endsWith(`/${name}`));
    const written = event && (event.type === 'DELETE' ? event.previous : event.kv)?.value;
    if (!event || !written) continue;
    const stored = cluster.get(event.kv.key);
    const isSame = stored?.metadata.uid === written.metadata.uid;
    const before = changes.has(event.kv.key) ? changes.get(event.kv.key)?.before : event.previous?.value;
    const isRemoval = verb === 'delete' || verb === 'terminate';
    changes.set(event.kv.key, { object: stored && isSame ? stored : written, before, written, stored, isRemoval });
  }
  return [...changes.values()].toSorted(byRank);
}

/** Lists the objects that kubectl looked up and did not change, most important first. */
export function lookedUp({ cluster, scan }: Ending, changes: readonly Subject[] = []): readonly Subject[] {
  const changed = new Set(changes.map(({ object }) => object));
  const objects = scan.lookups.flatMap((key) => cluster.get(key) ?? []).filter((object) => !changed.has(object));
  return objects.map((object) => ({ object, before: object, written: object })).toSorted(byRank);
}

/** Explains why a deleted object is still there. */
function lingering(ending: Ending, object: ApiObject): Outcome {
  const failure = failureOutcome(ending, object);
  if (!failure?.finding) return done('settled');

  const users = builtInKindOf(object) === 'PersistentVolumeClaim' ? activePods(ending.cluster, namespaceOf(object)) : [];
  const holders = users.filter((pod) => claimsOfPod(pod).some(({ name }) => name === nameOf(object)));
  return holders.length > 0 ? about(stuckOn(failure.finding, 'storage_inUse', named(object)), workloadsOf(holders)) : failure;
}

/** Whether two versions differ only in their metadata. */
function isSameContent({ metadata: _a, ...a }: ApiObject, { metadata: _b, ...b }: ApiObject): boolean {
  return jsonEqual(a, b);
}

export const meaningOf = (subject: Subject, ending: Ending): Outcome => entryOf(subject.object).stored(subject, ending);

/** The labels of these kinds are read by Kubernetes itself, so their entries explain them. */
const LABELLED_KINDS = ['Pod', 'Node', 'Namespace', 'EndpointSlice'];

function outcomeOfChange(change: Change, ending: Ending): Outcome {
  const { object, before, written, stored, isRemoval } = change;
  if (stored === object && object.metadata.deletionTimestamp) return lingering(ending, object);
  if (stored !== object && !isRemoval)
    return stored
      ? meaningOf({ ...change, object: stored }, ending)
      : done('object_removedAgain', { ...named(object), ...removalCause(ending, object) });
  if (stored && isRemoval) {
    const state = meaningOf({ object: stored, before: undefined, written: stored }, ending);
    return state.isProblem ? state : done('object_recreated', named(object));
  }
  if (isRemoval) return entryOf(object).removed(change, ending);
  const meaning = meaningOf(change, ending);
  if (meaning.isProblem || !before || !isSameContent(before, written)) return meaning;
  const labels = changedLabels(change);
  // A write that changes nothing may still change which manager owns a field.
  const notes = ({ metadata }: ApiObject): unknown => [metadata.annotations, metadata.finalizers, metadata.ownerReferences];
  if (labels.length === 0) return done(hasChanged(change, notes) ? 'label_annotated' : 'command_alreadySo', named(object));
  return LABELLED_KINDS.includes(object.kind) ? meaning : done('label_only', { ...named(object), labels: listOf(labels) });
}

/** Finds a workload whose obstacle the action has removed, but that has yet to try again. */
function awaitedRetry(ending: Ending): Outcome | undefined {
  const waiting = ending.diagnosis.all().find(({ symptom }) => symptom?.code === 'retryPending' || symptom?.code === 'imageJustPushed');
  return waiting && findingOutcome(ending, waiting);
}

function outcomesOfChanges(changes: readonly Change[], ending: Ending): readonly Outcome[] {
  const isGonePod = ({ object, stored, isRemoval }: Change): boolean => isRemoval && builtInKindOf(object) === 'Pod' && stored !== object;
  const pods = changes.filter(isGonePod);
  return changes.flatMap((change) =>
    !isGonePod(change) ? outcomeOfChange(change, ending) : change === pods[0] ? podRemoval(pods, ending) : [],
  );
}

/** States what the changes mean for their own objects, whatever else is wrong in the cluster. */
export const ownOutcome = (ending: Ending, changes: readonly Change[]): Outcome | undefined => combine(outcomesOfChanges(changes, ending));

/** Names the pods that a deletion or a change of labels has let start, or has taken off a node. */
function resultForOthers({ caption: { code, params } }: Outcome, changes: readonly Change[], ending: Ending): Outcome | undefined {
  const statesAfter = (type: 'ready' | 'delete'): readonly Outcome[] => {
    const workloads = ofType(ending.milestones, type).map(({ workload }) => workload);
    return statesOf(ending, workloads);
  };

  const started = statesAfter('ready').find(({ caption }) => caption.code === 'doneRunning')?.caption.workloads;
  if (started && code === 'pod_goneForGood')
    return done('pod_madeRoom', { pods: listOf(changes.map(({ object }) => nameOf(object))) }, started);
  if (started && code === 'node_labelled') return done('node_labelledAndUsed', params, started);
  if (started && code === 'label_only') return done(code, { ...params, variant: 'used' }, started);

  // Only the DaemonSet controller deletes a pod because of its node's labels.
  const [reduced] = code === 'node_labelled' ? statesAfter('delete') : [];
  return reduced && done(code, { ...params, variant: 'daemon' }, reduced.caption.workloads);
}

/** These outcomes say that the action's own objects have reached their goal, which matters more than another workload's next attempt. */
const REACHES_GOAL: ReadonlySet<CaptionCode> = new Set([
  'doneRunning',
  'doneUpdated',
  'doneReplaced',
  'doneCompleted',
  'doneCron',
  'doneDeleted',
  'doneService',
  'doneClaim',
  'doneCustom',
]);

/** These outcomes say only that something is gone, so a count can stand for several of them. */
const PLAIN_REMOVALS: ReadonlySet<CaptionCode> = new Set([
  'doneDeleted',
  'workload_deleted',
  'autoscaler_deleted',
  'service_deleted',
  'config_deleted',
  'namespace_deleted',
  'access_revoked',
  'access_accountDeleted',
  'policy_openIngress',
  'policy_openEgress',
]);

/**
 * States the first problem among the changed objects, the unchanged ones of the same file, and the workloads that the change affected.
 * Without a problem, it states what the most important change means.
 */
export function objectsOutcome(ending: Ending, changes: readonly Change[], unchanged: readonly Subject[]): Outcome {
  const own = outcomesOfChanges(changes, ending);
  const lead = combine(own) as Outcome;
  if (lead.isProblem || lead.caption.code === 'pod_preempted') return lead;
  const others = affectedWorkloads(ending).filter((name) => !lead.caption.workloads.includes(name));
  const affected = statesOf(ending, lead.caption.code === 'doneRunning' ? others : affectedWorkloads(ending));
  const effects = [...unchanged.map((subject) => meaningOf(subject, ending)), ...affected];
  const problems = effects.filter(({ isProblem }) => isProblem);
  const problem = combine(problems) ?? (REACHES_GOAL.has(lead.caption.code) ? undefined : awaitedRetry(ending));
  if (problem) return problem;
  if (lead.caption.code === 'doneRunning') return combine([lead, ...affected]) as Outcome;
  const result = resultForOthers(lead, changes, ending);
  if (result) return result;
  const isBulkRemoval = changes.length > 1 && changes.every(({ isRemoval, stored }) => isRemoval && !stored);
  const isPlain = own.every(({ caption }) => PLAIN_REMOVALS.has(caption.code));
  return isBulkRemoval && isPlain ? done('doneDeleted', { ...named((changes[0] as Change).object), count: changes.length }) : lead;
}
