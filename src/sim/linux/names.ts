// Names and numbers that the kernel and the tools that run on it share.
import type { CgroupSettings, LinuxProcess, Namespaces } from './model.ts';

export const HOST_NAMESPACES: Namespaces = { ipc: 4026531839, mnt: 4026531841, net: 4026531840, pid: 4026531836, uts: 4026531838 };
/** The namespaces that processes create have inode numbers from here on, above those of sandboxes. */
export const FIRST_PROCESS_NAMESPACE = 4026600000;
/** These namespace types are not simulated, so every process shares the host's. */
export const SHARED_NAMESPACES = { cgroup: 4026531835, time: 4026531834, user: 4026531837 };

export const SIGNALS = { HUP: 1, INT: 2, QUIT: 3, KILL: 9, USR1: 10, USR2: 12, TERM: 15, CONT: 18, STOP: 19 };
/** A weight of 100 in version 2 is 1024 shares in version 1. */
export const SHARES_PER_WEIGHT = 10.24;
export const ZOMBIE_SUFFIX = ' <defunct>';
export const NO_MORE_PIDS = 'Resource temporarily unavailable';

export const limitMilliOf = ({ quotaUs, periodUs }: CgroupSettings): number => (quotaUs * 1000) / periodUs;

/** Whether a cgroup is `ancestor` or lies below it. */
export const isWithinCgroup = (path: string, ancestor: string): boolean =>
  ancestor === '/' || path === ancestor || path.startsWith(`${ancestor}/`);

export const parentCgroup = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** Returns the name that the kernel keeps for a command line. */
export function programName(command: string): string {
  const [first = ''] = command.split(' ', 1);
  return first
    .slice(first.lastIndexOf('/') + 1)
    .replaceAll(/^[-[]|[:\]]$/g, '')
    .slice(0, 15);
}

/** Whether a command line starts an interactive shell, which keeps running alongside its commands. */
export const isInteractiveShell = (command: string): boolean => /^(?:ba|a|da)?sh$/.test(programName(command)) && !/ -\w*c\b/.test(command);

/** Returns a process's PID as a PID namespace sees it, or undefined if it is not visible there. */
export function pidIn(namespace: number, process: LinuxProcess): number | undefined {
  if (namespace === HOST_NAMESPACES.pid) return process.pid;
  return process.namespaces.pid === namespace ? process.innerPid : undefined;
}

/**
 * Lists the processes in a process's /proc, with `pid` and `parent` as they appear there. Omits a session that runs a single command,
 * because that command adds its own entry.
 */
export function visibleProcesses(processes: readonly LinuxProcess[], self: LinuxProcess): readonly LinuxProcess[] {
  const isReplaced = self.role === 'session' && !isInteractiveShell(self.command) && !processes.some(({ parent }) => parent === self.pid);
  const pids = new Map(processes.map((process) => [process.pid, pidIn(self.procNamespace, process)]));
  return processes
    .flatMap((process) => {
      const pid = pids.get(process.pid);
      return pid === undefined || (isReplaced && process.pid === self.pid)
        ? []
        : [{ ...process, pid, parent: pids.get(process.parent) ?? 0 }];
    })
    .toSorted((a, b) => a.pid - b.pid);
}
