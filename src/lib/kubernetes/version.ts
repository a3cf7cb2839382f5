// The simulated Kubernetes version. No other source file states it. A cluster keeps the version with which it was made.
import { type BehaviorVersion, CURRENT_BEHAVIOR, type ClusterOptions, behaviorOf } from '#lib/base/compat/versions.ts';

export interface KubernetesVersion {
  /** The 30 of v1.30.4. */
  readonly minor: number;
  /** The 4 of v1.30.4. */
  readonly patch: number;
  readonly goVersion: string;
  /** The build of kubectl that the terminal models. It has the same minor version. */
  readonly kubectl: {
    readonly patch: number;
    readonly gitCommit: string;
    readonly buildDate: string;
    readonly goVersion: string;
    readonly kustomizeVersion: string;
  };
}

const KUBERNETES_1_36: KubernetesVersion = {
  minor: 36,
  patch: 2,
  goVersion: 'go1.26.10',
  kubectl: {
    patch: 4,
    gitCommit: 'bb826b1d48562f110659e64e8ec444327433db95',
    buildDate: '2026-09-29T20:03:31Z',
    goVersion: 'go1.27.1',
    kustomizeVersion: 'v5.8.1',
  },
};

/** Saved objects contain the version, so a released row must not change. An upgrade adds a behaviour version. */
export const KUBERNETES_BY_BEHAVIOR: Readonly<Record<BehaviorVersion, KubernetesVersion>> = {
  1: KUBERNETES_1_36,
  2: KUBERNETES_1_36,
  3: KUBERNETES_1_36,
  4: KUBERNETES_1_36,
  5: KUBERNETES_1_36,
  6: KUBERNETES_1_36,
  7: KUBERNETES_1_36,
  8: KUBERNETES_1_36,
  9: KUBERNETES_1_36,
  10: KUBERNETES_1_36,
  11: KUBERNETES_1_36,
  12: KUBERNETES_1_36,
  13: KUBERNETES_1_36,
};

export const kubernetesOf = (options: ClusterOptions): KubernetesVersion => KUBERNETES_BY_BEHAVIOR[behaviorOf(options)];

/** The version of new clusters. Code that runs in a cluster uses `kubernetesOf`. */
export const currentKubernetes = (): KubernetesVersion => KUBERNETES_BY_BEHAVIOR[CURRENT_BEHAVIOR];

/** Example: `1.30`. */
export const releaseName = ({ minor }: Pick<KubernetesVersion, 'minor'>): string => `1.${minor}`;

/** Example: `v1.30.4`. */
export const gitVersionOf = ({ minor, patch }: Pick<KubernetesVersion, 'minor' | 'patch'>): string => `v1.${minor}.${patch}`;

/** Example: `kubelet/v1.30.4`. */
export const userAgentOf = (program: string, version: KubernetesVersion): string => `${program}/${gitVersionOf(version)}`;
