// Answers an edit on the picture. The scheduler decides in a copy of its present state, because that is what "Apply this" would meet, or
// on request in a copy of its state at the attempt.
import { isBuiltInWorkload, workloadOf } from '#lib/kubernetes/workload.ts';
import type { EditProblem, EditedAttemptAnswer, EditedAttemptQuery, SchedulingChoicesAnswer } from '#protocol/index.ts';
import { EXAMPLE_ATTEMPT } from '#protocol/scheduling.ts';
import type { Deployment, Node, Pod, PriorityClass } from '#sim/api/generated/types.ts';
import { controllerOf, keyOf } from '#sim/api/meta.ts';
import type { ClusterState } from '#sim/cluster.ts';
import type { MessageId } from '#sim/kernel/actor.ts';
import type { PodInfo } from '#sim/scheduler/pod-info.ts';
import type { SchedulerState } from '#sim/scheduler/state.ts';
import { NO_EDITS, replayDecision } from '#sim/scheduler/what-if.ts';
import type { Session } from '#sim/session.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { MachineSpec } from '#sim/wire/machine.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { describeAttempt, momentOf, presentState } from './attempts.ts';
import { configurationOf } from './configuration.ts';
import { readObject } from './edited-object.ts';
import { exampleCluster } from './lazy-example.ts';
import { nodeWith, settingsOf } from './machine-node.ts';

interface Basis {
  /** Undefined while the scheduler does not run. */
  readonly state: SchedulerState | undefined;
  readonly machines: ReadonlyMap<string, MachineSpec>;
}

/** Returns what the edits start from. */
function basisOf(session: Session, messageId: MessageId, isAtAttempt: boolean): Basis {
  const state = isAtAttempt ? momentOf(session, messageId)?.state : presentState(session, messageId);
  if (messageId === EXAMPLE_ATTEMPT)
    return { state, machines: new Map(exampleCluster.get().EXAMPLE_MACHINES.map((machine) => [machine.name, machine])) };

  const { machines } = session.kernel.stateOf(CLUSTER) as ClusterState;
  return { state, machines: new Map(Array.from(machines, ([name, { spec }]) => [name, spec])) };
}

const placedPods = ({ cache }: SchedulerState): readonly PodInfo[] => [...cache.order()].flatMap((slot) => cache.at(slot).pods);

/** A controller sets these, and they differ from pod to pod or from revision to revision. */
const GENERATED_LABEL = /hash$|kubernetes\.io\/|controller-uid$|-generation$/;

export function choicesAnswer(session: Session, messageId: MessageId, isAtAttempt = false): SchedulingChoicesAnswer {
  const { state, machines } = basisOf(session, messageId, isAtAttempt);
  const namespace = momentOf(session, messageId)?.pod.metadata.namespace;
  const infos = state ? [...state.cache.order()].map((slot) => state.cache.at(slot)) : [];

  const neighbours = (state ? placedPods(state) : []).filter(
    (each) => each.namespace === namespace && !isBuiltInWorkload(workloadOf(each.pod)),
  );
  const labels = neighbours
    .flatMap((each) => Object.entries(each.labels))
    .filter(([key]) => key.startsWith('app.') || !GENERATED_LABEL.test(key));
  const classes = new ClusterReader(session.kernel).listAll('priorityclasses') as readonly PriorityClass[];

  return {
    type: 'schedulingChoices',
    nodes: infos.flatMap((info) => (machines.has(info.name) ? settingsOf(info, machines.get(info.name) as MachineSpec) : [])),
    podLabels: [...new Set(labels.map((label) => label.join('=')))].sort(),
    priorityClasses: classes.flatMap(({ metadata: { name = '' }, value = 0 }) => (name.startsWith('system-') ? [] : { name, value })),
  };
}

/**
 * Returns the pod that takes the place of `pod`, and removes from the state the pods that would be gone by then.
 *
 * A Deployment starts a revision, whose first pod finds the old ones still running, unless its strategy is Recreate. The replacement of a
 * ReplicaSet's pod arrives while that pod terminates. Any other pod is gone before its successor is created.
 */
function replacePod(session: Session, state: SchedulerState, pod: Pod): Pod {
  const { namespace = '', labels } = pod.metadata;
  const kind = controllerOf(pod)?.kind;
  const hash = kind === 'ReplicaSet' ? labels?.['pod-template-hash'] : undefined;
  state.nominator.delete(keyOf(pod));

  if (hash === undefined) {
    if (kind !== 'ReplicaSet' && kind !== 'ReplicationController') state.cache.removePod(keyOf(pod));
    return { ...pod, status: {} };
  }

  const workload = workloadOf(pod);
  const deployment = new ClusterReader(session.kernel).get(`/registry/deployments/${workload}`) as Deployment | undefined;
  if (deployment?.spec?.strategy?.type === 'Recreate')
    for (const old of placedPods(state)) if (workloadOf(old.pod) === workload) state.cache.removePod(old.key);

  // The hash is also in the owner's name, and in the selectors that `matchLabelKeys` has extended.
  const revised = JSON.parse(JSON.stringify(pod).replaceAll(hash, 'new')) as Pod;
  return { ...revised, metadata: { ...revised.metadata, name: `${workload.slice(namespace.length + 1)}-new` }, status: {} };
}

function editNodes({ cache }: SchedulerState, machines: Basis['machines'], query: EditedAttemptQuery, problems: EditProblem[]): void {
  for (const { name, text } of query.nodeTexts) {
    const node = readObject('node', text, cache.node(name)?.node, name, problems) as Node | undefined;
    if (node) cache.setNode(node);
  }

  for (const settings of query.nodes) {
    const { cpu, memory } = machines.get(settings.name) ?? {};
    const running = cpu === settings.machine.cpu && memory === settings.machine.memory ? cache.node(settings.name)?.node : undefined;
    const node = nodeWith(settings, running);
    if (readObject('node', JSON.stringify({ ...node, status: {} }), undefined, settings.name, problems)) cache.setNode(node);
  }
}

export function editedAttemptAnswer(session: Session, query: EditedAttemptQuery): EditedAttemptAnswer {
  const problems: EditProblem[] = [];
  const refusal: EditedAttemptAnswer = { type: 'editedAttempt', found: undefined, problems };
  const moment = momentOf(session, query.messageId);
  if (!moment) return refusal;

  const basis = basisOf(session, query.messageId, query.isAtAttempt);
  const state = (basis.state ?? moment.state).clone();
  editNodes(state, basis.machines, query, problems);

  const configuration = query.configuration === undefined ? undefined : configurationOf(query.configuration, problems);
  if (configuration) state.reconfigure(configuration);

  const name = moment.pod.metadata.name ?? '';
  const edited = readObject('pod', query.pod, moment.pod, name, problems) as Pod | undefined;
  if (!edited || problems.length > 0) return refusal;

  const pod = query.isRecreated ? replacePod(session, state, edited) : edited;
  const changed = { ...moment, state, pod, usage: undefined };
  const decided = replayDecision(changed, { ...NO_EDITS, weights: query.weights, disabled: query.disabled });
  if ('outcome' in decided) return { type: 'editedAttempt', found: describeAttempt(changed, decided), problems };
  return { ...refusal, problems: [{ where: 'pod', name, ...decided, line: 0 }] };
}
