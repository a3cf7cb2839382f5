// The lanes: what has happened since the current action began, as intervals, marks and quantities. Times are virtual microseconds.
import type { KillReason } from '#sim/wire/cri.ts';
import type { ProbeKind } from '#sim/wire/facts.ts';
import type { Removal } from './board.ts';
import type { PodSummary } from './picture.ts';

export type { ProbeKind };

/** `poweredOff` and `silent` last only until the control plane notices. A silent node has a stopped kubelet. */
export type NodeState = 'nodeReady' | 'poweredOff' | 'silent' | 'nodeNotReady' | 'cordoned' | 'pressure';

export type PodState =
  | 'pending'
  | 'creating'
  | 'pulling'
  | 'pullBackOff'
  /** The kubelet cannot create a container. */
  | 'blocked'
  | 'init'
  | 'starting'
  | 'ready'
  | 'notReady'
  | 'backOff'
  | 'preStop'
  /** The stop signal has been sent. The deadline is the end of the grace period. */
  | 'stopping'
  /** The machine has no power, but the pod is still reported as ready. */
  | 'dead'
  | 'down'
  | 'tolerated'
  /** The pod is marked for deletion, and no kubelet is stopping it. */
  | 'terminating';

export type LaneState =
  | NodeState
  | PodState
  | 'hangs'
  | 'endpoint'
  | 'noEndpoint'
  | 'grace'
  | 'jobBackOff'
  | 'replicas'
  | 'window'
  | 'visitors';

export interface Phase {
  readonly state: LaneState;
  /**
   * The init container's name, the kubelet's reason, the resource under pressure, `endpoint` for a dead pod that still is one,
   * `poweredOff` for a terminating one on a dead node, or `shell` for a container whose shell ignores the stop signal.
   */
  readonly detail?: string;
  /** A number of replicas, or of visitors in a second. */
  readonly count?: number;
  /** The length and the end of a wait, as its component published them. */
  readonly lengthUs?: number;
  readonly deadlineUs?: number;
}

/** The first interval of a lane may begin before the action. */
export interface Interval extends Phase {
  readonly fromUs: number;
  readonly toUs: number;
  /** The state still holds at the end of the lanes. */
  readonly isOpen: boolean;
}

/** The way in which a container ended while its pod stayed. */
export type ContainerEnd =
  | { readonly type: 'killed'; readonly reason: KillReason }
  | { readonly type: 'outOfMemory' }
  | { readonly type: 'exited'; readonly exitCode: number };

export type MarkEvent =
  | ContainerEnd
  | { readonly type: 'removed'; readonly removal: Removal }
  /** `graceOver` is the SIGKILL at the end of a grace period. */
  | { readonly type: 'graceOver' | 'scheduled' | 'skipped' | 'jobComplete' }
  | { readonly type: 'jobFailed'; readonly reason: string };

export type LaneMark = MarkEvent & { readonly atUs: number };

export interface Lane {
  readonly intervals: readonly Interval[];
  readonly marks: readonly LaneMark[];
}

/** The time from a cause to its effect. It may begin before the action. */
export interface Bracket {
  readonly cause: 'hang' | 'probeFailure' | 'stopSignal' | 'exit' | 'podLoss';
  /** `replaced` is the moment at which the pod that took the lost one's place is ready. */
  readonly effect: 'killed' | 'notReady' | 'exited' | 'restarted' | 'replaced';
  readonly fromUs: number;
  readonly toUs: number;
  /** The number of probes that failed in a row. */
  readonly failures?: number;
}

/** Evenly spaced probes with the same result. */
export interface ProbeSeries {
  readonly hasPassed: boolean;
  readonly firstUs: number;
  readonly lastUs: number;
  readonly count: number;
}

export interface ProbeLane {
  readonly probe: ProbeKind;
  readonly series: readonly ProbeSeries[];
}

/** A value over time, as straight lines between points, against a limit or a target. A limit of 0 is none. */
export interface Quantity {
  readonly unit: 'bytes' | 'percent' | 'millicores' | 'pods';
  readonly limit: number;
  readonly points: readonly { readonly atUs: number; readonly value: number }[];
}

export interface ContainerLanes {
  readonly name: string;
  readonly isInit: boolean;
  readonly life: Lane;
  readonly probes: readonly ProbeLane[];
  /** The times in which its process runs, but fails every probe. */
  readonly hangs: readonly Interval[];
  readonly memory: Quantity | undefined;
  /** The time that its program needs before it listens, if the pod's annotation sets one. */
  readonly startUpUs?: number | undefined;
}

export interface PodLanes {
  /** The pod as it was last seen. */
  readonly pod: PodSummary;
  readonly createdUs: number;
  /** The UID of the pod that took its place. */
  readonly replacement: string | undefined;
  readonly life: Lane;
  readonly endpoint: readonly Interval[];
  readonly grace: readonly Interval[];
  readonly containers: readonly ContainerLanes[];
  /** In the order of their effects. */
  readonly brackets: readonly Bracket[];
}

/** Pods of one revision that are in the same state. */
export interface UntouchedPods {
  /** The newest of them, without the details of its containers. */
  readonly sample: PodLanes;
  readonly count: number;
}

export interface NodeLane {
  readonly name: string;
  readonly intervals: readonly Interval[];
}

export interface WorkloadLanes {
  /** `namespace/name` */
  readonly workload: string;
  /** A Job's back-offs and its result, and a CronJob's runs and skips. */
  readonly jobs: Lane;
  readonly autoscaler: { readonly resource: string; readonly load: Quantity; readonly replicas: readonly Interval[] } | undefined;
}

/** A stretch of time in which visits failed. `total` includes those that were answered meanwhile. */
export interface Outage {
  readonly fromUs: number;
  readonly toUs: number;
  readonly failed: number;
  readonly total: number;
}

export interface VisitorsLane {
  /** The key of the Service or Ingress. */
  readonly target: string;
  readonly intervals: readonly Interval[];
  readonly outages: readonly Outage[];
  /** The outage that was under way when the action began, up to that moment. */
  readonly earlierOutage: Outage | undefined;
}

/** Fewer rounds than this are no loop. */
export const LOOP_ROUNDS_MIN = 3;

/** Something that has happened at least three times in a row: a container's end, a pod's removal, or a CronJob's run. */
export interface Loop {
  readonly workload: string;
  /** The UIDs of the pods that take part. */
  readonly pods: readonly string[];
  readonly event: MarkEvent;
  readonly timesUs: readonly number[];
}

/** A point of the session. Idle time may have passed since the message at its position. */
export interface LaneMoment {
  readonly position: number;
  readonly atUs: number;
}

export type LaneActionKind = 'command' | 'powerOff' | 'powerOn' | 'visitors' | 'fault';

export interface Lanes {
  readonly action: LaneActionKind;
  readonly from: LaneMoment;
  readonly to: LaneMoment;
  readonly nodes: readonly NodeLane[];
  readonly workloads: readonly WorkloadLanes[];
  /** In the order of their creation. Of very many pods, these are an even sample. */
  readonly pods: readonly PodLanes[];
  /** The number of pods that each sampled pod stands for; 1 if none is left out. */
  readonly podsPerLane: number;
  /** The other pods of the same workloads, which the action has left as they were. Counts include them. */
  readonly untouched: readonly UntouchedPods[];
  readonly visitors: readonly VisitorsLane[];
  readonly loops: readonly Loop[];
}

/** A pod that the current action has removed, or marked for deletion. */
export interface Ghost {
  readonly pod: PodSummary;
  readonly removal: Removal;
  readonly atUs: number;
  /** The pod's object still exists, as Terminating or Evicted. */
  readonly isStored: boolean;
  /** The UID of the pod that took its place. That pod may be a ghost too. */
  readonly replacement: string | undefined;
}

/** The ends of a pod's containers since the action began. An init container that succeeds does not count. */
export interface ContainerEnds {
  readonly uid: string;
  readonly count: number;
  readonly last: ContainerEnd & { readonly atUs: number; readonly container: string };
}

export interface OpenWait {
  readonly of: 'pod' | 'node';
  /** A pod's UID, or a node's name. */
  readonly id: string;
  readonly reason: 'backOff' | 'pullBackOff' | 'preStop' | 'grace' | 'toleration' | 'poweredOff' | 'silent';
  readonly sinceUs: number;
  /** A node's wait has none. That of a preStop hook is the end of the grace period. */
  readonly deadlineUs: number | undefined;
}

/** The effects of the current action at the playhead. */
export interface ActionEffects {
  /** The start of the action. Absent before the first input. */
  readonly from?: LaneMoment;
  readonly ghosts: readonly Ghost[];
  readonly containerEnds: readonly ContainerEnds[];
  /** Includes the waits that began before the action. */
  readonly waits: readonly OpenWait[];
}

/**
 * Chooses another start than the last action: the input at a position, or the last action that has begun to play. At the end of a demo's
 * chapter, the next action has been given but not played.
 */
export type ActionStart = number | 'lastPlayed';

export interface LanesQuery {
  readonly type: 'lanes';
  /** Extends the lanes beyond the playhead to a moment that has been played, but never into the next action. */
  readonly until?: LaneMoment | undefined;
  readonly since?: ActionStart | undefined;
}

export interface LanesAnswer {
  readonly type: 'lanes';
  /** Undefined if the action has changed nothing that has a lane. */
  readonly lanes: Lanes | undefined;
}
