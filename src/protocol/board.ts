// The board of the Scheduling view: the pods and nodes at a start, and the moves that follow.
import type { PreemptionRule } from '#sim/scheduler/framework/attempt.ts';
import type { NodeSummary, PodSummary } from './picture.ts';

/** A spread constraint, or a term of a pod's affinity or anti-affinity. */
export interface BoardRule {
  readonly kind: 'spread' | 'affinity' | 'antiAffinity';
  /** The revision whose pods have this rule. With `matchLabelKeys`, each revision counts other pods. */
  readonly revision: string;
  readonly isRequired: boolean;
  readonly topologyKey: string;
  readonly selector: string;
  /** The rule's path in the pod. */
  readonly field: string;
  readonly maxSkew?: number;
  readonly minDomains?: number;
}

/** The reason why a pod has no node. */
export type PodWait =
  | { readonly type: 'untried' | 'gated' | 'binding' }
  | { readonly type: 'nominated'; readonly node: string }
  | {
      readonly type: 'rejected';
      readonly plugins: readonly string[];
      readonly resources: readonly string[];
      /** The nodes that the message counts under a filter before that of resources. Only the Cluster view's answer has them. */
      readonly ruledOutEarlier?: readonly string[];
    };

export interface BoardPod extends PodSummary {
  /** The node that the scheduler has chosen, also before the binding is stored. Empty in the queue. */
  readonly node: string;
  readonly priority: number;
  readonly mayPreempt: boolean;
  /** A preinstalled pod takes room, but is not drawn. */
  readonly isSystem: boolean;
  /** The indices of the rules that count this pod. */
  readonly countedBy: readonly number[];
  readonly wait: PodWait | undefined;
  /** The position of the pod's arrival or last attempt, which orders pods of equal priority. */
  readonly queuedAt: number;
  /** The message of the pod's latest attempt; 0 if there is none. */
  readonly attemptId: number;
}

export interface BoardNode extends NodeSummary {
  /** For each rule, the node's value of the topology key, and whether the rule counts the node. */
  readonly domains: readonly { readonly name: string | undefined; readonly isCounted: boolean }[];
}

/** The component that chose a pod for removal, with its own reason. */
export type Removal =
  | { readonly type: 'scaleDown' | 'rollout'; readonly controller: string; readonly rule: string }
  | {
      readonly type: 'preemption';
      readonly preemptor: string;
      readonly attemptId: number;
      /** The criteria on which other nodes' victims would have cost more. */
      readonly rules: readonly PreemptionRule[];
      readonly isTie: boolean;
    }
  | { readonly type: 'taint'; readonly taint: string; readonly seconds: number | undefined }
  | { readonly type: 'pressure'; readonly resource: string; readonly isAboveRequest: boolean }
  | { readonly type: 'kubelet'; readonly reason: string }
  | { readonly type: 'deleted'; readonly user: string }
  | { readonly type: 'drain' | 'eviction' | 'nodeGone' | 'ownerGone' | 'finished' | 'failed' };

export interface BoardAttempt {
  /** The event that brought the pod back from waiting. Undefined in its first attempt. */
  readonly wokenBy: string | undefined;
  /** The message that brought this event. Pods that it woke together share it. */
  readonly causedBy: number;
  readonly feasibleNodes: number;
  readonly tiedNodes: number;
}

export type NodeChange = 'added' | 'deleted' | 'cordoned' | 'uncordoned' | 'ready' | 'notReady' | 'tainted' | 'untainted' | 'labelled';

/** The limits of a Deployment's rolling update, in pods, as its controller applied them to a move. */
export interface RolloutLimits {
  readonly replicas: number;
  /** Follows from maxSurge. Terminating pods do not count. */
  readonly maxPods: number;
  /** Follows from maxUnavailable. */
  readonly minAvailable: number;
}

/** A move has `limits` if maxSurge made room for the pod, or maxUnavailable let it go. */
export type MoveEvent =
  | { readonly type: 'queued'; readonly pod: BoardPod }
  /** A pod that names its own node has no attempt. */
  | {
      readonly type: 'placed';
      readonly pod: BoardPod;
      readonly attempt: BoardAttempt | undefined;
      readonly limits?: RolloutLimits | undefined;
    }
  | { readonly type: 'notPlaced'; readonly pod: BoardPod; readonly attempt: BoardAttempt }
  | { readonly type: 'removed'; readonly pod: BoardPod; readonly removal: Removal; readonly limits?: RolloutLimits | undefined }
  | { readonly type: 'node'; readonly pod?: undefined; readonly node: string; readonly change: NodeChange; readonly taint?: string };

/** Pods by UID and nodes by name. An undefined value has left the board. */
export interface BoardChanges {
  readonly pods: readonly (readonly [string, BoardPod | undefined])[];
  readonly nodes: readonly (readonly [string, BoardNode | undefined])[];
  /** The revision of the workload's newest pod. */
  readonly revision: string;
}

export interface Move {
  readonly position: number;
  /** The index of the action in the query. */
  readonly action: number;
  /** `before` is no move of a pod. It holds the state in which an action began. */
  readonly event: MoveEvent | { readonly type: 'before' | 'end'; readonly pod?: undefined };
  /** Everything that has changed since the previous move, such as a pod that became ready. */
  readonly changes: BoardChanges;
}

/** The nodes on which a DaemonSet has no pod because of one taint. */
export interface SkippedNodes {
  readonly workload: string;
  /** The taint's key. */
  readonly taint: string;
  readonly count: number;
}

export interface Board {
  /** The workload (`namespace/name`) whose rules are counted. */
  readonly workload: string;
  /** The workloads that are drawn in colour. */
  readonly involved: readonly string[];
  /** The workloads whose pods a PodDisruptionBudget selects at the end. */
  readonly budgeted?: readonly string[];
  /** The user's DaemonSets at the end, and the nodes that they leave out. */
  readonly daemonSets?: readonly string[];
  readonly skipped?: readonly SkippedNodes[];
  readonly rules: readonly BoardRule[];
  /** The first move has the whole cluster as its changes, and the last is `end`. */
  readonly moves: readonly Move[];
}

export interface BoardQuery {
  readonly type: 'board';
  /** The positions of the user's actions. */
  readonly actions: readonly number[];
  /** If empty, the board is about the workload that the latest action has moved most. */
  readonly workload: string;
}

export interface BoardAnswer extends Board {
  readonly type: 'board';
  /** The position of the playhead, at which the moves end. */
  readonly position: number;
}
