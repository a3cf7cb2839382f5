// In-place resizes that wait for room on the node. A round plans the outcome for all waiting pods, and then carries the plan out.
//
// Unlike on a real node, a resize is never `Infeasible`, and a pod's own `status.resources` is set only if it has pod-level resources.
import { compare } from '#lib/base/order.ts';
import { formatTime } from '#lib/base/time.ts';
import type { Pod } from '../../api/generated/types.ts';
import { qosClassOf } from '../../api/qos.ts';
import { requestsFollowSpec } from '../../api/resource-requests.ts';
import type { Resources } from '../../api/resource-requests.ts';
import type { Context } from '../../kernel/actor.ts';
import { specRequests } from './admission.ts';
import { admissionRejection } from './allocation.ts';
import { resizeCondition } from './conditions.ts';
import { podEvent, resizeMessage } from './events.ts';
import type { PodActionsExplanation } from './pod-actions.ts';
import { isTerminal } from './pod-status.ts';
import { requestsOf } from './requests.ts';
import type { KubeletState, NodeTimer, PodWorker } from './state.ts';
import { hasEnded, requestSync } from './sync.ts';
import { explainAction } from './pod-actions.ts';

const RETRY_US = 180_000_000;
const RETRY_TIMER: NodeTimer = { type: 'node-timer', what: 'resizes' };

type ResizeTrigger =
  /** A pod was admitted with its last allocation, or the API has a new version of it. */
  | { readonly type: 'admitted' | 'updated'; readonly worker: PodWorker }
  /** A worker's pod was replaced, which may have released resources. */
  | { readonly type: 'replaced'; readonly before: Pod | undefined; readonly after: Pod | undefined }
  | { readonly type: 'retry' };

/** The outcome of a round for one pod. */
interface Outcome {
  readonly uid: string;
  readonly change: Pick<PodWorker, 'pod' | 'resizePending'> & Partial<Pick<PodWorker, 'resizeInProgress'>>;
  readonly action?: PodActionsExplanation['actions'][number];
  readonly event?: readonly [type: 'Normal' | 'Warning', reason: string, message: string] | undefined;
}

const isSmaller = (a: Resources, b: Resources): boolean => a.milliCPU < b.milliCPU || a.memory < b.memory;
const generationOf = ({ metadata }: Pod): number => metadata.generation ?? 0;

type Waiting = Pick<PodWorker, 'uid' | 'pod' | 'desired' | 'resizePending'>;

/** Lower values go first. Each key only breaks the ties of those before it. */
const PRIORITY_KEYS: readonly ((worker: Waiting) => number | string)[] = [
  ({ pod, desired }) => Number(isSmaller(specRequests(pod), specRequests(desired))),
  ({ pod }) => -(pod.spec?.priority ?? 0),
  ({ pod }) => Number(qosClassOf(pod) !== 'Guaranteed'),
  ({ resizePending }) => Number(resizePending?.lastTransitionTime === undefined),
  ({ resizePending }) => resizePending?.lastTransitionTime ?? '',
];

export function turnOrder(workers: readonly Waiting[]): readonly string[] {
  const sorted = PRIORITY_KEYS.reduceRight((list, key) => list.toSorted((a, b) => compare(key(a), key(b))), workers);
  return sorted.map(({ uid }) => uid);
}

/** Whether the trigger starts a round, and which pod it puts on the waiting list. */
function consequenceOf(trigger: ResizeTrigger): { readonly joins?: string; readonly startsRound: boolean } {
  if (trigger.type === 'retry') return { startsRound: true };
  if (trigger.type === 'replaced') {
    const { before, after } = trigger;
    if (!before || !after || before === after) return { startsRound: false };
    const hasFinished = isTerminal(after.status?.phase) && !isTerminal(before.status?.phase);
    const isSameSize = before.spec === after.spec && requestsFollowSpec(before) && requestsFollowSpec(after);
    return { startsRound: hasFinished || (!isSameSize && isSmaller(requestsOf(after), requestsOf(before))) };
  }
  const { uid, pod, desired, resizePending } = trigger.worker;
  const startsRound = trigger.type === 'updated';
  const isDecided = startsRound && resizePending?.observedGeneration === generationOf(desired);
  return pod === desired || isDecided ? { startsRound: false } : { joins: uid, startsRound };
}

/** Returns true if the trigger started a round. */
export function onResizeTrigger(state: KubeletState, trigger: ResizeTrigger, ctx: Context): boolean {
  if (trigger.type === 'updated' && trigger.worker.pod === trigger.worker.desired) trigger.worker.resizePending = undefined;
  const { joins, startsRound } = consequenceOf(trigger);
  if (joins !== undefined && !state.pendingResizes.includes(joins))
    state.pendingResizes = turnOrder([...state.pendingResizes, joins].flatMap((uid) => state.pods.get(uid) ?? []));
  if (startsRound && state.pendingResizes.length > 0) runRound(state, ctx);
  return startsRound;
}

/** Decides the waiting pods in turn. Each finds the node as the grants before it have left it. */
function planRound(state: KubeletState, uids: readonly string[], now: string): Outcome[] {
  const granted = new Map<string, Pod>();
  return uids
    .flatMap((uid) => state.pods.get(uid) ?? [])
    .filter((worker) => !worker.gone && !hasEnded(worker))
    .map(({ uid, pod, desired, resizePending: old }): Outcome => {
      if (pod === desired) return { uid, change: { pod, resizePending: undefined } };
      const generation = generationOf(desired);
      const rejection = admissionRejection(state, desired, granted);
      if (rejection) {
        const { reason, message } = rejection;
        const isReported = old?.observedGeneration === generation;
        return {
          uid,
          change: { pod, resizePending: resizeCondition('PodResizePending', 'Deferred', message, old, generation, now) },
          action: { code: 'deferResize', params: { message } },
          event: isReported ? undefined : ['Warning', 'ResizeDeferred', resizeMessage(reason, desired, generation, message)],
        };
      }
      granted.set(uid, desired);
      const resizeInProgress = resizeCondition('PodResizeInProgress', '', '', undefined, generation, now);
      return {
        uid,
        change: { pod: desired, resizePending: undefined, resizeInProgress },
        action: { code: 'allowResize', params: { node: state.nodeName } },
        event: ['Normal', 'ResizeStarted', resizeMessage('started', desired, generation)],
      };
    });
}

function runRound(state: KubeletState, ctx: Context): void {
  if (state.resizeTimer !== 0) ctx.cancel(state.resizeTimer);
  const now = formatTime(ctx.unixUs);
  const waiting: string[] = [];
  let plan = planRound(state, state.pendingResizes, now);
  for (let outcome = plan.shift(); outcome; outcome = plan.shift()) {
    const { uid, change, action, event } = outcome;
    const worker = state.pods.edit(uid);
    if (!worker) continue;
    const needsSync = change.pod !== worker.pod || change.resizePending !== worker.resizePending;
    Object.assign(worker, change);
    if (action) explainAction(worker, ctx, action.code, action.params);
    if (event) podEvent(state, ctx, worker.desired, ...event);
    if (needsSync) requestSync(state, worker, ctx);
    if (change.resizePending) waiting.push(uid);
    // A sync can end a finished pod at once, which makes room for the others.
    if (hasEnded(worker))
      plan = planRound(
        state,
        plan.map((rest) => rest.uid),
        now,
      );
  }
  state.pendingResizes = waiting;
  state.resizeTimer = waiting.length > 0 ? ctx.after(RETRY_US, RETRY_TIMER) : 0;
}
