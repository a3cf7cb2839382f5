// Builds a node's cgroup tree: systemd's slices, the pods under their QoS class, and the directories that a user has made.
import { CONTROLLERS } from '../../wire/kernel.ts';
import { podCgroup } from '../../linux/namespaces.ts';
import type { ContainerRecord, RuntimeState } from '../runtime/state.ts';
import type { CgroupSettings, LinuxCgroup } from '../../linux/model.ts';
import { LOGIN_CGROUP, containerCgroup, scopeCgroup } from './placement.ts';
import { SHARES_PER_WEIGHT } from '../../linux/names.ts';

export type CgroupNode = CgroupSettings & Pick<LinuxCgroup, 'path' | 'kind' | 'label' | 'ownerId' | 'controllers'>;

const DEFAULT_SETTINGS: CgroupSettings = { quotaUs: 0, periodUs: 100_000, weight: 100, memoryLimitBytes: 0, pidsLimit: 0 };
/** pids.max of logins and of each container. */
const PIDS_LIMIT = 256;
const SYSTEM_CGROUPS = [
  '/init.scope',
  '/system.slice',
  '/system.slice/containerd.service',
  '/system.slice/kubelet.service',
  '/system.slice/ssh.service',
];

/** Converts a CPU request to cgroup v1 shares. For cgroup v2, maps the shares linearly to a weight. */
function weightOf({ linux }: RuntimeState, requestMilli: number): number {
  const shares = Math.max(2, Math.floor(requestMilli * 1.024));
  return linux.cgroupVersion === 1 ? shares / SHARES_PER_WEIGHT : 1 + Math.floor(((shares - 2) * 9999) / 262_142);
}

const requestOf = (records: readonly ContainerRecord[]): number =>
  records.reduce((sum, { config }) => sum + (config.cpuRequestMilli ?? 0), 0);

/** Sums the containers' limits. A pod has a limit only if all of its containers do. */
function totalLimit(records: readonly ContainerRecord[], limit: 'cpuLimitMilli' | 'memoryLimitBytes'): number {
  return records.every(({ config }) => config[limit] > 0) ? records.reduce((sum, { config }) => sum + config[limit], 0) : 0;
}

/** `records` are the running containers. */
export function cgroupTree(state: RuntimeState, records: readonly ContainerRecord[]): readonly CgroupNode[] {
  const nodes = new Map<string, CgroupNode>();
  const add = (path: string, kind: CgroupNode['kind'], fields: Partial<CgroupNode> = {}): void => {
    const label = path.slice(path.lastIndexOf('/') + 1) || '/';
    const changed = state.linux.cgroups.get(path)?.settings;
    nodes.set(path, { ...DEFAULT_SETTINGS, path, kind, label, ownerId: '', controllers: CONTROLLERS, ...fields, ...changed });
  };
  const resourcesOf = (path: string, members: readonly ContainerRecord[]): Partial<CgroupSettings> => ({
    weight: weightOf(state, requestOf(members)),
    quotaUs:
      (totalLimit(members, 'cpuLimitMilli') * (state.linux.cgroups.get(path)?.settings.periodUs ?? DEFAULT_SETTINGS.periodUs)) / 1000,
    memoryLimitBytes: totalLimit(members, 'memoryLimitBytes'),
  });
  add('/', 'root');
  for (const path of SYSTEM_CGROUPS) add(path, 'system');
  add(LOGIN_CGROUP, 'system', { pidsLimit: PIDS_LIMIT });
  add('/kubepods.slice', 'system', { weight: weightOf(state, state.cores * 1000) });
  const burstable = records.filter(({ container }) => state.sandboxes.get(container.sandboxId)?.qosClass === 'Burstable');
  add('/kubepods.slice/kubepods-burstable.slice', 'qos', { label: 'Burstable', weight: weightOf(state, requestOf(burstable)) });
  add('/kubepods.slice/kubepods-besteffort.slice', 'qos', { label: 'BestEffort', weight: weightOf(state, 0) });
  for (const sandbox of state.sandboxes.values()) {
    if (sandbox.state !== 'SANDBOX_READY' || sandbox.podUid === '') continue;
    const [path, ownerId] = [podCgroup(sandbox), sandbox.id];
    const members = records.filter(({ container }) => container.sandboxId === ownerId);
    add(path, 'pod', { label: `${sandbox.namespace}/${sandbox.name}`, ownerId, ...resourcesOf(path, members) });
    add(scopeCgroup(sandbox, ownerId), 'container', { label: 'pause', ownerId, weight: weightOf(state, 0) });
  }
  for (const record of records) {
    const { id: ownerId, name: label, podUid } = record.container;
    const path = containerCgroup(state, record);
    const own = { label, ownerId, pidsLimit: PIDS_LIMIT, ...resourcesOf(path, [record]) };
    add(path, 'container', podUid === '' ? { ...own, weight: DEFAULT_SETTINGS.weight } : own);
  }
  for (const [path, { controllers }] of state.linux.cgroups) if (controllers) add(path, 'custom', { controllers });
  return [...nodes.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1));
}
