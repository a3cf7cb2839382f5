// Compares a node's workloads with the same workloads in one virtual machine each.
import type { CachedImage, LinuxSnapshot, NodeWorkload } from '#protocol/index.ts';
import { imagesOf, storedBytes } from './images.ts';

/** The assumed cost of a small Linux server as a guest. Virtual machines are not simulated. */
export const GUEST = { bootUs: 30e6, memoryBytes: 512 * 2 ** 20, diskBytes: 2 * 2 ** 30 } as const;

export interface Cost {
  readonly kernels: number;
  /** The time until the slowest workload is running. */
  readonly startUs: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

export interface Comparison {
  readonly containers: Cost;
  readonly machines: Cost;
}

/** Compares the costs of the running `workloads` as containers and as virtual machines. */
export function compareCosts(linux: LinuxSnapshot, workloads: readonly NodeWorkload[], images: readonly CachedImage[]): Comparison {
  const ids = new Set(workloads.flatMap(({ containers }) => containers.map(({ id }) => id)));
  const processes = linux.processes.filter(({ containerId }) => containerId !== '' && ids.has(containerId));
  const memoryBytes = processes.reduce((sum, process) => sum + process.memoryBytes, 0);
  const startUs = Math.max(0, ...workloads.map((workload) => workload.startUs ?? 0));
  const used = workloads.map((workload) => imagesOf(workload, images));
  return {
    containers: { kernels: 1, startUs, memoryBytes, diskBytes: storedBytes(used.flat()) },
    machines: {
      kernels: 1 + workloads.length,
      startUs: GUEST.bootUs + startUs,
      memoryBytes: memoryBytes + workloads.length * GUEST.memoryBytes,
      // Guests share no layers.
      diskBytes: used.reduce((sum, own) => sum + GUEST.diskBytes + storedBytes(own), 0),
    },
  };
}

/** A guest's parts from the bottom up, each with the share of its boot after which it runs. */
export const BOOT_SHARES = { virtualHardware: 0.05, guestKernel: 0.3, guestSystem: 0.65, libraries: 1 } as const;

/** Returns a side's costs at some time after both sides were started. Memory and disk are counted once it runs. */
export function costAt(cost: Cost, elapsedUs: number): Cost {
  if (elapsedUs >= cost.startUs) return cost;

  const hasGuestKernels = elapsedUs >= BOOT_SHARES.guestKernel * cost.startUs;
  return { kernels: hasGuestKernels ? cost.kernels : 1, startUs: elapsedUs, memoryBytes: 0, diskBytes: 0 };
}
