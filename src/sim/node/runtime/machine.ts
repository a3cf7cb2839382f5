// The machine as programs on it see it.
import type { MachineView } from '../shell/process.ts';
import { LEGACY_CLIENTS_OPTION } from '../../wire/network.ts';
import { DISK_BYTES } from '../args.ts';
import { usedDisk } from './disk.ts';
import { usedMemory } from './memory.ts';
import type { RuntimeState } from './state.ts';

/** Returns the machine view without any container's processes. */
export function machineAt(state: RuntimeState, unixUs: number): MachineView {
  return {
    cores: state.cores,
    memoryBytes: state.memoryBytes,
    usedBytes: usedMemory(state, unixUs),
    diskBytes: DISK_BYTES,
    diskUsedBytes: usedDisk(state, unixUs),
    bootUnixUs: state.bootUnixUs,
    processes: [],
    hasLegacyClients: state.args.options[LEGACY_CLIENTS_OPTION] === 'true',
  };
}
