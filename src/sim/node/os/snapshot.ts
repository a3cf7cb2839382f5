// The entry point through which views and the kernel read the Linux model.
//
// Processes and cgroups are derived from the runtime's records. Only what a user changes is stored.
//
// The memory of a process or a cgroup includes no page cache, so the kernel has nothing to reclaim before it kills a process.
import { runningCommands } from '../runtime/processes.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { buildSnapshot } from './build-snapshot.ts';
import type { LinuxSnapshot } from '../../linux/model.ts';

/** Returns a node's processes, namespaces, cgroups and sockets. It changes nothing. */
export function snapshotOf(state: RuntimeState, unixUs: number): LinuxSnapshot {
  return buildSnapshot(state, unixUs, runningCommands);
}
