// Reads what each pod uses from its node's cgroups, so that it needs no metrics-server and does not lag behind.
import type { PodLevels, UseLevel } from '#protocol/cluster.ts';
import type { Container, ContainerStatus, Pod } from '#sim/api/generated/types.ts';
import { milliValue, value } from '#sim/api/quantity.ts';
import type { LinuxCgroup, LinuxSnapshot } from '#sim/linux/model.ts';
import { snapshotOf } from '#sim/node/os/snapshot.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import type { Sources } from './sources.ts';

/** More pods than this are too small for a level. */
const PODS_MAX = 24;

type Resource = keyof PodLevels;

interface MeasuredContainer {
  readonly spec: Container;
  readonly status: ContainerStatus | undefined;
  /** Undefined unless it is running. */
  readonly cgroup: LinuxCgroup | undefined;
}

/** A running container has the numbers in its status, which differ from its spec while a resize is pending. */
function settingsOf({ spec, status }: MeasuredContainer, resource: Resource): Pick<UseLevel, 'request' | 'limit'> {
  const { requests, limits } = status?.resources ?? spec.resources ?? {};
  const parse = resource === 'cpu' ? milliValue : value;
  return { request: parse(requests?.[resource] ?? '0'), limit: parse(limits?.[resource] ?? '0') };
}

function cpuLevel(container: MeasuredContainer, { cores }: LinuxSnapshot): UseLevel {
  const { cpuMilli = 0, isThrottled = false } = container.cgroup ?? {};
  return { container: container.spec.name, used: cpuMilli, capacity: cores * 1000, isThrottled, ...settingsOf(container, 'cpu') };
}

/** Reads the use from a status such as `… Container app was using 921600Ki, request is 0, has larger consumption of memory.` */
function bytesAtEviction({ status }: Pod, name: string): number | undefined {
  const uses = status?.message?.matchAll(/Container (\S+) was using (\w+), request is \w+, has larger consumption of memory/g) ?? [];
  const amount = [...uses].find(([, container]) => container === name)?.[2];
  return amount === undefined ? undefined : value(amount);
}

function memoryLevel(container: MeasuredContainer, { memoryBytes }: LinuxSnapshot, pod: Pod): UseLevel {
  const { spec, status, cgroup } = container;
  const level = { container: spec.name, used: cgroup?.memoryBytes ?? 0, capacity: memoryBytes, ...settingsOf(container, 'memory') };

  const evictedAt = bytesAtEviction(pod, spec.name);
  if (evictedAt !== undefined) return { ...level, endedAt: evictedAt };

  const lastEnd = status?.state?.terminated ?? status?.lastState?.terminated;
  return lastEnd?.reason === 'OOMKilled' && level.limit > 0 ? { ...level, endedAt: level.limit } : level;
}

/** Limits apply to each container, so a pod has the level of the one that has ended, or else of the fullest. */
function fullest(levels: readonly UseLevel[]): UseLevel | undefined {
  const fullness = ({ used, limit, capacity, endedAt }: UseLevel): number =>
    endedAt === undefined ? used / (limit || capacity) : Infinity;
  return levels.toSorted((a, b) => fullness(b) - fullness(a))[0];
}

/** Returns a lookup of a pod's levels. A pod without a running machine has none. */
export function podLevels({ kernel, cluster, pods }: Sources): (pod: Pod) => PodLevels | undefined {
  const snapshots = new Map<string, LinuxSnapshot | undefined>();
  const snapshotOfNode = (node: string): LinuxSnapshot | undefined => {
    const runtime = snapshots.has(node) ? undefined : (kernel.stateOf(runtimeId(node)) as RuntimeState | undefined);
    if (runtime) snapshots.set(node, snapshotOf(runtime, cluster.unixUs));
    return snapshots.get(node);
  };

  return (pod) => {
    const snapshot = pods.length <= PODS_MAX && pod.spec?.nodeName ? snapshotOfNode(pod.spec.nodeName) : undefined;
    if (!snapshot || snapshot.cgroups.length === 0) return undefined;

    const containers = (pod.spec?.containers ?? []).map((spec): MeasuredContainer => {
      const status = pod.status?.containerStatuses?.find(({ name }) => name === spec.name);
      const cgroup = snapshot.cgroups.find(({ kind, ownerId }) => kind === 'container' && status?.containerID?.endsWith(ownerId));
      return { spec, status, cgroup };
    });
    const cpu = fullest(containers.map((container) => cpuLevel(container, snapshot)));
    const memory = fullest(containers.map((container) => memoryLevel(container, snapshot, pod)));
    return cpu && memory && { cpu, memory };
  };
}
