import type { ControlPlaneFacts } from './control-plane.ts';
// Summaries of the cluster's state at the playhead.
import type { SeatFacts } from './seat-inputs.ts';
import type { SetupFacts } from './setup.ts';

/** The phase a pod is drawn in (kubectl's STATUS column reduced to eight). */
export type PodPhase = 'Pending' | 'Creating' | 'Running' | 'NotReady' | 'Succeeded' | 'Failed' | 'Terminating' | 'Unknown';

export interface PodSummary {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly node: string;
  readonly phase: PodPhase;
  /** The STATUS column of kubectl get pods: Running, ContainerCreating, CrashLoopBackOff, Init:0/1, … */
  readonly status: string;
  /** The kubelet has evicted it. Its status then often says only how its container ended. */
  readonly isEvicted?: true;
  readonly ready: number;
  readonly containers: number;
  readonly restarts: number;
  readonly owner: string;
  /** `namespace/name` of the top-level workload; see `workloadOf`. */
  readonly workload: string;
  /** The `app` label of a pod that has no controller. Such pods share a colour. */
  readonly app?: string;
  /** The image tag of the first container, such as `1.27`. */
  readonly version: string;
  /** The name of the ReplicaSet or ControllerRevision that holds the pod's template; empty if there is none. */
  readonly revisionName: string;
  readonly ip: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** Set if a PriorityClass other than the system's gives the pod a priority. */
  readonly priority?: number;
  /** The key and value of the first taint that the pod tolerates, apart from Kubernetes' own. */
  readonly tolerates?: string;
  /** The pod is running, but a requested resize has not been applied yet. */
  readonly awaitsResize: boolean;
  /** A container runs a stand-in, because the catalogue does not know its image. */
  readonly standIn: boolean;
  /** A container has a configuration or a program that is not simulated. */
  readonly partlySimulated?: boolean;
  /** It is ready or has completed only because the simulator has assumed something about its programs. */
  readonly isAssumed?: boolean;
}

/** How closely the simulator follows a pod's programs. */
export type PodFidelity = Pick<PodSummary, 'standIn' | 'partlySimulated' | 'isAssumed'>;

export interface NodeSummary {
  readonly name: string;
  /** Ready=True, False or Unknown. */
  readonly ready: 'True' | 'False' | 'Unknown';
  /** Whether the machine is powered on. A stopped node may still be reported as Ready for a while. */
  readonly up: boolean;
  /** The services that have been stopped on the node. */
  readonly stopped: readonly ('kubelet' | 'container-runtime' | 'kube-proxy')[];
  readonly unschedulable: boolean;
  readonly taints: readonly string[];
  /** The labels apart from Kubernetes' own, as `key=value`. */
  readonly labels?: readonly string[];
  readonly zone: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly maxPods: number;
  readonly images: number;
}

/** A one-line summary of an object other than a pod or node. */
export interface ObjectSummary {
  /** `deployments.apps/default/web`, as `resource.group/namespace/name`. */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly owner: string;
  /** `namespace/name` of the top-level workload; see `workloadOf`. */
  readonly workload: string;
  /** The first status column of its table, such as `3/3` or `Bound`. */
  readonly brief: string;
  /** The first image of its pod template, if it has one. */
  readonly image?: string;
  /** The host names of an Ingress or an HTTPRoute. */
  readonly hosts?: readonly string[] | undefined;
  /** The rollout revision of a ReplicaSet or ControllerRevision. */
  readonly revision?: number;
  /** The revision of etcd at which a ReplicaSet or ControllerRevision was created. */
  readonly createRevision?: number;
  /** Short facts about a revision's pod template that may tell it from the others. The first is the image tag. */
  readonly traits?: readonly string[];
  /** Set for the kinds that keep a number of pods running. */
  readonly replicas?: { readonly desired: number; readonly current: number; readonly ready: number };
  /** The number of ready endpoints in an EndpointSlice. */
  readonly readyEndpoints?: number;
  /** The healthy pods that a PodDisruptionBudget counts, and those that it wants. */
  readonly budget?: { readonly healthy: number; readonly wanted: number };
  /** The address of a Service's load balancer. */
  readonly address?: string | undefined;
  /** Set for a VolumeAttachment whose disk is attached. */
  readonly attached?: { readonly volume: string; readonly node: string };
  /** The cluster created it for itself, like the `default` ServiceAccount or the built-in ClusterRoles. */
  readonly builtIn?: boolean;
}

/** A member of a multi-member etcd cluster. */
export interface MemberFacts {
  /** `etcd/etcd-0` */
  readonly id: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'stopped';
  readonly term: number;
  /** The election timer. Absent for a leader, a stopped member, and while the group is idle. */
  readonly election?: { readonly inUs: number; readonly longestUs: number };
  /** The number of committed entries that it has not applied yet. */
  readonly behind: number;
  /** Whether the API server is connected to this member. */
  readonly serves: boolean;
}

/**
 * Decides where a component is drawn. `control`: a control loop beside the API server. `addon`: a small chip. `occasional`: a chip that
 * appears only while it sends or receives. `external`: like `occasional`, but outside the cluster.
 */
export type ComponentRole = 'client' | 'api' | 'store' | 'control' | 'addon' | 'occasional' | 'external';

export interface ComponentSummary {
  /** An actor id: a kind, with an instance if there are several, as in `etcd/etcd-0`. */
  readonly id: string;
  readonly role: ComponentRole;
}

/** A summary of the components' state. */
export interface ComponentFacts {
  /** Present if the cluster started as bare machines. */
  readonly setup?: SetupFacts;
  /** The seat that the user took last. */
  readonly seat?: SeatFacts | undefined;
  /** Absent in a single cluster. */
  readonly federation?: {
    readonly members: readonly string[];
    readonly entered: string | undefined;
    /** In the overview: the sums over all members. */
    readonly totals: Readonly<Record<'nodes' | 'nodesReady' | 'pods' | 'podsRunning', number>> | undefined;
  };
  /** The components outside the nodes, in drawing order. */
  readonly components: readonly ComponentSummary[];
  /** The kinds of actor that every node runs, such as `kubelet`. */
  readonly nodeComponents: readonly string[];
  /** The components that can be stopped: the control plane's, and each node's kube-proxy. */
  readonly parts: readonly { readonly id: string; readonly stopped: boolean }[];
  /** Set if the control plane has three machines. */
  readonly controlPlane?: ControlPlaneFacts | undefined;
  readonly etcd: {
    readonly revision: number;
    readonly keys: number;
    readonly recent: readonly { readonly key: string; readonly revision: number; readonly type: 'PUT' | 'DELETE' }[];
    /** Empty if etcd has only one member. */
    readonly members: readonly MemberFacts[];
  };
  readonly scheduler: {
    readonly active: readonly string[];
    readonly backoff: readonly string[];
    readonly unschedulable: readonly string[];
    readonly gated: readonly string[];
    readonly leading: boolean;
  };
  readonly controllers: readonly {
    readonly name: string;
    readonly waiting: number;
    readonly working: readonly string[];
    readonly failures: number;
  }[];
  readonly faults: readonly {
    readonly a: string;
    readonly b: string;
    readonly cut: boolean;
    readonly factor: number;
    readonly extraUs: number;
  }[];
}

/** Changes to the cluster's summaries since the last report. */
export interface PictureChange {
  /** True after opening, seeking and forking: replace the picture instead of changing it. */
  readonly full: boolean;
  /** Set with `full` after a seek in a large cluster: the lists hold only what differs from the last picture. */
  readonly isDifference?: true;
  readonly revision: number;
  readonly pods: readonly PodSummary[];
  readonly nodes: readonly NodeSummary[];
  readonly objects: readonly ObjectSummary[];
  /** Keys of pods (`namespace/name`), nodes (`name`) and objects that are gone. */
  readonly removedPods: readonly string[];
  readonly removedNodes: readonly string[];
  readonly removedObjects: readonly string[];
}
