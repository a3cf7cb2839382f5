import { type KubernetesVersion, releaseName } from '#lib/kubernetes/version.ts';

/** The release of Helm whose behaviour this one follows. */
export const HELM_VERSION = 'v4.2.0+wheelhouse';

export function buildInfoOf(kubernetes: KubernetesVersion): Readonly<Record<string, string>> {
  return { Version: HELM_VERSION, GitCommit: '', GitTreeState: '', GoVersion: '', KubeClientVersion: `v${releaseName(kubernetes)}` };
}
