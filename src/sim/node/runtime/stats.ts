// What the containers of a machine use, as their control groups count it.
import type { Context } from '../../kernel/actor.ts';
import type { ContainerStats, ListContainerStatsRequest, ListContainerStatsResponse, MachineStats } from '../../wire/cri.ts';
import { memoryAt } from '../process/memory.ts';
import { cpuTimeNs } from '../process/process.ts';
import { SYSTEM_MEMORY_BYTES } from './memory.ts';
import { answer } from './state.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

/** The kubelet, the runtime and the rest of the system. */
const SYSTEM_MILLI = 40;
/** Prometheus' timestamps. */
const PRECISION_US = 1000;

/** Processor time that a container has used until now or its end, in nanoseconds. All that ask for it ask here. */
export function cpuUsedNs({ container, plan, served }: ContainerRecord, unixUs: number): number {
  return container.startedUnixUs === 0 ? 0 : served.cpuNs + cpuTimeNs(plan, Math.max(0, unixUs - container.startedUnixUs));
}

export function listContainerStats(state: RuntimeState, { requestId, path }: ListContainerStatsRequest, ctx: Context): void {
  const unixUs = Math.floor(ctx.unixUs / PRECISION_US) * PRECISION_US;
  const containers: ContainerStats[] = [];
  for (const record of state.containers.values()) {
    const { container, plan } = record;
    if (container.state !== 'CONTAINER_RUNNING' || container.startedUnixUs >= unixUs) continue;
    containers.push({ container, cpuNs: cpuUsedNs(record, unixUs), memoryBytes: memoryAt(plan, unixUs - container.startedUnixUs) });
  }
  const response: ListContainerStatsResponse = {
    type: 'cri-list-container-stats-response',
    requestId,
    path,
    unixUs,
    machine: machineStats(state, containers, unixUs),
    containers,
  };
  answer(state, ctx, response);
}

/** Of the root's control group, in which all others are, those of ended containers too. */
function machineStats({ bootUnixUs, endedCpuNs }: RuntimeState, containers: readonly ContainerStats[], unixUs: number): MachineStats {
  let [cpuNs, memoryBytes] = [(unixUs - bootUnixUs) * SYSTEM_MILLI + endedCpuNs, SYSTEM_MEMORY_BYTES];
  for (const container of containers) {
    cpuNs += container.cpuNs;
    memoryBytes += container.memoryBytes;
  }
  return { cpuNs, memoryBytes };
}
