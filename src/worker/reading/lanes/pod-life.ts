// Folds the records of one pod into its phases and marks, and those of its containers.
import type { Removal } from '#protocol/board.ts';
import type { ContainerEnd, LaneMoment, LaneState, MarkEvent, Phase } from '#protocol/lanes.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { ContainerFact, TolerationFact } from '#sim/wire/facts.ts';
import { ContainerLife } from './container-life.ts';
import { PodActs } from './pod-acts.ts';
import {
  type EndpointRecord,
  type FactRecord,
  type PodWrite,
  type PowerRecord,
  type ProcessRecord,
  hasEnded,
  isRemoval,
} from './records.ts';
import { Phases, Timeline } from './timeline.ts';

export type PodRecord = PodWrite | ProcessRecord | PowerRecord | EndpointRecord | FactRecord<ContainerFact | TolerationFact>;

const SESSION_START: LaneMoment = { position: 0, atUs: 0 };

/** The phases of a container that stand for its pod, the most telling first. */
const STOPPING: readonly LaneState[] = ['preStop', 'stopping'];
const HOLDING: readonly LaneState[] = ['backOff', 'pullBackOff', 'blocked', 'pulling', 'init'];

/** A back-off counts from the container's exit, which the kubelet notices up to a second later. */
function beginningOf(moment: LaneMoment, phase: Phase | undefined, before: Phase | undefined): LaneMoment {
  if (phase?.state !== 'backOff' || before) return moment;
  return { position: moment.position, atUs: (phase.deadlineUs ?? 0) - (phase.lengthUs ?? 0) };
}

export class PodLife {
  readonly versions = new Timeline<PodWrite>();
  readonly phases = new Phases();
  readonly endpoint = new Phases();
  readonly grace = new Phases();
  readonly marks = new Timeline<MarkEvent>();
  readonly acts = new PodActs();
  readonly removals = new Timeline<Removal>();
  readonly containerEnds = new Timeline<ContainerEnd & { readonly container: string }>();
  /** In the order in which they start. */
  readonly containers = new Map<string, ContainerLife>();
  private pod: Pod | undefined;
  private isPoweredOff = false;
  private toleration: Phase | undefined;
  /** The EndpointSlices in which the pod is ready. */
  private readonly slices = new Set<string>();

  add(record: PodRecord): void {
    if (record.type === 'pod') this.addWrite(record);
    else if (record.type === 'power') this.addPower(record);
    else if (record.type === 'endpoint') this.addEndpoint(record);
    else if (record.type === 'process') this.addProcess(record);
    else if (record.fact.type === 'toleration') this.addToleration(record, record.fact);
    else this.addContainerFact(record, record.fact);

    const isProbe = record.type === 'fact' && record.fact.type === 'probe';
    if (!isProbe) this.updatePhases(record);
  }

  private addWrite(write: PodWrite): void {
    const { before, after, removal } = write;
    if (this.versions.entries.length === 0) this.begin(write);
    this.versions.add(write, write);
    this.setPod(write, after);
    if (!removal) return;

    // A pod that ends by itself stays in the picture, and its container's exit is already marked.
    const isOwnEnd = removal.type === 'finished' || removal.type === 'failed';
    if (isRemoval(write) && !isOwnEnd) this.marks.add(write, { type: 'removed', removal });
    if (before) this.removals.add(write, removal);
  }

  private begin(first: PodWrite): void {
    const { before, object } = first;
    for (const { name, restartPolicy } of object.spec?.initContainers ?? [])
      this.containers.set(name, new ContainerLife(name, restartPolicy === 'Always' ? 'sidecar' : 'init'));
    for (const { name } of object.spec?.containers ?? []) this.containers.set(name, new ContainerLife(name, 'main'));
    if (!before) return;

    // The trace has dropped the pod's earlier writes.
    this.versions.add(SESSION_START, { ...first, after: before, object: before, revision: 0 });
    this.setPod(SESSION_START, before);
    this.updatePhases(SESSION_START);
  }

  private setPod(moment: LaneMoment, pod: Pod | undefined): void {
    this.pod = pod;
    const { initContainerStatuses = [], containerStatuses = [] } = pod?.status ?? {};
    for (const status of [...initContainerStatuses, ...containerStatuses]) this.containers.get(status.name)?.setStatus(moment, status);
  }

  private addPower(record: PowerRecord): void {
    this.isPoweredOff = !record.isOn;
    if (this.isPoweredOff) for (const container of this.containers.values()) container.losePower(record);
  }

  private addEndpoint(record: EndpointRecord): void {
    if (record.isReady) this.slices.add(record.slice);
    else this.slices.delete(record.slice);
  }

  private addToleration({ atUs }: LaneMoment, { lengthUs }: TolerationFact): void {
    this.toleration = lengthUs ? { state: 'tolerated', lengthUs, deadlineUs: atUs + lengthUs } : undefined;
  }

  private addProcess(record: ProcessRecord): void {
    this.acts.addProcess(record);
    this.changeContainer(record, record.container.name, (container) => container.addProcess(record, record.container));
  }

  private addContainerFact(moment: FactRecord, fact: ContainerFact): void {
    this.acts.addFact(moment, fact);
    this.changeContainer(moment, fact.container, (container) => container.addFact(moment, fact));
  }

  private changeContainer(moment: LaneMoment, name: string, change: (container: ContainerLife) => ContainerEnd | undefined): void {
    const container = this.containers.get(name);
    if (!container) return;

    const markCount = container.marks.entries.length;
    const end = change(container);
    const mark = container.marks.entries[markCount]?.value;
    if (end) this.containerEnds.add(moment, { ...end, container: name });
    if (mark && (end || mark.type === 'graceOver')) this.marks.add(moment, mark);
  }

  private updatePhases(moment: LaneMoment): void {
    const isOver = !this.pod || hasEnded(this.pod);
    const containerPhases: Phase[] = [];
    for (const container of this.containers.values()) {
      const phase = isOver ? undefined : container.phase;
      container.phases.set(beginningOf(moment, phase, container.phases.last), phase);
      if (phase) containerPhases.push(phase);
    }

    const firstOf = (states: readonly LaneState[]): Phase | undefined =>
      states.flatMap((state) => containerPhases.filter((phase) => phase.state === state))[0];
    const stopping = firstOf(STOPPING);
    const phase = this.pod && !isOver ? this.phaseOf(this.pod, stopping, firstOf(HOLDING)) : undefined;
    this.phases.set(beginningOf(moment, phase, this.phases.last), phase);
    this.grace.set(moment, stopping && { ...stopping, state: 'grace' });

    const hasLeft = this.endpoint.last !== undefined && !isOver;
    if (this.slices.size > 0) this.endpoint.set(moment, { state: 'endpoint' });
    else this.endpoint.set(moment, hasLeft ? { state: 'noEndpoint' } : undefined);
  }

  private phaseOf(pod: Pod, stopping: Phase | undefined, holding: Phase | undefined): Phase | undefined {
    if (stopping) return stopping;
    if (pod.metadata.deletionTimestamp) return { state: 'terminating', ...(this.isPoweredOff && { detail: 'poweredOff' }) };
    if (!pod.spec?.nodeName) return { state: 'pending' };
    if (this.toleration) return this.toleration;

    if (this.isPoweredOff && !isPodReady(pod)) return { state: 'down' };
    if (this.isPoweredOff) return { state: 'dead', ...(this.slices.size > 0 && { detail: 'endpoint' }) };
    return holding ?? this.runningPhase(pod);
  }

  /** Between a container's exit and its next start or back-off, the lane has a gap. */
  private runningPhase(pod: Pod): Phase | undefined {
    const containers = [...this.containers.values()];
    const running = containers.filter(({ role, isRunning }) => role === 'main' && isRunning);
    if (running.length === 0) return this.containerEnds.last || this.hasRunMain(containers) ? undefined : { state: 'creating' };

    const states = running.map(({ phase }) => phase?.state);
    if (isPodReady(pod) && states.every((state) => state === 'ready')) return { state: 'ready' };

    const wasReady = this.phases.last?.state === 'ready' || this.phases.last?.state === 'notReady';
    return { state: wasReady || states.includes('notReady') ? 'notReady' : 'starting' };
  }

  private hasRunMain(containers: readonly ContainerLife[]): boolean {
    return containers.some(({ role, activity }) => role === 'main' && activity.type === 'exited');
  }
}
