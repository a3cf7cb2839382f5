// The entries of /proc/PID and /sys/fs/cgroup, as one process sees them.
import { CONTROLLERS } from '../wire/kernel.ts';
import { HOST } from './files.ts';
import { V2_STATISTICS, filesOfCgroup, isUnsimulatedFile, resolveCgroupPath } from './cgroup-files.ts';
import { CGROUP_MOUNT } from './paths.ts';
import type { KernelView, LinuxCgroup, LinuxProcess } from './model.ts';
import { SHARED_NAMESPACES, isWithinCgroup, parentCgroup, pidIn } from './names.ts';

export type KernelEntry =
  | { readonly is: 'folder'; readonly names: readonly string[] }
  /** `target` is set if the file was reached through a symlink, and `unixUs` is the time of its last change. */
  | {
      readonly is: 'file';
      readonly text: string | undefined;
      readonly isWritable: boolean;
      readonly target?: string;
      readonly unixUs?: number;
    }
  | { readonly is: 'link'; readonly target: string }
  | { readonly is: 'missing' };

const MISSING: KernelEntry = { is: 'missing' };
const STATES = { R: 'running', S: 'sleeping', T: 'stopped', Z: 'zombie' };

const folder = (names: readonly string[]): KernelEntry => ({ is: 'folder', names: names.toSorted() });
const file = (text: string, isWritable = false): KernelEntry => ({ is: 'file', text: text === '' ? '' : `${text}\n`, isWritable });

/** Returns undefined for a path that the model does not cover. */
export function kernelEntry(view: KernelView, path: string): KernelEntry | undefined {
  return path.startsWith(CGROUP_MOUNT) ? cgroupEntry(view, path.slice(CGROUP_MOUNT.length)) : procEntry(view, path);
}

/** Returns the cgroup that a process sees as the root. In a container, this is the container's own cgroup. */
function cgroupRootOf({ snapshot, self }: KernelView): string {
  return snapshot.cgroups.find(({ kind, ownerId }) => kind === 'container' && ownerId === self.rootId)?.path ?? '/';
}

function cgroupEntry(view: KernelView, relative: string): KernelEntry | undefined {
  const { snapshot, self } = view;
  const version = snapshot.cgroupVersion;
  const resolved = resolveCgroupPath(version, relative);
  if (!resolved) return relative === '' ? folder(CONTROLLERS) : MISSING;
  const [controller] = resolved.controllers;
  const root = cgroupRootOf(view);
  const path = root === '/' ? resolved.path : root + resolved.path.replace(/^\/$/, '');
  const cgroups = snapshot.cgroups.filter(({ controllers }) => controllers.includes(controller));
  const find = (wanted: string): LinuxCgroup | undefined => cgroups.find((each) => each.path === wanted);
  const nameOf = (full: string): string => full.slice(full.lastIndexOf('/') + 1);
  const statistics = version === 2 ? V2_STATISTICS : [];
  if (find(path)) {
    const children = cgroups.filter((each) => each.path !== '/' && parentCgroup(each.path) === path);
    return folder([...filesOfCgroup(version, { ...resolved, path }).keys(), ...statistics, ...children.map((each) => nameOf(each.path))]);
  }
  const cgroup = find(parentCgroup(path));
  const found = cgroup && filesOfCgroup(version, { ...resolved, path: cgroup.path }).get(nameOf(path));
  if (cgroup && statistics.includes(nameOf(path))) return { is: 'file', text: undefined, isWritable: false };
  if (!found) return cgroup && isUnsimulatedFile(nameOf(path)) ? undefined : MISSING;
  const members = snapshot.processes.filter(({ cgroups: own, state }) => own[controller] === cgroup.path && state !== 'Z');
  const pids = members.flatMap((process) => pidIn(self.namespaces.pid, process) ?? []);
  return file(found.read(cgroup, pids), found.parse !== undefined || found.isMembers === true);
}

function procEntry(view: KernelView, path: string): KernelEntry | undefined {
  const { snapshot, self } = view;
  const [, , pid, name, type] = path.split('/');
  const visiblePid = (process: LinuxProcess): number | undefined => pidIn(self.procNamespace, process);
  if (pid === undefined)
    return folder([...snapshot.processes.flatMap((each) => visiblePid(each) ?? []).map(String), 'cpuinfo', 'meminfo', 'self']);
  const process = pid === 'self' ? self : snapshot.processes.find((each) => visiblePid(each) === Number(pid));
  if (!process) return MISSING;
  if (name === 'ns') return namespaceEntry(process, type);
  const parent = snapshot.processes.find((each) => each.pid === process.parent);
  const files: Readonly<Record<string, () => KernelEntry>> = {
    cgroup: () => file(cgroupLines(view, process)),
    cmdline: () => ({ is: 'file', text: process.state === 'Z' ? '' : `${process.command.replaceAll(' ', '\0')}\0`, isWritable: false }),
    comm: () => file(process.name),
    status: () => file(statusOf(process, visiblePid(process) ?? 0, (parent && visiblePid(parent)) ?? 0)),
  };
  if (name === undefined) return folder([...Object.keys(files), 'ns']);
  return type === undefined && Object.hasOwn(files, name) ? files[name]?.() : undefined;
}

function namespaceEntry({ namespaces }: LinuxProcess, name: string | undefined): KernelEntry {
  const all = { ...namespaces, ...SHARED_NAMESPACES, pid_for_children: namespaces.pid, time_for_children: SHARED_NAMESPACES.time };
  if (name === undefined) return folder(Object.keys(all));
  const inode = new Map(Object.entries(all)).get(name);
  return inode === undefined ? MISSING : { is: 'link', target: `${name.replace('_for_children', '')}:[${inode}]` };
}

function cgroupLines(view: KernelView, { cgroups }: LinuxProcess): string {
  const root = view.self.rootId === HOST ? '/' : cgroupRootOf(view);
  const shown = (path: string): string => (root !== '/' && isWithinCgroup(path, root) ? path.slice(root.length) || '/' : path);
  if (view.snapshot.cgroupVersion === 2) return `0::${shown(cgroups.cpu)}`;
  return CONTROLLERS.map((controller, i) => `${i + 1}:${controller}:${shown(cgroups[controller])}`)
    .toReversed()
    .join('\n');
}

function statusOf({ name, state, innerPid, uid, memoryBytes }: LinuxProcess, pid: number, parent: number): string {
  return [
    `Name:\t${name}`,
    `State:\t${state} (${STATES[state]})`,
    `Pid:\t${pid}`,
    `PPid:\t${parent}`,
    `Uid:${`\t${uid}`.repeat(4)}`,
    `NSpid:\t${[...new Set([pid, innerPid])].join('\t')}`,
    `VmRSS:\t${String(Math.round(memoryBytes / 1024)).padStart(8)} kB`,
  ].join('\n');
}
