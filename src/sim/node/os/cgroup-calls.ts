// Changes to /sys/fs/cgroup. Each function returns the error text, or undefined if it succeeds.
import type { Context } from '../../kernel/actor.ts';
import { changeLimits } from '../runtime/resources.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { filesOfCgroup, resolveCgroupPath } from '../../linux/cgroup-files.ts';
import { CGROUP_MOUNT } from '../../linux/paths.ts';
import type { CgroupPath } from '../../linux/cgroup-files.ts';
import type { CgroupSettings, LinuxCgroup, LinuxProcess, LinuxSnapshot } from '../../linux/model.ts';
import { limitMilliOf, parentCgroup, pidIn } from '../../linux/names.ts';
import type { CgroupRecord, Task } from '../../linux/state.ts';

const CUSTOM_CGROUPS_MAX = 100;
const BUSY = 'Device or resource busy';

const resolve = ({ cgroupVersion }: LinuxSnapshot, path: string): CgroupPath | undefined =>
  resolveCgroupPath(cgroupVersion, path.slice(CGROUP_MOUNT.length));

function findCgroup({ cgroups }: LinuxSnapshot, { controllers: [controller] }: CgroupPath, path: string): LinuxCgroup | undefined {
  return cgroups.find((cgroup) => cgroup.path === path && cgroup.controllers.includes(controller));
}

function store(state: RuntimeState, path: string, record: CgroupRecord | undefined): void {
  const cgroups = new Map(state.linux.cgroups);
  if (record) cgroups.set(path, record);
  else cgroups.delete(path);
  state.linux = { ...state.linux, cgroups };
}

export function makeCgroup(state: RuntimeState, snapshot: LinuxSnapshot, fullPath: string): string | undefined {
  const place = resolve(snapshot, fullPath);
  if (!place) return 'Read-only file system';
  if (findCgroup(snapshot, place, place.path)) return 'File exists';
  if (!findCgroup(snapshot, place, parentCgroup(place.path))) return 'No such file or directory';
  if (state.linux.cgroups.size >= CUSTOM_CGROUPS_MAX) return 'No space left on device';
  const { settings = {}, controllers = [] } = state.linux.cgroups.get(place.path) ?? {};
  store(state, place.path, { settings, controllers: [...controllers, ...place.controllers] });
  return undefined;
}

export function removeCgroup(state: RuntimeState, snapshot: LinuxSnapshot, fullPath: string): string | undefined {
  const place = resolve(snapshot, fullPath);
  const record = place && state.linux.cgroups.get(place.path);
  if (!place || !record?.controllers) return BUSY;
  const { path, controllers: removed } = place;
  const hasChildren = snapshot.cgroups.some((each) => parentCgroup(each.path) === path && each.controllers.includes(removed[0]));
  if (hasChildren || snapshot.processes.some(({ cgroups }) => cgroups[removed[0]] === path)) return BUSY;
  const controllers = record.controllers.filter((controller) => !removed.includes(controller));
  store(state, path, controllers.length > 0 ? { ...record, controllers } : undefined);
  return undefined;
}

function moveProcess(state: RuntimeState, process: LinuxProcess, { controllers }: CgroupPath, path: string): void {
  const cgroups = { ...process.cgroups, ...Object.fromEntries(controllers.map((controller) => [controller, path])) };
  const { tasks, moved } = state.linux;
  state.linux = tasks.some(({ pid }) => pid === process.pid)
    ? { ...state.linux, tasks: tasks.map((task) => (task.pid === process.pid ? { ...task, cgroups } : task)) }
    : { ...state.linux, moved: new Map(moved).set(process.pid, cgroups) };
}

/** A container's quota and memory limit are stored in its configuration, where the runtime applies them. */
function applySettings(state: RuntimeState, cgroup: LinuxCgroup, changes: Partial<CgroupSettings>, ctx: Context): void {
  const before = state.linux.cgroups.get(cgroup.path);
  const container = cgroup.kind === 'container' ? state.containers.get(cgroup.ownerId) : undefined;
  const { quotaUs: _quota, memoryLimitBytes: _memory, ...others } = changes;
  store(state, cgroup.path, { ...before, settings: { ...before?.settings, ...(container ? others : changes) } });
  const settings = { ...cgroup, ...changes };
  if (container)
    changeLimits(state, container, { cpuLimitMilli: limitMilliOf(settings), memoryLimitBytes: settings.memoryLimitBytes }, ctx);
}

export function writeCgroupFile(
  state: RuntimeState,
  snapshot: LinuxSnapshot,
  { writer, path, text }: { readonly writer: Task; readonly path: string; readonly text: string },
  ctx: Context,
): string | undefined {
  const place = resolve(snapshot, path);
  const cgroup = place && findCgroup(snapshot, place, parentCgroup(place.path));
  const file = cgroup && filesOfCgroup(snapshot.cgroupVersion, { ...place, path: cgroup.path }).get(path.slice(path.lastIndexOf('/') + 1));
  if (!file) return 'Permission denied';
  const value = text.trim();
  if (file.isMembers && /^\d+$/.test(value)) {
    const process = snapshot.processes.find((each) =>
      value === '0' ? each.pid === writer.pid : pidIn(writer.namespaces.pid, each) === Number(value),
    );
    if (!process) return 'No such process';
    moveProcess(state, process, place, cgroup.path);
    return undefined;
  }
  // The root cgroup cannot be limited.
  const changes = file.parse?.(value);
  if (!changes || (cgroup.path === '/' && Object.keys(changes).length > 0)) return 'Invalid argument';
  applySettings(state, cgroup, changes, ctx);
  return undefined;
}
