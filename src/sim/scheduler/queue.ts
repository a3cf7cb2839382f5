// The scheduling queue (models PriorityQueue): the active queue, the backoff queues, and the unschedulable pods, which wait for an event
// that a queueing hint says may help.
import { SECOND_US } from '../../base/time.ts';
import { CowMap } from '../../base/cow-map.ts';
import type { Pod } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import type { MessageId } from '../kernel/actor.ts';
import type { NodeRejection } from './framework/attempt.ts';
import type { ClusterEvent, EventRegistration } from './framework/events.ts';
import { Action, eventMatches } from './framework/events.ts';
import type { Framework } from './framework/framework.ts';
import type { Plugin } from './framework/plugin.ts';
import { podUpdateEvents, UNSCHEDULABLE_TIMEOUT } from './framework/object-events.ts';
import type { Less } from './lazy-heap.ts';
import { LazyHeap } from './lazy-heap.ts';
import type { Listers } from './listers.ts';
import { podInfoOf } from './pod-info.ts';

/** How long a pod waits for an event before it is tried again anyway. */
export const MAX_UNSCHEDULABLE_US = 300 * SECOND_US;
/** How often the queue looks for such pods. */
export const FLUSH_UNSCHEDULABLE_US = 30 * SECOND_US;
/** Backoffs end on whole seconds, so that pods returning in the same second are sorted by priority. */
const BACKOFF_WINDOW_US = SECOND_US;

/** A pod in the queue (QueuedPodInfo); immutable. */
export interface QueuedPod {
  readonly key: string;
  readonly pod: Pod;
  readonly priority: number;
  /** When the pod entered its current sub-queue, in Unix microseconds. */
  readonly timestampUs: number;
  /** Order of arrival, for pods that QueueSort does not tell apart. */
  readonly sequence: number;
  readonly initialAttemptUs: number | undefined;
  readonly attempts: number;
  /** Attempts that ended unschedulable: each doubles the backoff. */
  readonly unschedulableCount: number;
  /** Attempts in a row that ended in an error. */
  readonly errorCount: number;
  readonly unschedulablePlugins: readonly string[];
  readonly pendingPlugins: readonly string[];
  /** Set if a PreEnqueue plugin is keeping the pod out of the active queue. */
  readonly gatedBy: NodeRejection | undefined;
  /** The event that queued or requeued the pod, and the message that delivered it. A backoff changes neither. */
  readonly wokenBy: string;
  readonly causedBy: MessageId;
  /** Whether the pod then backed off, either fully or until the active queue was empty. */
  readonly backoff: Backoff;
}

export type Backoff = 'none' | 'ended' | 'cutShort';

/** The plugins that made an attempt fail. If both lists are empty, it failed with an error. */
export interface Rejection {
  readonly unschedulablePlugins: readonly string[];
  readonly pendingPlugins: readonly string[];
}

/** The queue's dependencies, supplied by the scheduler. */
export interface QueueContext {
  /** Microseconds since 1970. */
  readonly unixUs: number;
  /** The message being handled, recorded as the cause of any move. */
  readonly messageId: MessageId;
  readonly listers: Listers;
  readonly initialBackoffUs: number;
  readonly maxBackoffUs: number;
  /** The profile of a pod, by spec.schedulerName. */
  frameworkOf(schedulerName: string): Framework | undefined;
}

export type SubQueue = 'active' | 'backoff' | 'unschedulable';
type Strategy = 'skip' | 'afterBackoff' | 'immediately';

interface InFlightEvent {
  readonly event: ClusterEvent;
  readonly before: ApiObject | undefined;
  readonly after: ApiObject | undefined;
  readonly messageId: MessageId;
}

function schedulerNameOf(pod: Pod): string {
  return pod.spec?.schedulerName ?? 'default-scheduler';
}

/** 1 s, 2 s, 4 s … up to the maximum; 0 before the first failure. */
export function backoffDurationUs(failures: number, initialUs: number, maxUs: number): number {
  return failures === 0 ? 0 : Math.min(maxUs, initialUs * 2 ** (failures - 1));
}

function alignToWindow(timeUs: number): number {
  return Math.floor(timeUs / BACKOFF_WINDOW_US) * BACKOFF_WINDOW_US;
}

/** When the pod's backoff ends, at a whole second; 0 for pods that have not failed. */
export function backoffEndUs(item: QueuedPod, ctx: QueueContext): number {
  const failures = item.errorCount > 0 ? item.errorCount : item.unschedulableCount;
  if (failures === 0) return 0;
  return alignToWindow(item.timestampUs + backoffDurationUs(failures, ctx.initialBackoffUs, ctx.maxBackoffUs));
}

function isBackingOff(item: QueuedPod, ctx: QueueContext): boolean {
  return backoffEndUs(item, ctx) >= alignToWindow(ctx.unixUs);
}

function activeOrder(ctx: QueueContext): Less<QueuedPod> {
  return (a, b) => {
    const sort = ctx.frameworkOf(schedulerNameOf(a.pod))?.queueSort;
    if (sort?.less(a, b)) return true;
    return !sort?.less(b, a) && a.sequence < b.sequence;
  };
}

function backoffOrder(ctx: QueueContext): Less<QueuedPod> {
  const active = activeOrder(ctx);
  return (a, b) => {
    const difference = backoffEndUs(a, ctx) - backoffEndUs(b, ctx);
    return difference < 0 || (difference === 0 && active(a, b));
  };
}

interface FromMissed {
  readonly strategy: Strategy;
  readonly missed: InFlightEvent | undefined;
}
const NO_MISSED_EVENTS: FromMissed = { strategy: 'skip', missed: undefined };
const AFTER_ERROR: FromMissed = { strategy: 'afterBackoff', missed: undefined };

function markWoken(item: QueuedPod, wokenBy: string, causedBy: MessageId): QueuedPod {
  return { ...item, wokenBy, causedBy, backoff: 'none' };
}

export class SchedulingQueue {
  private active = new LazyHeap<QueuedPod>();
  private backoff = new LazyHeap<QueuedPod>();
  /** Backoff after errors: these are not taken early when the active queue is empty. */
  private errorBackoff = new LazyHeap<QueuedPod>();
  private unschedulable = new CowMap<QueuedPod>();
  /** Pods being scheduled, each with the number of the first event since it was popped. */
  private inFlight = new Map<string, number>();
  private events: InFlightEvent[] = [];
  private firstEvent = 0;
  private sequence = 0;

  clone(): SchedulingQueue {
    const copy = new SchedulingQueue();
    copy.active = this.active.clone();
    copy.backoff = this.backoff.clone();
    copy.errorBackoff = this.errorBackoff.clone();
    copy.unschedulable = this.unschedulable.clone();
    copy.inFlight = new Map(this.inFlight);
    copy.events = this.events.slice();
    copy.firstEvent = this.firstEvent;
    copy.sequence = this.sequence;
    return copy;
  }

  // ---- queries ----

  activePods(): readonly QueuedPod[] {
    return this.active.values();
  }

  backoffPods(): readonly QueuedPod[] {
    return [...this.backoff.values(), ...this.errorBackoff.values()];
  }

  /** Returns the unschedulable pods, including gated pods, which have `gatedBy` set. */
  unschedulablePods(): readonly QueuedPod[] {
    return [...this.unschedulable.values()];
  }

  find(key: string): { readonly place: SubQueue; readonly item: QueuedPod } | undefined {
    const active = this.active.get(key);
    if (active !== undefined) return { place: 'active', item: active };
    const backoff = this.backoff.get(key) ?? this.errorBackoff.get(key);
    if (backoff !== undefined) return { place: 'backoff', item: backoff };
    const item = this.unschedulable.get(key);
    return item && { place: 'unschedulable', item };
  }

  isInFlight(key: string): boolean {
    return this.inFlight.has(key);
  }

  /** Whether `pop` would return a pod. */
  hasWaiting(): boolean {
    return this.active.size > 0 || this.backoff.size > 0;
  }

  hasBackoff(): boolean {
    return this.backoff.size > 0 || this.errorBackoff.size > 0;
  }

  /** When `flushBackoff` will next have something to do; undefined when nothing is backing off. */
  nextBackoffUs(ctx: QueueContext): number | undefined {
    if (!this.hasBackoff()) return undefined;
    const order = backoffOrder(ctx);
    const ends = [this.backoff.peek(order), this.errorBackoff.peek(order)].flatMap((item) =>
      item ? [backoffEndUs(item, ctx) + BACKOFF_WINDOW_US] : [],
    );
    return Math.min(...ends);
  }

  // ---- pod updates ----

  /** Adds a new unscheduled pod. */
  add(pod: Pod, ctx: QueueContext): SubQueue {
    return this.toActive(this.newItem(pod, ctx), ctx);
  }

  /** Updates a queued pod, which may now be schedulable. Returns its sub-queue, or undefined if it is being scheduled. */
  update(before: Pod, after: Pod, ctx: QueueContext): SubQueue | undefined {
    const { key } = podInfoOf(after, podInfoOf(before));
    const events = podUpdateEvents(before, after);
    if (this.inFlight.has(key)) {
      for (const event of events) this.events.push({ event, before, after, messageId: ctx.messageId });
      return undefined;
    }
    const found = this.find(key);
    if (found === undefined) return this.add(after, ctx);
    const item: QueuedPod = { ...found.item, pod: after, priority: podInfoOf(after).priority };
    if (found.place === 'active') this.active.set(item, activeOrder(ctx));
    else if (found.place === 'backoff') this.backoffOf(item).set(item, backoffOrder(ctx));
    else {
      this.unschedulable.set(key, item);
      for (const event of events) {
        const strategy = this.worthRequeuing(item, event, before, after, ctx);
        if (strategy !== 'skip') return this.requeue(markWoken(item, event.label, ctx.messageId), strategy, ctx);
      }
    }
    return found.place;
  }

  delete(key: string): void {
    this.remove(key);
  }

  /** Pops the next pod from the active queue or, if that is empty, from the backoff queue. */
  pop(ctx: QueueContext): QueuedPod | undefined {
    const ready = this.active.pop(activeOrder(ctx));
    const item = ready ?? this.backoff.pop(backoffOrder(ctx));
    if (item === undefined) return undefined;
    this.inFlight.set(item.key, this.firstEvent + this.events.length);
    return {
      ...item,
      attempts: item.attempts + 1,
      initialAttemptUs: item.initialAttemptUs ?? ctx.unixUs,
      unschedulablePlugins: [],
      pendingPlugins: [],
      gatedBy: undefined,
      backoff: ready ? item.backoff : 'cutShort',
    };
  }

  /** Ends tracking of an in-flight pod that is bound or deleted. */
  done(key: string): void {
    if (!this.inFlight.delete(key)) return;
    let oldest = this.firstEvent + this.events.length;
    for (const first of this.inFlight.values()) oldest = Math.min(oldest, first);
    if (oldest === this.firstEvent) return;
    this.events.splice(0, oldest - this.firstEvent);
    this.firstEvent = oldest;
  }

  /** Requeues a pod after a failed attempt, considering events that arrived during it (AddUnschedulableIfNotPresent). */
  addUnschedulable(attempted: QueuedPod, rejection: Rejection, ctx: QueueContext): SubQueue {
    const { unschedulablePlugins, pendingPlugins } = rejection;
    const isError = unschedulablePlugins.length === 0 && pendingPlugins.length === 0;
    const item: QueuedPod = {
      ...markWoken(attempted, 'ScheduleAttemptFailure', ctx.messageId),
      unschedulablePlugins,
      pendingPlugins,
      timestampUs: ctx.unixUs,
      errorCount: isError ? attempted.errorCount + 1 : 0,
      unschedulableCount: isError ? attempted.unschedulableCount : attempted.unschedulableCount + 1,
    };
    const { strategy, missed } = isError ? AFTER_ERROR : this.strategyFromMissedEvents(item, ctx);
    this.done(item.key);
    return this.requeue(missed ? markWoken(item, missed.event.label, missed.messageId) : item, strategy, ctx);
  }

  // ---- cluster events and timers ----

  /** Whether events matter: some pod is unschedulable or in flight. */
  get needsEvents(): boolean {
    return this.inFlight.size > 0 || this.unschedulable.size > 0;
  }

  /** Moves the pods that an event may help to the active or backoff queue (MoveAllToActiveOrBackoffQueue). */
  moveAll(event: ClusterEvent, before: ApiObject | undefined, after: ApiObject | undefined, ctx: QueueContext): readonly string[] {
    if (this.inFlight.size > 0) this.events.push({ event, before, after, messageId: ctx.messageId });
    const moved: string[] = [];
    if (this.unschedulable.size === 0) return moved;
    for (const item of this.unschedulablePods()) {
      if (item.gatedBy !== undefined && !gateListensTo(item, event, ctx)) continue;
      const strategy = this.worthRequeuing(item, event, before, after, ctx);
      if (strategy === 'skip') continue;
      if (this.requeue(markWoken(item, event.label, ctx.messageId), strategy, ctx) !== 'unschedulable') moved.push(item.key);
    }
    return moved;
  }

  /** Moves pods whose backoff is over to the active queue; due every second. */
  flushBackoff(ctx: QueueContext): readonly string[] {
    const order = backoffOrder(ctx);
    const moved: string[] = [];
    for (const heap of [this.backoff, this.errorBackoff]) {
      for (let item = heap.peek(order); item !== undefined && !isBackingOff(item, ctx); item = heap.peek(order)) {
        heap.delete(item.key);
        this.toActive({ ...item, backoff: 'ended' }, ctx);
        moved.push(item.key);
      }
    }
    return moved;
  }

  /** Requeues pods that have been unschedulable for five minutes. Runs every 30 seconds. */
  flushUnschedulable(ctx: QueueContext): readonly string[] {
    const moved: string[] = [];
    for (const item of this.unschedulablePods()) {
      if (item.gatedBy !== undefined || ctx.unixUs - item.timestampUs <= MAX_UNSCHEDULABLE_US) continue;
      this.requeue(markWoken(item, UNSCHEDULABLE_TIMEOUT.label, ctx.messageId), 'afterBackoff', ctx);
      moved.push(item.key);
    }
    return moved;
  }

  // ---- internals ----

  private newItem(pod: Pod, ctx: QueueContext): QueuedPod {
    const { key, priority } = podInfoOf(pod);
    return {
      key,
      pod,
      priority,
      timestampUs: ctx.unixUs,
      sequence: this.sequence++,
      initialAttemptUs: undefined,
      attempts: 0,
      unschedulableCount: 0,
      errorCount: 0,
      unschedulablePlugins: [],
      pendingPlugins: [],
      gatedBy: undefined,
      wokenBy: 'UnscheduledPodAdd',
      causedBy: ctx.messageId,
      backoff: 'none',
    };
  }

  private remove(key: string): void {
    this.active.delete(key);
    this.backoff.delete(key);
    this.errorBackoff.delete(key);
    this.unschedulable.delete(key);
  }

  private backoffOf(item: QueuedPod): LazyHeap<QueuedPod> {
    return item.errorCount > 0 ? this.errorBackoff : this.backoff;
  }

  /** PreEnqueue decides whether the pod may wait to be scheduled at all. */
  private gate(item: QueuedPod, ctx: QueueContext): QueuedPod {
    for (const plugin of ctx.frameworkOf(schedulerNameOf(item.pod))?.preEnqueue ?? []) {
      const refusal = plugin.preEnqueue(item.pod, ctx.listers);
      if (refusal === undefined) continue;
      const { code, reasons } = refusal;
      return { ...item, gatedBy: { plugin: plugin.name, code, reasons }, unschedulablePlugins: [plugin.name] };
    }
    return item.gatedBy === undefined ? item : { ...item, gatedBy: undefined };
  }

  private toActive(wanted: QueuedPod, ctx: QueueContext): SubQueue {
    const item = this.gate(wanted, ctx);
    this.remove(item.key);
    if (item.gatedBy !== undefined) {
      this.unschedulable.set(item.key, item);
      return 'unschedulable';
    }
    this.active.set(item, activeOrder(ctx));
    return 'active';
  }

  private requeue(wanted: QueuedPod, strategy: Strategy, ctx: QueueContext): SubQueue {
    if (strategy === 'skip') {
      this.unschedulable.set(wanted.key, wanted);
      return 'unschedulable';
    }
    if (strategy === 'immediately' || !isBackingOff(wanted, ctx)) return this.toActive(wanted, ctx);
    const item = this.gate(wanted, ctx);
    if (item.gatedBy !== undefined) return this.toActive(item, ctx);
    this.remove(item.key);
    this.backoffOf(item).set(item, backoffOrder(ctx));
    return 'backoff';
  }

  /** Picks the deciding event among those during the attempt: the first that requeues at once, else the first that requeues. */
  private strategyFromMissedEvents(item: QueuedPod, ctx: QueueContext): FromMissed {
    const first = this.inFlight.get(item.key);
    let best: FromMissed = NO_MISSED_EVENTS;
    for (let i = (first ?? Infinity) - this.firstEvent; i < this.events.length; i++) {
      const missed = this.events[i];
      if (missed === undefined) continue;
      const strategy = this.worthRequeuing(item, missed.event, missed.before, missed.after, ctx);
      if (strategy === 'immediately') return { strategy, missed };
      if (strategy === 'afterBackoff' && best.missed === undefined) best = { strategy, missed };
    }
    return best;
  }

  /** Asks the plugins that rejected the pod whether the event may make it schedulable (isPodWorthRequeuing). */
  private worthRequeuing(
    item: QueuedPod,
    event: ClusterEvent,
    before: ApiObject | undefined,
    after: ApiObject | undefined,
    ctx: QueueContext,
  ): Strategy {
    const { unschedulablePlugins, pendingPlugins } = item;
    if (unschedulablePlugins.length === 0 && pendingPlugins.length === 0) return 'afterBackoff';
    if (event.resource === '*') return 'afterBackoff';
    let strategy: Strategy = 'skip';
    for (const plugin of listenersTo(event, ctx.frameworkOf(schedulerNameOf(item.pod)))) {
      const pending = pendingPlugins.includes(plugin.name);
      if (!pending && !unschedulablePlugins.includes(plugin.name)) continue;
      if (strategy !== 'skip' && !pending) continue;
      if (!mayHelp(plugin, item, event, before, after, ctx)) continue;
      if (pending) return 'immediately';
      strategy = 'afterBackoff';
    }
    return strategy;
  }
}

const TAINTS_CHANGED: EventRegistration = { resource: 'Node', action: Action.UpdateNodeTaint };
const registrationCache = new WeakMap<Plugin, readonly EventRegistration[]>();

/** Returns the events that a plugin registers; undefined means all. As in the real scheduler, NodeAdd implies taint updates. */
function registrationsOf(plugin: Plugin): readonly EventRegistration[] | undefined {
  const { events } = plugin;
  const known = registrationCache.get(plugin);
  if (events === undefined || known) return known;
  const ofNodes = events.reduce((all, { resource, action }) => (resource === 'Node' ? all | action : all), 0);
  const all = (ofNodes & Action.Add) !== 0 && (ofNodes & Action.UpdateNodeTaint) === 0 ? [...events, TAINTS_CHANGED] : events;
  registrationCache.set(plugin, all);
  return all;
}

const listeners = new WeakMap<Framework, Map<string, readonly Plugin[]>>();
const NO_PLUGINS: readonly Plugin[] = [];

/** Returns the plugins that registered for this event, or registered no events at all. Cached per kind of event. */
function listenersTo(event: ClusterEvent, framework: Framework | undefined): readonly Plugin[] {
  if (framework === undefined) return NO_PLUGINS;
  const known = listeners.get(framework) ?? new Map<string, readonly Plugin[]>();
  listeners.set(framework, known);
  const kind = `${event.resource} ${event.action}`;
  const plugins =
    known.get(kind) ??
    framework.plugins.filter((plugin) => registrationsOf(plugin)?.some((registration) => eventMatches(registration, event)) ?? true);
  known.set(kind, plugins);
  return plugins;
}

/** Whether the plugin's hint allows a retry. A plugin that registers no events always allows it. */
function mayHelp(
  plugin: Plugin,
  item: QueuedPod,
  event: ClusterEvent,
  before: ApiObject | undefined,
  after: ApiObject | undefined,
  ctx: QueueContext,
): boolean {
  return (
    registrationsOf(plugin)?.some(
      (registration) => eventMatches(registration, event) && registration.hint?.(item.pod, before, after, ctx.listers) !== false,
    ) ?? true
  );
}

function gateListensTo(item: QueuedPod, event: ClusterEvent, ctx: QueueContext): boolean {
  return listenersTo(event, ctx.frameworkOf(schedulerNameOf(item.pod))).some(({ name }) => name === item.gatedBy?.plugin);
}
