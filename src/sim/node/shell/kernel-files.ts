// A filesystem with /proc and /sys/fs/cgroup mounted. Reads come from the kernel's snapshot, and changes are queued as system calls.
import type { Access } from '../../wire/files.ts';
import type { SystemCall } from '../../wire/kernel.ts';
import { CGROUP_MOUNT } from '../linux/cgroup-files.ts';
import { KERNEL_PATH, POD_LOGS, kernelEntry, podLogsEntry } from '../linux/kernel-entries.ts';
import type { KernelEntry } from '../linux/kernel-entries.ts';
import type { KernelView } from '../linux/model.ts';
import { Files, HOST } from './files.ts';
import type { MachineView } from './process.ts';

export type FileCall = Extract<SystemCall, { readonly path: string }>;

function modeOf(entry: KernelEntry, path: string): number {
  if (entry.is === 'file') return entry.isWritable ? 0o644 : 0o444;
  if (entry.is === 'link') return 0o777;
  return path.endsWith('/ns') ? 0o511 : path.startsWith('/proc') ? 0o555 : 0o755;
}

export class KernelFiles extends Files {
  /** The process that is using the filesystem. Background jobs share it with their shell. */
  reader: { readonly kernel: KernelView | undefined; readonly machine: MachineView } | undefined;
  /** Changes that the shell has not passed to the kernel yet. */
  readonly pendingCalls: FileCall[] = [];

  private entryAt(path: string, atUs: number): KernelEntry | undefined {
    if (path.startsWith(POD_LOGS)) return podLogsEntry(this.reader?.machine.node, path);
    if (!KERNEL_PATH.test(path)) return undefined;
    // A container's /proc/1/status is stored as an ordinary file that lists its capabilities, so stored files take precedence.
    if (path.startsWith('/proc/') && super.isKnown(path, atUs)) return undefined;
    if (this.pendingCalls.some((each) => each.call === 'mkdir' && each.path === path)) return { is: 'folder', names: [] };
    const view = this.reader?.kernel;
    return view && kernelEntry(view, path);
  }

  private isCgroupPath(path: string): boolean {
    return path.startsWith(`${CGROUP_MOUNT}/`) && this.reader?.kernel !== undefined;
  }

  override exists(path: string, atUs: number): boolean {
    const entry = this.entryAt(path, atUs);
    return entry ? entry.is !== 'missing' : super.exists(path, atUs);
  }

  override isKnown(path: string, atUs: number): boolean {
    const entry = this.entryAt(path, atUs);
    return entry ? entry.is !== 'missing' : super.isKnown(path, atUs);
  }

  override isFolder(path: string, atUs: number): boolean {
    const entry = this.entryAt(path, atUs);
    return entry ? entry.is === 'folder' : super.isFolder(path, atUs);
  }

  override contentOf(path: string, atUs: number): string | undefined {
    const entry = this.entryAt(path, atUs);
    if (!entry) return super.contentOf(path, atUs);
    return entry.is === 'file' ? entry.text : undefined;
  }

  override linkOf(path: string, atUs: number): string | undefined {
    const entry = this.entryAt(path, atUs);
    return entry?.is === 'link' ? entry.target : super.linkOf(path, atUs);
  }

  override list(path: string, atUs: number): readonly string[] {
    const entry = this.entryAt(path, atUs);
    return entry?.is === 'folder' ? entry.names : super.list(path, atUs);
  }

  override below(folder: string, atUs: number): readonly string[] {
    const entry = folder.startsWith(CGROUP_MOUNT) ? this.entryAt(folder, atUs) : undefined;
    if (!entry) return super.below(folder, atUs);
    return entry.is === 'folder' ? entry.names.flatMap((name) => [`${folder}/${name}`, ...this.below(`${folder}/${name}`, atUs)]) : [];
  }

  override accessOf(path: string, atUs: number): Access {
    const entry = this.entryAt(path, atUs);
    return entry ? { uid: 0, gid: 0, mode: modeOf(entry, path) } : super.accessOf(path, atUs);
  }

  override writeError(path: string, atUs: number, removes = false): string | undefined {
    if (!this.isCgroupPath(path)) return super.writeError(path, atUs, removes);
    if (this.reader?.kernel?.self.rootId !== HOST) return 'Read-only file system';
    return removes && !this.isFolder(path, atUs) ? 'Operation not permitted' : undefined;
  }

  override write(path: string, content: string | undefined, atUs: number, adds = false, sizeBytes?: number): void {
    if (!this.isCgroupPath(path)) super.write(path, content, atUs, adds, sizeBytes);
    else if (content) this.pendingCalls.push({ call: 'write', path, text: content });
  }

  override makeFolder(path: string, atUs: number): void {
    if (this.isCgroupPath(path)) this.pendingCalls.push({ call: 'mkdir', path });
    else super.makeFolder(path, atUs);
  }

  override remove(path: string, atUs: number): void {
    if (this.isCgroupPath(path)) this.pendingCalls.push({ call: 'rmdir', path });
    else super.remove(path, atUs);
  }
}
