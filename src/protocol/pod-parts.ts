// The parts of one pod, as its kubelet and its container runtime report them.
import type { ContainerKind, ProbeType, VolumePhase } from '#sim/node/kubelet/state.ts';
import type { CaptionParams } from './story.ts';

export interface PartProblem {
  /** Kubernetes' own reason and message, such as `FailedMount`. */
  readonly reason: string;
  readonly message: string;
  /** The cause in the form of a caption's `why`, if the reason does not say enough. */
  readonly cause?: CaptionParams;
}

/** A back-off or a grace period that is running. */
export interface PartDeadline {
  readonly until: 'retry' | 'kill';
  readonly leftUs: number;
  readonly totalUs: number;
}

export interface ProbePart {
  readonly type: ProbeType;
  /** Such as `:8080/healthz`, or `exec`. */
  readonly target: string;
  readonly state: 'waiting' | 'passing' | 'failing';
  /** The end of the last failure's message, such as `connection refused`. */
  readonly answer: string;
}

export interface ProcessPart {
  /** In the process's own PID namespace. */
  readonly pid: number;
  readonly hostPid: number;
  readonly name: string;
  /** Running, sleeping, stopped or zombie. */
  readonly state: 'R' | 'S' | 'T' | 'Z';
}

export interface VolumeFile {
  readonly path: string;
  readonly lastLines: readonly string[];
}

export interface ContainerPart {
  readonly name: string;
  readonly kind: ContainerKind;
  readonly image: string;
  readonly imageState: 'absent' | 'pulling' | 'failed' | 'pulled' | 'cached';
  readonly failedPulls: number;
  readonly pulledBytes: number;
  readonly state: 'waiting' | 'running' | 'preStop' | 'stopping' | 'exited';
  /** The exit code of the last run that has ended. */
  readonly exitCode: number | undefined;
  /** The number of runs that have ended. */
  readonly exits: number;
  readonly probes: readonly ProbePart[];
  readonly problem: PartProblem | undefined;
  readonly deadline: PartDeadline | undefined;
  /** The paths at which it mounts the pod's own volumes. */
  readonly mountPaths: readonly string[];
  /** One of its processes has written the newest file in the pod's own volumes. */
  readonly isLastWriter: boolean;
  /** The newest few files that its present run has written outside any volume. */
  readonly ownFiles: readonly VolumeFile[];
  /** Empty unless the query asks for them. */
  readonly processes: readonly ProcessPart[];
}

export interface VolumePart {
  readonly name: string;
  /** The field of the volume's source, such as `persistentVolumeClaim` or `configMap`. */
  readonly source: string;
  readonly size: string;
  /** The service account token that admission adds to every pod. */
  readonly isToken: boolean;
  readonly isCsi: boolean;
  readonly phase: VolumePhase;
  /** The paths at which running containers have it. */
  readonly paths: readonly string[];
  /** The newest few files that programs have written. */
  readonly files: readonly VolumeFile[];
  readonly problem: PartProblem | undefined;
}

export interface PodParts {
  /** The pod's `status.phase`. */
  readonly phase: string;
  readonly sandbox: 'absent' | 'present' | 'stopped';
  /** The number of sandboxes that the pod has had before this one. */
  readonly sandboxAttempt: number;
  readonly sandboxProblem: PartProblem | undefined;
  readonly ip: string;
  readonly isHostNetwork: boolean;
  /** The pause container's processes. Empty unless the query asks for them. */
  readonly pauseProcesses: readonly ProcessPart[];
  readonly containers: readonly ContainerPart[];
  readonly volumes: readonly VolumePart[];
  /** The Services that list the pod as an endpoint. */
  readonly services: readonly { readonly name: string; readonly isReady: boolean }[];
}

export interface PodPartsAnswer {
  readonly type: 'podParts';
  readonly parts: PodParts | undefined;
}
