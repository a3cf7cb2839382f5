// The parts of Karmada's API that are simulated.
//
// A PropagationPolicy can select resources and clusters, have a priority, and duplicate replicas or divide them by weight. There are no
// override policies.
import type { LabelSelector, Taint } from '../../api/generated/types.ts';
import type { ApiObject, GroupVersionResource } from '../../api/meta.ts';
import {
  CONFIG_MAPS,
  CRON_JOBS,
  DAEMON_SETS,
  DEPLOYMENTS,
  NAMESPACES,
  SECRETS,
  SERVICES,
  SERVICE_ACCOUNTS,
  STATEFUL_SETS,
} from '../../api/resources.ts';

export const KARMADA_KINDS = {
  Cluster: { group: 'cluster.karmada.io', version: 'v1alpha1', resource: 'clusters' },
  PropagationPolicy: { group: 'policy.karmada.io', version: 'v1alpha1', resource: 'propagationpolicies' },
  ClusterTaintPolicy: { group: 'policy.karmada.io', version: 'v1alpha1', resource: 'clustertaintpolicies' },
  ResourceBinding: { group: 'work.karmada.io', version: 'v1alpha2', resource: 'resourcebindings' },
  Work: { group: 'work.karmada.io', version: 'v1alpha1', resource: 'works' },
} as const;

/** The kinds that a PropagationPolicy can select. */
export const TEMPLATE_KINDS: Readonly<Record<string, GroupVersionResource>> = {
  Deployment: DEPLOYMENTS,
  StatefulSet: STATEFUL_SETS,
  DaemonSet: DAEMON_SETS,
  CronJob: CRON_JOBS,
  Service: SERVICES,
  Ingress: { group: 'networking.k8s.io', version: 'v1', resource: 'ingresses' },
  ConfigMap: CONFIG_MAPS,
  Secret: SECRETS,
  ServiceAccount: SERVICE_ACCOUNTS,
};
/** Namespaces go to every member without a policy. */
export const PROPAGATED_KINDS: Readonly<Record<string, GroupVersionResource>> = { ...TEMPLATE_KINDS, Namespace: NAMESPACES };
export const ALL_KINDS: Readonly<Record<string, GroupVersionResource>> = { ...PROPAGATED_KINDS, ...KARMADA_KINDS };

export const MANAGED_LABEL = 'karmada.io/managed';
export const POLICY_ANNOTATION = 'propagationpolicy.karmada.io/name';

/** The namespace on the host that holds a member's Works. */
export const executionSpace = (member: string): string => `karmada-es-${member}`;
export const bindingName = (kind: string, name: string): string => `${name}-${kind.toLowerCase()}`;

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
  readonly lastTransitionTime?: string;
}

export interface ReplicaCounts {
  readonly replicas?: number;
  readonly readyReplicas?: number;
  readonly updatedReplicas?: number;
  readonly availableReplicas?: number;
  readonly observedGeneration?: number;
}

/** An object on the host that is propagated, or its copy in a member. */
export interface Template extends ApiObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: ReplicaCounts;
}

export interface ClusterAffinity {
  readonly clusterNames?: readonly string[];
  readonly exclude?: readonly string[];
  readonly labelSelector?: LabelSelector;
}

export interface Placement {
  readonly clusterAffinity?: ClusterAffinity;
  readonly replicaScheduling?: {
    readonly replicaSchedulingType?: 'Duplicated' | 'Divided';
    readonly weightPreference?: {
      readonly staticWeightList?: readonly { readonly targetCluster: ClusterAffinity; readonly weight: number }[];
    };
  };
}

export interface ResourceSelector {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly labelSelector?: LabelSelector;
}

export interface PropagationPolicy extends ApiObject {
  readonly spec: { readonly resourceSelectors: readonly ResourceSelector[]; readonly placement?: Placement; readonly priority?: number };
}

export interface ConditionMatch {
  readonly conditionType: string;
  readonly operator: 'In' | 'NotIn';
  readonly statusValues: readonly string[];
}

export interface ClusterTaintPolicy extends ApiObject {
  readonly spec: {
    readonly targetClusters?: ClusterAffinity;
    readonly addOnConditions?: readonly ConditionMatch[];
    readonly removeOnConditions?: readonly ConditionMatch[];
    readonly taints: readonly Taint[];
  };
}

export interface Cluster extends ApiObject {
  readonly spec: { readonly taints?: readonly Taint[] };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface TargetCluster {
  readonly name: string;
  readonly replicas?: number;
}

export interface MemberStatus {
  readonly health: 'Healthy' | 'Unhealthy' | 'Unknown';
  readonly status?: ReplicaCounts;
}

export interface ResourceBinding extends ApiObject {
  readonly spec: {
    readonly resource: { readonly apiVersion: string; readonly kind: string; readonly namespace: string; readonly name: string };
    readonly replicas?: number;
    readonly placement?: Placement;
    readonly clusters?: readonly TargetCluster[];
    readonly gracefulEvictionTasks?: readonly { readonly fromCluster: string; readonly creationTimestamp: string }[];
  };
  readonly status?: {
    readonly schedulerObservedGeneration?: number;
    readonly conditions?: readonly Condition[];
    readonly aggregatedStatus?: readonly (MemberStatus & { readonly clusterName: string; readonly applied: boolean })[];
  };
}

export interface Work extends ApiObject {
  readonly spec: { readonly workload: { readonly manifests: readonly Template[] } };
  readonly status?: { readonly conditions?: readonly Condition[]; readonly manifestStatuses?: readonly MemberStatus[] };
}
