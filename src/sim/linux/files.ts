// The filesystem seen by a container's processes: its writable layer and its mounted volumes. Only files that were created, changed or
// deleted are tracked. The image's own files are assumed to exist, with unknown content.
//
// Files are lists of timestamped events, because a process is evaluated ahead of time. A reader sees a write only once its time has come.
import { absolute } from '#lib/shell/paths.ts';
import { formatTime } from '#lib/base/time.ts';
import type { Access, FileEvent, Mount, ProcessUser } from '../wire/files.ts';
import { NO_FILES, compareFileEvents, sizeOf } from '../wire/files.ts';
import { OPEN_FOLDER, ROOT_FILE, ROOT_FOLDER, ROOT_PROGRAM, ROOT_USER, allows, newAccess } from './access.ts';

export { absolute };

export const NO_VOLUMES: readonly string[] = [];

/** Returns a file that a mount contains from the start. */
export function fileFromStart(path: string, content: string | undefined): FileEvent {
  return { volume: '', path, unixUs: 0, is: 'file', content, adds: false, by: '' };
}

/** The volume key of the node's own filesystem, part of which hostPath exposes. */
export const HOST = '/';

/** A process's view of the filesystem. */
export interface FileView {
  readonly mounts: readonly Mount[];
  readonly volumes: { get(volume: string): readonly FileEvent[] | undefined };
  readonly by: string;
  /** The Unix time in microseconds that the process's times are relative to. */
  readonly startedUnixUs: number;
  /** The container's working directory. It is created if the image lacks it. */
  readonly folder?: string;
  /** Owner of new files. Defaults to root. */
  readonly user?: ProcessUser;
  /** The process's own events after this time are recomputed. */
  readonly sinceUs: number;
  readonly nowUs: number;
  /** Keeps track of what programs that are not simulated may write, and of the paths that are looked for in vain. */
  readonly assumesSoundness?: boolean | undefined;
}

/** The looks at a path that is not tracked. `count` is the number of different moments. */
export interface Lookups {
  readonly firstUs: number;
  readonly lastUs: number;
  readonly count: number;
}

/** The name of the event that marks a directory for an unknown writer. */
const WRITER_MARK = '.unknown-writer';
const LOOKUPS_MAX = 500;

/** Maximum number of file events simulated ahead for one process. */
const EVENTS_MAX = 400;
/** Paths that are known to be directories in an image or on a node. */
const FOLDERS =
  /^(?:(?:bin|dev|etc|home|lib|lib64|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)?|usr\/(?:bin|lib|local|sbin|share)|usr\/share\/nginx(?:\/html)?|usr\/local\/(?:bin|lib|apache2(?:\/htdocs)?)|var\/(?:cache|lib|log|run|spool|tmp|www(?:\/html)?)|etc\/nginx(?:\/conf\.d)?)$/;
/** Kernel filesystems never change, so `tail -f /dev/null` has no writes to wait for. */
const KERNEL_PATHS = /^(?:dev|proc|sys)(?:\/|$)/;
const EMPTY_IN_IMAGE = /^(?:tmp|run|var\/run|root|home|mnt|media|srv|data)\//;
const SYSTEM_FILES = {
  busybox: /^(?:bin|dev|lib\w*|proc|sys|usr\/s?bin)\//,
  public: /^(?:bin|boot|dev|etc|lib\w*|opt|proc|sbin|sys|usr|var)\//,
};
/** Top-level directories that other images have but busybox lacks. */
const NOT_IN_BUSYBOX = /^(?:media|mnt|opt|sbin|srv)$/;
const FULL_ON_MACHINE = /^(?:bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr|var)\//;
/** A separate filesystem in each container. */
const SHARED_MEMORY = '/dev/shm/';
/** World-writable directories. */
const WORLD_WRITABLE = /^(?:var\/)?tmp$/;
const ROOT = ['bin', 'dev', 'etc', 'home', 'proc', 'root', 'sys', 'tmp', 'usr', 'var'];

/** The kubelet's timestamped data directory and the `..data` symlink to it. */
const ATOMIC_WRITER_PATH = /^\.\.(?:data|\d{4}_[\d_.]+)(?:\/|$)/;

export function isWithin(path: string, folder: string): boolean {
  return folder === '' || folder === '/' || path === folder || path.startsWith(`${folder}/`);
}

/** Returns the index of the last of the sorted events at or before the given time, or -1 if there is none. */
function lastUntil(events: readonly FileEvent[], untilUnixUs: number): number {
  let [from, to] = [0, events.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((events[middle]?.unixUs ?? 0) <= untilUnixUs) from = middle + 1;
    else to = middle;
  }
  return from - 1;
}

/** A path resolved to its mount. */
interface ResolvedPath {
  readonly mount: Mount;
  readonly inside: string;
}

const isLayer = ({ containerPath }: Mount): boolean => containerPath === '/';

export class Files {
  /** File events made by this process. */
  readonly made: FileEvent[] = [];
  readonly lookups = new Map<string, Lookups>();
  readsAssumedFile = false;
  private readonly view: FileView;
  /** Directories that exist in the container regardless of its image. */
  private readonly madeFolders: readonly string[];
  private ahead = 0;
  /** Events up to this time were computed in an earlier run and are already recorded. */
  settledUs = -1;
  private readonly readVolumes = new Set<string>();
  /** Caches the last file read, up to one of its events, because following a long log rereads it many times. */
  private read: { readonly history: readonly FileEvent[]; readonly last: number; readonly text: string } | undefined;
  /** File events by volume and path, each list in time order. */
  private readonly histories = new Map<string, Map<string, FileEvent[]>>();

  constructor(view: FileView) {
    this.view = view;
    this.madeFolders = [...view.mounts.map(({ containerPath }) => containerPath), absolute(view.folder ?? '', '/')];
  }

  get layout(): Mount['layout'] {
    return this.view.mounts[0]?.layout;
  }

  /** Volumes that this process has read. */
  get reads(): readonly string[] {
    return this.readVolumes.size === 0 ? NO_VOLUMES : [...this.readVolumes];
  }

  /** Resets the look-ahead budget, so that a concurrent process can be simulated equally far. */
  resetLookAhead(): void {
    this.ahead = 0;
  }

  /** The number of events that it has made beyond the present. */
  get eventsAhead(): number {
    return this.ahead;
  }

  /** Whether the look-ahead budget is used up. */
  get isFull(): boolean {
    return this.ahead >= EVENTS_MAX;
  }

  protected mountOf(path: string): Mount {
    let mount = this.view.mounts[0] as Mount;
    for (const each of this.view.mounts)
      if (each.containerPath.length > mount.containerPath.length && isWithin(path, each.containerPath)) mount = each;
    return mount;
  }

  private resolvePath(path: string): ResolvedPath {
    const mount = this.mountOf(path);
    const rest = path
      .slice(isLayer(mount) ? 1 : mount.containerPath.length + 1)
      .replace(mount.isPublished ? ATOMIC_WRITER_PATH : /^(?!)/, '');
    return { mount, inside: mount.subPath !== '' && rest !== '' ? `${mount.subPath}/${rest}` : mount.subPath + rest };
  }

  private historiesOf({ volume, files }: Mount): Map<string, FileEvent[]> {
    let paths = this.histories.get(volume);
    if (paths) return paths;
    const { by, startedUnixUs, sinceUs } = this.view;
    this.histories.set(volume, (paths = new Map()));
    const happened = [...files, ...(this.view.volumes.get(volume) ?? NO_FILES)].filter(
      (event) => event.by !== by || event.unixUs <= startedUnixUs + sinceUs,
    );
    for (const event of happened.sort(compareFileEvents)) {
      const history = paths.get(event.path);
      if (history) history.push(event);
      else paths.set(event.path, [event]);
    }
    return paths;
  }

  private historyOf({ mount, inside }: ResolvedPath): readonly FileEvent[] {
    if (!KERNEL_PATHS.test(inside)) this.readVolumes.add(mount.volume);
    return this.historiesOf(mount).get(inside) ?? NO_FILES;
  }

  private latest(place: ResolvedPath, atUs: number): FileEvent | undefined {
    const history = this.historyOf(place);
    const event = history[lastUntil(history, this.view.startedUnixUs + atUs)];
    if (event?.assumption?.kind === 'writesFile') this.readsAssumedFile = true;
    return event;
  }

  /** An untracked path exists if the image or the node may contain it. */
  exists(path: string, atUs: number): boolean {
    const latest = this.latest(this.resolvePath(path), atUs);
    return latest ? latest.is !== undefined : this.mayHold(path, atUs) || this.isFolder(path, atUs);
  }

  /** Whether an untracked file may exist at this path. The nearest tracked parent directory decides. */
  private mayHold(path: string, atUs: number): boolean {
    const { mount, inside } = this.resolvePath(path);
    const { layout } = mount;
    for (let end = path.lastIndexOf('/'); end > 0 && end >= mount.containerPath.length; end = path.lastIndexOf('/', end - 1)) {
      const folder = this.latest(this.resolvePath(path.slice(0, end)), atUs);
      // In a layout, a file of unknown content may really be a directory, and a tracked directory keeps what the image put in it.
      if (layout && folder) return folder.is !== undefined && (folder.content === undefined || layout.kindAt(inside) !== undefined);
      if (folder?.is === 'folder') return folder.content === undefined;
    }
    if (layout) {
      const [top = ''] = inside.split('/');
      const isNewTop = !FOLDERS.test(top) && layout.kindAt(top) === undefined;
      return layout.kindAt(inside) !== undefined || (isNewTop && this.isKnown('/', atUs) && this.contentOf('/', atUs) === undefined);
    }
    if (mount.volume === HOST) return FULL_ON_MACHINE.test(inside);
    return isLayer(mount) && !EMPTY_IN_IMAGE.test(inside) && (mount.image === undefined || SYSTEM_FILES[mount.image].test(inside));
  }

  isFolder(path: string, atUs: number): boolean {
    const place = this.resolvePath(path);
    if (place.mount.isPublished && place.inside === place.mount.subPath) return true;
    const latest = this.latest(place, atUs);
    if (latest) return latest.is === 'folder';
    this.recordLookup(path, atUs);
    const { mount, inside } = place;
    const { layout } = mount;
    const isUsual = layout
      ? (layout.kindAt(inside) === 'folder' || FOLDERS.test(inside)) && this.mayHold(path, atUs)
      : (isLayer(mount) || mount.volume === HOST) && FOLDERS.test(inside);
    return (
      this.madeFolders.some((folder) => isWithin(folder, path)) ||
      (isUsual && !(mount.image === 'busybox' && NOT_IN_BUSYBOX.test(inside))) ||
      this.below(path, atUs).length > 0
    );
  }

  /** Whether the path was, or may have been, created or mounted rather than shipped in the image. */
  isUserProvided(path: string, atUs: number): boolean {
    if (this.isKnown(path, atUs)) return true;
    this.recordLookup(path, atUs);
    return this.isMounted(path) && this.mayHold(path, atUs);
  }

  private recordLookup(path: string, atUs: number): void {
    if (!this.view.assumesSoundness) return;
    const earlier = this.lookups.get(path);
    if (earlier ? earlier.lastUs === atUs : this.lookups.size >= LOOKUPS_MAX) return;
    this.lookups.set(path, { firstUs: earlier?.firstUs ?? atUs, lastUs: atUs, count: (earlier?.count ?? 0) + 1 });
  }

  /** Whether anything creates or deletes the path, at any time. */
  hasHistory(path: string): boolean {
    return this.historyOf(this.resolvePath(path)).length > 0;
  }

  /** Returns the place and time of an event, as its volume stores them. */
  stamp(path: string, atUs: number): Pick<FileEvent, 'volume' | 'path' | 'unixUs'> {
    const { mount, inside } = this.resolvePath(path);
    return { volume: mount.volume, path: inside, unixUs: this.view.startedUnixUs + atUs };
  }

  /** Records that a program which is not simulated may write to the process's volumes from now on. */
  markUnknownWriter(program: string, atUs: number): void {
    if (!this.view.assumesSoundness) return;
    for (const { containerPath, readOnly } of this.mounted) {
      const isMarked = readOnly || this.unknownWriterOf(containerPath, atUs) !== undefined;
      if (!isMarked)
        this.put(`${containerPath}/${WRITER_MARK}`, atUs, { is: undefined, content: undefined, adds: false, unknownWriter: program });
    }
  }

  /** Returns the program that may have written a path of a volume by now, and since when it could. */
  unknownWriterOf(path: string, atUs: number): { readonly program: string; readonly sinceUs: number } | undefined {
    const { mount, inside } = this.resolvePath(path);
    if (isLayer(mount)) return undefined;

    // The writer may have mounted a larger part of the volume.
    const names = inside === '' ? [] : inside.split('/');
    for (let depth = names.length; depth >= 0; depth--) {
      const [mark] = this.historyOf({ mount, inside: [...names.slice(0, depth), WRITER_MARK].join('/') });
      const sinceUs = (mark?.unixUs ?? Infinity) - this.view.startedUnixUs;
      if (mark?.unknownWriter !== undefined && sinceUs <= atUs) return { program: mark.unknownWriter, sinceUs };
    }
    return undefined;
  }

  /** Whether the path is tracked, so that its type is known. */
  isKnown(path: string, atUs: number): boolean {
    return this.latest(this.resolvePath(path), atUs)?.is !== undefined;
  }

  /** Whether the path is in a volume. */
  isMounted(path: string): boolean {
    return !isLayer(this.resolvePath(path).mount);
  }

  /** Whether both paths are on the same mount, so that a rename is possible. */
  isSameMount(path: string, other: string): boolean {
    return this.resolvePath(path).mount === this.resolvePath(other).mount;
  }

  /** Checks the execute bits of a created or mounted file. */
  isExecutable(path: string, atUs: number): boolean {
    const access = this.accessOf(path, atUs);
    return this.user.uid === 0 ? (access.mode & 0o111) !== 0 : allows(access, this.user, 'execute');
  }

  /** The mounted volumes. */
  get mounted(): readonly Mount[] {
    return this.view.mounts.filter((mount) => !isLayer(mount));
  }

  /** Returns the total size of the tracked files at and below a path. */
  usedAt(path: string, atUs: number): number {
    return [path, ...this.below(path, atUs)].reduce((sum, each) => sum + this.statOf(each, atUs).sizeBytes, 0);
  }

  /** Returns a path's owner and mode. */
  accessOf(path: string, atUs: number): Access {
    const place = this.resolvePath(path);
    const { mount, inside } = place;
    const latest = this.latest(place, atUs);
    if (latest?.is !== undefined && latest.access) return latest.access;
    const { top, accesses } = mount;
    const isFolder = this.isFolder(path, atUs);
    // A subPath directory created by the kubelet has the same mode as the volume's root.
    if (top && isFolder && path === mount.containerPath) return top;
    // An untracked file may be an executable.
    if (!isFolder) return accesses?.[inside] ?? accesses?.[''] ?? (latest ? ROOT_FILE : ROOT_PROGRAM);
    return WORLD_WRITABLE.test(inside) && (isLayer(mount) || mount.volume === HOST) ? OPEN_FOLDER : ROOT_FOLDER;
  }

  private get user(): ProcessUser {
    return this.view.user ?? ROOT_USER;
  }

  /** Returns why a path cannot be written, created or (with `removes`) deleted, or undefined if it can. */
  writeError(path: string, atUs: number, removes = false): string | undefined {
    if (this.isReadOnly(path)) return 'Read-only file system';
    if (this.resolvePath(path).mount.deniesWrites) return 'Permission denied';
    if (this.user.uid === 0) return undefined;
    const folder = path.slice(0, path.lastIndexOf('/')) || '/';
    const isThere = !removes && this.isKnown(path, atUs);
    return allows(this.accessOf(isThere ? path : folder, atUs), this.user, 'write') ? undefined : 'Permission denied';
  }

  mayRead(path: string, atUs: number): boolean {
    return this.user.uid === 0 || allows(this.accessOf(path, atUs), this.user, 'read');
  }

  /** Applies a chmod or chown. */
  change(path: string, access: Partial<Access>, atUs: number): void {
    const isFolder = this.isFolder(path, atUs);
    // Skip the image's own files, because their content is unknown.
    if (!isFolder && !this.isKnown(path, atUs)) return;
    const isUnknown = isFolder ? this.mayHold(`${path}/file`, atUs) : this.contentOf(path, atUs) === undefined;
    this.put(path, atUs, {
      is: isFolder ? 'folder' : 'file',
      content: isUnknown ? undefined : '',
      adds: !isFolder && !isUnknown,
      ...(isUnknown && !isFolder && { sizeBytes: this.statOf(path, atUs).sizeBytes }),
      access: { ...this.accessOf(path, atUs), ...access },
    });
  }

  /** Whether the path is a volume's mount point. */
  isTop(path: string): boolean {
    const { mount } = this.resolvePath(path);
    return !isLayer(mount) && mount.containerPath === path;
  }

  /** Returns the space available for a file at this path, or Infinity if there is no limit. */
  freeBytesAt(path: string, atUs: number): number {
    const { containerPath, memory } = this.resolvePath(path).mount;
    return memory ? Math.max(0, memory.limitBytes - this.usedAt(containerPath, atUs) + this.statOf(path, atUs).sizeBytes) : Infinity;
  }

  /** Returns the size and modification time. The time is undefined for an untracked path. */
  statOf(path: string, atUs: number): { readonly sizeBytes: number; readonly unixUs: number | undefined } {
    const history = this.historyOf(this.resolvePath(path));
    const last = lastUntil(history, this.view.startedUnixUs + atUs);
    let sizeBytes = 0;
    for (let i = last; i >= 0; i--) {
      const event = history[i] as FileEvent;
      sizeBytes += sizeOf(event);
      if (!event.adds) break;
    }
    return { sizeBytes, unixUs: history[last]?.unixUs || undefined };
  }

  /** Returns the target of a symlink created by the kubelet, or undefined if the path is not one. */
  linkOf(path: string, atUs: number): string | undefined {
    const { mount } = this.resolvePath(path);
    const name = path.slice(mount.containerPath.length + 1);
    if (!mount.isPublished || name === '' || name.includes('/')) return undefined;
    if (name === '..data') return this.dataDirectoryOf(mount, atUs);
    return name.startsWith('..') ? undefined : `..data/${name}`;
  }

  /** Returns the hidden entries of a kubelet-written volume: the timestamped directory and `..data`. */
  hiddenEntriesIn(folder: string, atUs: number): readonly string[] {
    const { mount } = this.resolvePath(folder);
    return mount.isPublished && mount.containerPath === folder ? [this.dataDirectoryOf(mount, atUs), '..data'] : [];
  }

  /** Resolves all symlinks in a path. */
  realPath(path: string, atUs: number): string {
    const { mount } = this.resolvePath(path);
    if (!mount.isPublished || path === mount.containerPath) return path;
    const rest = path.slice(mount.containerPath.length + 1).replace(ATOMIC_WRITER_PATH, '');
    return absolute(rest, `${mount.containerPath}/${this.dataDirectoryOf(mount, atUs)}`);
  }

  /** Returns the name of the kubelet's latest timestamped data directory. */
  private dataDirectoryOf(mount: Mount, atUs: number): string {
    const { startedUnixUs } = this.view;
    const times = [...this.historiesOf(mount).values()].flat().map(({ unixUs }) => unixUs);
    const writtenUs = Math.max(0, ...times.filter((unixUs) => unixUs <= startedUnixUs + atUs)) || startedUnixUs;
    return `..${formatTime(writtenUs).replace('Z', '').replaceAll(/[-T:]/g, '_')}.${writtenUs % 10_000_000_000}`;
  }

  isReadOnly(path: string): boolean {
    return this.resolvePath(path).mount.readOnly && !path.startsWith(SHARED_MEMORY);
  }

  contentOf(path: string, atUs: number): string | undefined {
    const history = this.historyOf(this.resolvePath(path));
    const last = lastUntil(history, this.view.startedUnixUs + atUs);
    if (!history[last]?.adds) return history[last]?.content;
    const known = this.read?.history === history && this.read.last <= last ? this.read : undefined;
    let first = last;
    while (history[first]?.adds && first !== known?.last) first--;
    const before = first === known?.last ? known.text : (history[first]?.content ?? '');
    const text =
      before +
      history
        .slice(first + 1, last + 1)
        .map(({ content = '' }) => content)
        .join('');
    this.read = { history, last, text };
    return text;
  }

  /** Returns the changes to a path at the first moment after `afterUs` for which any are predicted. */
  nextChanges(path: string, afterUs: number): readonly FileEvent[] {
    const history = this.historyOf(this.resolvePath(path));
    const first = lastUntil(history, this.view.startedUnixUs + afterUs) + 1;
    return history.slice(first, lastUntil(history, history[first]?.unixUs ?? 0) + 1);
  }

  write(path: string, content: string | undefined, atUs: number, adds = false, sizeBytes?: number): void {
    this.put(path, atUs, { is: 'file', content, adds, ...(sizeBytes !== undefined && { sizeBytes }) });
  }

  makeFolder(path: string, atUs: number): void {
    if (!this.isFolder(path, atUs)) this.put(path, atUs, { is: 'folder', content: '', adds: false });
  }

  /** Marks the path's volume as having unknown content, because an unsimulated program may have written anything to it. */
  markUnknownContent(path: string, atUs: number): void {
    const { containerPath } = this.resolvePath(path).mount;
    if (this.isMounted(path) && !this.mayHold(`${containerPath}/file`, atUs))
      this.put(containerPath, atUs, { is: 'folder', content: undefined, adds: false });
  }

  /** Makes a path a directory that may hold any file. */
  assumeFolder(path: string, atUs: number): void {
    const kept = this.isFolder(path, atUs) && { access: this.accessOf(path, atUs) };
    this.put(path, atUs, { is: 'folder', content: undefined, adds: false, ...kept });
  }

  /** Removes a path recursively. */
  remove(path: string, atUs: number): void {
    for (const each of [path, ...this.below(path, atUs)]) this.put(each, atUs, { is: undefined, content: undefined, adds: false });
  }

  private put(path: string, atUs: number, change: Omit<FileEvent, 'volume' | 'path' | 'unixUs' | 'by'>): void {
    const place = this.resolvePath(path);
    const { mount, inside } = place;
    if (this.isFull || this.isReadOnly(path) || atUs <= this.settledUs) return;
    const { by, startedUnixUs } = this.view;
    const access = change.is === undefined ? undefined : (change.access ?? this.accessAfter(path, place, change.is, atUs));
    const event: FileEvent = { volume: mount.volume, path: inside, unixUs: startedUnixUs + atUs, by, ...change, ...(access && { access }) };
    this.made.push(event);
    if (atUs > this.view.nowUs) this.ahead++;
    const paths = this.historiesOf(mount);
    const history = paths.get(inside) ?? [];
    paths.set(inside, history);
    const at = lastUntil(history, event.unixUs) + 1;
    history.splice(at, 0, event);
    if (this.read?.history === history && at <= this.read.last) this.read = undefined;
  }

  /** An overwritten file keeps its owner, and a new one belongs to its creator. Returns undefined for the root default. */
  private accessAfter(path: string, place: ResolvedPath, is: 'file' | 'folder', atUs: number): Access | undefined {
    const paths = this.historiesOf(place.mount).get(place.inside) ?? NO_FILES;
    const before = paths[lastUntil(paths, this.view.startedUnixUs + atUs)];
    if (before?.is !== undefined) return before.access;
    // Most containers run as root, and their volumes have no group.
    if (this.user.uid === 0 && this.user.gid === 0 && !place.mount.top) return undefined;
    return newAccess(this.user, this.accessOf(path.slice(0, path.lastIndexOf('/')) || '/', atUs), is);
  }

  /** Lists all tracked paths below a directory. */
  below(folder: string, atUs: number): readonly string[] {
    const paths: string[] = [];
    for (const mount of this.view.mounts) {
      if (!isWithin(mount.containerPath, folder) && !isWithin(folder, mount.containerPath)) continue;
      for (const inside of this.historiesOf(mount).keys()) {
        const path = absolute(inside.slice(mount.subPath.length).replace(/^\//, ''), mount.containerPath);
        const isHere =
          isWithin(inside, mount.subPath) && path !== folder && isWithin(path, folder) && this.resolvePath(path).mount === mount;
        if (isHere && this.isKnown(path, atUs)) paths.push(path);
      }
    }
    return paths.sort();
  }

  /** Lists the known entries of a folder. */
  list(path: string, atUs: number): readonly string[] {
    const { mount, inside } = this.resolvePath(path);
    const folder = mount.isPublished ? absolute(inside, mount.containerPath) : path;
    const start = folder === '/' ? 1 : folder.length + 1;
    const made = this.madeFolders.filter((path) => path !== folder && isWithin(path, folder));
    const shipped = mount.layout?.namesIn(inside).filter((name) => this.exists(absolute(name, folder), atUs));
    return [
      ...new Set([
        ...(shipped ?? (folder === '/' || (mount.volume === HOST && inside === '') ? ROOT : [])),
        ...[...made, ...this.below(folder, atUs)].map((path) => path.slice(start).split('/')[0] ?? ''),
      ]),
    ].sort();
  }
}

/** The folder in which package managers put programs. */
export const INSTALLED_IN = '/usr/bin';
