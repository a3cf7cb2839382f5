// The records that the history keeps of the trace.
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { Removal } from '#protocol/board.ts';
import type { CronJob, EndpointSlice, Job, Node, Pod } from '#sim/api/generated/types.ts';
import type { PlanExplanation } from '#sim/controllers/controller.ts';
import type { Body } from '#sim/kernel/actor.ts';
import type { AttemptExplanation } from '#sim/scheduler/actor.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import type { RuntimeContainer } from '#sim/wire/cri.ts';
import type { Fact } from '#sim/wire/facts.ts';
import type { ClusterReader } from '../cluster-reader.ts';
import { uneditedBuiltIns } from '../user-objects.ts';

export interface Moment {
  /** For a write, the position of its commit. */
  readonly position: number;
  /** The position of the message that reports it. */
  readonly readAt: number;
  readonly atUs: number;
  readonly messageId: number;
}

export interface Write<T> extends Moment {
  readonly before: T | undefined;
  readonly after: T | undefined;
  /** The last version that exists. */
  readonly object: T;
  readonly revision: number;
}

export interface PodWrite extends Write<Pod> {
  readonly type: 'pod';
  /** Set if the write ends the pod's work, or begins its deletion. */
  readonly removal?: Removal;
}

export type NodeWrite = Write<Node> & { readonly type: 'node' };
export type JobWrite = Write<Job> & { readonly type: 'job' };
export type CronJobWrite = Write<CronJob> & { readonly type: 'cronJob' };
export type SliceWrite = Write<EndpointSlice> & { readonly type: 'slice' };
export type AttemptRecord = Moment & { readonly type: 'attempt'; readonly explanation: AttemptExplanation };
type PlanRecord = Moment & { readonly type: 'plan'; readonly explanation: PlanExplanation };

/** The records that place and remove pods. */
export type PlacementRecord = PodWrite | NodeWrite | AttemptRecord | PlanRecord;

export type FactRecord<F extends Fact = Fact> = Moment & { readonly type: 'fact'; readonly fact: F };
/** A container has started or exited. */
export type ProcessRecord = Moment & { readonly type: 'process'; readonly container: RuntimeContainer };
export type PowerRecord = Moment & { readonly type: 'power'; readonly node: string; readonly isOn: boolean };
export type EndpointRecord = Moment & { readonly type: 'endpoint'; readonly slice: string; readonly isReady: boolean };
export type DockerRestartRecord = Moment & { readonly node: string; readonly containerId: string };
/** The API server has refused to create or to evict a pod. */
export type RefusalRecord = Moment & { readonly request: ApiRequest; readonly message: string };
/** The first request by which an input changes an object. */
export type CommandRecord = Moment & { readonly input: Body };

export const hasEnded = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';
export const isActive = (pod: Pod | undefined): boolean => pod !== undefined && !pod.metadata.deletionTimestamp && !hasEnded(pod);
export const isRemoval = ({ before, after }: Write<Pod>): boolean => isActive(before) && !isActive(after);

export type PodTest = (pod: Pod) => boolean;

/** Returns a test for the pods that the board and the lanes leave out. */
export function systemPods(cluster: ClusterReader): PodTest {
  const isBuiltIn = uneditedBuiltIns(cluster);
  return (pod) => {
    const { namespace, ownerReferences } = pod.metadata;
    return namespace === 'kube-system' && (ownerReferences?.[0]?.kind === 'Node' || isBuiltIn(workloadOf(pod)));
  };
}
