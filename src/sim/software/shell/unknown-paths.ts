// Notes for the paths that the simulator knows only in part: most of /proc and /sys, and the system files of images and nodes.
import { noEffect } from '../system/hints.ts';
import { CGROUP_MOUNT } from '../../linux/paths.ts';
import { absolute } from '../../linux/files.ts';
import type { ToolProcess } from '../../linux/process.ts';

const KERNEL_FILE = /^\/(?:proc|sys)\//;
const PARTIAL_FILE = /^\/proc\/(?:cpuinfo|meminfo|\w+\/status)$/;
const DEVICE = /^\/dev\/(?:null|zero|full|u?random|tty|std\w+)$/;
/** The simulated network forwards pod traffic whatever these parameters say. */
const NETWORK_SWITCH = /^\/proc\/sys\/net\/(?:ipv4\/ip_forward$|bridge\/)/;

export const isOnNode = ({ machine, dialect }: ToolProcess): boolean => dialect === 'bash' && machine.node !== undefined;

export function noteUnknownContent(process: ToolProcess, path: string): void {
  if (!path.startsWith('/dev/') && !process.files.isFolder(path, process.nowUs))
    process.note(`Wheelhouse does not simulate the contents of ${path}.`);
}

export function notePartialFiles(process: ToolProcess, names: readonly string[]): void {
  for (const path of names.map((name) => absolute(name, process.folder)))
    if (PARTIAL_FILE.test(path)) process.note(`Wheelhouse simulates only some lines of ${path}.`);
}

/** Says that a directory holds more than the listed entries. A search below the system's directories always does. */
export function noteUnlisted(process: ToolProcess, path: string, isDeep = false): void {
  const { files, nowUs } = process;
  if (process.image === '' || path.startsWith('/dev/') || files.contentOf(path, nowUs)) return;
  const isUnknown =
    KERNEL_FILE.test(path) || isOnNode(process)
      ? files.isFolder(path, nowUs) && (path.startsWith(CGROUP_MOUNT) || files.exists(absolute('any file', path), nowUs))
      : (!files.isMounted(path) || files.isKnown(path, nowUs)) && files.exists(absolute('any file', path), nowUs);
  if (isUnknown || ((isDeep || isOnNode(process)) && /^\/(?:etc|usr|var)?$/.test(path)))
    process.note(`Wheelhouse does not know all the files in ${path}.`);
}

/** Implements `ToolProcess.noteIfAssumed`, which is the one for tools to call. */
export function noteIfAssumed(process: ToolProcess, path: string): boolean {
  const { files, nowUs } = process;
  const isCovered = isOnNode(process) || KERNEL_FILE.test(path);
  if (!isCovered || PARTIAL_FILE.test(path) || DEVICE.test(path)) return false;
  if (files.isKnown(path, nowUs) || files.isFolder(path, nowUs) || !files.exists(path, nowUs)) return false;
  const [, program] = /^(?:\/usr)?\/s?bin\/([^/]+)$/.exec(path) ?? [];
  if (program !== undefined && process.hasProgram(program)) return false;
  process.note(`Wheelhouse does not know whether ${path} exists, or what it holds.`);
  return true;
}

/** Says so if the kernel ignores a write to a path, and returns whether it does. Only cgroups and a node's parameters can be written. */
export function noteIfIgnored(process: ToolProcess, path: string): boolean {
  if (!KERNEL_FILE.test(path)) return false;
  const { files, nowUs } = process;
  const isCgroupFile = path.startsWith(`${CGROUP_MOUNT}/`) && (!files.exists(path, nowUs) || files.contentOf(path, nowUs) !== undefined);
  if (isCgroupFile || (isOnNode(process) && path.startsWith('/proc/sys/') && files.isKnown(path, nowUs))) return false;
  process.note(noEffect(path));
  return true;
}

/** Warns after a write that has switched off the forwarding of pod traffic. */
export function noteNetworkSwitch(process: ToolProcess, path: string): void {
  if (NETWORK_SWITCH.test(path) && isOnNode(process) && process.files.contentOf(path, process.nowUs)?.trim() === '0')
    process.note(`Wheelhouse forwards pod traffic even with ${path}=0.`);
}
