// The machine as programs on it see it.
import type { MachineView } from '../../linux/process.ts';
import { DISK_BYTES } from '../args.ts';
import { usedDisk } from './disk.ts';
import { usedMemory } from './memory.ts';
import type { CommandsOf } from './process-list.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';
import { buildSnapshot } from '../os/build-snapshot.ts';
import type { LinuxSnapshot } from '../../linux/model.ts';
import { visibleProcesses } from '../../linux/names.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';

interface Viewer {
  readonly record: ContainerRecord;
  /** Its PID on the host. */
  readonly pid: number;
  readonly commandsOf: CommandsOf;
}

/** Returns the machine as a process sees it. The snapshot of the kernel is built only if a program reads it. */
export function machineAt(state: RuntimeState, unixUs: number, { record, pid, commandsOf }: Viewer): MachineView {
  let snapshot: LinuxSnapshot | undefined;
  const linux = (): LinuxSnapshot => (snapshot ??= buildSnapshot(state, unixUs, commandsOf, record));
  return {
    cores: state.cores,
    memoryBytes: state.memoryBytes,
    usedBytes: usedMemory(state, unixUs),
    diskBytes: DISK_BYTES,
    diskUsedBytes: usedDisk(state, unixUs),
    bootUnixUs: state.bootUnixUs,
    kubernetes: kubernetesOf(state.args.options),
    processes() {
      const { processes } = linux();
      const self = processes.find((process) => process.pid === pid);
      return self ? visibleProcesses(processes, self) : [];
    },
    kernel: { pid, snapshot: linux },
  };
}
