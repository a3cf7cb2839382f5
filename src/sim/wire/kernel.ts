// System calls that a login or exec session makes to its node's kernel.

export const NAMESPACE_TYPES = ['ipc', 'mnt', 'net', 'pid', 'uts'] as const;
export type NamespaceType = (typeof NAMESPACE_TYPES)[number];

export const CONTROLLERS = ['cpu', 'memory', 'pids'] as const;
export type Controller = (typeof CONTROLLERS)[number];

/** `spawn` starts a child of the caller, and `execve` replaces the caller's program. Both return the PID on the host. */
export interface SpawnCall {
  readonly call: 'spawn' | 'execve';
  readonly command: string;
  /** A background process outlives its session. */
  readonly isBackground?: boolean;
  /** The namespaces to create for the process. */
  readonly unshare?: readonly NamespaceType[];
  /** Mounts a /proc that shows its children's PID namespace. */
  readonly mountsProc?: boolean;
  /** The namespaces to join from another process. */
  readonly enter?: { readonly pid: number; readonly types: readonly NamespaceType[] };
  /** Forks until the PID limit stops it. */
  readonly isForkBomb?: boolean;
}

/** PIDs are the host's. Paths are absolute, below /sys/fs/cgroup. */
export type SystemCall =
  | SpawnCall
  | { readonly call: 'kill'; readonly pids: readonly number[]; readonly signal: number }
  | { readonly call: 'sethostname'; readonly name: string }
  | { readonly call: 'mkdir' | 'rmdir'; readonly path: string }
  | { readonly call: 'write'; readonly path: string; readonly text: string };
