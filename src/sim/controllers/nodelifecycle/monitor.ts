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
import type { TaskContext } from './state.ts';
import { requestTaint, withdrawRequest } from './taint-queue.ts';
import type { TaintQueue } from './taint-queue.ts';
import { hasEvictionTaint, wrongEvictionTaints } from './taints.ts';

const MAX_WRITE_ROUNDS = 5;
const EXCLUDED = 'node.kubernetes.io/exclude-disruption';

/** A node as it was read, and as it has to be written if it is silent. */
interface Observation {
  readonly read: Node;
  readonly written: Node | undefined;
}

/** The events to record and the keys to enqueue for one part of the pass. */
interface Effects {
  readonly events: EventDraft[];
  readonly enqueue: string[];
}

const nameOf = (node: Node): string => node.metadata.name ?? '';
const normal = (about: Node, reason: string, message: string): EventDraft => ({ about, type: 'Normal', reason, message });

function emitEffects(context: TaskContext, gather: (effects: Effects) => void): void {
  context.emit(() => {
    const effects: Effects = { events: [], enqueue: [] };
    gather(effects);
    return effects;
  });
}

/** Compares the cached nodes with the registered ones. */
function registerNodes(nodes: readonly Node[], { events, enqueue }: Effects, { state: { registered, zones }, scope }: TaskContext): void {
  for (const node of nodes) {
    const name = nameOf(node);
    trackZone(zones, zoneIdOf(node), scope);
    if (registered.has(name)) continue;
    registered.set(name, node);
    events.push(normal(node, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`));
    if (wrongEvictionTaints(node, 'True').length > 0) enqueue.push(`reachable/${name}`);
  }
  if (registered.size === nodes.length) return;
  for (const [name, node] of [...registered].filter(([each]) => !scope.informer('nodes').get(each))) {
    registered.delete(name);
    events.push(normal(node, 'RemovingNode', `Node ${name} event: Removing Node ${name} from Controller`));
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
      return { read, written: withUnknownConditions(read, heartbeat, scope) };
    }),
  );
  const silent = observations.filter((each): each is Observation & { readonly written: Node } => each.written !== undefined);
  if (silent.length === 0) return observations;
  const answers = steps.attemptAll(silent.map(({ written }) => write('updateStatus', updateRequest(NODES, written, 'status'))));
  const stored = silent.filter((_, index) => answers[index] && isSuccess(answers[index]));
  steps.once(() => {
    for (const { written } of stored) {
      const heartbeat = state.heartbeats.get(nameOf(written));
      if (heartbeat) state.heartbeats.set(nameOf(written), { ...heartbeat, ready: readyOf(written) });
    }
  });
  const failed = round < MAX_WRITE_ROUNDS ? answers.filter((answer) => !isSuccess(answer)) : [];
  const rereads = steps.attemptAll(failed.map((answer) => write('getNode', getRequest(NODES, '', answer.write.spec.name))));
  const fresh = rereads.filter(isSuccess).map(({ body }) => body as Node);
  return [...observations.filter(({ written }) => !written), ...stored, ...checkHeartbeats(fresh, context, round + 1)];
}

/** Keeps a node's place in the taint queue of its zone right for this status of Ready. Returns whether it was newly queued. */
function updateTaintQueue(node: Node, ready: string, queue: TaintQueue | undefined, { enqueue }: Effects, nowUs: number): boolean {
  const name = nameOf(node);
  const hasWrongTaint = wrongEvictionTaints(node, ready).length > 0;
  const waits = ready !== 'True' && !hasWrongTaint;
  if (hasWrongTaint) enqueue.push(`${ready === 'True' ? 'reachable' : 'swap'}/${name}`);
  if (!queue) return false;
  if (ready === 'True' || (waits && !hasEvictionTaint(node, ready))) withdrawRequest(queue, name);
  return waits && requestTaint(queue, name, nowUs);
}

/** Returns the numbers of ready and unready nodes by zone. */
function applyNodeHealth(
  observations: readonly Observation[],
  effects: Effects,
  { state, scope }: TaskContext,
): ReadonlyMap<string, NodeTally> {
  const counts = new Map<string, NodeTally>();
  const { nowUs } = scope;
  let hasQueued = false;
  for (const { read, written } of observations) {
    const node = written ?? read;
    const ready = readyOf(node)?.status;
    const zoneId = zoneIdOf(node);
    if (node.metadata.labels?.[EXCLUDED] === undefined) {
      let count = counts.get(zoneId);
      if (!count) counts.set(zoneId, (count = { ready: 0, notReady: 0 }));
      count[ready === 'True' ? 'ready' : 'notReady']++;
    }
    if (ready === undefined) continue;
    const name = nameOf(node);
    const queue = state.zones.get(zoneId)?.queue;
    // A zone that is evicting nothing is left alone for a ready node.
    const isQuiet = ready === 'True' && queue?.requested.size === 0;
    if (queue && updateTaintQueue(node, ready, isQuiet ? undefined : queue, effects, nowUs)) hasQueued = true;
    const wasReady = readyOf(read)?.status === 'True';
    const isUnmarked = state.unmarked.delete(name);
    if (wasReady && written) effects.events.push(normal(node, 'NodeNotReady', `Node ${name} status is now: NodeNotReady`));
    const mustMarkPods = wasReady ? written !== undefined : isUnmarked;
    if (mustMarkPods) effects.enqueue.push(`mark/${name}`);
  }
  if (hasQueued) effects.enqueue.push('taint');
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
  if (outageEnded) effects.enqueue.push('taint');
}

export function monitor(context: TaskContext): void {
  const nodes = context.steps.remember(() => [...context.scope.informer('nodes').objects.values()] as readonly Node[]);
  emitEffects(context, (effects) => registerNodes(nodes, effects, context));
  const observations = checkHeartbeats(nodes, context);
  emitEffects(context, (effects) => applyZoneHealth(applyNodeHealth(observations, effects, context), effects, context));
}
