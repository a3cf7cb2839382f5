// Compares lanes with sources that they are not made from: the components' own state at each moment, and the raw messages of the trace.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { Bracket, Interval, LaneMark, LaneState, Lanes, PodLanes } from '#protocol/lanes.ts';
import { findCondition, isPodReady } from '#sim/api/conditions.ts';
import type { EndpointSlice, Node, Pod } from '#sim/api/generated/types.ts';
import { type ClusterState, isPowered } from '#sim/cluster.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { KubeletState } from '#sim/node/kubelet/state.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import type { Session } from '#sim/session.ts';
import { CLUSTER, kubeletId, runtimeId } from '#sim/wire/actors.ts';
import type { Message } from '#sim/wire/message.ts';
import { ClusterReader } from '#worker/reading/cluster-reader.ts';
import { isActive } from '#worker/reading/lanes/records.ts';

/** A state is published a few messages after it begins, so a shorter interval has no moment at which to check it. */
const CHECKED_FROM_US = 50_000;
/** Evenly spaced probes are this close to their real times. */
const PROBE_TOLERANCE_US = 250_000;
/** A kubelet sends the request that follows from its decision within this time. */
const BRACKET_TOLERANCE_US = 20_000;

type Checks = Readonly<Partial<Record<LaneState, boolean>>>;

function nodeChecks(kernel: Kernel, name: string): Checks {
  const node = new ClusterReader(kernel).get(`/registry/minions/${name}`) as Node | undefined;
  const isReady = findCondition(node?.status?.conditions, 'Ready')?.status === 'True';
  const hasPower = isPowered(kernel.stateOf(CLUSTER) as ClusterState, name);
  return {
    nodeReady: isReady && hasPower && !node?.spec?.unschedulable,
    poweredOff: isReady && !hasPower,
    silent: isReady && hasPower && !kernel.isRunning(kubeletId(name)),
    nodeNotReady: node !== undefined && !isReady,
    cordoned: node?.spec?.unschedulable === true,
    pressure: node?.status?.conditions?.some(({ type, status }) => type.endsWith('Pressure') && status === 'True'),
  };
}

function podChecks(kernel: Kernel, { pod: { key, uid, namespace } }: PodLanes, { lengthUs, detail }: Interval): Checks {
  const cluster = new ClusterReader(kernel);
  const pod = cluster.get(`/registry/pods/${key}`) as Pod | undefined;
  const nodeName = pod?.spec?.nodeName ?? '';
  const node = cluster.get(`/registry/minions/${nodeName}`) as Node | undefined;
  const hasPower = isPowered(kernel.stateOf(CLUSTER) as ClusterState, nodeName);

  const kubelet = kernel.stateOf(kubeletId(nodeName)) as KubeletState | undefined;
  const worker = kubelet?.pods.get(uid);
  const records = [...((kernel.stateOf(runtimeId(nodeName)) as RuntimeState | undefined)?.containers.values() ?? [])];
  const running = records.filter(({ container }) => hasPower && container.podUid === uid && container.state === 'CONTAINER_RUNNING');
  const runsMain = running.some(({ container }) => pod?.spec?.containers.some(({ name }) => name === container.name));

  const endpoints = (cluster.list('endpointslices', namespace) as readonly EndpointSlice[]).flatMap((slice) => slice.endpoints ?? []);
  const isEndpoint = endpoints.some(({ targetRef, conditions }) => targetRef?.uid === uid && conditions?.ready);
  const isStopping = running.some(({ stopWaiters }) => stopWaiters.length > 0);
  const isInHook = worker?.kills.some(({ step }) => step === 'preStop') === true;
  if (pod?.metadata.uid !== uid) return { endpoint: isEndpoint, stopping: true, grace: true };

  return {
    pending: nodeName === '',
    creating: nodeName !== '' && !isPodReady(pod),
    pulling: !kubelet || worker?.start !== undefined,
    pullBackOff: !worker || worker.containers.some(({ pullBackoff }) => pullBackoff?.backoffUs === lengthUs),
    blocked: JSON.stringify(pod.status).includes(`"${detail}"`),
    init: running.some(({ container }) => container.name === detail) || !kubelet,
    starting: runsMain || !kubelet,
    notReady: !isPodReady(pod) || !runsMain,
    ready: isPodReady(pod) && hasPower && (runsMain || !kubelet),
    backOff: !worker || worker.containers.some(({ restartBackoff }) => (restartBackoff?.backoffUs ?? 0) >= (lengthUs ?? Infinity)),
    preStop: isInHook,
    stopping: isStopping,
    grace: isInHook || isStopping,
    dead: !hasPower && isPodReady(pod),
    down: !hasPower && !isPodReady(pod),
    tolerated: node?.spec?.taints?.some(({ effect }) => effect === 'NoExecute'),
    terminating: pod.metadata.deletionTimestamp !== undefined,
    endpoint: isEndpoint,
    noEndpoint: !isEndpoint,
  };
}

/** Replays the action, and checks each interval of a node or a pod at its middle. Returns to the playhead. */
export function intervalDisagreements(session: Session, { from, to, nodes, pods }: Lanes): readonly string[] {
  const { kernel } = session;
  const ofNodes = nodes.flatMap(({ name, intervals }) => intervals.map((each) => ({ name, each, checks: () => nodeChecks(kernel, name) })));
  const ofPods = pods.flatMap((lanes) =>
    [...lanes.life.intervals, ...lanes.endpoint, ...lanes.grace].map((each) => ({
      name: lanes.pod.name,
      each,
      checks: () => podChecks(kernel, lanes, each),
    })),
  );
  const samples = [...ofNodes, ...ofPods]
    .filter(({ each }) => each.toUs - Math.max(each.fromUs, from.atUs) >= CHECKED_FROM_US)
    .map((sample) => ({ ...sample, atUs: Math.floor((Math.max(sample.each.fromUs, from.atUs) + sample.each.toUs) / 2) }));

  const wrong = samples
    .sort((a, b) => a.atUs - b.atUs)
    .filter(({ each, checks, atUs }) => {
      session.seekTime(atUs);
      return checks()[each.state] !== true;
    });
  session.seekTime(to.atUs);
  return wrong.map(({ name, each }) => `${name} is not ${each.state} from ${each.fromUs - from.atUs} to ${each.toUs - from.atUs}`);
}

interface Delivery {
  readonly atUs: number;
  readonly message: Message;
}

function isShownBy({ atUs, message }: Delivery, mark: LaneMark, uid: string): boolean {
  if (message.type === 'cri-stop-container') return mark.type === 'killed' && message.reason === mark.reason && atUs >= mark.atUs;
  if (atUs !== mark.atUs) return false;
  if (message.type === 'etcd-watch-event') return mark.type === 'removed' && message.events.some(({ kv }) => kv.value.metadata.uid === uid);
  if (message.type !== 'cri-container-event' || message.container.podUid !== uid) return false;

  const { exitCode, reason } = message.container;
  if (mark.type === 'exited') return exitCode === mark.exitCode;
  return mark.type === 'outOfMemory' ? reason === 'OOMKilled' : mark.type === 'graceOver' && exitCode === 137;
}

type MessageTest = (message: Message) => boolean;

/** Returns undefined for a message that answers no probe. */
function hasProbePassed(message: Message): boolean | undefined {
  if (message.type === 'connect-response') return message.outcome === 'answered' && message.statusCode < 400;
  return message.type === 'cri-exec-sync-response' ? message.exitCode === 0 && !message.error : undefined;
}

const isFailedProbe: MessageTest = (message) => hasProbePassed(message) === false;

function probeDisagreements({ pod, containers }: PodLanes, deliveries: readonly Delivery[]): readonly string[] {
  const responses = deliveries.flatMap(({ atUs, message }) => {
    const hasPassed = hasProbePassed(message);
    return hasPassed === undefined ? [] : { atUs, hasPassed };
  });

  return containers
    .flatMap(({ probes }) => probes.flatMap(({ series }) => series))
    .flatMap(({ hasPassed, firstUs, lastUs, count }) =>
      Array.from({ length: count }, (_, index) => firstUs + (index * (lastUs - firstUs)) / Math.max(1, count - 1))
        .filter((atUs) => !responses.some((each) => each.hasPassed === hasPassed && Math.abs(each.atUs - atUs) < PROBE_TOLERANCE_US))
        .map((atUs) => `no probe of ${pod.name} ${hasPassed ? 'passed' : 'failed'} at ${atUs}`),
    );
}

/** Returns tests for the messages that may stand at the start and at the end of a bracket. */
function bracketEnds({ cause, effect }: Bracket, uid: string, lostUid: string | undefined): Record<'isCause' | 'isEffect', MessageTest> {
  const isProcess =
    (state: string): MessageTest =>
    (message) =>
      message.type === 'cri-container-event' && message.container.podUid === uid && message.container.state === state;
  const isWrite =
    (of: string | undefined, isReady: boolean | undefined): MessageTest =>
    (message) =>
      message.type === 'etcd-watch-event' &&
      message.events.some(
        ({ kv }) => kv.value.metadata.uid === of && isPodReady(kv.value as Pod) === (isReady ?? isPodReady(kv.value as Pod)),
      );
  const isStop: MessageTest = (message) => message.type === 'cri-stop-container';

  switch (cause) {
    case 'hang':
    case 'probeFailure':
      return { isCause: isFailedProbe, isEffect: effect === 'killed' ? isFailedProbe : isWrite(uid, false) };
    case 'stopSignal':
      return { isCause: isStop, isEffect: isProcess('CONTAINER_EXITED') };
    case 'exit':
      return { isCause: isProcess('CONTAINER_EXITED'), isEffect: isProcess('CONTAINER_RUNNING') };
    case 'podLoss':
      return {
        isCause: (message) =>
          message.type === 'power-off' || isWrite(lostUid, undefined)(message) || message.type === 'cri-container-event',
        isEffect: isWrite(uid, true),
      };
  }
}

/** No message marks a hang, but the failures that reveal it all follow it. */
function bracketDisagreements({ pod, brackets }: PodLanes, { from, pods }: Lanes, deliveries: readonly Delivery[]): readonly string[] {
  const lostUid = pods.find(({ replacement }) => replacement === pod.uid)?.pod.uid;
  const isAt = (timeUs: number, test: MessageTest): boolean =>
    deliveries.some(({ atUs, message }) => Math.abs(atUs - timeUs) <= BRACKET_TOLERANCE_US && test(message));

  const wrong = brackets.filter((bracket) => {
    const { cause, fromUs, toUs, failures = 0 } = bracket;
    const { isCause, isEffect } = bracketEnds(bracket, pod.uid, lostUid);
    if (fromUs > toUs || !isAt(toUs, isEffect)) return true;
    if (fromUs < from.atUs) return false;

    const failed = deliveries.filter(({ atUs, message }) => atUs >= fromUs && atUs <= toUs && isFailedProbe(message));
    return failed.length < failures || (cause !== 'hang' && !isAt(fromUs, isCause));
  });
  return wrong.map(
    ({ cause, effect, fromUs, toUs }) => `no ${cause} of ${pod.name} at ${fromUs - from.atUs} led to ${effect} at ${toUs - from.atUs}`,
  );
}

/** Checks that a message stands behind each mark, probe and bracket, and that each pod that was created or deleted has a lane. */
export function markDisagreements({ kernel: { trace } }: Session, lanes: Lanes, workloads: ReadonlySet<string>): readonly string[] {
  const { from, to, pods } = lanes;
  const deliveries = Array.from({ length: to.position - from.position }, (_, index) =>
    trace.get(trace.idAt(from.position + 1 + index)),
  ).flatMap((entry) => (entry ? { atUs: entry.deliverUs, message: entry.body as Message } : []));

  const unfounded = pods.flatMap(({ pod, life, containers }) =>
    [...life.marks, ...containers.flatMap((container) => container.life.marks)]
      .filter((mark) => !deliveries.some((delivery) => isShownBy(delivery, mark, pod.uid)))
      .map((mark) => `nothing shows that ${pod.name} was ${mark.type} at ${mark.atUs - from.atUs}`),
  );

  const missing = deliveries
    .flatMap(({ message }) => (message.type === 'etcd-watch-event' ? message.events : []))
    .filter(({ kv }) => kv.key.startsWith('/registry/pods/') && workloads.has(workloadOf(kv.value)))
    .filter(({ kv, previous }) => !previous || (kv.value.metadata.deletionTimestamp && isActive(previous.value as Pod)))
    .filter(({ kv }) => !pods.some(({ pod }) => pod.uid === kv.value.metadata.uid))
    .map(({ kv }) => `${kv.key} has no lane`);

  return [
    ...unfounded,
    ...missing,
    ...pods.flatMap((pod) => [...probeDisagreements(pod, deliveries), ...bracketDisagreements(pod, lanes, deliveries)]),
  ];
}
