// The types from which the application's events are made.
import type { CauseStop, CauseTarget, ClusterCause, PlaceInPod } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { PodSummary, VolumeFile } from '#protocol/index.ts';
import type { Model } from '../../model.ts';

export interface ClusterSnapshot {
  readonly model: Model;
  readonly cluster: ClusterAnswer;
}

/** Two keyframes that follow each other. */
export interface Change {
  readonly before: ClusterSnapshot;
  readonly after: ClusterSnapshot;
  /** The first keyframe of the motion. */
  readonly start: ClusterSnapshot;
  /** The acts that lead from `before` to `after`. Empty if only time has passed. */
  readonly acts: readonly ClusterCause[];
  /** Set if the acts are the user's. */
  readonly inputIndex: number | undefined;
  /** The output of the user's command. */
  readonly printed: string | undefined;
}

/** A part of a change that gets a cue of its own. */
export interface Effect {
  /** Without any, there is no cue. */
  readonly causes: readonly ClusterCause[];
  /** Whether it is played before or after the acts of its change. */
  readonly when: 'before' | 'after';
  /** Returns `base` with this part as it is in `source`. An effect that leaves the picture as it is has none. */
  readonly copyPart?: (base: ClusterAnswer, source: ClusterAnswer) => ClusterAnswer;
}

export const targetOf = ({ uid, key, workload }: PodSummary): CauseTarget => ({ type: 'pod', uid, key, workload });
export const stopAt = ({ uid }: PodSummary, place?: PlaceInPod): CauseStop => ({ type: 'pod', uid, place });
export const kubeletOf = ({ node }: PodSummary): CauseStop => ({ type: 'kubelet', node });
export const objectStop = (key: string): CauseStop => ({ type: 'object', key });

/** The fields that most of the application's causes share. They stand for a change of state, and not for single messages. */
export const PLAIN = { tone: 'now', messageIds: [] } as const;

/** A server's process ID, and the file in which a simulated database counts its records, would tell a student nothing. */
export const isInternalFile = ({ path }: VolumeFile): boolean => path.endsWith('.pid') || path.endsWith('wheelhouse-records');

export const isStart = ({ kind }: ClusterCause): boolean => kind === 'start' || kind === 'restart';
