// The namespaces and cgroups of the host, of pause processes and of containers.
import type { RuntimeSandbox } from '../../wire/cri.ts';
import { NAMESPACE_TYPES } from '../../wire/kernel.ts';
import type { NamespaceType } from '../../wire/kernel.ts';
import { podCgroup } from '../../linux/namespaces.ts';
import type { ContainerRecord, RuntimeState } from '../runtime/state.ts';
import { HOST } from '../../linux/files.ts';
import type { Membership, Namespaces } from '../../linux/model.ts';
import type { Placement } from '../../linux/state.ts';
import { FIRST_PROCESS_NAMESPACE, HOST_NAMESPACES } from '../../linux/names.ts';

const PAUSE_UID = 65535;
export const LOGIN_CGROUP = '/user.slice';

/** Returns the inode number of a namespace that a process creates. */
export const namespaceMadeBy = (pid: number, type: NamespaceType): number =>
  FIRST_PROCESS_NAMESPACE + pid * NAMESPACE_TYPES.length + NAMESPACE_TYPES.indexOf(type);

/** Returns the cgroup of a pod's container, or of its pause process. */
export const scopeCgroup = (pod: Parameters<typeof podCgroup>[0], id: string): string => `${podCgroup(pod)}/cri-containerd-${id}.scope`;

const inCgroup = (path: string): Membership => ({ cpu: path, memory: path, pids: path });

export function hostPlacement(cgroup: string): Placement {
  const namespaces = HOST_NAMESPACES;
  return { namespaces, cgroups: inCgroup(cgroup), containerId: '', sandboxId: '', rootId: HOST, procNamespace: namespaces.pid, uid: 0 };
}

/** Reads `net:[4026532200]`. */
const inodeOf = (link: string): number => Number(link.slice(link.indexOf('[') + 1, -1));

function sandboxNamespaces({ namespaces, hostNetwork, pausePid }: RuntimeSandbox): Namespaces {
  return {
    ipc: inodeOf(namespaces.ipc),
    mnt: namespaceMadeBy(pausePid, 'mnt'),
    net: inodeOf(namespaces.network),
    pid: inodeOf(namespaces.pid),
    uts: hostNetwork ? HOST_NAMESPACES.uts : inodeOf(namespaces.uts),
  };
}

/** `records` are the sandbox's containers. */
export function pausePlacement(sandbox: RuntimeSandbox, records: readonly ContainerRecord[]): Placement {
  const own = sandboxNamespaces(sandbox);
  const pid = records.some(({ config }) => config.seesProcessesOf === HOST) ? HOST_NAMESPACES.pid : own.pid;
  return {
    namespaces: { ...own, pid },
    cgroups: inCgroup(scopeCgroup(sandbox, sandbox.id)),
    containerId: '',
    sandboxId: sandbox.id,
    rootId: sandbox.id,
    procNamespace: pid,
    uid: PAUSE_UID,
  };
}

/** A container that belongs to no pod is one of Docker's. */
export function containerCgroup({ sandboxes }: RuntimeState, { container: { id, sandboxId, podUid } }: ContainerRecord): string {
  const sandbox = sandboxes.get(sandboxId);
  return sandbox && podUid !== '' ? scopeCgroup(sandbox, id) : `/system.slice/docker-${id}.scope`;
}

function pidNamespaceOf(state: RuntimeState, { container, config }: ContainerRecord, ofPod: number | undefined): number {
  const { seesProcessesOf } = config;
  if (seesProcessesOf === HOST) return HOST_NAMESPACES.pid;
  if (seesProcessesOf === 'pod' && ofPod !== undefined) return ofPod;
  const isTarget = ({ container: each }: ContainerRecord): boolean =>
    each.sandboxId === container.sandboxId && each.name === seesProcessesOf && each.state === 'CONTAINER_RUNNING';
  const target = seesProcessesOf === '' ? undefined : [...state.containers.values()].find(isTarget);
  return namespaceMadeBy((target?.container ?? container).pid, 'pid');
}

/** Returns the placement of a container's processes, or that of a login for the node's own record. */
export function containerPlacement(state: RuntimeState, record: ContainerRecord): Placement {
  const { id, pid, sandboxId, podUid } = record.container;
  if (id === HOST) return hostPlacement(LOGIN_CGROUP);
  const sandbox = state.sandboxes.get(sandboxId);
  const shared = sandbox && sandboxNamespaces(sandbox);
  const namespaces: Namespaces = {
    ipc: shared?.ipc ?? namespaceMadeBy(pid, 'ipc'),
    mnt: namespaceMadeBy(pid, 'mnt'),
    net: shared?.net ?? namespaceMadeBy(pid, 'net'),
    pid: pidNamespaceOf(state, record, shared?.pid),
    uts: shared?.uts ?? namespaceMadeBy(pid, 'uts'),
  };
  return {
    namespaces,
    cgroups: inCgroup(containerCgroup(state, record)),
    containerId: id,
    sandboxId: podUid === '' ? '' : sandboxId,
    rootId: id,
    procNamespace: namespaces.pid,
    uid: record.config.user.uid,
  };
}
