// Container resource usage, as cgroups account for it.
import type { Context } from '../../kernel/actor.ts';
import type { ContainerStats, ListContainerStatsRequest, ListContainerStatsResponse, MachineStats } from '../../wire/cri.ts';
import { cpuTimeNs } from '../process/process.ts';
import { SYSTEM_MEMORY_BYTES, memoryUsedBy } from './memory.ts';
import { sendToKubelet } from './state.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { isInPod } from './docker-state.ts';
import { flowCpuNs } from './flows.ts';
import { containerCgroup } from '../os/placement.ts';
import { taskCpuNs, taskMemory } from '../../linux/state.ts';

/** CPU used by the kubelet, the runtime and the rest of the system. */
const SYSTEM_MILLI = 40;
/** Prometheus timestamps have millisecond precision. */
const PRECISION_US = 1000;

/** Returns a container's CPU time in nanoseconds, up to now or its exit. This is the single source for that figure. */
export function cpuUsedNs(record: ContainerRecord, unixUs: number): number {
  const { container, plan, served } = record;
  if (container.startedUnixUs === 0) return 0;
  return served.cpuNs + flowCpuNs(record, unixUs) + cpuTimeNs(plan, Math.max(0, unixUs - container.startedUnixUs));
}

export function listContainerStats(state: RuntimeState, { requestId, path }: ListContainerStatsRequest, ctx: Context): void {
  const unixUs = Math.floor(ctx.unixUs / PRECISION_US) * PRECISION_US;
  const containers: ContainerStats[] = [];
  for (const record of state.containers.values()) {
    const { container } = record;
    if (container.state !== 'CONTAINER_RUNNING' || container.startedUnixUs >= unixUs) continue;
    const ofTasks = state.linux.accounts.size > 0 ? taskCpuNs(state.linux, containerCgroup(state, record), unixUs) : 0;
    const memoryBytes = memoryUsedBy(record, unixUs) + taskMemory(state.linux, unixUs, container.id);
    containers.push({ container, cpuNs: cpuUsedNs(record, unixUs) + Math.round(ofTasks), memoryBytes });
  }
  const response: ListContainerStatsResponse = {
    type: 'cri-list-container-stats-response',
    requestId,
    path,
    unixUs,
    machine: machineStats(state, containers, unixUs),
    containers: containers.filter(({ container }) => isInPod(container)),
  };
  sendToKubelet(state, ctx, response);
}

/** Returns the stats of the root cgroup, which includes all others, even those of exited containers. */
function machineStats(
  { bootUnixUs, endedCpuNs, linux }: RuntimeState,
  containers: readonly ContainerStats[],
  unixUs: number,
): MachineStats {
  let [cpuNs, memoryBytes] = [(unixUs - bootUnixUs) * SYSTEM_MILLI + endedCpuNs, SYSTEM_MEMORY_BYTES];
  // Tasks in containers are part of their containers' stats.
  cpuNs += Math.round(taskCpuNs(linux, '/', unixUs) - taskCpuNs(linux, '/kubepods.slice', unixUs));
  memoryBytes += taskMemory(linux, unixUs, '');
  for (const container of containers) {
    cpuNs += container.cpuNs;
    memoryBytes += container.memoryBytes;
  }
  return { cpuNs, memoryBytes };
}
