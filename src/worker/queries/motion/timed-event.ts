import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ScopedPod } from '../../reading/lanes/scope.ts';

/** A cause, and the first position at which any of its effects exists. */
export interface TimedEvent {
  readonly cause: ClusterCause;
  readonly position: number;
  /** The pod that it acts on. */
  readonly pod?: ScopedPod | undefined;
  /** Set if it is the user's own deed. */
  readonly inputIndex?: number | undefined;
}
