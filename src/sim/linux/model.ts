// The snapshot of a node's kernel that every tool and view reads. It is plain data.
import type { Controller, NamespaceType } from '../wire/kernel.ts';

export type Namespaces = Readonly<Record<NamespaceType, number>>;
/** A cgroup path for each controller. They can differ only in cgroup version 1. */
export type Membership = Readonly<Record<Controller, string>>;

export interface LinuxProcess {
  /** The PID on the host, and that of its parent. */
  readonly pid: number;
  readonly parent: number;
  /** The PID in its own PID namespace. */
  readonly innerPid: number;
  /** `main` is a container's first process, `session` a login or an exec, and `task` a program started in a session. */
  readonly role: 'system' | 'shim' | 'pause' | 'main' | 'child' | 'session' | 'task';
  /** The short name, such as `nginx`, and the command line. */
  readonly name: string;
  readonly command: string;
  readonly uid: number;
  /** Running, sleeping, stopped or zombie. */
  readonly state: 'R' | 'S' | 'T' | 'Z';
  readonly startedUnixUs: number;
  /** The CPU demanded and the CPU granted, in millicores. 1000 is one CPU, or 100% in top. */
  readonly wantedMilli: number;
  readonly cpuMilli: number;
  /** CPU time so far. */
  readonly cpuUs: number;
  readonly memoryBytes: number;
  /** Inode numbers. */
  readonly namespaces: Namespaces;
  readonly cgroups: Membership;
  /** '' outside a container or pod. */
  readonly containerId: string;
  readonly sandboxId: string;
  /** The owner of the process's root filesystem: a container ID, a sandbox ID for a pause process, or HOST. */
  readonly rootId: string;
  /** The PID namespace that its /proc shows. */
  readonly procNamespace: number;
}

export interface LinuxNamespace {
  readonly inode: number;
  readonly type: NamespaceType;
  readonly isHost: boolean;
  /** Host PIDs of its members, the oldest first. */
  readonly pids: readonly number[];
  /** Only in a uts namespace. */
  readonly hostname?: string;
}

/** A limit of 0 means none. */
export interface CgroupSettings {
  readonly quotaUs: number;
  readonly periodUs: number;
  readonly weight: number;
  readonly memoryLimitBytes: number;
  readonly pidsLimit: number;
}

/** Usage includes the cgroups below it. */
export interface LinuxCgroup extends CgroupSettings {
  /** Below /sys/fs/cgroup: `/`, `/kubepods.slice`, `/cpudemo`. */
  readonly path: string;
  /** `custom` was made with mkdir. */
  readonly kind: 'root' | 'system' | 'qos' | 'pod' | 'container' | 'custom';
  /** `namespace/name` for a pod, the container's name, or the directory's name. */
  readonly label: string;
  /** The sandbox ID for a pod, the container ID for a container, and otherwise ''. */
  readonly ownerId: string;
  /** In version 1, the hierarchies that have this directory. */
  readonly controllers: readonly Controller[];
  readonly cpuLimitMilli: number;
  readonly wantedMilli: number;
  readonly cpuMilli: number;
  readonly isThrottled: boolean;
  readonly cpuUs: number;
  /** The total time for which the cgroup has been throttled. */
  readonly throttledUs: number;
  readonly memoryBytes: number;
  readonly oomKills: number;
  readonly processCount: number;
}

export interface LinuxSocket {
  readonly pid: number;
  /** The inode of its network namespace. */
  readonly namespace: number;
  readonly address: string;
  readonly port: number;
}

export interface OomKill {
  readonly unixUs: number;
  readonly pid: number;
  readonly name: string;
  readonly uid: number;
  readonly memoryBytes: number;
  /** The victim's cgroup, and the one whose limit was reached. */
  readonly cgroup: string;
  readonly limitedCgroup: string;
}

export interface LinuxSnapshot {
  readonly unixUs: number;
  readonly bootUnixUs: number;
  readonly cgroupVersion: 1 | 2;
  readonly cores: number;
  readonly memoryBytes: number;
  /** Sorted by PID. Empty while the node is off, like the other lists. */
  readonly processes: readonly LinuxProcess[];
  readonly namespaces: readonly LinuxNamespace[];
  /** Sorted by path, so parents come first. */
  readonly cgroups: readonly LinuxCgroup[];
  /** Listening TCP sockets. */
  readonly sockets: readonly LinuxSocket[];
  readonly oomKills: readonly OomKill[];
}

/** The kernel as one process sees it. */
export interface KernelView {
  readonly snapshot: LinuxSnapshot;
  readonly self: LinuxProcess;
}
