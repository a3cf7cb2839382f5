// Milestones are the few messages of a trace that a beginner needs to know about. Story steps are groups of them.
import { memoize } from '../../base/memoize.ts';
import { keyFor } from '../../sim/api/meta.ts';
import type { CaptionParams } from '../../protocol/index.ts';
import type { TraceEntry } from '../../sim/kernel/trace.ts';

export type MilestoneType =
  // The user's action.
  | 'fault'
  | 'submit'
  | 'store'
  | 'refused'
  // A control plane with three machines.
  | 'raftLeader'
  | 'reconnect'
  | 'resign'
  | 'takeover'
  | 'apiEndpoints'
  // Controllers.
  | 'operator'
  | 'createObject'
  | 'deleteObject'
  | 'scale'
  | 'autoscale'
  | 'cron'
  | 'create'
  | 'delete'
  | 'evict'
  | 'adopt'
  | 'release'
  | 'blocked'
  | 'endpoints'
  | 'balancer'
  | 'provision'
  | 'attach'
  | 'detach'
  | 'nodeLost'
  | 'nodeReady'
  // The scheduler.
  | 'notice'
  | 'schedule'
  | 'unschedulable'
  | 'preempt'
  | 'bind'
  // Nodes.
  | 'setup'
  | 'volume'
  | 'sandbox'
  | 'network'
  | 'init'
  | 'sidecar'
  | 'pull'
  | 'start'
  | 'ready'
  | 'notReady'
  | 'pullFailed'
  | 'pullFailedAgain'
  | 'warning'
  | 'crash'
  | 'crashAgain'
  | 'restart'
  | 'complete'
  | 'logsFlowing'
  | 'logsBuffering'
  | 'logsDropping'
  | 'logsDrained'
  | 'stop'
  | 'teardown'
  | 'gone';

/** The meaning of a message for the story. */
export interface Finding {
  readonly type: MilestoneType;
  /** The object concerned, such as `pods/default/web-1`; empty if there is none. */
  readonly key: string;
  /** From `workloadOf`; empty if the message does not identify a workload. */
  readonly workload: string;
  readonly params: CaptionParams;
}

/** Foreground messages that follow each other without a noticeable pause. */
export interface Burst {
  readonly firstPosition: number;
  lastPosition: number;
}

export interface Milestone extends Finding {
  readonly entry: TraceEntry;
  readonly position: number;
  readonly burst: Burst;
  /** The time and position of the same object's previous milestone, or else the start of the episode. */
  readonly sinceUs: number;
  readonly sincePosition: number;
}

export const NO_FINDINGS: readonly Finding[] = [];

export function finding(type: MilestoneType, key: string, params: CaptionParams = {}, workload = ''): Finding {
  return { type, key, workload, params };
}

const keyOfPod = memoize((key: string): string => `pods/${key}`);
export const podKey = (namespace = '', name = ''): string => (namespace ? keyOfPod(keyFor(namespace, name)) : `pods//${name}`);
export const nodeKey = (name: string): string => `nodes//${name}`;
