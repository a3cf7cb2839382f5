// The state of a node's kernel. Daemons and containers are derived from the runtime's records instead of being stored here, so all idle
// nodes share one empty state.
import type { TimerId } from '../kernel/actor.ts';
import type { Controller, SystemCall } from '../wire/kernel.ts';
import { memoryAt } from './memory.ts';
import type { MemoryStep } from './memory.ts';
import type { BusySpan } from './load.ts';
import type { CgroupSettings, LinuxProcess, Membership, OomKill } from './model.ts';

/** A process's namespaces, cgroups and container, which its children inherit. */
export type Placement = Pick<LinuxProcess, 'namespaces' | 'cgroups' | 'containerId' | 'sandboxId' | 'rootId' | 'procNamespace' | 'uid'>;

/** The planned behaviour of a task, unless it receives a signal. Times are Unix microseconds. */
export interface TaskPlan {
  readonly endsUs: number;
  readonly busy: readonly BusySpan[];
  readonly memory: readonly MemoryStep[];
}
export const IDLE_PLAN: TaskPlan = { endsUs: Infinity, busy: [], memory: [] };

/** A login or exec session, or a process started in one. */
export interface Task extends Placement, Pick<LinuxProcess, 'pid' | 'innerPid' | 'parent' | 'command' | 'startedUnixUs'> {
  readonly role: 'session' | 'task';
  /** The stream of the session that started it. */
  readonly requestId: number;
  readonly isBackground: boolean;
  /** The PID namespace of its children. */
  readonly childPidNamespace: number;
  readonly status: 'alive' | 'stopped' | 'zombie';
  readonly plan: TaskPlan;
  readonly meter: Meter;
}

/** CPU time up to the last accounting, and the rate since. */
export interface Meter {
  readonly usedNs: number;
  readonly milli: number;
}
export const NEW_METER: Meter = { usedNs: 0, milli: 0 };

/** The CPU time of the tasks in a cgroup, and how long the cgroup has been throttled. */
export interface CgroupAccount extends Meter {
  readonly throttledUs: number;
  readonly isThrottled: boolean;
}

export interface CgroupRecord {
  readonly settings: Partial<CgroupSettings>;
  /** For a cgroup created with mkdir, the hierarchies that contain it. */
  readonly controllers?: readonly Controller[];
}

/** Immutable: a change creates a new state. */
export interface LinuxState {
  readonly cgroupVersion: 1 | 2;
  readonly nextPid: number;
  readonly tasks: readonly Task[];
  /** The cgroups that a user has created or changed, by path. */
  readonly cgroups: ReadonlyMap<string, CgroupRecord>;
  /** The daemons and container processes that a user has moved to another cgroup, by PID. */
  readonly moved: ReadonlyMap<number, Membership>;
  /** The hostnames that were set or inherited, by UTS namespace. */
  readonly hostnames: ReadonlyMap<number, string>;
  readonly oomKills: readonly OomKill[];
  readonly accountedUnixUs: number;
  readonly accounts: ReadonlyMap<string, CgroupAccount>;
  /** The fraction of its planned CPU that each container gets. Containers that get all of it are omitted. */
  readonly shares: ReadonlyMap<string, number>;
  readonly timer: TimerId;
}

/** Task PIDs are above those of containers, and below those of the containers' children. */
export const FIRST_TASK_PID = 32_768;
export const LAST_TASK_PID = 99_999;

const BOOTED: LinuxState = {
  cgroupVersion: 2,
  nextPid: FIRST_TASK_PID,
  tasks: [],
  cgroups: new Map(),
  moved: new Map(),
  hostnames: new Map(),
  oomKills: [],
  accountedUnixUs: 0,
  accounts: new Map(),
  shares: new Map(),
  timer: 0,
};

export const bootedLinux = (cgroupVersion: 1 | 2): LinuxState => (cgroupVersion === 2 ? BOOTED : { ...BOOTED, cgroupVersion });

/** A timer that fires when a task ends, changes its load, or may have reached a memory limit. */
export interface KernelDue {
  readonly type: 'kernel-due';
}
/** `requestId` identifies the connection that waits for the result, and `pid` the caller. */
export interface SystemCallRequest {
  readonly type: 'system-call';
  readonly requestId: number;
  readonly pid: number;
  readonly call: SystemCall;
}

export function readMeter({ accountedUnixUs }: LinuxState, { usedNs, milli }: Meter, unixUs: number): number {
  return usedNs + milli * Math.max(0, unixUs - accountedUnixUs);
}

/** Returns the CPU time of the tasks that have run in a cgroup, in nanoseconds. */
export function taskCpuNs(linux: LinuxState, path: string, unixUs: number): number {
  return readMeter(linux, linux.accounts.get(path) ?? NEW_METER, unixUs);
}

/** Returns the memory that tasks have allocated, in one container or on the whole node. */
export function taskMemory({ tasks }: LinuxState, unixUs: number, containerId?: string): number {
  let bytes = 0;
  for (const task of tasks) if (containerId === undefined || task.containerId === containerId) bytes += memoryAt(task.plan, unixUs);
  return bytes;
}
