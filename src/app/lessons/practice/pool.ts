// The exercises that a practice test draws from, with the lessons that teach them.
import type { FaultKind } from '../drills/faults.ts';
import { planDrill } from '../drills/plan.ts';
import { seedOf } from '../drills/seed.ts';
import { splitVariantId } from '../variant.ts';

/** A lesson for each item of the checklist. The last one also stands for any further items. */
export const EXERCISE_LESSONS: Readonly<Record<string, readonly string[]>> = {
  'challenge-own-image': ['build-push-run'],
  'challenge-own-nodes': ['site-deployment', 'pods-come-back', 'room-on-a-node'],
  'challenge-configure': ['writing-a-manifest', 'requests-limits-qos', 'security-context', 'secrets', 'settings'],
  'challenge-shop': ['site-deployment', 'ports-and-selectors', 'from-outside', 'pods-come-back'],
  'challenge-helm': ['helm-releases'],
  'challenge-release': ['writing-a-manifest', 'more-under-load', 'more-under-load', 'no-request-lost'],
  'challenge-zones': ['writing-a-manifest', 'keep-a-node-free', 'topology-spread'],
  'challenge-uploads': ['data-that-stays', 'data-that-stays', 'data-that-follows'],
  'challenge-workloads': ['daemonset', 'daemonset', 'statefulset-partitions', 'statefulset-partitions', 'work-that-ends'],
  'challenge-sandbox': ['linux-namespaces', 'limiting-cpu', 'limiting-memory', 'pause-container'],
  'challenge-private-database': ['from-outside', 'ports-and-selectors', 'network-policy'],
  'challenge-team': ['namespaces-and-quotas', 'namespaces-and-quotas', 'who-may-what'],
  'challenge-maintenance': ['behind-a-node', 'maintenance'],
  'challenge-operator': ['custom-controller', 'custom-controller', 'cluster-logging'],
  'challenge-repair': ['a-reason-per-node', 'starts-and-dies', 'out-of-reach', 'network-policy'],
  'puzzle-right-size': ['room-on-a-node'],
  'puzzle-fast-disks': ['node-affinity'],
  'puzzle-cheap-first': ['node-affinity'],
  'puzzle-reserved-node': ['keep-a-node-free'],
  'puzzle-near-the-database': ['pod-affinity'],
  'puzzle-bad-neighbours': ['anti-affinity'],
  'puzzle-uneven-zones': ['topology-spread'],
  'puzzle-make-room': ['priority'],
};

export const FAULT_LESSONS: Readonly<Record<FaultKind, string>> = {
  imageName: 'detective',
  imageTag: 'detective',
  command: 'starts-and-dies',
  memoryLimit: 'requests-limits-qos',
  livenessProbe: 'three-probes',
  readinessProbe: 'no-request-lost',
  initContainer: 'sidecar-and-init',
  configMap: 'settings',
  secretKey: 'secrets',
  volumeClaim: 'data-that-stays',
  cpuRequest: 'room-on-a-node',
  nodeSelector: 'a-reason-per-node',
  taint: 'keep-a-node-free',
  cordon: 'maintenance',
  quota: 'namespaces-and-quotas',
  serviceAccount: 'no-pods-at-all',
  serviceSelector: 'ports-and-selectors',
  targetPort: 'ports-and-selectors',
  networkPolicy: 'network-policy',
  scheduler: 'a-silent-part',
};

/** Returns the id of the lesson that teaches an item of an exercise's checklist, or a drill's fault. */
export function lessonToRepeat(id: string, item = 0): string | undefined {
  const seed = seedOf(id);
  if (seed !== undefined) return FAULT_LESSONS[planDrill(seed).kind];
  const lessons = EXERCISE_LESSONS[splitVariantId(id).baseId];
  return lessons?.[item] ?? lessons?.at(-1);
}
