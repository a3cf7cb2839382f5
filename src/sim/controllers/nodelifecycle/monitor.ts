// The periodic pass over all nodes. It sets Ready to Unknown on those without heartbeats, and then queues the taints and pod updates.
import type { Node } from '../../api/generated/types.ts';
import { NODES } from '../../api/resources.ts';
import { getRequest, updateRequest } from '../../client/requests.ts';
import { isSuccess } from '../api-errors.ts';
import type { EventDraft } from '../controller.ts';
import { write } from '../writes.ts';
import { reviewZones, taintQueueOf, trackZone, zoneIdOf } from './availability-zones.ts';
import type { NodeTally } from './availability-zones.ts';
import { latestHeartbeat, readyOf, withUnknownConditions } from './health.ts';
import { TASK } from './state.ts';
import type { TaskContext } from './state.ts';
import { requestTaint, withdrawRequest } from './taint-queue.ts';
import type { TaintQueue } from './taint-queue.ts';
import { hasNoExecuteTaint, wrongNoExecuteTaints } from './taints.ts';

const MAX_WRITE_ROUNDS = 5;
const EXCLUDE_DISRUPTION_LABEL = 'node.kubernetes.io/exclude-disruption';

/** A node as it was read. If its heartbeats have stopped, `updated` is the same node with its conditions set to Unknown. */
interface Observation {
  readonly read: Node;
  readonly updated: Node | undefined;
}

/** The events to record and the keys to enqueue for one part of the pass. */
interface Effects {
  readonly events: EventDraft[];
  readonly enqueue: string[];
}

const nameOf = (node: Node): string => node.metadata.name ?? '';
const normalEvent = (about: Node, reason: string, message: string): EventDraft => ({ about, type: 'Normal', reason, message });

function emitEffects(context: TaskContext, gather: (effects: Effects) => void): void {
  context.emit(() => {
    const effects: Effects = { events: [], enqueue: [] };
    gather(effects);
    return effects;
  });
}

/** Registers new nodes and forgets deleted ones, with an event for each. */
function registerNodes(nodes: readonly Node[], { events, enqueue }: Effects, { state: { registered, zones }, scope }: TaskContext): void {
  for (const node of nodes) {
    const name = nameOf(node);
    trackZone(zones, zoneIdOf(node), scope);
    if (registered.has(name)) continue;
    registered.set(name, node);
    events.push(normalEvent(node, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`));
    if (wrongNoExecuteTaints(node, 'True').length > 0) enqueue.push(`${TASK.removeNoExecute}/${name}`);
  }
  if (registered.size === nodes.length) return;
  for (const [name, node] of [...registered].filter(([each]) => !scope.informer('nodes').get(each))) {
    registered.delete(name);
    events.push(normalEvent(node, 'RemovingNode', `Node ${name} event: Removing Node ${name} from Controller`));
  }
}

/**
 * Updates the nodes without heartbeats. After a failed write a node is read and checked again. Returns the nodes in order of completion.
 */
function checkHeartbeats(nodes: readonly Node[], context: TaskContext, round = 1): readonly Observation[] {
  const { steps, state, scope } = context;
  const observations = steps.remember(() =>
    nodes.map((read): Observation => {
      const last = state.heartbeats.get(nameOf(read));
      const heartbeat = latestHeartbeat(read, last, scope);
      if (round === 1 && heartbeat !== last) state.heartbeats.set(nameOf(read), heartbeat);
      return { read, updated: withUnknownConditions(read, heartbeat, scope) };
    }),
  );
  const silent = observations.filter((each): each is Observation & { readonly updated: Node } => each.updated !== undefined);
  if (silent.length === 0) return observations;
  const answers = steps.attemptAll(silent.map(({ updated }) => write('updateStatus', updateRequest(NODES, updated, 'status'))));
  const stored = silent.filter((_, index) => answers[index] && isSuccess(answers[index]));
  steps.once(() => {
    for (const { updated } of stored) {
      const heartbeat = state.heartbeats.get(nameOf(updated));
      if (heartbeat) state.heartbeats.set(nameOf(updated), { ...heartbeat, ready: readyOf(updated) });
    }
  });
  const failed = round < MAX_WRITE_ROUNDS ? answers.filter((answer) => !isSuccess(answer)) : [];
  const rereads = steps.attemptAll(failed.map((answer) => write('getNode', getRequest(NODES, '', answer.write.spec.name))));
  const fresh = rereads.filter(isSuccess).map(({ body }) => body as Node);
  return [...observations.filter(({ updated }) => !updated), ...stored, ...checkHeartbeats(fresh, context, round + 1)];
}

/**
 * Queues an unready node for its NoExecute taint, and takes a ready one out of the queue. A taint that does not match `ready` is corrected
 * without the queue's rate limit. Returns whether the node was newly queued.
 */
function updateTaintQueue(node: Node, ready: string, queue: TaintQueue | undefined, { enqueue }: Effects, nowUs: number): boolean {
  const name = nameOf(node);
  const hasWrongTaint = wrongNoExecuteTaints(node, ready).length > 0;
  const needsTaint = ready !== 'True' && !hasWrongTaint;
  if (hasWrongTaint) enqueue.push(`${ready === 'True' ? TASK.removeNoExecute : TASK.setNoExecute}/${name}`);
  if (!queue) return false;
  if (ready === 'True' || (needsTaint && !hasNoExecuteTaint(node, ready))) withdrawRequest(queue, name);
  return needsTaint && requestTaint(queue, name, nowUs);
}

/** Queues the taint changes and pod updates that each node needs. Returns the numbers of ready and unready nodes by zone. */
function applyNodeHealth(
  observations: readonly Observation[],
  effects: Effects,
  { state, scope }: TaskContext,
): ReadonlyMap<string, NodeTally> {
  const counts = new Map<string, NodeTally>();
  const { nowUs } = scope;
  let hasQueued = false;
  for (const { read, updated } of observations) {
    const node = updated ?? read;
    const ready = readyOf(node)?.status;
    const zoneId = zoneIdOf(node);
    if (node.metadata.labels?.[EXCLUDE_DISRUPTION_LABEL] === undefined) {
      let count = counts.get(zoneId);
      if (!count) counts.set(zoneId, (count = { ready: 0, notReady: 0 }));
      count[ready === 'True' ? 'ready' : 'notReady']++;
    }
    if (ready === undefined) continue;
    const name = nameOf(node);
    const queue = state.zones.get(zoneId)?.queue;
    // A ready node only has to leave the queue, so an empty queue can be skipped.
    const canSkipQueue = ready === 'True' && queue?.requested.size === 0;
    if (queue && updateTaintQueue(node, ready, canSkipQueue ? undefined : queue, effects, nowUs)) hasQueued = true;
    const wasReady = readyOf(read)?.status === 'True';
    const hasUnmarkedPods = state.unmarked.delete(name);
    if (wasReady && updated) effects.events.push(normalEvent(node, 'NodeNotReady', `Node ${name} status is now: NodeNotReady`));
    const mustMarkPods = wasReady ? updated !== undefined : hasUnmarkedPods;
    if (mustMarkPods) effects.enqueue.push(`${TASK.markPodsOfNode}/${name}`);
  }
  if (hasQueued) effects.enqueue.push(TASK.processTaintQueues);
  return counts;
}

/** While no node at all is ready, nothing is evicted. Afterwards every node gets a new grace period. */
function applyZoneHealth(counts: ReadonlyMap<string, NodeTally>, effects: Effects, { state, scope }: TaskContext): void {
  const { outageBegan, outageEnded } = reviewZones(state.zones, counts, scope);
  if (!outageBegan && !outageEnded) return;
  for (const [name, node] of scope.informer('nodes').objects) {
    const heartbeat = state.heartbeats.get(name);
    if (outageBegan) updateTaintQueue(node as Node, 'True', taintQueueOf(state.zones, node as Node), effects, scope.nowUs);
    else if (heartbeat) state.heartbeats.set(name, { ...heartbeat, seenUs: scope.unixUs });
  }
  if (outageEnded) effects.enqueue.push(TASK.processTaintQueues);
}

export function monitor(context: TaskContext): void {
  const nodes = context.steps.remember(() => [...context.scope.informer('nodes').objects.values()] as readonly Node[]);
  emitEffects(context, (effects) => registerNodes(nodes, effects, context));
  const observations = checkHeartbeats(nodes, context);
  emitEffects(context, (effects) => applyZoneHealth(applyNodeHealth(observations, effects, context), effects, context));
}
