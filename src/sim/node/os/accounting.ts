// CPU accounting. Between two updates, each task runs at a constant rate and each container gets a constant fraction of its planned CPU.
import { staticCommands } from '../runtime/process-list.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { buildSnapshot, isTask } from './build-snapshot.ts';
import type { LinuxSnapshot } from '../../linux/model.ts';
import { isWithinCgroup } from '../../linux/names.ts';
import { plannedMilli, withheldCpuNs } from './process-table.ts';
import { readMeter, taskCpuNs } from '../../linux/state.ts';
import type { CgroupAccount, LinuxState } from '../../linux/state.ts';

/** Whether any container may get less CPU than planned, or any task is using CPU. */
export function needsAccounting(state: RuntimeState, unixUs: number): boolean {
  const { shares, tasks, cgroups } = state.linux;
  if (shares.size > 0 || cgroups.size > 0 || tasks.some(({ plan }) => plan.busy.length > 0)) return true;
  let milli = 0;
  for (const record of state.containers.values()) if (record.container.state === 'CONTAINER_RUNNING') milli += plannedMilli(record, unixUs);
  return milli > state.cores * 1000;
}

function accountsOf(linux: LinuxState, { cgroups, processes, unixUs }: LinuxSnapshot): LinuxState['accounts'] {
  const tasks = processes.filter(isTask);
  const entries = cgroups.map(({ path, isThrottled, throttledUs }): [string, CgroupAccount] => {
    const milli = tasks.reduce((sum, task) => sum + (isWithinCgroup(task.cgroups.cpu, path) ? task.cpuMilli : 0), 0);
    return [path, { usedNs: taskCpuNs(linux, path, unixUs), milli, isThrottled, throttledUs }];
  });
  return new Map(entries.filter(([, { usedNs, milli, isThrottled, throttledUs }]) => usedNs + milli + throttledUs > 0 || isThrottled));
}

function sharesOf({ processes }: LinuxSnapshot): LinuxState['shares'] {
  const waiting = processes.filter((process) => !isTask(process) && process.containerId !== '' && process.cpuMilli < process.wantedMilli);
  return new Map(waiting.map(({ containerId, cpuMilli, wantedMilli }) => [containerId, cpuMilli / wantedMilli]));
}

/** Records the CPU time used since the last update, and redistributes the CPU. */
export function accountCpu(state: RuntimeState, unixUs: number): void {
  const { linux } = state;
  const snapshot = buildSnapshot(state, unixUs, staticCommands);
  for (const id of linux.shares.keys()) {
    const record = state.containers.get(id);
    if (record?.container.state !== 'CONTAINER_RUNNING') continue;
    const cpuNs = record.served.cpuNs - withheldCpuNs(state, record, unixUs);
    state.containers.set(id, { ...record, served: { ...record.served, cpuNs } });
  }
  const rates = new Map(snapshot.processes.map(({ pid, cpuMilli }) => [pid, cpuMilli]));
  state.linux = {
    ...linux,
    accountedUnixUs: unixUs,
    tasks: linux.tasks.map((task) => ({
      ...task,
      meter: { usedNs: readMeter(linux, task.meter, unixUs), milli: rates.get(task.pid) ?? 0 },
    })),
    accounts: accountsOf(linux, snapshot),
    shares: sharesOf(snapshot),
  };
}
