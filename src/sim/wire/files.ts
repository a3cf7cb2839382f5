// Mounts, and the contents of a volume as a history of file events.
import { bytesOfText } from '#lib/base/byte-text.ts';
import type { Assumption } from '#lib/kubernetes/assumptions.ts';

/** A change to a file or directory. Readers see only the events before the current time. */
export interface FileEvent {
  /** The volume on the node, or the container layer, that holds the file. */
  readonly volume: string;
  /** Relative to the volume's root: `log/1.log`. */
  readonly path: string;
  /** Microseconds since 1970. */
  readonly unixUs: number;
  /** The entry's type, or undefined if it was deleted. */
  readonly is: 'file' | 'folder' | undefined;
  /** Undefined if an unsimulated program wrote the file, so that its content is unknown. '' for a directory created empty. */
  readonly content: string | undefined;
  /** Appends to the existing content. */
  readonly adds: boolean;
  /** Set when only the size of the content is known. */
  readonly sizeBytes?: number;
  /** The process that made the change. */
  readonly by: string;
  /** The owner and mode after the change. Absent: owned by root, with the default mode. */
  readonly access?: Access;
  /** The process has waited for the disk, as with fsync, so the change survives a power failure. */
  readonly isSynced?: boolean;
  /** Set if nothing that is simulated has made the file, and why it is there all the same. */
  readonly assumption?: Assumption;
  /** The event changes no file. It says that this program, which is not simulated, may write anything beside and below its path. */
  readonly unknownWriter?: string;
}

/** Orders events by time, then by process, so that all readers see the same order within one microsecond. */
export function compareFileEvents(a: FileEvent, b: FileEvent): number {
  return a.unixUs - b.unixUs || (a.by === b.by ? 0 : a.by < b.by ? -1 : 1);
}

/** Returns the number of bytes that the event wrote. */
export function sizeOf({ is, content, sizeBytes }: FileEvent): number {
  if (sizeBytes !== undefined || is !== 'file' || content === undefined) return sizeBytes ?? 0;
  return /^[\0-\x7f]*$/.test(content) ? content.length : bytesOfText(content).length;
}

/** A volume, or a subPath of it, mounted in a container. */
export interface Mount {
  readonly containerPath: string;
  readonly volume: string;
  readonly subPath: string;
  readonly readOnly: boolean;
  /** SELinux denies writes, even by root. */
  readonly deniesWrites?: boolean;
  /** The volume's path on the node. Set if the mount point may be a file in the image. */
  readonly folder?: string;
  /** The initial contents. */
  readonly files: readonly FileEvent[];
  /** Set for a memory-backed volume, with its size limit. */
  readonly memory?: { readonly limitBytes: number };
  /** The owner and mode of the root directory. Absent: owned by root and read-only for others. */
  readonly top?: Access;
  /** The owner and mode of files written by the kubelet, by path. The key '' holds the default. */
  readonly accesses?: Readonly<Record<string, Access>>;
  /** The kubelet rewrites the whole volume on each change, and its top-level entries are symlinks into `..data`. */
  readonly isPublished?: boolean;
  /** Set for the layer of a well-known image, in which only system directories may contain files that the simulator does not list. */
  readonly image?: 'busybox' | 'public';
  /** Set for the layer of a well-known image in a container. It takes precedence over `image`. */
  readonly layout?: ImageLayout | undefined;
}

/** The paths that an image ships, relative to its root. */
export interface ImageLayout {
  /** The files whose content is known. */
  readonly files: readonly FileEvent[];
  /** `unknown`: the path is in a directory whose entries are not listed. Undefined if it does not exist. */
  kindAt(path: string): 'file' | 'folder' | 'unknown' | undefined;
  namesIn(folder: string): readonly string[];
  /** Whether the real image may have a path that is not listed. */
  mayHaveUnlisted(path: string): boolean;
}
export const NO_FILES: readonly FileEvent[] = [];

/** Collapses a history of events into one event per path. */
export function collapseEvents(events: readonly FileEvent[]): readonly FileEvent[] {
  const last = new Map<string, FileEvent>();
  for (const event of events.toSorted(compareFileEvents)) {
    const old = event.adds ? last.get(event.path) : undefined;
    const before = old?.content ?? '';
    const content = before === '' ? event.content : before + (event.content ?? '');
    const sizeBytes = event.sizeBytes ?? old?.sizeBytes;
    last.set(event.path, {
      ...event,
      content,
      adds: false,
      by: '',
      ...(sizeBytes !== undefined && { sizeBytes: sizeOf(event) + (old ? sizeOf(old) : 0) }),
    });
  }
  return [...last.values()];
}

export interface ProcessUser {
  readonly uid: number;
  readonly gid: number;
  readonly supplementalGroups: readonly number[];
}

export interface Access {
  readonly uid: number;
  readonly gid: number;
  /** Permission bits, as for chmod: 0o2755. */
  readonly mode: number;
}
