// Reads and updates the cgroup usage and limits of running containers.
import type { Context } from '../../kernel/actor.ts';
import type {
  ContainerLimits,
  ReadMemoryRequest,
  ReadMemoryResponse,
  UpdateContainerResourcesRequest,
  UpdateContainerResourcesResponse,
} from '../../wire/cri.ts';
import type { RpcError } from '../../wire/rpc.ts';
import { replanProcess } from './commands.ts';
import { memoryUsedBy } from './memory.ts';
import { sendToKubelet } from './state.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { cpuUsedNs } from './stats.ts';

const UPDATE_US = 15_000;
const UPDATE_JITTER_US = 15_000;

/** Applies new limits immediately. A process above the new memory limit is killed, and a raised limit can avert a pending OOM kill. */
export function updateContainerResources(
  state: RuntimeState,
  { requestId, containerId, memoryLimitBytes, cpuLimitMilli }: UpdateContainerResourcesRequest,
  ctx: Context,
): void {
  const record = state.containers.get(containerId);
  const response: UpdateContainerResourcesResponse = { type: 'cri-update-container-resources-response', requestId };
  if (!record) {
    const error: RpcError = { code: 'NotFound', message: `an error occurred when try to find container "${containerId}": not found` };
    sendToKubelet(state, ctx, { ...response, error });
    return;
  }
  changeLimits(state, record, { memoryLimitBytes, cpuLimitMilli }, ctx);
  sendToKubelet(state, ctx, response, UPDATE_US + ctx.random.below(UPDATE_JITTER_US));
}

export function changeLimits(state: RuntimeState, record: ContainerRecord, limits: ContainerLimits, ctx: Context): void {
  const changed = { ...record, config: { ...record.config, ...limits } };
  if (record.container.state === 'CONTAINER_RUNNING') {
    replanProcess(state, changed, ctx);
    keepCpuTime(state, record, ctx.unixUs);
  } else state.containers.set(record.container.id, changed);
}

/** Preserves the CPU time used so far, so that the new limit applies only from now on. */
function keepCpuTime(state: RuntimeState, before: ContainerRecord, unixUs: number): void {
  const record = state.containers.get(before.container.id);
  if (!record) return;
  const cpuNs = record.served.cpuNs + cpuUsedNs(before, unixUs) - cpuUsedNs(record, unixUs);
  state.containers.set(record.container.id, { ...record, served: { ...record.served, cpuNs } });
}

export function readMemory(state: RuntimeState, { requestId, sandboxId }: ReadMemoryRequest, ctx: Context): void {
  const running = [...state.containers.values()].filter(
    ({ container }) => container.sandboxId === sandboxId && container.state === 'CONTAINER_RUNNING',
  );
  const response: ReadMemoryResponse = {
    type: 'read-memory-response',
    requestId,
    containers: running.map((record) => ({ name: record.container.name, memoryBytes: memoryUsedBy(record, ctx.unixUs) })),
  };
  sendToKubelet(state, ctx, response);
}
