// Mounts, and the contents of a volume as a history of file events.
import { bytesOfText } from '../../base/byte-text.ts';

/** What happened to a file or a folder. Whoever looks takes what happened before now. */
export interface FileEvent {
  /** Whose it is: a volume of the machine, or the layer of a container. */
  readonly volume: string;
  /** From the top of the volume: `log/1.log`. */
  readonly path: string;
  /** Microseconds since 1970. */
  readonly unixUs: number;
  /** undefined: it is gone. */
  readonly is: 'file' | 'folder' | undefined;
  /** undefined: a program that is not simulated made it, and nobody knows what is in it. A folder that begins empty has ''. */
  readonly content: string | undefined;
  /** The content comes behind what was there. */
  readonly adds: boolean;
  /** Where that is all that is known of the content. */
  readonly sizeBytes?: number;
  /** The process that did it. */
  readonly by: string;
  /** Whose it is afterwards, and who may do what with it; absent: it is root's, with the usual mode. */
  readonly access?: Access;
}

/** Of what happens in the same microsecond, everybody sees the same first. */
export function inOrder(a: FileEvent, b: FileEvent): number {
  return a.unixUs - b.unixUs || (a.by === b.by ? 0 : a.by < b.by ? -1 : 1);
}

/** How much it wrote. */
export function sizeOf({ is, content, sizeBytes }: FileEvent): number {
  if (sizeBytes !== undefined || is !== 'file' || content === undefined) return sizeBytes ?? 0;
  return /^[\0-\x7f]*$/.test(content) ? content.length : bytesOfText(content).length;
}

/** A volume in a container, or a part of it. */
export interface Mount {
  readonly containerPath: string;
  readonly volume: string;
  readonly subPath: string;
  readonly readOnly: boolean;
  /** Where the volume is on the machine, if it is mounted where an image may have a file. */
  readonly folder?: string;
  /** What stood in it before anything happened. */
  readonly files: readonly FileEvent[];
  /** It is kept in memory, and holds no more than that. */
  readonly memory?: { readonly limitBytes: number };
  /** The folder at its top; absent: it is root's, and others may only look. */
  readonly top?: Access;
  /** The files that the kubelet writes: by their path, and all others by ''. */
  readonly accesses?: Readonly<Record<string, Access>>;
  /** The kubelet writes all of it anew when something changes: the names at its top are links into `..data`. */
  readonly isPublished?: boolean;
  /** The layer of an image that everybody knows: only its system's folders may hold what nobody has named. */
  readonly image?: 'busybox' | 'public';
}
export const NO_FILES: readonly FileEvent[] = [];

/** What has come of events: one for each path. */
export function folded(events: readonly FileEvent[]): readonly FileEvent[] {
  const last = new Map<string, FileEvent>();
  for (const event of events.toSorted(inOrder)) {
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

export interface UserView {
  readonly uid: number;
  readonly gid: number;
  readonly supplementalGroups: readonly number[];
}

export interface Access {
  readonly uid: number;
  readonly gid: number;
  /** As chmod writes it: 0o2755. */
  readonly mode: number;
}
