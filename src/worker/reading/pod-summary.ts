import { isSystemNamespace, workloadOf } from '#lib/kubernetes/workload.ts';
import { versionOf } from '#lib/catalog/images/reference.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { PodFidelity } from '#protocol/picture.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { podSummary } from '#sim/api/kinds/pod-row.ts';
import { controllerOf } from '#sim/api/meta.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import type { PodPhase, PodSummary } from '#protocol/index.ts';

/** Classifies a visible change to a pod: it was created, it was bound to a node, or its STATUS or READY column changed. */
export function classifyPodChange(before: Pod | undefined, after: Pod): 'new' | 'node' | 'status' | undefined {
  if (!before) return 'new';
  if (before.spec?.nodeName !== after.spec?.nodeName) return 'node';
  const was = podSummary(before);
  const is = podSummary(after);
  return was.reason !== is.reason || was.ready !== is.ready || was.total !== is.total ? 'status' : undefined;
}

/** Returns the `kubectl get pods -o wide` values of a pod, for use in a caption. */
export function podCaptionParams(pod: Pod): {
  readonly name: string;
  readonly node: string;
  readonly status: string;
  readonly ready: string;
} {
  const { reason, ready, total } = podSummary(pod);
  return { name: pod.metadata.name ?? '', node: pod.spec?.nodeName ?? '', status: reason, ready: `${ready}/${total}` };
}

/** Whether the key of a label or a taint has one of the prefixes that Kubernetes reserves. */
export const isKubernetesKey = (key: string): boolean => /(?:^|\.)(?:kubernetes|k8s)\.io\//.test(key);

export function summarisePod(pod: Pod, fidelity: PodFidelity = { standIn: false }): PodSummary {
  const { metadata, spec, status } = pod;
  const { requests } = podInfoOf(pod);
  const statuses = status?.containerStatuses ?? [];
  const row = podSummary(pod);
  const owner = controllerOf(pod);
  const app = metadata.labels?.['app'];
  const priority = spec?.priorityClassName?.startsWith('system-') ? undefined : spec?.priority;
  const toleration = spec?.tolerations?.find(({ key }) => key && !isKubernetesKey(key));
  const tolerates = [toleration?.key, toleration?.value].filter(Boolean).join('=');
  return {
    key: `${metadata.namespace ?? ''}/${metadata.name ?? ''}`,
    namespace: metadata.namespace ?? '',
    name: metadata.name ?? '',
    uid: metadata.uid ?? '',
    node: spec?.nodeName ?? '',
    phase: phaseOf(pod),
    status: row.reason,
    ...(status?.reason === 'Evicted' && !metadata.deletionTimestamp && { isEvicted: true }),
    ready: row.ready,
    containers: row.total,
    restarts: statuses.reduce((sum, each) => sum + each.restartCount, 0),
    owner: owner ? `${owner.kind}/${owner.name}` : '',
    workload: workloadOf(pod),
    ...(!owner && app && { app }),
    version: versionOf(spec?.containers[0]?.image ?? ''),
    revisionName: revisionNameOf(pod),
    ip: status?.podIP ?? '',
    cpuMilli: requests.milliCPU,
    memoryBytes: requests.memory,
    ...(priority && { priority }),
    ...(tolerates && !isSystemNamespace(metadata.namespace ?? '') && { tolerates }),
    awaitsResize: status?.conditions?.some(({ type }) => type.startsWith('PodResize')) ?? false,
    ...fidelity,
  };
}

export function revisionNameOf(pod: Pod): string {
  const owner = controllerOf(pod);
  if (owner?.kind === 'ReplicaSet') return owner.name;
  const hash = pod.metadata.labels?.['controller-revision-hash'];
  if (!owner || !hash) return '';
  // A StatefulSet's label holds the whole name, a DaemonSet's only the suffix.
  return owner.kind === 'DaemonSet' ? `${owner.name}-${hash}` : hash;
}

/** Returns the phase that sets a pod's colour. Deletion takes precedence, and a Pending pod that has a node is Creating. */
export function phaseOf(pod: Pod): PodPhase {
  const { metadata, spec, status } = pod;
  if (metadata.deletionTimestamp && status?.reason === 'NodeLost') return 'Unknown';
  if (metadata.deletionTimestamp) return 'Terminating';
  switch (status?.phase) {
    case 'Succeeded':
      return 'Succeeded';
    case 'Failed':
      return 'Failed';
    case 'Unknown':
      return 'Unknown';
    case 'Running':
      return runningPhase(pod);
    default:
      return spec?.nodeName ? startingPhase(pod) : 'Pending';
  }
}

const FAILING = new Set([
  'CrashLoopBackOff',
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'InvalidImageName',
  'CreateContainerConfigError',
  'CreateContainerError',
  'RunContainerError',
  'PostStartHookError',
]);

function runningPhase(pod: Pod): PodPhase {
  if (startingPhase(pod) === 'Failed') return 'Failed';
  return isPodReady(pod) ? 'Running' : 'NotReady';
}

function startingPhase(pod: Pod): PodPhase {
  const all = (pod.status?.initContainerStatuses ?? []).concat(pod.status?.containerStatuses ?? []);
  return all.some(({ state }) => FAILING.has(state?.waiting?.reason ?? '') || (state?.terminated?.exitCode ?? 0) !== 0)
    ? 'Failed'
    : 'Creating';
}
