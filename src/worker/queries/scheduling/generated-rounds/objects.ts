// The nodes and pods from which the practice clusters of generated rounds are made.
import { GAME_NAMESPACE } from '#protocol/index.ts';
import type { Node, Pod, PodAffinityTerm, PodSpec, Taint } from '#sim/api/generated/types.ts';

export const HOSTNAME = 'kubernetes.io/hostname';

export function node(name: string, labels: Readonly<Record<string, string>> = {}, taints: readonly Taint[] = []): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, ...labels } },
    spec: { taints },
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
  };
}

export function replicas(
  app: string,
  count: number,
  [cpu, memory]: readonly [string, string],
  spec: Partial<PodSpec> = {},
): readonly Pod[] {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: app, controller: true }];
  return Array.from({ length: count }, (_, i): Pod => {
    const name = count === 1 ? app : `${app}-${i + 1}`;
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: GAME_NAMESPACE, uid: name, labels: { app }, ownerReferences },
      spec: { containers: [{ name: app, image: app, resources: { requests: { cpu, memory } } }], ...spec },
    };
  });
}

export const sameNodeAs = (app: string): { readonly requiredDuringSchedulingIgnoredDuringExecution: readonly PodAffinityTerm[] } => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } }],
});
