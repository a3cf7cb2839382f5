// The queries that move objects between the simulator and a real cluster.
import type { WorldConfig } from './inputs.ts';

/** A copy leaves out the add-ons that run in pods, so that each node holds exactly the pods of the real one. */
export const ADDONS_WITHOUT_PODS = ['metrics-server', 'cloud-controller-manager'] as const;

export type RealClusterQuery =
  /** Reads the output of `kubectl get -o yaml` or `-o json`. */
  | { readonly type: 'snapshot'; readonly text: string }
  /** The user's objects at the playhead as manifests, and the nodes as a kind configuration. */
  | { readonly type: 'kindExport' };

export interface SnapshotError {
  readonly code: 'syntax' | 'empty' | 'tooLarge';
  readonly detail: string;
  readonly line?: number;
}

export interface SnapshotCopy extends Required<Pick<WorldConfig, 'nodes' | 'snapshot'>> {
  readonly pods: number;
  /** The pods that had no node, as `namespace/name`. */
  readonly pendingPods: readonly string[];
  /** The number of pods whose node is not in the snapshot. */
  readonly rescheduledPods: number;
  readonly ignoredKinds: readonly string[];
  /** Each rejected object with the reason. */
  readonly invalid: readonly string[];
}

export interface SnapshotAnswer {
  readonly type: 'snapshot';
  readonly result: SnapshotCopy | SnapshotError;
}

export interface KindExportAnswer {
  readonly type: 'kindExport';
  readonly files: readonly { readonly name: string; readonly text: string }[];
  /** The shell commands that create the cluster from the files. */
  readonly commands: readonly string[];
  /** The claims in `manifests.yaml` for which kind creates no volume, because of their access modes. */
  readonly refusedClaims: readonly string[];
}
