// Notes for the paths that the simulator knows only in part: most of /proc and /sys, and the system files of images and nodes.
import { DOES_NOT_SIMULATE, SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import type { PathNote } from '#lib/shell/program.ts';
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

/** Whether a directory holds more than the listed entries. A search below the system's directories always does. */
function hasUnlistedEntries(process: ToolProcess, path: string, isDeep: boolean): boolean {
  const { files, nowUs } = process;
  if (process.image === '' || path.startsWith('/dev/') || files.contentOf(path, nowUs)) return false;
  const isUnknown =
    KERNEL_FILE.test(path) || isOnNode(process)
      ? files.isFolder(path, nowUs) && (path.startsWith(CGROUP_MOUNT) || files.exists(absolute('any file', path), nowUs))
      : (!files.isMounted(path) || files.isKnown(path, nowUs)) && files.exists(absolute('any file', path), nowUs);
  return isUnknown || ((isDeep || isOnNode(process)) && /^\/(?:etc|usr|var)?$/.test(path));
}

/** Whether a path is only assumed to exist. */
function isAssumed(process: ToolProcess, path: string): boolean {
  const { files, nowUs } = process;
  const isCovered = isOnNode(process) || KERNEL_FILE.test(path);
  if (!isCovered || PARTIAL_FILE.test(path) || DEVICE.test(path)) return false;
  if (files.isKnown(path, nowUs) || files.isFolder(path, nowUs) || !files.exists(path, nowUs)) return false;
  const [, program] = /^(?:\/usr)?\/s?bin\/([^/]+)$/.exec(path) ?? [];
  return program === undefined || !process.hasProgram(program);
}

export const partlySimulated = (image: string): string =>
  `Wheelhouse only partly simulates ${image}: its processes and files differ from the real ones.`;

/** Returns the text of a note about an absolute path, or false if it does not apply. */
export function noteText(process: ToolProcess, note: PathNote, path: string): string | false {
  const { files, nowUs } = process;
  switch (note) {
    case 'missing':
      return false;
    case 'assumed':
      return isAssumed(process, path) && `Wheelhouse does not know whether ${path} exists, or what it holds.`;
    case 'unknownContent':
      return !path.startsWith('/dev/') && !files.isFolder(path, nowUs) && `${DOES_NOT_SIMULATE} the contents of ${path}.`;
    case 'partialContent':
      return PARTIAL_FILE.test(path) && `${SIMULATES} only some lines of ${path}.`;
    case 'unlisted':
    case 'unlistedBelow':
      return hasUnlistedEntries(process, path, note === 'unlistedBelow') && `Wheelhouse does not know all the files in ${path}.`;
    case 'moved':
      // A server's clients stay available without their files.
      return (
        process.dialect !== 'bash' &&
        process.image !== '' &&
        /^\/(?:usr\/)?s?bin\/./.test(path) &&
        !files.isUserProvided(path, nowUs) &&
        partlySimulated(process.image)
      );
  }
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
